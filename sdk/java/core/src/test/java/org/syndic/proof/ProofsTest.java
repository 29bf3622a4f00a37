package org.syndic.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Wire;

/** Verifies files that a real network produced; see sdk/java/record-fixtures. */
class ProofsTest {
    private static final Path FILES = Path.of("src/test/resources");

    private Validators founders;

    @TempDir
    private Path directory;

    @BeforeEach
    void readGenesis() throws IOException {
        founders = Validators.fromGenesis(FILES.resolve("genesis.json"));
    }

    @Test
    void aProofWithoutTheStepsFromItsAnchorIsUndecided() throws IOException {
        byte[] encoded = HexFormat.of().parseHex(Documents.parse(read("balance.json")).get("proof").textValue());
        Wire.Proof proof = Wire.Proof.CODEC.decode(encoded);
        assertTrue(assertThrows(ProofException.class, () -> founders.check(proof.attested())).isUndecided());
        assertFalse(assertThrows(ProofException.class, () -> Proofs.verify("{}", founders)).isUndecided());
    }

    @Test
    void provesABalanceAcrossEpochs() throws IOException {
        var balance = assertInstanceOf(Proven.Balance.class, Proofs.verify(FILES.resolve("balance.json"), founders));
        assertEquals(AccountId.parse("AB11-1001"), balance.account());
        assertEquals(Amount.ofMinorUnits(2500), balance.held());
        assertTrue(balance.validators().epoch() > 1);
        assertEquals(Documents.parse(read("checkpoint.json")), Documents.parse(balance.validators().toCheckpoint()));
        Validators later = Validators.fromCheckpoint(FILES.resolve("checkpoint.json"));
        assertEquals(balance.height(), Proofs.verify(read("balance.json"), later).height());
    }

    @Test
    void provesAReceiptWithEvents() throws IOException {
        var receipt = assertInstanceOf(Proven.Receipt.class, Proofs.verify(read("receipt.json"), founders));
        assertTrue(receipt.isApplied());
        assertInstanceOf(Wire.EventKind.Hold.class, receipt.events().getFirst().kind());
    }

    @Test
    void provesALineOfAPayout() throws IOException {
        var line = assertInstanceOf(Proven.PayoutLine.class, Proofs.verify(read("line.json"), founders));
        assertTrue(line.isPaid());
        assertEquals(new Wire.Order("fixtures", "A-3"), line.line().order());
        assertEquals(Amount.ofMinorUnits(300), line.line().amount());
    }

    @Test
    void changedBytesProveNothing() throws IOException {
        for (String name : List.of("balance.json", "receipt.json", "line.json")) {
            byte[] original = HexFormat.of().parseHex(Documents.parse(read(name)).get("proof").asText());
            // A step of 17 bytes reaches every digest, key and signature.
            for (int i = original.length - 1; i >= 0; i -= 17) {
                byte[] bytes = original.clone();
                bytes[i] ^= 1;
                assertThrows(ProofException.class,
                        () -> Proofs.verify(Documents.decode(Wire.Proof.CODEC, bytes), founders), name + " at " + i);
            }
        }
    }

    @Test
    void changedTextIsRefused() throws IOException {
        String text = read("balance.json");
        List<String> changes = List.of(
                text.replace("\"2500\"", "\"2501\""), text.replaceFirst("\\{", "{\"held\": \"1\","),
                text.replaceFirst("\\{", "{\"note\": 1,"), text + "{}", "[]", "");
        changes.forEach(changed -> assertThrows(ProofException.class, () -> Proofs.verify(changed, founders), changed));
        Path checkpoint = directory.resolve("checkpoint.json");
        Files.writeString(checkpoint, read("checkpoint.json").replace("\"AB\"", "\"XY\""));
        assertThrows(ProofException.class, () -> Validators.fromCheckpoint(checkpoint));
    }

    @Test
    void theEncodingOfTheFileDoesNotMatter() throws IOException {
        String text = "\ufeff" + read("balance.json").replace("\n", "\r\n");
        for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
            Path file = Files.writeString(directory.resolve("proof.json"), text, charset);
            assertInstanceOf(Proven.Balance.class, Proofs.verify(file, founders));
        }
    }

    @Test
    void electionsGiveTheWeightsOfTheRustImplementation() throws IOException {
        List<String> cases = read("elections.jsonl").lines().toList();
        assertFalse(cases.isEmpty());
        for (String line : cases) {
            JsonNode election = Documents.parse(line);
            ObjectNode genesis = (ObjectNode) Documents.parse(read("genesis.json"));
            genesis.withObjectProperty("parameters").setAll((ObjectNode) election.get("parameters"));
            ObjectNode model = (ObjectNode) genesis.get("institutions").get(0);
            ArrayNode institutions = genesis.putArray("institutions");
            election.get("founders").forEach(each -> institutions.addObject().<ObjectNode>setAll(model)
                    .setAll((ObjectNode) each));
            Wire.Genesis parsed = GenesisFile.parse(genesis);
            if (election.get("weights").isEmpty()) {
                assertThrows(ProofException.class, () -> Election.elect(parsed), line);
                continue;
            }
            ObjectNode weights = JsonNodeFactory.instance.objectNode();
            Election.elect(parsed).validators()
                    .forEach(each -> weights.put(each.institution().code(), Long.toUnsignedString(each.weight())));
            assertEquals(election.get("weights"), weights, line);
        }
    }

    private static String read(String name) throws IOException {
        return Files.readString(FILES.resolve(name));
    }
}
