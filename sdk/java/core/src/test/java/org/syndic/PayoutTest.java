package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskException;
import org.syndic.task.TaskOutcome;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

@Timeout(120)
class PayoutTest {
    private final ScriptedNode node = new ScriptedNode().reply(200, Replies.asset("DEM", 2));
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void theTreeMatchesThatOfThePythonSdk() {
        List<Wire.PayoutLine> lines = IntStream.range(0, 130).mapToObj(index -> new Wire.PayoutLine(
                AccountId.parse("AB11-1001"), AccountId.parse("CD23-2002"), new AssetCode("DEM"),
                Amount.ofMinorUnits(100), new Wire.Order("march", "L" + index), Optional.empty(), Optional.empty()))
                .toList();
        PayoutTree tree = new PayoutTree(lines, Bytes.fromHex("07".repeat(16)));
        assertEquals("7c5ec21bf1a2a201914b7a26a91e24e6ec465e4ad4166d7537f91b7ef2a56569", tree.root().toString());
        assertEquals(new Wire.ReceiptPath(1, 3, List.of(
                Digest.parse("175fe4dcd7fb9657b8be35d5f63d510abb6840d95ce6999c34ce5fe2d00ce14e"),
                Digest.parse("0395fadda9b4e365d476055b00d800b3c9413369c5786b3a4cc20c9f518ab37d"))), tree.path(1));
    }

    @Test
    void aFinishedListSendsNothing() {
        node.reply(200, checks("same", "details-unknown"));
        assertEquals(TaskOutcome.ALREADY_DONE, client.payOut(request(2)).requireDone().outcome());
        assertEquals(2, node.received().size());
    }

    @Test
    void oneConflictStopsTheWholeList() {
        node.reply(200, checks("new", "different", "pending")).reply(200, checks("new", "key-conflict"));
        PayoutResult result = client.payOut(request(3));
        assertEquals(List.of("refused not_sent", "key_conflict order_repeated", "unknown order_pending"), of(result));
        assertEquals(TaskOutcome.KEY_CONFLICT, result.outcome());
        assertThrows(TaskException.class, result::requireDone);
        assertEquals(3, node.received().size());
    }

    @Test
    void onlyUnpaidLinesAreSentAndEachGetsItsOwnResult() {
        node.reply(200, checks("same", "new", "new", "new")).reply(200, checks("new", "resembles", "new"));
        node.reply(200, Replies.STATUS).applied("");
        node.reply(200, Replies.STATUS).applied(refused(2, "no_account") + ", " + refused(3, "order_repeated"));
        node.reply(200, checks("different")).reply(200, "{'is_in_books': true}");
        var result = client.payOut(request(4));
        assertEquals(List.of("already_done ", "done ", "refused no_account", "key_conflict order_repeated"),
                of(result));
        assertEquals(List.of(false, false, true, false),
                result.lines().stream().map(line -> line.result().message().contains("syndic pay-file")).toList());
        assertEquals(4, node.submitted().get(1).instructions().size());
    }

    @Test
    void anErrorAfterTheFirstChunkIsAResult() {
        node.problem(404, "not-found").problem(404, "not-found");
        node.reply(200, Replies.STATUS).applied("").reply(200, Replies.STATUS).applied("");
        node.problem(401, "unauthorized");
        assertEquals(List.of("done ", "unknown "), of(client.payOut(request(64))).subList(62, 64));
    }

    @Test
    void lineIdsMustBeUnique() {
        var error = assertThrows(IllegalArgumentException.class,
                () -> client.payOut(request(1).lines(List.of(line(1), line(1)))));
        assertEquals("line 2: an earlier line also has the id L1", error.getMessage());
    }

    private static List<String> of(PayoutResult result) {
        return result.lines().stream().map(PayoutResult.Line::result)
                .map(each -> each.outcome() + " " + each.code().orElse("")).toList();
    }

    private static String checks(String... statuses) {
        return "{'checks': " + Stream.of(statuses).map(status -> "{'status': '" + status + "'}").toList() + "}";
    }

    private static String refused(int instruction, String code) {
        return "{'instruction': %d, 'detail': {'kind': 'payout-line-refused', 'failure': {'code': '%s'}}}"
                .formatted(instruction, code);
    }

    private static PayOutRequest request(int count) {
        return new PayOutRequest().payer("AB11-1001").asset("DEM").idempotencyKey("march")
                .signers(Signer.fromSeed(new byte[32]))
                .lines(IntStream.range(0, count).mapToObj(PayoutTest::line).toList());
    }

    private static PayOutLine line(int index) {
        return new PayOutLine().id("L" + index).payee("CD23-2002").amount("1.00");
    }
}
