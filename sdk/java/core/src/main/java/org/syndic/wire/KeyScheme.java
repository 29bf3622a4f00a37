package org.syndic.wire;

import java.nio.charset.StandardCharsets;
import java.util.Locale;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.digests.SM3Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;

/** A signature scheme besides Ed25519. Accounts, restricted keys and operators can use these from protocol 4 on. */
public enum KeyScheme {
    /** ECDSA with SHA-256 on the curve P-256. */
    P256(1, "secp256r1"),
    /** SM2 with SM3 and the user id {@code 1234567812345678}. */
    SM2(2, "sm2p256v1");

    private final int tag;
    private final String curveName;

    KeyScheme(int tag, String curveName) {
        this.tag = tag;
        this.curveName = curveName;
    }

    /** Returns the 32 bytes that a key of this scheme signs for a transaction. For P-256, that is the id. */
    public Digest message(Wire.Transaction content) {
        if (this == P256) {
            return Hash.TRANSACTION_ID.of(content);
        }
        return new Digest(Bytes.of(
                hash("syndic 2026 transaction id v1\0".getBytes(StandardCharsets.US_ASCII), content.encode())));
    }

    /** Returns the curve's standard name. */
    public String curveName() {
        return curveName;
    }

    /** Returns the name that precedes a key's digits. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    byte tag() {
        return (byte) tag;
    }

    ECDomainParameters curve() {
        return new ECDomainParameters(CustomNamedCurves.getByName(curveName));
    }

    byte[] hash(byte[] first, byte[] second) {
        var hasher = this == P256 ? new SHA256Digest() : new SM3Digest();
        hasher.update(first, 0, first.length);
        hasher.update(second, 0, second.length);
        byte[] digest = new byte[32];
        hasher.doFinal(digest, 0);
        return digest;
    }
}
