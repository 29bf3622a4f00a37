package org.syndic.task;

import java.security.SecureRandom;
import java.util.HexFormat;

/** Makes the secret codes with which a holder presents a voucher to a merchant. */
public final class VoucherCodes {
    private static final SecureRandom RANDOM = new SecureRandom();

    private VoucherCodes() { }

    /** Returns a random code of 64 hexadecimal digits. Store it before you present the voucher. */
    public static String newVoucherCode() {
        byte[] seed = new byte[32];
        RANDOM.nextBytes(seed);
        return HexFormat.of().formatHex(seed);
    }
}
