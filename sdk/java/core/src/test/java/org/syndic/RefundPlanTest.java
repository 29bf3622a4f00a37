package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.Refund.Subject;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Wire;

@Timeout(120)
class RefundPlanTest {
    private static final String PAYMENT = Replies.EARLIER + ":1";
    private static final String CAME_BACK = "ab".repeat(32) + ":1";
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);
    private static final AccountId PAYER = AccountId.parse("AB11-1001");
    private static final AccountId PAYEE = AccountId.parse("CD23-2002");
    private static final Amount SOME = Amount.ofMinorUnits(300);

    private final ScriptedNode node = new ScriptedNode();
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aPlanMustOnlyRefundThePaymentAndNoMoreThanWasAsked() {
        Subject order = Subject.order("7");
        Wire.Instruction money = money(PAYMENT, PAYEE, 1);
        Wire.Instruction part = returnOf(PAYMENT, PAYEE, new Wire.PaymentReturnAction.ReturnPart(2, SOME, 1));
        Wire.Instruction reversal = new Wire.Instruction.VoucherReverse(SIGNER.publicKey());
        assertAccepted(order, money, reversal);
        assertAccepted(Subject.payment(Replies.EARLIER), money);
        assertAccepted(Subject.payment(PAYMENT + ".2"), part);
        assertAccepted(Subject.payment(PAYMENT), money(CAME_BACK, PAYEE, 1));
        assertRejected(order, money, part);
        assertRejected(order, money(Replies.EARLIER + ":3", PAYEE, 1));
        assertRejected(order, money(PAYMENT, AccountId.parse("CD11-6001"), 1));
        assertRejected(order, money, new Wire.Instruction.RequestCancel(Checkouts.id(PAYMENT)));
        assertRejected(Subject.payment(PAYMENT + "2"), money);
        assertRejected(Subject.payment(PAYMENT + ".1"), part);
        assertRejected(Subject.payment(PAYMENT), money, reversal);
    }

    @Test
    void anOvertakenReturnFollowsTheNextPlan() {
        node.reply(200, plan("too-much", ""));
        node.reply(200, ready(1, "")).reply(200, Replies.STATUS).refused("return_repeated", 2, "");
        node.reply(200, ready(2, "")).reply(200, Replies.STATUS).applied("");
        client.returnPayment(request()).requireDone();
        List<Wire.Instruction> second = node.submitted().get(1).instructions();
        assertEquals(node.submitted().getFirst().instructions().subList(0, 2), second.subList(0, 2));
        assertEquals(money(PAYMENT, PAYEE, 2), second.get(2));
    }

    @Test
    void aReturnNeedsOnePaymentAndItsHistory() {
        node.reply(400, "{'status': 400, 'code': 'malformed', 'field': 'payment', 'detail': 'name one'}");
        assertThrows(IllegalArgumentException.class, () -> client.returnPayment(request()));
        node.problem(409, "malformed");
        assertThrows(MissingHistoryException.class, () -> client.returnPayment(request()));
    }

    @Test
    void theNodeSeesAPublicReasonOnlyAfterItHasSaidSo() {
        String plan = ready(1, ", 'is_reason_public': true");
        node.reply(200, plan).reply(200, plan).reply(200, Replies.STATUS).applied("");
        client.returnPayment(request().reason("damaged")).requireDone();
        assertEquals(List.of(false, true), wordsSeen());
    }

    @Test
    void aPrivateReasonIsSealedAfterTheReturn() {
        String plan = ready(1, ", 'is_reason_public': false, 'readers': ['09" + "00".repeat(31) + "']");
        node.reply(200, plan).reply(200, plan).reply(200, Replies.STATUS).reply(200, Replies.STATUS).applied("");
        client.returnPayment(request().reason("damaged")).requireDone();
        assertEquals(List.of(false, false), wordsSeen());
        List<Wire.Instruction> sent = node.submitted().getFirst().instructions();
        assertEquals(4, sent.size());
        assertInstanceOf(Wire.Instruction.PaymentReturn.class, sent.get(2));
    }

    @Test
    void aReasonThatCannotBeSealedIsLeftOut() {
        String plan = ready(1,
                ", 'is_reason_public': false, 'findings': [" + Replies.finding("words_left_out", "warning") + "]");
        node.reply(200, plan).reply(200, plan).reply(200, Replies.STATUS).applied("");
        assertEquals("done  [words_left_out]", Replies.describe(client.returnPayment(request().reason("damaged"))));
        assertEquals(List.of(false, false), wordsSeen());
        assertEquals(3, node.submitted().getFirst().instructions().size());
    }

    @Test
    void aRefundThatCameBackIsNotDone() {
        node.reply(200, plan("too-much", ""));
        node.reply(200, plan("done", ", 'transaction': '%s', 'remote_payee': '%s'".formatted(Replies.EARLIER, PAYER)));
        node.reply(200, "{'id': '%s'}".formatted(Replies.EARLIER));
        node.reply(200, ("{'payments': [{'payment': '%s:2.0', 'payee': '%s', 'state': 'returned', "
                + "'reason_code': 'AC04'}]}").formatted(Replies.EARLIER, PAYER));
        var request = new RefundOrderRequest().payee(PAYEE).order("7").idempotencyKey("k").signers(SIGNER);
        assertEquals("returned AC04 []", Replies.describe(client.refundOrder(request)));
    }

    private List<Boolean> wordsSeen() {
        return node.received().stream().map(ScriptedNode.Received::target)
                .filter(target -> target.startsWith("/v1/refund?")).map(target -> target.contains("damaged")).toList();
    }

    private static ReturnPaymentRequest request() {
        return new ReturnPaymentRequest().payee(PAYEE).payment(Replies.EARLIER).idempotencyKey("k").signers(SIGNER);
    }

    private static Wire.Instruction money(String payment, AccountId payee, int sequence) {
        return returnOf(payment, payee, new Wire.PaymentReturnAction.Return(SOME, sequence));
    }

    private static Wire.Instruction returnOf(String payment, AccountId payee, Wire.PaymentReturnAction action) {
        var original = new Wire.PaymentReturnOriginal(Checkouts.id(payment), PAYER, payee, new AssetCode("DEM"),
                Amount.ofMinorUnits(900), Instant.EPOCH, Optional.empty());
        return new Wire.Instruction.PaymentReturn(new Wire.PaymentReturnInstruction(original, action, "", ""));
    }

    private static String plan(String status, String more) {
        return "{'status': '%s', 'payment': '%s', 'asset': 'DEM', 'decimals': 2%s}".formatted(status, PAYMENT, more);
    }

    private static String ready(int sequence, String more) {
        return plan("ready", encoded(Instructions.idempotencyKey(PAYEE, "k"),
                Instructions.idempotencyKey(PAYEE, "fingerprint"), money(PAYMENT, PAYEE, sequence)) + more);
    }

    private static String encoded(Wire.Instruction... planned) {
        var encoded = new StringBuilder("0" + planned.length);
        List.of(planned).forEach(each -> encoded.append(Bytes.of(each.encode())));
        return ", 'encoded': '" + encoded + "'";
    }

    private static void assertAccepted(Subject subject, Wire.Instruction... planned) {
        String text = plan("ready", encoded(planned) + ", 'resends': '" + CAME_BACK + "'").replace('\'', '"');
        RefundPlan plan = Json.convert(Json.parse(text.getBytes(StandardCharsets.UTF_8)), RefundPlan.class);
        assertEquals(List.of(planned), plan.instructions(PAYEE, subject, Amount.ofMinorUnits(599)));
    }

    private static void assertRejected(Subject subject, Wire.Instruction... planned) {
        var rejected = assertThrows(NoResponseException.class, () -> assertAccepted(subject, planned));
        assertEquals("the node's plan is no refund", rejected.getMessage());
    }
}
