package org.syndic.wire;

import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/** The code of an asset: 2 to 12 capital letters or digits, starting with a letter. */
public record AssetCode(String code) implements Encodable {
    public static final Codec<AssetCode> CODEC = Codec.of(in -> new AssetCode(Codecs.readText(in, 12)));
    private static final Pattern SHAPE = Pattern.compile("[A-Z][A-Z0-9]{1,11}");

    /** Checks the code. */
    public AssetCode {
        if (!SHAPE.matcher(code).matches()) {
            throw new IllegalArgumentException(
                    "an asset code has 2 to 12 capital letters or digits, and starts with a letter");
        }
    }

    @Override
    public void write(Encoder out) {
        out.sized(code.getBytes(StandardCharsets.US_ASCII));
    }

    @Override
    public String toString() {
        return code;
    }
}
