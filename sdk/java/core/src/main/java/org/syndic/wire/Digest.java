package org.syndic.wire;

/** A BLAKE3 hash of 32 bytes, such as a transaction id or a chain id. */
public record Digest(Bytes bytes) implements Encodable {
    public static final Codec<Digest> CODEC = Codec.of(in -> new Digest(Bytes.of(in.raw(32))));

    /** Checks the length. */
    public Digest {
        bytes.requireLength(32);
    }

    /** Parses 64 hexadecimal digits. */
    public static Digest parse(String text) {
        return new Digest(Bytes.fromHex(text));
    }

    @Override
    public void write(Encoder out) {
        out.raw(bytes.toByteArray());
    }

    @Override
    public String toString() {
        return bytes.toString();
    }
}
