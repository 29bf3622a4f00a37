package org.syndic;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.Wire;

/** Payments to other ledgers must have the bytes of those that {@code record-sealed} made with the CLI. */
@Timeout(120)
class SealedTest {
    private static final String SHOP = "CD11-6001";
    private static final String CUSTOMER = "AB11-1001";
    private static final String CAFE = "Café \"Süd\" 😀";
    private static final Digest PAYING = Digest.parse("33".repeat(32));
    private static final String LINE_CONFLICT = "this line was paid with other details, or with these details by other "
            + "signers, so that a new line id would pay it twice. Do not send the list under a new key: repeat the "
            + "first call with its signers, or remove this line and call again with the same key";

    private final ScriptedNode node = new ScriptedNode().withBankingRules().reply(200, Replies.asset("DEM", 2));
    private final Client client = Client.of(node.url());
    private JsonNode recorded;
    private Signer signer;

    @BeforeEach
    void load() throws IOException {
        try (InputStream in = SealedTest.class.getResourceAsStream("/sealed.json")) {
            recorded = Json.parse(in.readAllBytes());
        }
        signer = Signer.fromSeed(HexFormat.of().parseHex(recorded.get("seed").asText()));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    @Test
    void aDepositIsThatOfTheCliAndWaitsForTheBank() {
        node.reply(200, location(CUSTOMER, "'route': 'deposit', 'takes_pulls': true, 'deposit': "
                + recorded.get("address") + ", 'finding': " + Replies.finding("ids_are_public", "warning")));
        status().reply(200, Replies.review());
        status().applied("").reply(200, request -> ("{'payments': [{'payment': '%s:1.0', 'payee': 'AB57-9000', "
                + "'state': 'returned', 'reason_code': 'AC04', 'findings': [%s]}]}").formatted(
                        Transactions.id(node.submitted().getFirst()),
                        Replies.finding("gone", "note", "'advice': 'call'")));
        TaskResult result = client.pay(pay().payerName(CAFE).payeeName("Zoë Müller"));
        assertEquals(instructions("/deposit"), sent(0, 1));
        assertEquals("returned AC04 [ids_are_public, gone]", Replies.describe(result));
        assertTrue(result.message().endsWith("; call"), result.message());
    }

    @Test
    void aLineIsThatOfTheCliAndIsCheckedByItsPublicForm() {
        node.reply(200, deposit(true));
        status().reply(200, "{'checks': [{'status': 'new'}, {'status': 'new'}, {'status': 'new'}]}");
        node.problem(404, "not-found");
        status().refused("order_repeated", 0, ", 'differs': ['amount']").problem(401, "unauthorized");
        PayoutResult result = client.payOut(new PayOutRequest().payer(SHOP).asset("DEM").idempotencyKey("march")
                .signers(signer).lines(Stream.of("L1", "L2", "L3")
                        .map(id -> new PayOutLine().id(id).payee(CUSTOMER).amount("3")).toList()));
        assertEquals(instructions("/line"), sent(0, 0));
        JsonNode checked = Json.parse(node.received().get(3).body().toByteArray()).at("/keys/0/details");
        assertEquals(recorded.at("/line/0/to"), checked.get("counterparty"));
        assertEquals(recorded.at("/line/0/remittance"), checked.get("remittance"));
        assertEquals(List.of("key_conflict order_repeated []", "unknown  []", "unknown  []"),
                result.lines().stream().map(line -> Replies.describe(line.result())).toList());
        assertEquals(LINE_CONFLICT, result.lines().getFirst().result().message());
        assertTrue(result.lines().get(2).result().message().startsWith("not sent"));
    }

    @Test
    void onlyASealedLineThatTheCheckFindsDifferentMayHaveHadOtherSigners() {
        mixedLocations().reply(200, "{'checks': [{'status': 'different'}, {'status': 'different'}]}");
        node.problem(404, "not-found");
        List<String> messages = conflictsOfMixedList();
        assertEquals(LINE_CONFLICT, messages.getFirst());
        assertTrue(messages.get(1).contains("restore this line"), messages.get(1));
    }

    @Test
    void aRenamedSealedLineIsOnlyKnownToBeForTheSameBank() {
        String paid = "{'run': 'march', 'id': '%s', 'payment': '%s:%d', 'counterparty': '%s', 'asset': 'DEM', "
                + "'amount': '300', 'end_to_end_id': 'E'}";
        mixedLocations().reply(200, "{'checks': [{'status': 'new'}, {'status': 'new'}]}").problem(404, "not-found");
        node.reply(200, "{'orders': " + List.of(paid.formatted("K1", PAYING, 0, "AB57-9000"),
                paid.formatted("K2", PAYING, 1, "CD23-2002")) + "}").reply(200, "{'payments': []}");
        String advice = ": restore that id, or give a further payment its own end-to-end id";
        assertEquals(List.of("line K1 paid this amount and end-to-end id under this key to a customer of the same "
                + "bank, who may be this payee" + advice,
                "line K2 paid this payee, amount and end-to-end id under this key" + advice), conflictsOfMixedList());
    }

    @Test
    void aNameOnAPrivateLedgerIsTheOpenNoteOfTheCli() {
        node.reply(200, location(SHOP, "'route': 'proxy', 'takes_pulls': false")).reply(200, Replies.review());
        status().refused("short", 1, "");
        client.pay(new PayRequest().payer(CUSTOMER).payee(SHOP).asset("DEM").amount("2").payeeName(CAFE)
                .idempotencyKey("k").signers(signer));
        assertEquals(instructions("/note"), sent(0, 1));
    }

    @Test
    void aPullHasTheKeysAndTheMessageOfTheCli() {
        tied();
        earlierRequest("open");
        status().applied("").reply(200, "{}").reply(200, "{'status': 'open'}");
        node.reply(200, "{}").reply(200, "{'status': 'paid'}");
        checkout(", 'payment': '" + PAYING + ":2'");
        TaskResult result = client.collect(collect());
        assertEquals("done  []", Replies.describe(result));
        assertEquals(Optional.of(PAYING), result.transaction());
        assertEquals("collected as payment " + PAYING + ":2", result.message());
        assertEquals(instruction(recorded.at("/attempt/0/0")), sent(1, 0).getFirst());
        assertEquals(recorded.at("/attempt/0/1/reference").asText(),
                ((Wire.Instruction.RequestCreate) sent(1, 1).getFirst()).value().reference());
        assertEquals(instructions("/attempt/1"), sent(2, 0));
    }

    @Test
    void aRepeatedPullNamesTheTransactionThatPaid() {
        tied();
        earlierRequest("paid");
        checkout(", 'payment': '" + PAYING + ":2'");
        TaskResult result = client.collect(collect());
        assertEquals("already_done  []", Replies.describe(result));
        assertEquals(Optional.of(PAYING), result.transaction());
        assertEquals("/v1/checkouts/" + recorded.get("request").asText(),
                node.received().getLast().target());
    }

    @Test
    void aPaidPullStaysDoneIfItsPaymentCannotBeRead() {
        tied();
        earlierRequest("open");
        status().applied("").reply(200, "{}").reply(200, "{'status': 'paid'}").problem(403, "not-allowed");
        assertPaymentUnnamed("done  []", client.collect(collect()));
    }

    @Test
    void aRepeatedPullStaysAlreadyDoneIfItsCheckoutHasNoPayment() {
        tied();
        earlierRequest("paid");
        checkout("");
        assertPaymentUnnamed("already_done  []", client.collect(collect()));
    }

    @Test
    void theKeyOfASealedPullMayBeReplacedOnlyAfterADecline() {
        node.reply(200, "{'checks': [{'status': 'new'}]}").reply(200, deposit(true));
        status();
        status().refused("idempotency_key_conflict", 0, "");
        TaskResult result = client.collect(collect());
        assertEquals("key_conflict idempotency_key_conflict []", Replies.describe(result));
        assertEquals("the idempotency key was used for another collection, or for this one with other signers: repeat "
                + "the first call with its signers; use a new key only if that collection was declined",
                result.message());
    }

    @Test
    void aDeclinedPullIsCancelledAndOnlyAnEarlierTimeoutIsTriedAgain() {
        tied();
        earlierRequest("open");
        status().refused("idempotency_key_repeated", 0, "");
        declined("AB05");
        status().applied("").reply(200, "{'status': 'open'}");
        status().applied("");
        declined("AB05");
        assertEquals("refused AB05 []", Replies.describe(client.collect(collect())));
        assertEquals(List.of(new Wire.Instruction.RequestCancel(Checkouts.id(recorded.get("request").asText()))),
                sent(3, 1));
        String second = recorded.at("/attempt/0/0/key").asText().replaceFirst(" 1$", " 2");
        assertEquals(Instructions.idempotencyKey(AccountId.parse(SHOP), second), sent(4, 0).getFirst());
    }

    @Test
    void aPullWithoutAnAnswerIsPending() {
        tied();
        earlierRequest("open");
        status().applied("").problem(403, "not-allowed");
        assertEquals("pending  []", Replies.describe(client.collect(collect())));
    }

    @Test
    void whatCannotBeSealedOrPulledSendsNothing() {
        node.reply(200, "{'checks': []}").reply(200, deposit(false));
        assertThrows(IllegalArgumentException.class, () -> client.collect(collect()));
        node.reply(200, "{'checks': []}").reply(200, deposit(true));
        assertThrows(IllegalArgumentException.class, () -> client.collect(collect().payee("CD23-2002")));
        node.reply(200, deposit(true));
        status();
        Signer random = Signer.fromSecret(KeyScheme.SM2, HexFormat.of().parseHex("01".repeat(32)));
        assertThrows(IllegalArgumentException.class, () -> client.pay(pay().signers(random)));
        node.reply(200, deposit(true).replace(recorded.at("/address/readers/0").asText(), "00".repeat(32)));
        status();
        assertTrue(assertThrows(SyndicException.class, () -> client.pay(pay())).getMessage().contains("cannot seal"));
        for (String name : List.of("n".repeat(141), "a\nb", "\uffff")) {
            assertThrows(IllegalArgumentException.class, () -> pay().payeeName(name));
        }
        assertEquals(List.of(), node.submitted());
    }

    @Test
    void aLocationOfAnotherAccountOrBankIsRefused() {
        String honest = deposit(true);
        for (String answer : List.of(honest.replace("AB57-9000", "CD33-9000"),
                honest.replace("'account': 'AB11-1001'", "'account': 'AB57-9000'"),
                honest.replace("'payee': 'AB11-1001'", "'payee': 'AB57-9000'"), "{'payees': []}")) {
            try (ScriptedNode liar = new ScriptedNode().withBankingRules()) {
                // The client takes such an answer for a lost one, and asks again.
                liar.reply(200, Replies.asset("DEM", 2)).reply(200, answer).problem(400, "malformed");
                Client misled = Client.of(liar.url());
                assertThrows(ProblemException.class, () -> misled.pay(pay()));
                assertEquals(Routes.PATH, liar.received().get(2).target());
            }
        }
    }

    private PayRequest pay() {
        return new PayRequest().payer(SHOP).payee(CUSTOMER).asset("DEM").amount("12.50").remittance("Invoice 117")
                .endToEndId("E-117").idempotencyKey("k").signers(signer);
    }

    private CollectRequest collect() {
        return new CollectRequest().payer(CUSTOMER).creditor(SHOP).reference("GYM").asset("DEM").amount("7")
                .idempotencyKey("april").signers(signer);
    }

    private ScriptedNode status() {
        return node.reply(200, Replies.STATUS.replace(Replies.CHAIN, recorded.get("chain").asText()));
    }

    private void tied() {
        node.reply(200, "{'checks': [{'status': 'new'}]}").reply(200, deposit(true));
        status();
        status().applied("");
    }

    /** The CLI has made the request of the first attempt. */
    private void earlierRequest(String state) {
        status().reply(422, ("{'status': 422, 'code': 'refused-dry-run', 'detail': '', 'refusal': {'instruction': 0, "
                + "'code': 'idempotency_key_conflict', 'message': '', 'payment_transaction': '%s'}}")
                .formatted(recorded.get("request").asText().split(":")[0]));
        node.reply(200, "{'status': '" + state + "'}");
    }

    private void checkout(String moreFields) {
        node.reply(200, ("{'request': '%s', 'status': 'done', 'kind': 'payment', 'to': '%s', 'asset': 'DEM', "
                + "'decimals': 2, 'until': '5'%s}").formatted(recorded.get("request").asText(), SHOP, moreFields));
    }

    private void assertPaymentUnnamed(String description, TaskResult result) {
        assertEquals(description, Replies.describe(result));
        assertEquals(Optional.empty(), result.transaction());
        assertEquals("collected as request " + recorded.get("request").asText()
                + "; the node does not name its payment", result.message());
    }

    /** The first payee needs a deposit, and the second is on this ledger. */
    private ScriptedNode mixedLocations() {
        node.reply(200, deposit(true).replaceFirst("]}$", ", {'payee': 'CD23-2002', 'account': 'CD23-2002', "
                + "'route': 'local', 'takes_details': false, 'takes_pulls': false}]}"));
        return status();
    }

    private List<String> conflictsOfMixedList() {
        PayoutResult result = client.payOut(new PayOutRequest().payer(SHOP).asset("DEM").idempotencyKey("march")
                .signers(signer).lines(Stream.of(CUSTOMER, "CD23-2002")
                        .map(payee -> new PayOutLine().id(payee).payee(payee).amount("3").endToEndId("E")).toList()));
        result.lines().forEach(
                line -> assertEquals("key_conflict order_repeated []", Replies.describe(line.result())));
        return result.lines().stream().map(line -> line.result().message()).toList();
    }

    private void declined(String code) {
        node.reply(200, "{'reason_code': '" + code + "'}");
        status().applied("").reply(200, "{'status': 'over'}");
    }

    private String deposit(boolean takesPulls) {
        return location(CUSTOMER,
                "'route': 'deposit', 'takes_pulls': " + takesPulls + ", 'deposit': " + recorded.get("address"));
    }

    private static String location(String payee, String fields) {
        return "{'payees': [{'payee': '%s', 'account': '%s', 'takes_details': true, %s}]}"
                .formatted(payee, payee, fields);
    }

    /** Returns the instructions of a submitted transaction, from an index on. */
    private List<Wire.Instruction> sent(int transaction, int first) {
        return node.submitted().get(transaction).instructions().stream().skip(first).toList();
    }

    private List<Wire.Instruction> instructions(String path) {
        return StreamSupport.stream(recorded.at(path).spliterator(), false).map(SealedTest::instruction).toList();
    }

    private static Wire.Instruction instruction(JsonNode json) {
        Function<String, String> text = field -> json.required(field).asText();
        Function<String, AccountId> account = text.andThen(AccountId::parse);
        return switch (text.apply("kind")) {
            case "idempotency-key" -> Instructions.idempotencyKey(account.apply("by"), text.apply("key"));
            case "transfer" -> new Wire.Instruction.Transfer(new Wire.Transfer(
                    account.apply("from"), account.apply("to"), new AssetCode(text.apply("asset")),
                    new Wire.TransferAmount.Exact(Amount.parseMinorUnits(text.apply("amount"))),
                    optional(json, "run").map(run -> new Wire.Order(run, text.apply("order"))),
                    optional(json, "end_to_end_id"), optional(json, "remittance"), Optional.empty()));
            case "sealed-attach" -> new Wire.Instruction.Sealed(
                    new Wire.SealedInstruction.Attach(account.apply("payer"), account.apply("payee"), note(json)));
            case "direct-deposit" -> new Wire.Instruction.Direct(new Wire.DirectInstruction.Deposit(
                    account.apply("payer"), account.apply("payee"), json.get("lasts").asLong(), line(json)));
            default -> new Wire.Instruction.Direct(new Wire.DirectInstruction.Message(
                    account.apply("payer"), account.apply("payee"), new AssetCode(text.apply("currency")),
                    text.apply("reference"), json.get("lasts").asLong(), line(json)));
        };
    }

    private static Wire.DirectSealedLine line(JsonNode json) {
        return new Wire.DirectSealedLine(note(json.get("line")), Bytes.fromHex(json.at("/line/body").asText()));
    }

    private static Wire.SealedNote note(JsonNode json) {
        return Json.convert(json.get("note"), Wire.SealedNote.class);
    }

    private static Optional<String> optional(JsonNode json, String field) {
        return Optional.ofNullable(json.path(field).textValue());
    }
}
