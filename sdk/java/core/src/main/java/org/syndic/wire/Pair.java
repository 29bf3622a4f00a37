package org.syndic.wire;

/**
 * A tuple of two values. A longer tuple is a pair whose second value holds the rest.
 *
 * @param <A> the first type
 * @param <B> the second type
 */
public record Pair<A, B>(A first, B second) { }
