package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.task.AccountEvent;
import org.syndic.task.Entry;
import org.syndic.task.RequestResult;
import org.syndic.task.Statement;
import org.syndic.task.TaskException;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

@Timeout(120)
class TasksTest {
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);
    private static final AccountId PAYER = AccountId.parse("AB11-1001");
    private static final AccountId PAYEE = AccountId.parse("CD23-2002");

    private final ScriptedNode node = new ScriptedNode();
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aHoldHasTheSharedFingerprintAndTheTimeOfTheNode() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).applied("");
        TaskResult result = client.hold(hold()).requireDone();
        Wire.Transaction sent = node.submitted().getFirst();
        assertEquals(Optional.of(Transactions.id(sent)), result.transaction());
        assertEquals(Replies.NODE_TIME.plusSeconds(300), sent.validUntil());
        var terms = new Wire.HoldTerms(
                new AssetCode("DEM"), Replies.NODE_TIME.plus(Duration.ofDays(7)), false, false, false, "");
        assertEquals(List.of(
                Instructions.idempotencyKey(PAYER, "order-7"),
                Instructions.idempotencyKey(PAYER, "e544eec3e6767e0f0474fb0f8fb64ee531e17ec2ee8d91086690214acf2a3af7"),
                Instructions.hold(new Wire.HoldId(PAYER, PAYEE, "R-7"),
                        new Wire.HoldAction.Reserve(Amount.ofMinorUnits(900), terms))), sent.instructions());
    }

    @Test
    void aRequestIsDoneOnlyWithItsLinkAndAnOfferNeedsProtocol5() {
        var order = new CheckoutRequest().payee(PAYEE).reference("O-1").asset("DEM").amount("9")
                .idempotencyKey("O-1").signers(SIGNER);
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS);
        assertThrows(IllegalArgumentException.class, () -> client.requestHold(order));
        node.reply(200, Replies.STATUS).applied("").problem(404, "not-found");
        RequestResult asked = client.requestPayment(order);
        assertEquals(TaskOutcome.UNKNOWN, asked.result().outcome());
        assertTrue(asked.link().isEmpty() && asked.result().message().contains("0.3.0 or older"));
    }

    @Test
    void theTimeoutEndsTheReadAtASilentNodeInTimeForTheNext() throws IOException {
        node.problem(403, "not-allowed");
        try (var silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"))) {
            Client patient = Client.builder().nodes(List.of("http://127.0.0.1:" + silent.getLocalPort(), node.url()))
                    .requestTimeout(Duration.ofHours(1)).build();
            assertThrows(ProblemException.class, () -> patient.hold(hold().timeout(Duration.ofSeconds(4))));
        }
    }

    @Test
    void aLongKeyHasTheSharedShortForm() {
        assertEquals("9c2815b3ccba36daaacfcd2c0a1d5e7f",
                new Task(null, "123e4567-e89b-12d3-a456-426614174000", Optional.empty(), List.of()).shortKey());
        assertEquals("k".repeat(35), new Task(null, "k".repeat(35), Optional.empty(), List.of()).shortKey());
    }

    @Test
    void aConflictAtTheFingerprintIsARepeat() {
        node.reply(200, Replies.asset("DEM", 2));
        node.reply(200, Replies.STATUS).refused("idempotency_key_conflict", 1, "");
        assertEquals(TaskOutcome.ALREADY_DONE, client.hold(hold()).outcome());
        node.reply(200, Replies.STATUS).refused("idempotency_key_conflict", 0, "");
        TaskResult conflict = client.hold(hold());
        assertEquals(TaskOutcome.KEY_CONFLICT, conflict.outcome());
        assertEquals(conflict, assertThrows(TaskException.class, conflict::requireDone).result());
    }

    @Test
    void aRepeatedCollectionIsDoneUnlessItDiffers() {
        var collect = new CollectRequest().payer(PAYER).creditor(PAYEE).reference("M").asset("DEM").amount("1")
                .idempotencyKey("march").signers(SIGNER);
        node.reply(200, Replies.asset("DEM", 2));
        List<String> seen = new ArrayList<>();
        for (String differs : List.of(", 'differs': []", "", ", 'differs': ['amount']")) {
            node.reply(200, "{'checks': [{'status': 'new'}]}");
            node.reply(200, Replies.STATUS).refused("order_repeated", 0, differs);
            TaskResult result = client.collect(collect);
            assertEquals(Optional.of(Digest.parse(Replies.EARLIER)), result.transaction());
            seen.add(result.outcome() + " " + result.detailsKnown() + " " + result.differs());
        }
        assertEquals(List.of("already_done true []", "already_done false []", "key_conflict true [amount]"), seen);
    }

    @Test
    void aRefusalIsAResultButADeniedCredentialIsAnError() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).refused("short", 2, "");
        TaskResult result = client.hold(hold());
        assertEquals(List.of(TaskOutcome.REFUSED, Optional.of("short"), Optional.empty()),
                List.of(result.outcome(), result.code(), result.transaction()));
        node.reply(200, Replies.STATUS).problem(403, "not-allowed");
        assertThrows(ProblemException.class, () -> client.hold(hold()));
    }

    @Test
    void aFailureOrAnInterruptAfterAnAttemptIsUnknown() {
        List<Runnable> faults = List.of(() -> Thread.currentThread().interrupt(), () -> {
            throw new IllegalStateException("the identity provider is down");
        });
        for (Runnable fault : faults) {
            int afterAttempt = node.received().size() + 3;
            Client failing = Client.builder().nodes(List.of(node.url())).token(() -> {
                if (node.received().size() == afterAttempt) {
                    fault.run();
                }
                return "token";
            }).build();
            node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).drop();
            TaskResult result = failing.hold(hold());
            assertEquals(fault == faults.getFirst(), Thread.interrupted());
            assertEquals(TaskOutcome.UNKNOWN, result.outcome());
        }
    }

    @Test
    void badArgumentsSendNothing() {
        for (String amount : List.of("0", "0.00", "-1", "+1", "1e3", "1,50", ".5", "")) {
            assertThrows(IllegalArgumentException.class, () -> hold().amount(amount), amount);
        }
        for (String key : List.of("", "k".repeat(65), "a\nb", "\ud800")) {
            assertThrows(IllegalArgumentException.class, () -> hold().idempotencyKey(key));
        }
        assertThrows(IllegalArgumentException.class, () -> hold().validFor(Duration.ofNanos(7)));
        var keyless = new PayRequest().payer(PAYER).payee(PAYEE).asset("DEM").amount("1").signers(SIGNER);
        assertEquals("idempotencyKey is required",
                assertThrows(IllegalArgumentException.class, () -> client.pay(keyless)).getMessage());
        node.reply(200, Replies.asset("DEM", 2));
        assertThrows(IllegalArgumentException.class, () -> client.hold(hold().amount("1.001")));
        assertEquals(1, node.received().size());
    }

    @Test
    void aStatementHasBalancesEvenWithoutEntries() {
        var request = new StatementRequest().account(PAYER).asset("DEM").since(Instant.ofEpochMilli(4));
        String debit = Replies.booking("AB11-1001", "debit", 1250, 50);
        node.reply(200, Replies.asset("DEM", 2)).reply(200, "{'bookings': [" + debit + "]}");
        Statement statement = client.statement(request);
        assertEquals("13.00 -12.50 0.50",
                statement.opening() + " " + statement.entries().getFirst().amount() + " " + statement.closing());

        node.reply(200, "{'bookings': []}").reply(200, "{'bookings': [], 'next': 'a', 'missing_through': '2'}");
        node.reply(200, "{'bookings': [" + debit + "], 'next': 'b'}");
        assertEquals(new BigDecimal("0.50"), client.statement(request).opening());
        node.reply(200, "{'bookings': []}").reply(200, "{'bookings': [], 'missing_through': '2'}");
        assertThrows(MissingHistoryException.class, () -> client.statement(request));
    }

    @Test
    void followingAnAccountLosesNoEventWhenALookupFails() {
        String events = event("3:0", "refused") + event("3:1", "applied");
        node.reply(200, Replies.STATUS).reply(200, events).problem(401, "unauthorized");
        node.reply(200, event("3:1", "applied")).reply(200, Replies.asset("DEM", 2));
        AccountStream stream = client.followAccount(PAYER);
        Iterator<AccountEvent> iterator = stream.iterator();
        assertThrows(ProblemException.class, iterator::hasNext);
        AccountEvent event = iterator.next();
        assertTrue(node.received().get(3).target().contains("after=3%3A0"));
        assertEquals("3:1", event.cursor());
        assertEquals(List.of(new BigDecimal("-12.50")), event.entries().stream().map(Entry::amount).toList());
        stream.close();
        assertFalse(iterator.hasNext());
    }

    private static String event(String cursor, String state) {
        return ("data: {'kind': 'transaction', 'cursor': '%s', 'height': '3', 'time': '5', 'transaction': '%s', "
                + "'state': '%s', 'bookings': [%s, %s]}\n\n").formatted(cursor, Replies.EARLIER, state,
                Replies.booking("AB11-1001", "debit", 1250, 0), Replies.booking("CD23-2002", "credit", 1250, 1250));
    }

    private static HoldRequest hold() {
        return new HoldRequest().payer(PAYER).payee(PAYEE).reference("R-7").asset("DEM").amount("9.00")
                .idempotencyKey("order-7").signers(SIGNER);
    }
}
