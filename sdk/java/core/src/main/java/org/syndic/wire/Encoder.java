package org.syndic.wire;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;

/** Collects the bytes of an encoding. */
public final class Encoder {
    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

    Encoder() { }

    void octet(int value) {
        bytes.write(value);
    }

    void raw(byte[] value) {
        bytes.writeBytes(value);
    }

    /** Writes an unsigned 64-bit integer in its shortest form. */
    void integer(long value) {
        if (value >= 0 && value <= 250) {
            octet((int) value);
        } else if (value >>> 16 == 0) {
            octet(251);
            littleEndian(value, 2);
        } else if (value >>> 32 == 0) {
            octet(252);
            littleEndian(value, 4);
        } else {
            octet(253);
            littleEndian(value, 8);
        }
    }

    /** Writes an unsigned 128-bit integer in its shortest form. */
    void wideInteger(BigInteger value) {
        if (value.bitLength() <= 64) {
            integer(value.longValue());
        } else {
            octet(254);
            littleEndian(value.longValue(), 8);
            littleEndian(value.shiftRight(64).longValue(), 8);
        }
    }

    void sized(byte[] value) {
        integer(value.length);
        raw(value);
    }

    byte[] toByteArray() {
        return bytes.toByteArray();
    }

    private void littleEndian(long value, int length) {
        for (int i = 0; i < length; i++) {
            octet((int) (value >>> 8 * i));
        }
    }
}
