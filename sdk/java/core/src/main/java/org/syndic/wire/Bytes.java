package org.syndic.wire;

import java.util.Arrays;
import java.util.HexFormat;

/** An immutable byte string. Byte strings are ordered lexicographically, by unsigned bytes. */
public final class Bytes implements Comparable<Bytes> {
    private final byte[] content;

    private Bytes(byte[] content) {
        this.content = content;
    }

    /** Copies an array. */
    public static Bytes of(byte[] content) {
        return new Bytes(content.clone());
    }

    /** Parses hexadecimal digits. */
    public static Bytes fromHex(String digits) {
        return new Bytes(HexFormat.of().parseHex(digits));
    }

    /** Returns a copy of the bytes. */
    public byte[] toByteArray() {
        return content.clone();
    }

    /** Returns the number of bytes. */
    public int length() {
        return content.length;
    }

    Bytes requireLength(int expected) {
        if (content.length != expected) {
            throw new IllegalArgumentException("expected " + expected + " bytes, found " + content.length);
        }
        return this;
    }

    @Override
    public int compareTo(Bytes other) {
        return Arrays.compareUnsigned(content, other.content);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Bytes bytes && Arrays.equals(content, bytes.content);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(content);
    }

    /** Returns lower-case hexadecimal digits. */
    @Override
    public String toString() {
        return HexFormat.of().formatHex(content);
    }
}
