package org.syndic;

import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Provider;
import java.util.Optional;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** A signer whose private key belongs to a JCA provider. */
final class ProviderSigner implements Signer {
    private final Provider provider;
    private final PrivateKey privateKey;
    private final PublicKey publicKey;
    private final Optional<FullKey> fullKey;

    ProviderSigner(Provider provider, PrivateKey privateKey, PublicKey publicKey, Optional<FullKey> fullKey) {
        this.provider = provider;
        this.privateKey = privateKey;
        this.publicKey = publicKey;
        this.fullKey = fullKey;
    }

    @Override
    public Optional<FullKey> fullKey() {
        return fullKey;
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Signature sign(Digest digest) {
        String algorithm =
                fullKey.map(key -> key.scheme() == KeyScheme.P256 ? "SHA256withECDSA" : "SM3withSM2").orElse("Ed25519");
        Signature signature;
        try {
            java.security.Signature engine = java.security.Signature.getInstance(algorithm, provider);
            engine.initSign(privateKey);
            engine.update(digest.encode());
            byte[] bytes = engine.sign();
            signature = fullKey.isPresent() ? fullKey.get().signatureFromDer(bytes) : new Signature(Bytes.of(bytes));
        } catch (GeneralSecurityException e) {
            throw new SyndicException("the provider " + provider.getName() + " cannot sign for " + publicKey, e);
        }
        if (!fullKey.map(key -> key.verifies(digest, signature))
                .orElseGet(() -> publicKey.verifies(digest, signature))) {
            throw new SyndicException("the provider's private key does not belong to " + publicKey);
        }
        return signature;
    }
}
