package org.syndic.wire;

import java.math.BigInteger;
import java.util.Arrays;

/** Reads the parts of an encoding, and refuses every form but the shortest. */
final class Decoder {
    private final byte[] bytes;
    private int position;

    Decoder(byte[] bytes) {
        this.bytes = bytes;
    }

    int remaining() {
        return bytes.length - position;
    }

    int octet() {
        require(1);
        return bytes[position++] & 0xff;
    }

    byte[] raw(int length) {
        require(length);
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Reads an unsigned 64-bit integer. */
    long integer() {
        int first = octet();
        return switch (first) {
            case 251 -> atLeast(littleEndian(2), 251);
            case 252 -> atLeast(littleEndian(4), 1L << 16);
            case 253 -> atLeast(littleEndian(8), 1L << 32);
            case 254, 255 -> throw new DecodeException("an integer has more than 64 bits");
            default -> first;
        };
    }

    /** Reads an unsigned 128-bit integer. */
    BigInteger wideInteger() {
        require(1);
        if ((bytes[position] & 0xff) != 254) {
            return Unsigned.toBigInteger(integer());
        }
        position++;
        BigInteger low = Unsigned.toBigInteger(littleEndian(8));
        return Unsigned.toBigInteger(atLeast(littleEndian(8), 1)).shiftLeft(64).or(low);
    }

    /** Reads an integer of at most {@code max}. */
    long integer(long max) {
        long value = integer();
        if (Long.compareUnsigned(value, max) > 0) {
            throw new DecodeException(Long.toUnsignedString(value) + " exceeds the limit of " + max);
        }
        return value;
    }

    /** Reads a number of elements. Each takes at least one byte, so a false length allocates nothing. */
    int length(int max) {
        int length = (int) integer(max);
        require(length);
        return length;
    }

    int tag() {
        return (int) integer(Integer.MAX_VALUE);
    }

    /** Reads a format version, and returns this decoder. */
    Decoder version(int expected) {
        int found = octet();
        if (found != expected) {
            throw new DecodeException("unsupported format version " + found + "; expected " + expected);
        }
        return this;
    }

    static DecodeException unknownTag(String type, int tag) {
        return new DecodeException(type + " has no variant " + tag + "; the data may need a newer SDK");
    }

    private void require(int length) {
        if (length > remaining()) {
            throw new DecodeException("the data ends too early");
        }
    }

    private long littleEndian(int length) {
        long value = 0;
        for (int i = 0; i < length; i++) {
            value |= (long) octet() << 8 * i;
        }
        return value;
    }

    private static long atLeast(long value, long min) {
        if (Long.compareUnsigned(value, min) < 0) {
            throw new DecodeException("an integer is not in its shortest form");
        }
        return value;
    }
}
