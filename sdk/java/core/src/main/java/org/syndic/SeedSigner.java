package org.syndic;

import org.bouncycastle.crypto.params.Ed25519PrivateKeyParameters;
import org.bouncycastle.math.ec.rfc8032.Ed25519;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** A signer whose private key is in memory. */
final class SeedSigner implements Signer {
    private final Ed25519PrivateKeyParameters key;
    private final PublicKey publicKey;

    SeedSigner(byte[] seed) {
        key = new Ed25519PrivateKeyParameters(seed);
        publicKey = new PublicKey(Bytes.of(key.generatePublicKey().getEncoded()));
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Signature sign(Digest digest) {
        byte[] message = digest.encode();
        byte[] signature = new byte[Ed25519.SIGNATURE_SIZE];
        key.sign(Ed25519.Algorithm.Ed25519, null, message, 0, message.length, signature, 0);
        return new Signature(Bytes.of(signature));
    }
}
