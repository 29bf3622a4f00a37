package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.Hash;
import org.syndic.wire.Signature;

@Timeout(120)
class CommandSignerTest {
    private static final Digest MESSAGE = Hash.plain("message");
    private static final String ED25519 = Signer.fromSeed(new byte[32]).publicKey().toString();
    private static final String SIGN = "openssl pkeyutl -sign -rawin -inkey key.pem -digest ";

    @TempDir
    private Path directory;

    @Test
    void opensslSignsWithP256AndSm2() throws IOException {
        FullKey p256 = generate("EC -pkeyopt ec_paramgen_curve:P-256");
        assertTrue(p256.verifies(MESSAGE, signer(p256.toString(), SIGN + "sha256", 60).sign(MESSAGE)));
        FullKey sm2 = generate("SM2");
        String script = SIGN + "sm3 -pkeyopt distid:1234567812345678 | openssl base64";
        assertTrue(sm2.verifies(MESSAGE, signer(sm2.toString(), script, 60).sign(MESSAGE)));
        assertFails("user id", signer(sm2.toString(), SIGN + "sm3 -pkeyopt distid:other", 60));
    }

    @Test
    void takesAnEd25519SignatureInHexadecimalDigits() throws IOException {
        Signature expected = Signer.fromSeed(new byte[32]).sign(MESSAGE);
        assertEquals(expected, signer(ED25519, "echo " + expected.bytes(), 60).sign(MESSAGE));
    }

    @Test
    void aCommandThatFailsHangsOrNeverStopsWritingIsAnError() throws IOException {
        assertFails("exit status 3", signer(ED25519, "exit 3", 60));
        assertFails("more than 4096 bytes", signer(ED25519, "exec cat /dev/zero", 60));
        assertFails("did not finish within 1 s", signer(ED25519, "exec sleep 600", 1));
        assertThrows(IOException.class, () -> signer(ED25519, "true", 601));
    }

    private FullKey generate(String algorithm) {
        String script = "openssl genpkey -out key.pem -algorithm " + algorithm
                + " && openssl pkey -in key.pem -pubout -outform DER";
        return FullKey.fromSpki(new SigningCommand(List.of("sh", "-c", script), 60, directory).run(new byte[0]));
    }

    private Signer signer(String key, String script, int seconds) throws IOException {
        String text = "syndic key 1\npublic: %s\nprotection: command (syndic runs this program to sign)\n"
                + "secret: {\"command\":[\"sh\",\"-c\",\"%s\"],\"timeout_seconds\":%d}\nderivation: %s\n";
        Path file = directory.resolve("test.key");
        return KeyFile.read(Files.writeString(file, text.formatted(key, script, seconds, "07".repeat(32))));
    }

    private static void assertFails(String reason, Signer signer) {
        String message = assertThrows(SyndicException.class, () -> signer.sign(MESSAGE)).getMessage();
        assertTrue(message.contains(reason), message);
    }
}
