package org.syndic;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** A signer whose private key belongs to a JCA provider. */
final class ProviderSigner implements Signer {
    private final Provider provider;
    private final PrivateKey privateKey;
    private final PublicKey publicKey;

    ProviderSigner(Provider provider, PrivateKey privateKey, PublicKey publicKey) {
        this.provider = provider;
        this.privateKey = privateKey;
        this.publicKey = publicKey;
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Signature sign(Digest digest) {
        Signature signature;
        try {
            java.security.Signature engine = java.security.Signature.getInstance("Ed25519", provider);
            engine.initSign(privateKey);
            engine.update(digest.encode());
            signature = new Signature(Bytes.of(engine.sign()));
        } catch (GeneralSecurityException e) {
            throw new SyndicException("the provider " + provider.getName() + " cannot sign for " + publicKey, e);
        }
        if (!publicKey.verifies(digest, signature)) {
            throw new SyndicException("the provider's private key does not belong to " + publicKey);
        }
        return signature;
    }
}
