package org.syndic.wire;

import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The encoding and the limits of one type.
 *
 * @param <T> the type
 */
public final class Codec<T> {
    private static final int BYTES_MAX = 16 * 1024 * 1024;

    private final Function<Decoder, T> reader;
    private final BiConsumer<Encoder, T> writer;
    private final UnaryOperator<T> checker;

    Codec(Function<Decoder, T> reader, BiConsumer<Encoder, T> writer, UnaryOperator<T> checker) {
        this.reader = reader;
        this.writer = writer;
        this.checker = checker;
    }

    Codec(Function<Decoder, T> reader, BiConsumer<Encoder, T> writer) {
        this(reader, writer, UnaryOperator.identity());
    }

    static <T extends Encodable> Codec<T> of(Function<Decoder, T> reader) {
        return new Codec<>(reader, (out, value) -> value.write(out));
    }

    /**
     * Decodes a value, which must use all the bytes.
     *
     * @throws DecodeException if they are not the canonical encoding of a value
     */
    public T decode(byte[] bytes) {
        if (bytes.length > BYTES_MAX) {
            throw new DecodeException("an encoding has at most " + BYTES_MAX + " bytes");
        }
        Decoder in = new Decoder(bytes);
        T value;
        try {
            value = check("value", read(in));
        } catch (IllegalArgumentException e) {
            throw e instanceof DecodeException ? e : new DecodeException(e.getMessage());
        }
        if (in.remaining() > 0) {
            throw new DecodeException(in.remaining() + " bytes follow the value");
        }
        return value;
    }

    T read(Decoder in) {
        return reader.apply(in);
    }

    void write(Encoder out, T value) {
        writer.accept(out, value);
    }

    /** Returns an immutable value within the type's limits, or throws. */
    T check(String field, T value) {
        Objects.requireNonNull(value, field);
        try {
            return checker.apply(value);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + ": " + e.getMessage(), e);
        }
    }
}
