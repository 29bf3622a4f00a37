package org.syndic;

import java.math.BigInteger;
import java.util.Optional;
import org.bouncycastle.crypto.CryptoException;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPrivateKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.math.ec.FixedPointCombMultiplier;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;

/** A P-256 or SM2 signer whose private key is in memory. */
final class CurveSigner implements Signer {
    private final ECPrivateKeyParameters key;
    private final FullKey fullKey;
    private final PublicKey publicKey;

    CurveSigner(KeyScheme scheme, byte[] secret) {
        var curve = new ECDomainParameters(CustomNamedCurves.getByName(scheme.curveName()));
        BigInteger scalar = new BigInteger(1, secret);
        // SM2 divides by the scalar plus 1.
        BigInteger limit = scheme == KeyScheme.SM2 ? curve.getN().subtract(BigInteger.ONE) : curve.getN();
        if (secret.length != 32 || scalar.signum() == 0 || scalar.compareTo(limit) >= 0) {
            throw new IllegalArgumentException("a " + scheme + " private key has 32 bytes, within the curve's order");
        }
        key = new ECPrivateKeyParameters(scalar, curve);
        byte[] point = new FixedPointCombMultiplier().multiply(curve.getG(), scalar).getEncoded(true);
        fullKey = new FullKey(scheme, Bytes.of(point));
        publicKey = fullKey.publicKey();
    }

    @Override
    public PublicKey publicKey() {
        return publicKey;
    }

    @Override
    public Optional<FullKey> fullKey() {
        return Optional.of(fullKey);
    }

    @Override
    public Signature sign(Digest digest) {
        // Bouncy Castle's signers are not thread-safe. The default user id of its SM2Signer is the ledger's.
        org.bouncycastle.crypto.Signer engine = fullKey.scheme() == KeyScheme.P256
                ? new DSADigestSigner(new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest(),
                        PlainDSAEncoding.INSTANCE)
                : new SM2Signer(PlainDSAEncoding.INSTANCE);
        engine.init(true, key);
        engine.update(digest.encode(), 0, 32);
        try {
            return new Signature(Bytes.of(engine.generateSignature()));
        } catch (CryptoException e) {
            throw new SyndicException("cannot sign with " + fullKey, e);
        }
    }
}
