package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.syndic.task.TaskOutcome;
import org.syndic.wire.AccountId;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

@Timeout(120)
class DatedKeysTest {
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);
    private static final AccountId PAYER = AccountId.parse("AB11-1001");
    private static final LocalDate DATE = LocalDate.of(2027, 1, 5);
    private static final String WINDOW = "{'days': 7, 'oldest': '2026-12-29', 'newest': '2027-01-06'}";
    private static final String TOO_OLD = "idempotency_key_too_old";
    private static final String TOO_NEW = "idempotency_key_too_new";

    private final ScriptedNode node = new ScriptedNode();
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aDateIsInRangeAndNeedsAKeyThatIsNoOrderKey() {
        new PayRequest().keyDate("1970-01-01").keyDate("2149-06-06");
        for (String text : List.of("", "2027-1-5", "2027-02-29", "2027-01-05T00:00Z", "1969-12-31", "2149-06-07")) {
            assertInvalid("keyDate", () -> new PayRequest().keyDate(text));
        }
        assertInvalid("idempotencyKey", () -> client.pay(new PayRequest().keyDate(DATE).signers(SIGNER)));
        assertInvalid("keyDate", () -> client.payOut(new PayOutRequest().idempotencyKey("k").keyDate(DATE)));
        assertInvalid("keyDate", () -> client.collect(new CollectRequest().idempotencyKey("k").keyDate(DATE)));
        assertEquals(List.of(), node.received());
    }

    @Test
    void theFingerprintCoversAndHasTheDate() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).applied("");
        client.hold(hold()).requireDone();
        String fingerprint = "4cc6df494de05c79dcd81289ff4524cf84a24cdb7826e69052b1e8e126e539ea";
        assertEquals(
                List.of(Instructions.datedKey(PAYER, DATE, "order-7"), Instructions.datedKey(PAYER, DATE, fingerprint)),
                node.submitted().getFirst().instructions().subList(0, 2));
        assertEquals(3, node.received().size());
    }

    @Test
    void aTaskSaysThatItsKeyIsFreeOnlyInsideTheWindow() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).refused("short", 2, "").reply(200, WINDOW);
        assertEquals(TaskOutcome.REFUSED, client.hold(hold()).outcome());
        assertEquals("/v1/key-window?date=2027-01-05", node.received().get(3).target());
        node.reply(200, Replies.STATUS).refused(TOO_NEW, 0, "");
        assertOutside(TOO_NEW, () -> client.hold(hold()));
        node.reply(200, Replies.STATUS).refused("short", 2, "").refused(TOO_OLD, 0, "");
        assertOutside(TOO_OLD, () -> client.hold(hold()));
        node.refused(TOO_OLD, 0, "");
        assertOutside(TOO_OLD, () -> client.hold(hold().amount("0.001")));
        node.reply(200, Replies.STATUS).refused("short", 2, "").refused("protocol_not_active", 0, "");
        assertInvalid("protocol 7", () -> client.hold(hold()));
        node.reply(200, Replies.STATUS).problem(400, "malformed").problem(404, "not-found");
        assertInvalid("protocol 7", () -> client.hold(hold()));
        node.reply(200, Replies.STATUS).refused("short", 2, "").problem(403, "not-allowed");
        assertThrows(ProblemException.class, () -> client.hold(hold()));
    }

    @Test
    void aSubmissionSaysThatItsKeyIsFreeOnlyInsideTheWindow() {
        Wire.SignedTransaction dated = signed(Instructions.datedKey(PAYER, DATE, "k"));
        node.refused("short", 0, "").reply(200, WINDOW).refused("idempotency_key_repeated", 0, "");
        assertInstanceOf(Outcome.Rejected.class, client.submit(dated));
        assertTrue(client.submit(dated).refusal().orElseThrow().isAlreadyDone());
        node.refused(TOO_NEW, 0, "");
        assertOutside(TOO_NEW, () -> client.submit(dated));
        node.reply(200, "{'id': '%s', 'state': 'expired'}".formatted(Transactions.id(dated.content())));
        node.reply(200, Replies.STATUS).refused(TOO_OLD, 0, "");
        assertOutside(TOO_OLD, () -> client.resubmit(dated, Duration.ofSeconds(60)));
    }

    @Test
    void aBatchKeepsItsOtherOutcomesAndChecksEachDateOnce() {
        Wire.Instruction dated = Instructions.datedKey(PAYER, DATE, "k");
        node.refused("short", 0, "").refused(TOO_OLD, 0, "");
        var batch = List.of(signed(dated), signed(Instructions.idempotencyKey(PAYER, "k")), signed(dated));
        assertEquals(List.of(Outcome.Unknown.class, Outcome.Rejected.class, Outcome.Unknown.class),
                client.submitAll(batch, Duration.ofSeconds(60)).stream().map(Object::getClass).toList());
        assertEquals(2, node.received().size());
    }

    private static void assertOutside(String code, Executable call) {
        KeyOutsideWindowException e = assertThrows(KeyOutsideWindowException.class, call);
        assertEquals(code + " scripted", e.code() + " " + e.getMessage());
    }

    private static void assertInvalid(String part, Executable call) {
        String message = assertThrows(IllegalArgumentException.class, call).getMessage();
        assertTrue(message.contains(part), message);
    }

    private static Wire.SignedTransaction signed(Wire.Instruction instruction) {
        return Transactions.sign(Digest.parse(Replies.CHAIN), Instant.EPOCH, List.of(instruction), List.of(SIGNER));
    }

    private static HoldRequest hold() {
        return new HoldRequest().payer(PAYER).payee("CD23-2002").reference("R-7").asset("DEM").amount("9.00")
                .idempotencyKey("order-7").keyDate(DATE).signers(SIGNER);
    }
}
