package org.syndic.wire;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.ec.CustomNamedCurves;
import org.bouncycastle.crypto.params.ECDomainParameters;
import org.bouncycastle.crypto.params.ECPublicKeyParameters;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.PlainDSAEncoding;
import org.bouncycastle.crypto.signers.SM2Signer;
import org.bouncycastle.crypto.signers.StandardDSAEncoding;

/**
 * A P-256 or SM2 public key, as a compressed point of 33 bytes. On the ledger, its {@link #publicKey fingerprint}
 * stands for it.
 */
public record FullKey(KeyScheme scheme, Bytes point) {
    private static final BigInteger ED25519_P = BigInteger.TWO.pow(255).subtract(BigInteger.valueOf(19));
    private static final BigInteger ED25519_D =
            new BigInteger("52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3", 16);

    /** Takes a compressed or uncompressed point (SEC 1), and checks that it is on the curve. */
    public FullKey {
        if (point.length() != 33 && point.length() != 65) {
            throw new IllegalArgumentException("a " + scheme + " key has 33 or 65 bytes, not " + point.length());
        }
        point = Bytes.of(scheme.curve().getCurve().decodePoint(point.toByteArray()).getEncoded(true));
    }

    /** Parses {@code p256:} or {@code sm2:}, and 66 hexadecimal digits. */
    public static FullKey parse(String text) {
        for (KeyScheme scheme : KeyScheme.values()) {
            if (text.startsWith(scheme + ":")) {
                return new FullKey(scheme, Bytes.fromHex(text.substring(text.indexOf(':') + 1)).requireLength(33));
            }
        }
        throw new IllegalArgumentException("a key must start with ed25519:, p256: or sm2:");
    }

    /** Reads a DER SubjectPublicKeyInfo, as from {@code java.security.PublicKey.getEncoded} or a key service. */
    public static FullKey fromSpki(byte[] der) {
        SubjectPublicKeyInfo info = SubjectPublicKeyInfo.getInstance(der);
        for (KeyScheme scheme : KeyScheme.values()) {
            if (CustomNamedCurves.getOID(scheme.curveName()).equals(info.getAlgorithm().getParameters())) {
                return new FullKey(scheme, Bytes.of(info.getPublicKeyData().getBytes()));
            }
        }
        throw new IllegalArgumentException("the public key is not on the named curve P-256 or SM2");
    }

    /** Returns the fingerprint. It is never a valid Ed25519 key, although it is written like one. */
    public PublicKey publicKey() {
        byte[] prefix = "syndic 2026 key fingerprint v1\0".getBytes(StandardCharsets.US_ASCII);
        byte[] candidate = Arrays.copyOf(scheme.toString().getBytes(StandardCharsets.US_ASCII), 32);
        System.arraycopy(scheme.hash(prefix, tagged(34)), 0, candidate, 4, 27);
        for (int counter = 0; counter < 128; counter++) {
            candidate[31] = (byte) counter;
            if (!isEd25519Point(candidate)) {
                return new PublicKey(Bytes.of(candidate));
            }
        }
        throw new IllegalArgumentException("the key " + this + " has no fingerprint");
    }

    /** Returns the value that carries this key in a signed transaction, after the signatures. */
    public Signature keyEntry() {
        return new Signature(Bytes.of(tagged(64)));
    }

    /** Converts a DER signature, as JCA providers, OpenSSL and key services return it, to r and s. */
    public Signature signatureFromDer(byte[] der) {
        BigInteger order = scheme.curve().getN();
        try {
            BigInteger[] parts = StandardDSAEncoding.INSTANCE.decode(order, der);
            return new Signature(Bytes.of(PlainDSAEncoding.INSTANCE.encode(order, parts[0], parts[1])));
        } catch (IOException | RuntimeException e) {
            // The parser reports malformed input with several kinds of exception.
            throw new IllegalArgumentException("the bytes are not a " + scheme + " signature in DER", e);
        }
    }

    /** Checks a signature of a {@link KeyScheme#message}. Like the nodes, it accepts both high and low s. */
    public boolean verifies(Digest message, Signature signature) {
        ECDomainParameters curve = scheme.curve();
        org.bouncycastle.crypto.Signer verifier = scheme == KeyScheme.P256
                ? new DSADigestSigner(new ECDSASigner(), new SHA256Digest(), PlainDSAEncoding.INSTANCE)
                : new SM2Signer(PlainDSAEncoding.INSTANCE);
        verifier.init(false, new ECPublicKeyParameters(curve.getCurve().decodePoint(point.toByteArray()), curve));
        verifier.update(message.encode(), 0, 32);
        return verifier.verifySignature(signature.bytes().toByteArray());
    }

    /** Returns whether a public key is the fingerprint of a P-256 or SM2 key. */
    public static boolean isFingerprint(PublicKey key) {
        byte[] bytes = key.bytes().toByteArray();
        return Set.of("p256", "sm2\0").contains(new String(bytes, 0, 4, StandardCharsets.ISO_8859_1))
                && !isEd25519Point(bytes);
    }

    @Override
    public String toString() {
        return scheme + ":" + point;
    }

    private byte[] tagged(int length) {
        return ByteBuffer.allocate(length).put(scheme.tag()).put(point.toByteArray()).array();
    }

    /** Applies Euler's criterion to the square of the x coordinate. */
    private static boolean isEd25519Point(byte[] encoded) {
        BigInteger square = new BigInteger(1, org.bouncycastle.util.Arrays.reverse(encoded)).clearBit(255).pow(2);
        BigInteger product = square.subtract(BigInteger.ONE).multiply(ED25519_D.multiply(square).add(BigInteger.ONE));
        return !product.modPow(ED25519_P.shiftRight(1), ED25519_P).equals(ED25519_P.subtract(BigInteger.ONE));
    }
}
