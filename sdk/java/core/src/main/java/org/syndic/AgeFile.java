package org.syndic;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.generators.HKDFBytesGenerator;
import org.bouncycastle.crypto.generators.SCrypt;
import org.bouncycastle.crypto.params.HKDFParameters;

/**
 * Reads the one kind of age file (age-encryption.org/v1) that key files contain: a scrypt recipient and a payload of
 * 32 or 64 bytes. The algorithms are those of the JDK and Bouncy Castle.
 */
final class AgeFile {
    private static final int WORK_FACTOR_MAX = 22;
    private static final Pattern LAYOUT = Pattern.compile(
            "(?<header>age-encryption\\.org/v1\n-> scrypt (?<salt>\\S{22}) (?<work>[1-9][0-9]?)\n(?<key>\\S{43})\n---)"
                    + " (?<mac>\\S{43})\n(?<nonce>.{16})(?<payload>.{48}|.{80})",
            Pattern.DOTALL);

    private AgeFile() { }

    /** Returns the payload, or nothing if the passphrase is wrong. */
    static Optional<byte[]> decrypt(byte[] file, byte[] passphrase) throws GeneralSecurityException {
        Matcher parts = LAYOUT.matcher(new String(file, StandardCharsets.ISO_8859_1));
        if (!parts.matches()) {
            throw new GeneralSecurityException("the secret key is damaged");
        }
        int work = Integer.parseInt(parts.group("work"));
        if (work > WORK_FACTOR_MAX) {
            throw new GeneralSecurityException("the scrypt work factor is too high");
        }
        Base64.Decoder base64 = Base64.getDecoder();
        ByteArrayOutputStream salt = new ByteArrayOutputStream();
        salt.writeBytes(bytes("age-encryption.org/v1/scrypt"));
        salt.writeBytes(base64.decode(parts.group("salt")));
        byte[] wrappingKey = SCrypt.generate(passphrase, salt.toByteArray(), 1 << work, 8, 1, 32);
        byte[] fileKey;
        try {
            fileKey = open(wrappingKey, new byte[12], base64.decode(parts.group("key")));
        } catch (AEADBadTagException e) {
            return Optional.empty();
        }
        Mac mac = Mac.getInstance("HmacSHA256");
        mac.init(new SecretKeySpec(derive(fileKey, new byte[0], "header"), "HmacSHA256"));
        if (!MessageDigest.isEqual(mac.doFinal(bytes(parts.group("header"))), base64.decode(parts.group("mac")))) {
            throw new GeneralSecurityException("the secret key is damaged");
        }
        // The nonce of chunk 0, with the flag for the last chunk.
        byte[] nonce = new byte[12];
        nonce[11] = 1;
        byte[] payloadKey = derive(fileKey, bytes(parts.group("nonce")), "payload");
        return Optional.of(open(payloadKey, nonce, bytes(parts.group("payload"))));
    }

    private static byte[] open(byte[] key, byte[] nonce, byte[] sealed) throws GeneralSecurityException {
        Cipher cipher = Cipher.getInstance("ChaCha20-Poly1305");
        cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
        return cipher.doFinal(sealed);
    }

    private static byte[] derive(byte[] fileKey, byte[] salt, String label) {
        HKDFBytesGenerator hkdf = new HKDFBytesGenerator(new SHA256Digest());
        hkdf.init(new HKDFParameters(fileKey, salt, bytes(label)));
        byte[] key = new byte[32];
        hkdf.generateBytes(key, 0, key.length);
        return key;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }
}
