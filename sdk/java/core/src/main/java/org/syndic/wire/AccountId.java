package org.syndic.wire;

import java.math.BigInteger;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An account, written as in {@code AB11-1001}: institution code, check digits (ISO 7064 MOD 97-10) and number. */
public record AccountId(InstitutionCode institution, BigInteger number) implements Encodable {
    public static final Codec<AccountId> CODEC =
            Codec.of(in -> new AccountId(InstitutionCode.CODEC.read(in), in.wideInteger()));
    private static final Pattern SHAPE = Pattern.compile("([A-Z]{2,8})([0-9]{2})-(0|[1-9][0-9]{0,19})");
    private static final BigInteger NUMBER_LIMIT = BigInteger.TEN.pow(20);

    /** Checks that the number has at most 20 digits. */
    public AccountId {
        Objects.requireNonNull(institution, "institution");
        checkNumber(number);
    }

    /**
     * Parses an account.
     *
     * @throws IllegalArgumentException if its form or its check digits are wrong
     */
    public static AccountId parse(String text) {
        Matcher parts = SHAPE.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException("an account has 2 to 8 capital letters, 2 check digits, a hyphen and "
                    + "1 to 20 digits without leading zeros, such as AB11-1001");
        }
        AccountId account = new AccountId(new InstitutionCode(parts.group(1)), new BigInteger(parts.group(3)));
        if (!account.checkDigits().equals(parts.group(2))) {
            throw new IllegalArgumentException("the check digits of " + text + " are wrong: look for a typing error");
        }
        return account;
    }

    /** Returns the two check digits. */
    public String checkDigits() {
        int remainder = 0;
        for (char character : (number + institution.code() + "00").toCharArray()) {
            int value = Character.digit(character, 36);
            remainder = (remainder * (value < 10 ? 10 : 100) + value) % 97;
        }
        return String.format(Locale.ROOT, "%02d", 98 - remainder);
    }

    static BigInteger checkNumber(BigInteger number) {
        if (number.signum() < 0 || number.compareTo(NUMBER_LIMIT) >= 0) {
            throw new IllegalArgumentException("an account number has 1 to 20 digits");
        }
        return number;
    }

    @Override
    public void write(Encoder out) {
        institution.write(out);
        out.wideInteger(number);
    }

    @Override
    public String toString() {
        return institution + checkDigits() + "-" + number;
    }
}
