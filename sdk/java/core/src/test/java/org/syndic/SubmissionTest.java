package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Bytes;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

@Timeout(120)
class SubmissionTest {
    private static final Duration PATIENT = Duration.ofSeconds(60);
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);
    private static final String OTHER = "22".repeat(32);

    private final ScriptedNode node = new ScriptedNode();
    private final Client client = Client.of(node.url());
    private final Wire.SignedTransaction transaction = newTransaction();

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void sendsTheSameBytesAfterEveryKindOfLostResponse() {
        node.drop().reply(502, "<html>").reply(200, status(newTransaction(), "applied"));
        node.reply(200, status(transaction, "applied"));
        assertInstanceOf(Outcome.Applied.class, client.submit(transaction));
        assertEquals(Collections.nCopies(4, Bytes.of(transaction.encode())),
                node.received().stream().map(ScriptedNode.Received::body).toList());
    }

    @Test
    void aRefusalIsARejectionIfNothingCanBeQueued() {
        node.problem(429, "try-later").problem(503, "not-ready").reply(422, dryRun("short", OTHER));
        Outcome outcome = assertInstanceOf(Outcome.Rejected.class, client.submit(transaction));
        assertEquals("short", outcome.refusal().orElseThrow().code());
        assertEquals(outcome, assertThrows(NotAppliedException.class, outcome::orThrow).outcome());
    }

    @Test
    void aRefusalIsNotFinalIfAnAttemptMayBeQueued() {
        List<Runnable> attempts = List.of(
                node::drop, () -> node.problem(500, "failed"), () -> node.reply(202, status(transaction, "unknown")));
        for (Runnable attempt : attempts) {
            attempt.run();
            node.reply(422, dryRun("short", OTHER)).reply(200, status(transaction, "applied"));
            assertInstanceOf(Outcome.Applied.class, client.submit(transaction));
        }
    }

    @Test
    void aRefusalOfARepeatIsNotFinal() {
        node.reply(422, dryRun("short", OTHER)).reply(202, status(transaction, "unknown"));
        node.problem(410, "expired").reply(200, status(transaction, "expired"));
        node.reply(200, "{'chain': '%s'}".formatted(transaction.content().chain()));
        assertInstanceOf(Outcome.Expired.class, client.resubmit(transaction, PATIENT));
        long validUntil = transaction.content().validUntil().toEpochMilli();
        assertTrue(node.received().get(1).target().endsWith("valid_until=" + validUntil));
    }

    @Test
    void aNodeOfAnotherChainCannotReportExpiry() {
        node.problem(410, "expired").reply(200, status(transaction, "expired"));
        node.reply(200, "{'chain': '%s'}".formatted(OTHER)).reply(200, status(transaction, "applied"));
        assertInstanceOf(Outcome.Applied.class, client.resubmit(transaction, PATIENT));
        assertEquals("/v1/status", node.received().get(2).target());
    }

    @Test
    void aUsedOrderKeyIsFinalOnlyIfAnotherTransactionUsedIt() {
        node.reply(422, dryRun("order_repeated", OTHER));
        Outcome rejected = assertInstanceOf(Outcome.Rejected.class, client.resubmit(transaction, PATIENT));
        // An empty list would claim that the first payment is the same.
        assertEquals(Optional.empty(), rejected.refusal().orElseThrow().differs());
        node.reply(422, dryRun("order_repeated", Transactions.id(transaction.content()).toString()));
        node.reply(200, status(transaction, "applied"));
        assertInstanceOf(Outcome.Applied.class, client.resubmit(transaction, PATIENT));
    }

    @Test
    void aHoldStepEndsAtAPermanentRefusalEvenAfterALostResponse() {
        var holds = new Holds(Client.builder().nodes(List.of(node.url())).chain(Hash.plain("chain")).build(), PATIENT);
        Wire.HoldId id = new Wire.HoldId(AccountId.parse("AB11-1001"), AccountId.parse("CD23-2002"), "order-1");
        node.drop().reply(422, dryRun("capture_repeated", OTHER)).drop().reply(422, dryRun("hold_captured", OTHER));
        holds.capture(id, Amount.MAX, SIGNER);
        Outcome outcome = assertThrows(NotAppliedException.class, () -> holds.release(id, SIGNER)).outcome();
        assertEquals("hold_captured", outcome.refusal().orElseThrow().code());
    }

    @Test
    void anUnreachableNodeIsAnErrorOnlyIfNothingWasEverSent() throws IOException {
        // A port that is bound, but not listening, refuses connections.
        try (Socket reserved = new Socket()) {
            reserved.bind(new InetSocketAddress("127.0.0.1", 0));
            Client unreachable = Client.of("http://127.0.0.1:" + reserved.getLocalPort());
            assertThrows(UnreachableException.class, () -> unreachable.submit(transaction, Duration.ZERO));
            assertInstanceOf(Outcome.Unknown.class, unreachable.resubmit(transaction, Duration.ZERO));
        }
    }

    @Test
    void signingUsesTheTimeOfTheNodeAndSurvivesItsFailure() {
        List<Wire.Instruction> instructions = transaction.content().instructions();
        node.reply(200, Replies.STATUS);
        Wire.SignedTransaction signed = client.sign(instructions, SIGNER);
        assertEquals(0, Duration.between(Replies.NODE_TIME, signed.content().validUntil()).toHours());

        node.reply(200, status(signed, "expired")).reply(200, Replies.STATUS).problem(503, "not-ready");
        assertInstanceOf(Outcome.Expired.class, client.submit(signed));
        Instant validUntil = client.sign(instructions, SIGNER).content().validUntil();
        assertEquals(0, Duration.between(Replies.NODE_TIME, validUntil).toHours());
        assertEquals(4, node.received().size());
    }

    @Test
    void aSubmissionEndsOnceEveryNodeLacksTheHistory() {
        String lacking = "{'id': '%s', 'state': 'unknown', 'missing_through': '40', 'hint': 'ask an archive node'}"
                .formatted(Transactions.id(transaction.content()));
        try (ScriptedNode other = new ScriptedNode()) {
            node.problem(410, "expired").reply(200, lacking);
            other.problem(410, "expired").reply(200, lacking);
            Outcome outcome = Client.of(node.url(), other.url()).resubmit(transaction, PATIENT);
            assertEquals("ask an archive node", assertInstanceOf(Outcome.Unknown.class, outcome).reason());
            assertEquals(List.of(2, 2), List.of(node.received().size(), other.received().size()));
        }
    }

    @Test
    void anInterruptedSubmissionIsUnknown() {
        Thread.currentThread().interrupt();
        Outcome outcome = client.submit(transaction);
        assertTrue(Thread.interrupted());
        assertInstanceOf(Outcome.Unknown.class, outcome);
    }

    @Test
    void laterReadsWaitForTheBlockOfTheOutcome() {
        node.reply(200, status(transaction, "applied")).reply(200, "{}");
        client.submit(transaction);
        client.get("/v1/parameters", Map.of());
        assertEquals("9", node.received().get(1).minHeight());
    }

    @Test
    void aBatchRepeatsOnlyTheOpenTransactions() {
        List<Wire.SignedTransaction> batch = List.of(newTransaction(), newTransaction(), transaction);
        String refused = "{'is_accepted': false, 'problem': " + dryRun("short", OTHER) + "}";
        node.reply(200, "{'items': [{'is_accepted': true}, " + refused + ", {'is_accepted': true}]}");
        node.reply(200, "{'transactions': [%s, %s]}".formatted(
                status(batch.getFirst(), "applied"), status(transaction, "unknown")));
        node.reply(200, status(transaction, "refused"));
        assertEquals(List.of(Outcome.Applied.class, Outcome.Rejected.class, Outcome.Refused.class),
                client.submitAll(batch, PATIENT).stream().map(Object::getClass).toList());
        assertEquals(Bytes.of(transaction.encode()), node.received().get(2).body());
    }

    @Test
    void aLongListIsSplitIntoBatchesOfAThousand() {
        node.problem(403, "not-allowed").problem(403, "not-allowed");
        List<Outcome> outcomes = client.submitAll(Collections.nCopies(1002, transaction), PATIENT);
        assertEquals(1002, outcomes.stream().filter(Outcome.Rejected.class::isInstance).count());
        int size = 4 + transaction.encode().length;
        assertEquals(List.of(1000 * size, 2 * size),
                node.received().stream().map(each -> each.body().length()).toList());
    }

    private static Wire.SignedTransaction newTransaction() {
        Wire.Instruction instruction = Instructions.idempotencyKey(AccountId.parse("AB11-1001"), "key");
        return Transactions.sign(Hash.plain("chain"), Instant.now(), List.of(instruction), List.of(SIGNER));
    }

    private static String status(Wire.SignedTransaction signed, String state) {
        return "{'id': '%s', 'state': '%s', 'height': '9'}".formatted(Transactions.id(signed.content()), state);
    }

    private static String dryRun(String code, String first) {
        return ("{'status': 422, 'code': 'refused-dry-run', 'detail': 'scripted', 'refusal': "
                + "{'code': '%s', 'instruction': 0, 'message': 'scripted', 'payment_transaction': '%s'}}")
                .formatted(code, first);
    }
}
