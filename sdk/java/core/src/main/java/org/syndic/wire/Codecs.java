package org.syndic.wire;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The codecs of the schema's basic types, from which the generated codecs are composed. */
final class Codecs {
    private static final int TEXT_CHARACTERS_MAX = 140;
    private static final long U32_MAX = 0xffff_ffffL;

    static final Codec<Integer> U8 = new Codec<>(Decoder::octet, Encoder::octet, value -> within(value, 0xff));
    static final Codec<Integer> U16 =
            new Codec<>(in -> (int) in.integer(0xffff), (out, value) -> out.integer(value),
                    value -> within(value, 0xffff));
    static final Codec<Long> U32 =
            new Codec<>(in -> in.integer(U32_MAX), Encoder::integer, value -> within(value, U32_MAX));
    static final Codec<Long> U64 = new Codec<>(Decoder::integer, Encoder::integer);
    static final Codec<Short> I16 =
            new Codec<>(Codecs::readZigzag, (out, value) -> out.integer((value << 1 ^ value >> 15) & 0xffff));
    static final Codec<Boolean> BOOL = new Codec<>(in -> in.integer(1) == 1, (out, value) -> out.octet(value ? 1 : 0));
    static final Codec<Instant> TIME = new Codec<>(
            in -> Unsigned.toInstant(in.integer()),
            (out, value) -> out.integer(Unsigned.toMillis(value)),
            value -> Unsigned.toInstant(Unsigned.toMillis(value.truncatedTo(ChronoUnit.MILLIS))));
    static final Codec<BigInteger> ACCOUNT_NUMBER =
            new Codec<>(Decoder::wideInteger, Encoder::wideInteger, AccountId::checkNumber);

    private Codecs() { }

    static Codec<Bytes> fixed(int size) {
        return new Codec<>(in -> Bytes.of(in.raw(size)), (out, value) -> out.raw(value.toByteArray()),
                value -> value.requireLength(size));
    }

    static Codec<Bytes> bytes(int max) {
        return new Codec<>(in -> Bytes.of(in.raw(in.length(max))), (out, value) -> out.sized(value.toByteArray()),
                value -> {
                    limit(value.length(), max, "bytes");
                    return value;
                });
    }

    static Codec<String> text(int max) {
        return new Codec<>(in -> readText(in, max), (out, value) -> out.sized(value.getBytes(StandardCharsets.UTF_8)),
                value -> checkText(value, max));
    }

    static <T> Codec<List<T>> list(int max, Codec<T> element) {
        return new Codec<>(in -> {
            List<T> values = new ArrayList<>();
            for (int left = in.length(max); left > 0; left--) {
                values.add(element.read(in));
            }
            return values;
        }, (out, values) -> {
            out.integer(values.size());
            values.forEach(value -> element.write(out, value));
        }, values -> {
            limit(values.size(), max, "elements");
            return values.stream().map(value -> element.check("element", value)).toList();
        });
    }

    static <T> Codec<List<T>> nonEmpty(Codec<List<T>> list) {
        return new Codec<>(list::read, list::write, values -> {
            if (values.isEmpty()) {
                throw new IllegalArgumentException("the list must not be empty");
            }
            return list.check("list", values);
        });
    }

    static <T> Codec<Optional<T>> option(Codec<T> element) {
        return new Codec<>(in -> BOOL.read(in) ? Optional.of(element.read(in)) : Optional.empty(), (out, value) -> {
            BOOL.write(out, value.isPresent());
            value.ifPresent(present -> element.write(out, present));
        }, value -> value.map(present -> element.check("value", present)));
    }

    static <A, B> Codec<Pair<A, B>> pair(Codec<A> first, Codec<B> second) {
        return new Codec<>(in -> new Pair<>(first.read(in), second.read(in)), (out, value) -> {
            first.write(out, value.first());
            second.write(out, value.second());
        }, value -> new Pair<>(first.check("first", value.first()), second.check("second", value.second())));
    }

    static String readText(Decoder in, int max) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(in.raw(in.length(max)))).toString();
        } catch (CharacterCodingException e) {
            throw new DecodeException("a text is not valid UTF-8");
        }
    }

    private static String checkText(String text, int max) {
        limit(text.getBytes(StandardCharsets.UTF_8).length, max, "bytes of UTF-8");
        limit(text.codePointCount(0, text.length()), TEXT_CHARACTERS_MAX, "characters");
        text.codePoints().forEach(character -> {
            // An unpaired surrogate would silently be encoded as a question mark.
            if (Character.isISOControl(character) || Character.getType(character) == Character.SURROGATE) {
                throw new IllegalArgumentException(String.format("the character U+%04X is not allowed", character));
            }
        });
        return text;
    }

    private static short readZigzag(Decoder in) {
        long value = in.integer(0xffff);
        return (short) (value >>> 1 ^ -(value & 1));
    }

    private static <N extends Number> N within(N value, long max) {
        if (value.longValue() < 0 || value.longValue() > max) {
            throw new IllegalArgumentException(value + " is not between 0 and " + max);
        }
        return value;
    }

    private static void limit(int found, int max, String unit) {
        if (found > max) {
            throw new IllegalArgumentException(found + " " + unit + " exceed the limit of " + max);
        }
    }
}
