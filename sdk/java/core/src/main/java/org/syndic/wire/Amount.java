package org.syndic.wire;

import java.math.BigDecimal;
import java.math.BigInteger;

/** An exact amount in an asset's minor units, from 0 to 2<sup>64</sup> - 1. No operation rounds or wraps around. */
public record Amount(BigInteger minorUnits) implements Encodable, Comparable<Amount> {
    public static final Codec<Amount> CODEC = Codec.of(in -> new Amount(Unsigned.toBigInteger(in.integer())));
    public static final Amount ZERO = ofMinorUnits(0);
    public static final Amount MAX = new Amount(Unsigned.toBigInteger(-1));
    private static final int DECIMALS_MAX = 12;
    private static final int DIGITS_MAX = 20;

    /** Checks the range. */
    public Amount {
        if (minorUnits.signum() < 0 || minorUnits.bitLength() > 64) {
            throw outOfRange();
        }
    }

    /** Returns a number of minor units, which must not be negative. */
    public static Amount ofMinorUnits(long minorUnits) {
        return new Amount(BigInteger.valueOf(minorUnits));
    }

    /** Parses a number of minor units, as the HTTP API writes it. */
    public static Amount parseMinorUnits(String digits) {
        return new Amount(Unsigned.toBigInteger(Long.parseUnsignedLong(digits)));
    }

    /**
     * Converts from major units: 12.50 of an asset with 2 decimals is 1250 minor units.
     *
     * @throws IllegalArgumentException if the value is out of range or would have to be rounded
     */
    public static Amount of(BigDecimal value, int decimals) {
        BigDecimal exact = value.stripTrailingZeros();
        if (exact.scale() > checkDecimals(decimals)) {
            throw new IllegalArgumentException("the amount " + value + " has more than " + decimals + " decimals");
        }
        // Checked first, because a value such as 1E+999999999 takes minutes to expand.
        if ((long) exact.precision() - exact.scale() > DIGITS_MAX) {
            throw outOfRange();
        }
        return new Amount(exact.movePointRight(decimals).toBigIntegerExact());
    }

    /** Converts to major units, with a scale of {@code decimals}. */
    public BigDecimal toDecimal(int decimals) {
        return new BigDecimal(minorUnits, checkDecimals(decimals));
    }

    /** Returns the sum, or throws if it is out of range. */
    public Amount plus(Amount other) {
        return new Amount(minorUnits.add(other.minorUnits));
    }

    /** Returns the difference, or throws if it is negative. */
    public Amount minus(Amount other) {
        return new Amount(minorUnits.subtract(other.minorUnits));
    }

    @Override
    public void write(Encoder out) {
        out.integer(minorUnits.longValue());
    }

    @Override
    public int compareTo(Amount other) {
        return minorUnits.compareTo(other.minorUnits);
    }

    /** Returns the minor units in decimal digits. */
    @Override
    public String toString() {
        return minorUnits.toString();
    }

    private static int checkDecimals(int decimals) {
        if (decimals < 0 || decimals > DECIMALS_MAX) {
            throw new IllegalArgumentException("an asset has 0 to " + DECIMALS_MAX + " decimals");
        }
        return decimals;
    }

    private static IllegalArgumentException outOfRange() {
        return new IllegalArgumentException("an amount must be between 0 and 18446744073709551615 minor units");
    }
}
