package org.syndic;

import java.security.PrivateKey;
import java.security.Provider;
import org.syndic.wire.Digest;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** Signs with one Ed25519 key. Implement it to keep the key in an HSM or a signing service. */
public interface Signer {
    /** Returns the public key. */
    PublicKey publicKey();

    /** Signs the 32 bytes of the digest with plain Ed25519 (RFC 8032), without hashing them first. */
    Signature sign(Digest digest);

    /** Returns a signer that keeps a 32-byte private key, also called the seed, in memory. */
    static Signer fromSeed(byte[] seed) {
        return new SeedSigner(seed);
    }

    /** Returns a signer for a key of a JCA provider that supports {@code Ed25519}, such as an HSM vendor's. */
    static Signer fromProvider(Provider provider, PrivateKey privateKey, PublicKey publicKey) {
        return new ProviderSigner(provider, privateKey, publicKey);
    }
}
