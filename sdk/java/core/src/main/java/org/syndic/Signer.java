package org.syndic;

import java.security.PrivateKey;
import java.security.Provider;
import java.util.Optional;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** Signs with one key. Implement it to keep the key in an HSM or a signing service. */
public interface Signer {
    /** Returns the public key. For P-256 and SM2, that is the fingerprint of {@link #fullKey}. */
    PublicKey publicKey();

    /** Returns the P-256 or SM2 key. An Ed25519 signer has none. */
    default Optional<FullKey> fullKey() {
        return Optional.empty();
    }

    /**
     * Signs the 32 bytes of the digest as a message: with plain Ed25519 (RFC 8032), {@code SHA256withECDSA} or
     * {@code SM3withSM2}. {@link FullKey#signatureFromDer} converts the results of the last two.
     */
    Signature sign(Digest digest);

    /** Returns a signer that keeps a 32-byte Ed25519 private key, also called the seed, in memory. */
    static Signer fromSeed(byte[] seed) {
        return new SeedSigner(seed);
    }

    /** Returns a signer for a key of a JCA provider that supports {@code Ed25519}, such as an HSM vendor's. */
    static Signer fromProvider(Provider provider, PrivateKey privateKey, PublicKey publicKey) {
        return new ProviderSigner(provider, privateKey, publicKey, Optional.empty());
    }

    /** Returns a signer that keeps a P-256 or SM2 private key in memory: a big-endian scalar of 32 bytes. */
    static Signer fromSecret(KeyScheme scheme, byte[] secret) {
        return new CurveSigner(scheme, secret);
    }

    /** Returns a signer for a key of a JCA provider that supports {@code SHA256withECDSA} or {@code SM3withSM2}. */
    static Signer fromProvider(Provider provider, PrivateKey privateKey, FullKey key) {
        return new ProviderSigner(provider, privateKey, key.publicKey(), Optional.of(key));
    }
}
