package org.syndic;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.Optional;
import java.util.regex.Pattern;
import org.syndic.wire.Amount;

/** Checks and converts the arguments of tasks. Each failure is an {@link IllegalArgumentException}. */
final class Arguments {
    private static final Pattern DECIMAL = Pattern.compile("[0-9]{1,64}(\\.[0-9]{1,64})?");
    private static final Pattern CODE = Pattern.compile("[0-9a-fA-F]{64}");
    private static final Duration DURATION_MAX = Duration.ofDays(365_000);
    private static final LocalDate KEY_DATE_MAX = LocalDate.ofEpochDay(65_535);

    private Arguments() { }

    static <T> T required(String name, T value) {
        if (value == null) {
            throw new IllegalArgumentException(name + " is required");
        }
        return value;
    }

    /** Null and the empty text both mean none. */
    static Optional<String> optional(String text) {
        return Optional.ofNullable(text).filter(present -> !present.isEmpty());
    }

    /** Returns a text of 1 to {@code bytesMax} bytes that can be encoded without loss. */
    static String name(String name, String text, int bytesMax) {
        int length = required(name, text).getBytes(StandardCharsets.UTF_8).length;
        boolean isPrintable = text.codePoints()
                .noneMatch(each -> Character.isISOControl(each) || Character.getType(each) == Character.SURROGATE);
        if (length == 0 || length > bytesMax || !isPrintable) {
            throw new IllegalArgumentException(
                    name + " must have 1 to " + bytesMax + " bytes of UTF-8, and no control characters");
        }
        return text;
    }

    static BigDecimal decimal(String name, String text) {
        if (!DECIMAL.matcher(required(name, text)).matches()) {
            throw new IllegalArgumentException(name + " must be a decimal such as 12.50, but is " + text);
        }
        return new BigDecimal(text);
    }

    static BigDecimal positive(String name, BigDecimal value) {
        if (required(name, value).signum() <= 0) {
            throw new IllegalArgumentException(name + " must be more than 0, but is " + value);
        }
        return value;
    }

    static Amount units(String name, BigDecimal value, String asset, int decimals) {
        try {
            return Amount.of(value, decimals);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ", in " + asset + ": " + e.getMessage(), e);
        }
    }

    static Duration duration(String name, Duration value) {
        if (required(name, value).compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(DURATION_MAX) > 0) {
            throw new IllegalArgumentException(name + " must be between 1 ms and 365,000 days, but is " + value);
        }
        return value;
    }

    static LocalDate date(String name, String text) {
        try {
            return LocalDate.parse(required(name, text));
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException(name + " must be a date such as 2027-01-05, but is " + text, e);
        }
    }

    static LocalDate keyDate(LocalDate value) {
        if (required("keyDate", value).isBefore(LocalDate.EPOCH) || value.isAfter(KEY_DATE_MAX)) {
            throw new IllegalArgumentException("keyDate must be 1970-01-01 to " + KEY_DATE_MAX + ", but is " + value);
        }
        return value;
    }

    /** The code is a secret, so the message does not repeat it. */
    static Signer voucherCode(String code) {
        if (!CODE.matcher(required("code", code)).matches()) {
            throw new IllegalArgumentException("code must have 64 hexadecimal digits, as from newVoucherCode");
        }
        return Signer.fromSeed(HexFormat.of().parseHex(code));
    }
}
