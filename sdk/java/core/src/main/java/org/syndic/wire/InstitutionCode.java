package org.syndic.wire;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The code of an institution: 2 to 8 capital letters. */
public record InstitutionCode(String code) implements Encodable, Comparable<InstitutionCode> {
    public static final Codec<InstitutionCode> CODEC = Codec.of(in -> new InstitutionCode(Codecs.readText(in, 8)));
    private static final Pattern SHAPE = Pattern.compile("[A-Z]{2,8}");

    /** Checks the code. */
    public InstitutionCode {
        if (!SHAPE.matcher(code).matches()) {
            throw new IllegalArgumentException("an institution code has 2 to 8 capital letters");
        }
    }

    @Override
    public void write(Encoder out) {
        out.sized(code.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public int compareTo(InstitutionCode other) {
        return code.compareTo(other.code);
    }

    @Override
    public String toString() {
        return code;
    }
}
