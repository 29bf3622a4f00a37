package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.task.PayeeCheck;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskException;
import org.syndic.task.TaskResult;

@Timeout(120)
class OtherBanksTest {
    private static final String ALICE = "AB11-1001";
    private static final String BOB = "CD23-2002";
    private static final String OPENED = "{'payee': 'CD23-2002', 'height': '12'}";
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);

    private final ScriptedNode node = new ScriptedNode().withGatewayTo("CD");
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aPaymentIsDoneOnlyOnceItIsSettled() {
        node.reply(200, Replies.asset("DEM", 2));
        repeated().reply(200, payments(outbound(1, BOB, "sent"))).reply(200, payments(outbound(1, BOB, "settled")));
        assertEquals("already_done ", describe(pay()));
        repeated().problem(503, "not-ready").reply(200, payments(outbound(1, BOB, "returned")));
        TaskResult returned = pay();
        assertEquals("returned AC04", describe(returned));
        assertThrows(TaskException.class, returned::requireDone);
        repeated().reply(200, payments(outbound(1, ALICE, "settled"), outbound(2, BOB, "settled")));
        node.problem(403, "not-allowed");
        assertEquals("pending ", describe(pay()));
    }

    @Test
    void aFirstPaymentOpensTheProxyAccount() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).refused("no_account", 1, "");
        node.reply(200, OPENED).reply(200, Replies.STATUS).applied("").problem(403, "not-allowed");
        assertEquals("pending ", describe(pay()));
        assertEquals("/v1/payees", node.received().get(3).target());
        assertEquals(2, node.submitted().size());
    }

    @Test
    void eachLineHasTheOutcomeOfItsOwnPayment() {
        String missing = "{'instruction': 1, 'detail': {'kind': 'payout-line-refused', "
                + "'failure': {'code': 'no_account'}}}";
        String order = "{'id': '%s', 'transaction': '" + Replies.EARLIER + "', 'instruction': %d}";
        node.reply(200, Replies.asset("DEM", 2)).reply(200, "{'checks': [{'status': 'same'}, {'status': 'new'}]}");
        node.reply(200, "{'checks': [{'status': 'new'}]}");
        node.reply(200, Replies.STATUS).applied("").reply(200, Replies.STATUS).applied(missing).reply(200, OPENED);
        node.reply(200, Replies.STATUS).applied("").reply(200, Replies.STATUS).applied("");
        node.reply(200, "{'orders': [" + order.formatted("a", 4) + ", " + order.formatted("b", 1) + "]}");
        node.reply(200, payments(outbound(1, BOB, "settled"), outbound(4, BOB, "returned")));
        PayoutResult result = client.payOut(new PayOutRequest().payer(ALICE).asset("DEM").idempotencyKey("k")
                .signers(SIGNER)
                .lines(Stream.of("a", "b").map(id -> new PayOutLine().id(id).payee(BOB).amount("1")).toList()));
        assertEquals(List.of("returned AC04", "done "),
                result.lines().stream().map(line -> describe(line.result())).toList());
        assertEquals("returned", result.outcome().toString());
    }

    @Test
    void anEnquiryIsRepeatedUntilTheBankAnswers() {
        node.reply(200, OPENED).reply(200, "{'payee': 'CD23-2002', 'height': '12', 'result': 'close-match'}");
        assertEquals(new PayeeCheck(Optional.of("close-match"), Optional.empty()),
                client.confirmPayee(new ConfirmPayeeRequest().payer(ALICE).payee(BOB).name("Bob")));
    }

    private ScriptedNode repeated() {
        return node.reply(200, Replies.STATUS).refused("idempotency_key_repeated", 0, "")
                .reply(200, "{'id': '" + Replies.EARLIER + "', 'postings': []}");
    }

    private TaskResult pay() {
        return client.pay(
                new PayRequest().payer(ALICE).payee(BOB).asset("DEM").amount("1").idempotencyKey("k").signers(SIGNER));
    }

    private static String describe(TaskResult result) {
        return result.outcome() + " " + result.code().orElse("");
    }

    private static String outbound(int instruction, String payee, String state) {
        return "{'payment': '%s:%d.0', 'payee': '%s', 'state': '%s', 'reason_code': 'AC04'}"
                .formatted(Replies.EARLIER, instruction, payee, state);
    }

    private static String payments(String... each) {
        return "{'payments': " + List.of(each) + "}";
    }
}
