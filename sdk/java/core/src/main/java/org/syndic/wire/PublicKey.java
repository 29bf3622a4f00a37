package org.syndic.wire;

import org.bouncycastle.math.ec.rfc8032.Ed25519;

/** An Ed25519 public key, or the fingerprint of a {@link FullKey}. Both have 32 bytes. */
public record PublicKey(Bytes bytes) implements Encodable {
    public static final Codec<PublicKey> CODEC = Codec.of(in -> new PublicKey(Scheme.read(in, 32)));

    /** Checks the length. */
    public PublicKey {
        bytes.requireLength(32);
    }

    /** Parses {@code ed25519:} and 64 hexadecimal digits. The text of a {@link FullKey} gives its fingerprint. */
    public static PublicKey parse(String text) {
        return text.startsWith(Scheme.PREFIX) ? new PublicKey(Scheme.parse(text)) : FullKey.parse(text).publicKey();
    }

    /**
     * Checks a signature of a digest. It uses the cofactored equation, like the nodes (ZIP 215). Unlike them, it
     * refuses non-canonical points and keys of small order, which no RFC 8032 signer produces.
     */
    public boolean verifies(Digest digest, Signature signature) {
        byte[] message = digest.encode();
        return Ed25519.verify(signature.bytes().toByteArray(), 0, bytes.toByteArray(), 0, message, 0, message.length);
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
