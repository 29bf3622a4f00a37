package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.FullKey;
import org.syndic.wire.Hash;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;
import org.syndic.wire.Wire;

/** Checks P-256 and SM2 against the vectors that OpenSSL made, and against the JCA providers. */
class KeySchemesTest {
    private static final HexFormat HEX = HexFormat.of();

    @TempDir
    private Path directory;

    @Test
    void keysMatchTheVectors() throws IOException {
        for (JsonNode vector : vectors("keys")) {
            FullKey key = FullKey.parse(vector.get("full_key").asText());
            assertEquals(Optional.of(key), signer(vector).fullKey());
            assertEquals(key, FullKey.fromSpki(HEX.parseHex(vector.get("spki").asText())));
            assertEquals(vector.get("public_key").asText(), PublicKey.parse(key.toString()).toString());
            assertEquals(vector.get("key_entry").asText(), key.keyEntry().bytes().toString());
        }
    }

    @Test
    void transactionsMatchTheVectors() throws IOException {
        for (JsonNode vector : vectors("transactions")) {
            var content = Wire.Transaction.CODEC.decode(HEX.parseHex(vector.get("content").asText()));
            List<Signer> signers = new ArrayList<>();
            for (JsonNode each : vector.get("signatures")) {
                FullKey key = FullKey.parse(each.get("key").asText());
                Signature signature = key.signatureFromDer(HEX.parseHex(each.get("der").asText()));
                assertEquals(each.get("message").asText(), key.scheme().message(content).toString());
                assertTrue(key.verifies(key.scheme().message(content), signature));
                assertFalse(key.verifies(Hash.plain("another message"), signature));
                signers.add(0, new Recorded(key.publicKey(), Optional.of(key), signature));
            }
            assertEquals(vector.get("signed").asText(), HEX.formatHex(Transactions.sign(content, signers).encode()));
        }
    }

    @Test
    void aKeyFileOfEachSchemeSigns() throws IOException {
        Digest message = Hash.plain("message");
        for (JsonNode vector : vectors("keys")) {
            FullKey key = FullKey.parse(vector.get("full_key").asText());
            String text = "syndic key 1\npublic: %s\nprotection: none\nsecret: %s%s\n"
                    .formatted(key, vector.get("secret").asText(), "07".repeat(32));
            assertTrue(key.verifies(message, KeyFile.read(Files.writeString(directory.resolve("key"), text))
                    .sign(message)));
        }
    }

    @Test
    void signsThroughJcaProviders() throws GeneralSecurityException {
        for (KeyScheme scheme : KeyScheme.values()) {
            KeyPairGenerator generator = scheme == KeyScheme.P256
                    ? KeyPairGenerator.getInstance("EC")
                    : KeyPairGenerator.getInstance("EC", new BouncyCastleProvider());
            generator.initialize(new ECGenParameterSpec(scheme.curveName()));
            KeyPair pair = generator.generateKeyPair();
            FullKey key = FullKey.fromSpki(pair.getPublic().getEncoded());
            Digest message = Hash.plain("message");
            assertTrue(key.verifies(message,
                    Signer.fromProvider(generator.getProvider(), pair.getPrivate(), key).sign(message)));
            Signer other = Signer.fromProvider(generator.getProvider(), generator.generateKeyPair().getPrivate(), key);
            assertThrows(SyndicException.class, () -> other.sign(message));
        }
    }

    @Test
    void refusesInvalidKeysAndAFingerprintWithoutItsKey() throws IOException {
        assertThrows(IllegalArgumentException.class, () -> FullKey.parse("p256:02" + "ff".repeat(32)));
        assertThrows(IllegalArgumentException.class, () -> Signer.fromSecret(KeyScheme.SM2, new byte[32]));
        Signer signer = signer(vectors("keys").get(0));
        assertFalse(signer.fullKey().orElseThrow().verifies(Hash.plain(""), new Signature(Bytes.of(new byte[64]))));
        Signer bare = new Recorded(signer.publicKey(), Optional.empty(), signer.sign(Hash.plain("")));
        var instruction = Instructions.idempotencyKey(AccountId.parse("AB11-1001"), "key");
        assertThrows(IllegalArgumentException.class,
                () -> Transactions.sign(Hash.plain("chain"), Instant.EPOCH, List.of(instruction), List.of(bare)));
    }

    private record Recorded(PublicKey publicKey, Optional<FullKey> fullKey, Signature signature) implements Signer {
        @Override
        public Signature sign(Digest digest) {
            assertTrue(fullKey.orElseThrow().verifies(digest, signature));
            return signature;
        }
    }

    private static Signer signer(JsonNode vector) {
        return Signer.fromSecret(KeyScheme.valueOf(vector.get("scheme").asText().toUpperCase(Locale.ROOT)),
                HEX.parseHex(vector.get("secret").asText()));
    }

    private static JsonNode vectors(String group) throws IOException {
        JsonNode vectors = new ObjectMapper().readTree(Path.of("../../key-vectors.json").toFile()).get(group);
        assertFalse(vectors.isEmpty());
        return vectors;
    }
}
