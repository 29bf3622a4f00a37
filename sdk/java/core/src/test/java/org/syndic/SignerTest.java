package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.PublicKey;

class SignerTest {
    private static final Path PROTECTED = Path.of("src/test/resources/protected.key");
    /** The first test vector of RFC 8032. */
    private static final String SEED = "9d61b19deffd5a60ba844af492ec2cc44449c5697b326919703bac031cae7f60";
    private static final String PUBLIC = "ed25519:d75a980182b10ab7d54bfed3c964073a0ee172f3daa62325af021a68f707511a";

    @TempDir
    private Path directory;

    @Test
    void readsAnUnprotectedKeyFile() throws IOException {
        assertEquals(PublicKey.parse(PUBLIC), KeyFile.read(keyFile("none, for tests", SEED)).publicKey());
    }

    @Test
    void refusesKeyFilesThatItCannotUse() throws IOException {
        assertRefused("does not match", keyFile("none", "00".repeat(32)), "");
        assertRefused("PKCS#11", keyFile("pkcs11", "pkcs11:token=bank"), "");
        assertRefused("damaged", keyFile("passphrase", SEED), "secret");
        assertRefused("damaged", Files.writeString(directory.resolve("other"), "hello"), "");
        assertRefused("needs a passphrase", PROTECTED, "");
    }

    @Test
    void decryptsAKeyFileOfTheCli() throws IOException {
        Signer signer = KeyFile.read(PROTECTED, "\ufb01xture passphrase".toCharArray());
        assertTrue(Files.readString(PROTECTED).contains("public: " + signer.publicKey()));
    }

    @Test
    void refusesAWrongKeyAndExcessiveWork() throws IOException {
        assertRefused("wrong passphrase", withWorkFactor("1"), "fixture passphrase");
        assertRefused("work factor", withWorkFactor("23"), "fixture passphrase");
    }

    @Test
    void signsThroughAJcaProvider() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("Ed25519");
        KeyPair pair = generator.generateKeyPair();
        byte[] encoded = pair.getPublic().getEncoded();
        PublicKey key = new PublicKey(Bytes.of(Arrays.copyOfRange(encoded, encoded.length - 32, encoded.length)));
        Digest digest = Hash.plain("message");

        Signer signer = Signer.fromProvider(generator.getProvider(), pair.getPrivate(), key);
        assertTrue(key.verifies(digest, signer.sign(digest)));
        Signer mismatched = Signer.fromProvider(generator.getProvider(), pair.getPrivate(), PublicKey.parse(PUBLIC));
        assertThrows(SyndicException.class, () -> mismatched.sign(digest));
    }

    private Path keyFile(String protection, String secret) throws IOException {
        String text = "syndic key 1\r\npublic: %s\r\nprotection: %s\r\nsecret: %s\r\n";
        return Files.writeString(directory.resolve("test.key"), text.formatted(PUBLIC, protection, secret));
    }

    private Path withWorkFactor(String factor) throws IOException {
        String text = Files.readString(PROTECTED).replace(hex(" 18\n"), hex(" " + factor + "\n"));
        return Files.writeString(directory.resolve("work.key"), text);
    }

    private static String hex(String text) {
        return HexFormat.of().formatHex(text.getBytes(StandardCharsets.US_ASCII));
    }

    private static void assertRefused(String reason, Path file, String passphrase) {
        var message = assertThrows(IOException.class, () -> KeyFile.read(file, passphrase.toCharArray())).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
