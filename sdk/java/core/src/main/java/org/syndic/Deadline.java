package org.syndic;

import java.time.Duration;

/** A point in time on the monotonic clock. */
final class Deadline {
    /** Longer timeouts are shortened to this, so that nanoseconds cannot overflow. */
    static final Duration LONGEST = Duration.ofDays(36_500);

    private final long end;

    Deadline(Duration timeout) {
        end = System.nanoTime() + min(timeout, LONGEST).toNanos();
    }

    Duration left() {
        return Duration.ofNanos(Math.max(0, end - System.nanoTime()));
    }

    Duration left(Duration max) {
        return min(left(), max);
    }

    boolean hasPassed() {
        return left().isZero();
    }

    static Duration min(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? one : other;
    }
}
