package org.syndic.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.syndic.Instructions;
import org.syndic.Transactions;

/** Checks the codec against the vectors that the Rust implementation produced. */
class VectorsTest {
    private static final Path ROOT = Path.of("../../..");

    @Test
    void validVectorsRoundTrip() throws Exception {
        Set<Class<?>> instructions = new HashSet<>();
        for (JsonNode vector : vectors("vectors")) {
            String bytes = vector.get("bytes").asText();
            Encodable value = (Encodable) codec(vector).decode(HexFormat.of().parseHex(bytes));
            assertEquals(bytes, HexFormat.of().formatHex(value.encode()));
            if (value instanceof Wire.Instruction) {
                instructions.add(value.getClass());
            }
        }
        assertEquals(Set.of(Wire.Instruction.class.getPermittedSubclasses()), instructions);
    }

    @Test
    void invalidVectorsAreRefused() throws Exception {
        for (JsonNode vector : vectors("invalid")) {
            Codec<?> codec = codec(vector);
            byte[] bytes = HexFormat.of().parseHex(vector.get("bytes").asText());
            assertThrows(DecodeException.class, () -> codec.decode(bytes), vector::toString);
        }
    }

    @Test
    void aDamagedVectorIsRefusedOrIsAnotherCanonicalEncoding() throws Exception {
        int refused = 0;
        for (JsonNode vector : vectors("vectors")) {
            Codec<?> codec = codec(vector);
            byte[] original = HexFormat.of().parseHex(vector.get("bytes").asText());
            for (int i = 0; i < original.length; i += 1 + original.length / 8) {
                byte[] bytes = original.clone();
                bytes[i] = (byte) (i % 2 == 0 ? 0 : 251);
                try {
                    assertArrayEquals(bytes, ((Encodable) codec.decode(bytes)).encode());
                } catch (DecodeException e) {
                    refused++;
                }
            }
        }
        assertTrue(refused > 0);
    }

    @Test
    void theDocumentedTransactionIsBuiltFromItsFields() throws IOException {
        Wire.SignedTransaction signed = Wire.SignedTransaction.CODEC.decode(documented("transaction"));
        Digest id = Digest.CODEC.decode(documented("transaction id"));
        InstitutionCode bank = new InstitutionCode("YZ");
        Wire.Instruction transfer = Instructions.transfer(
                new AccountId(bank, BigInteger.ONE), new AccountId(bank, BigInteger.TWO), new AssetCode("CZK"),
                Amount.ofMinorUnits(245_200))
                .order("2026-11", "29401").endToEndId("E2E-29401").remittance("SIPO").build();
        List<PublicKey> keys = signed.content().signers();
        Wire.Transaction built = Transactions.build(
                Digest.CODEC.decode(documented("chain id")), Instant.ofEpochMilli(1_700_000_060_000L),
                Bytes.fromHex("07".repeat(16)), List.of(transfer), List.of(keys.get(1), keys.get(0), keys.get(1)));

        assertEquals(signed.content(), built);
        assertEquals(id, Transactions.id(built));
        assertTrue(keys.getFirst().verifies(id, signed.signatures().getFirst()));
        assertTrue(keys.get(1).verifies(id, signed.signatures().get(1)));
        assertFalse(keys.get(0).verifies(id, signed.signatures().get(1)));
    }

    @Test
    void theOtherDocumentedValuesRoundTrip() throws IOException {
        Map<String, Codec<? extends Encodable>> codecs = Map.of(
                "transaction of two instructions", Wire.SignedTransaction.CODEC,
                "attestation certificate", Wire.AttestationCertificate.CODEC,
                "block", Wire.Block.CODEC,
                "receipt applied", Wire.Receipt.CODEC,
                "receipt refused", Wire.Receipt.CODEC,
                "state key of a holding", Wire.StateKey.CODEC,
                "state value of a holding", Wire.StateValue.CODEC);
        for (var entry : codecs.entrySet()) {
            assertArrayEquals(documented(entry.getKey()), entry.getValue().decode(documented(entry.getKey())).encode());
        }
    }

    private static JsonNode vectors(String group) throws IOException {
        JsonNode vectors = new ObjectMapper().readTree(ROOT.resolve("sdk/vectors.json").toFile()).get(group);
        assertFalse(vectors.isEmpty());
        return vectors;
    }

    private static Codec<?> codec(JsonNode vector) throws ReflectiveOperationException {
        Class<?> type = Class.forName(Wire.class.getName() + "$" + vector.get("type").asText());
        return (Codec<?>) type.getField("CODEC").get(null);
    }

    private static byte[] documented(String name) throws IOException {
        String page = Files.readString(ROOT.resolve("docs/reference/wire-format.md"));
        Matcher row = Pattern.compile("\\| " + name + " \\| `([0-9a-f]+)` \\|").matcher(page);
        assertTrue(row.find(), name);
        return HexFormat.of().parseHex(row.group(1));
    }
}
