package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.api.Review;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

@Timeout(120)
class ReviewsTest {
    private static final Signer SIGNER = Signer.fromSeed(new byte[32]);
    private static final AccountId PAYER = AccountId.parse("AB11-1001");
    private static final AccountId PAYEE = AccountId.parse("CD23-2002");
    private static final AssetCode DEM = new AssetCode("DEM");
    private static final String LOCAL = "{'payees': [{'payee': 'CD23-2002', 'account': 'CD23-2002', 'route': 'local', "
            + "'takes_details': false, 'takes_pulls': false}]}";

    private final ScriptedNode node = new ScriptedNode().withBankingRules();
    private final Client client = Client.of(node.url());

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aStopSignsNothingAndGivesItsRefusalOrElseItsCode() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, LOCAL).reply(200, Replies.review(
                Replies.finding("first", "note"), Replies.finding("new", "stop", "'advice': 'a'", "'override': 'o'")));
        TaskResult result = client.pay(pay());
        assertEquals("refused new [first, new]", Replies.describe(result));
        assertEquals("new found; a; or, if it is intended, set `o`", result.message());
        node.reply(200, Replies.review(Replies.finding("new", "stop", "'refusal': 'no_account'")));
        var split = new SplitRequest().payer(PAYER).asset(DEM).part("CD23-2002", "1").idempotencyKey("k");
        assertEquals("refused no_account [new]", Replies.describe(client.split(split.signers(SIGNER))));
        assertEquals(List.of(), node.submitted());
    }

    @Test
    void theReviewHasTheTransactionItsSignersAndTheOverride() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, LOCAL);
        node.reply(200, Replies.review(Replies.finding("odd", "warning"))).reply(200, Replies.STATUS).applied("");
        assertEquals("done  [odd]", Replies.describe(client.pay(pay().toBank(true).payeeName("ignored"))));
        List<Wire.Instruction> reviewed = new ArrayList<>();
        body(2).get("encoded_instructions").forEach(
                each -> reviewed.add(Wire.Instruction.CODEC.decode(HexFormat.of().parseHex(each.asText()))));
        assertEquals(node.submitted().getFirst().instructions(), reviewed);
        assertEquals(2, reviewed.size());
        assertEquals(SIGNER.publicKey().toString(), body(2).at("/signers/0").asText());
        assertEquals("[\"to_bank\"]", body(2).get("overrides").toString());
    }

    @Test
    void aTaskWaitsForTheSearchIndexButNotForOtherFailures() {
        String waiting = "{'status': 503, 'code': 'not-ready', 'detail': '', 'instance': 'search-index'}";
        node.reply(200, Replies.asset("DEM", 2)).reply(200, LOCAL);
        // A read by itself gives up after 11 rounds.
        IntStream.range(0, 11).forEach(round -> node.reply(503, waiting));
        node.reply(200, Replies.review()).reply(200, Replies.STATUS).applied("");
        client.pay(pay()).requireDone();
        node.reply(200, LOCAL).problem(403, "not-allowed");
        assertThrows(ProblemException.class, () -> client.pay(pay()));
        assertEquals(1, node.submitted().size());
    }

    @Test
    void anotherTaskIsReviewedOnlyToExplainItsRefusal() {
        var hold = new HoldRequest().payer(PAYER).payee(PAYEE).reference("R").asset(DEM).amount("1")
                .idempotencyKey("k").signers(SIGNER);
        node.reply(200, Replies.asset("DEM", 2)).reply(200, Replies.STATUS).applied("");
        client.hold(hold).requireDone();
        assertEquals(3, node.received().size());
        node.reply(200, Replies.STATUS).refused("no_account", 2, "");
        node.reply(200, Replies.review(Replies.finding("far", "stop")));
        assertEquals("refused no_account [far]", Replies.describe(client.hold(hold)));
        node.reply(200, Replies.STATUS).refused("no_account", 2, "").problem(403, "not-allowed");
        assertEquals("refused no_account []", Replies.describe(client.hold(hold)));
    }

    @Test
    void aStopInAListKeepsOnlyItsLineUnpaid() {
        node.reply(200, Replies.asset("DEM", 2)).reply(200, LOCAL);
        node.reply(200, "{'checks': [{'status': 'same'}, {'status': 'new'}, {'status': 'new'}]}");
        node.problem(404, "not-found").reply(200, Replies.review(
                Replies.finding("bad", "stop", "'payment': 0"), Replies.finding("odd", "note", "'payment': 1")));
        node.reply(200, Replies.STATUS).applied("").reply(200, Replies.STATUS).applied("");
        PayoutResult result = client.payOut(new PayOutRequest().payer(PAYER).asset(DEM).idempotencyKey("k")
                .signers(SIGNER).lines(IntStream.range(0, 3)
                        .mapToObj(index -> new PayOutLine().id("L" + index).payee(PAYEE).amount("1")).toList()));
        assertEquals(List.of("already_done  []", "refused bad [bad]", "done  [odd]"),
                result.lines().stream().map(line -> Replies.describe(line.result())).toList());
        assertEquals(2, node.submitted().get(1).instructions().size());
    }

    @Test
    void aLongReviewIsSentInPartsAndNumberedAsOne() {
        var request = new ReviewRequest().instructions(List.of(new Wire.Instruction.AccountClose(PAYER)));
        IntStream.range(0, 1002).forEach(index -> request.payment(PAYER, PAYEE, DEM));
        node.reply(200, Replies.review().replace("true", "false"));
        node.reply(200, Replies.review(Replies.finding("odd", "note", "'payment': 1")));
        Review review = client.review(request).orElseThrow();
        assertEquals(Optional.of(1001), review.findings().getFirst().payment());
        assertFalse(review.isComplete());
        assertEquals(List.of("1 1000", "0 2"), IntStream.range(0, 2).mapToObj(this::body)
                .map(each -> each.get("encoded_instructions").size() + " " + each.get("payments").size()).toList());
    }

    @Test
    void anOlderNodeHasNeitherReviewsNorLocations() {
        node.problem(404, "not-found").problem(405, "malformed");
        assertEquals(Optional.empty(), client.review(new ReviewRequest()));
        assertEquals(Optional.empty(), client.locatePayees(DEM, List.of("CD23-2002")));
        node.problem(403, "not-allowed").problem(404, "not-found");
        assertEquals(Optional.empty(), client.locatePayees(DEM, List.of("CD23-2002")));
    }

    @Test
    void aCurrentNodeThatForbidsLocationsIsNotTakenForAnOlderOne() {
        node.problem(403, "not-allowed").reply(200, Replies.review());
        assertThrows(ProblemException.class, () -> client.locatePayees(DEM, List.of("CD23-2002")));
    }

    @Test
    void exceptionsAreAskedForByDayAndTimeZone() {
        node.reply(200, "{'exceptions': [], 'is_complete': false, 'gaps': ['pruned']}");
        var query = ExceptionQuery.of(PAYER).from(LocalDate.of(2026, 11, 1)).timeZone(ZoneOffset.ofHours(8));
        assertEquals(List.of("pruned"), client.exceptions(query).gaps());
        assertEquals("/v1/exceptions?account=AB11-1001&from=2026-11-01&time_zone=%2B08%3A00",
                node.received().getFirst().target());
    }

    @Test
    void anUnlistedMandateWhoseSurrenderIsStoppedIsAnArgumentError() {
        node.reply(200, "{'mandates': []}").reply(200, Replies.review(
                Replies.finding("first", "note"), Replies.finding("elsewhere", "stop", "'advice': 'ask its bank'")));
        var error = assertThrows(IllegalArgumentException.class, () -> client.getMandate(PAYER, PAYEE, "GYM"));
        assertEquals("payer: elsewhere found; ask its bank", error.getMessage());
        var surrender = new Wire.Instruction.Mandate(new Wire.MandateInstruction.Mandate(
                new Wire.MandateId(PAYER, PAYEE, "GYM"), new Wire.MandateAction.Surrender()));
        assertEquals("[\"" + HexFormat.of().formatHex(surrender.encode()) + "\"]",
                body(1).get("encoded_instructions").toString());
        assertEquals("[]", body(1).get("signers").toString());
    }

    @Test
    void anUnlistedMandateIsAbsentWithoutAStopOrWithoutAReview() {
        node.reply(200, "{'mandates': []}").reply(200, Replies.review(Replies.finding("odd", "warning")));
        assertEquals(Optional.empty(), client.getMandate(PAYER, PAYEE, "GYM"));
        for (int status : List.of(401, 403, 404, 405)) {
            node.reply(200, "{'mandates': []}").problem(status, "scripted");
            assertEquals(Optional.empty(), client.getMandate(PAYER, PAYEE, "GYM"));
        }
        node.reply(200, "{'mandates': []}").problem(400, "malformed");
        assertThrows(ProblemException.class, () -> client.getMandate(PAYER, PAYEE, "GYM"));
    }

    private JsonNode body(int request) {
        return Json.parse(node.received().get(request).body().toByteArray());
    }

    private static PayRequest pay() {
        return new PayRequest().payer(PAYER).payee(PAYEE).asset(DEM).amount("1").idempotencyKey("k").signers(SIGNER);
    }
}
