package org.syndic.wire;

import java.math.BigInteger;
import java.time.Instant;

/** Conversions of unsigned 64-bit integers, which this SDK keeps in a {@code long}. */
public final class Unsigned {
    private Unsigned() { }

    /** Returns the unsigned value of the 64 bits. */
    public static BigInteger toBigInteger(long value) {
        BigInteger low = BigInteger.valueOf(value & Long.MAX_VALUE);
        return value < 0 ? low.setBit(63) : low;
    }

    /** Returns the time for an unsigned number of milliseconds since 1970. */
    public static Instant toInstant(long millis) {
        return Instant.ofEpochSecond(Long.divideUnsigned(millis, 1000), Long.remainderUnsigned(millis, 1000) * 1000000);
    }

    /** Returns the unsigned number of milliseconds since 1970. */
    public static long toMillis(Instant time) {
        if (time.isBefore(Instant.EPOCH) || time.isAfter(toInstant(-1))) {
            throw new IllegalArgumentException("the time " + time + " is out of range");
        }
        return time.getEpochSecond() * 1000 + time.getNano() / 1000000;
    }
}
