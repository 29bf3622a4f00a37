package org.syndic.wire;

/** An Ed25519 signature of 64 bytes. */
public record Signature(Bytes bytes) implements Encodable {
    public static final Codec<Signature> CODEC = Codec.of(in -> new Signature(Scheme.read(in, 64)));

    /** Checks the length. */
    public Signature {
        bytes.requireLength(64);
    }

    @Override
    public void write(Encoder out) {
        Scheme.write(out, bytes);
    }

    @Override
    public String toString() {
        return Scheme.PREFIX + bytes;
    }
}
