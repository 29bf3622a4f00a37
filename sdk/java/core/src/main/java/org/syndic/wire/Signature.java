package org.syndic.wire;

/** A signature of 64 bytes, or the {@link FullKey#keyEntry key entry} of a P-256 or SM2 signer. */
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
