package org.syndic.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.syndic.AccountStream;
import org.syndic.CaptureRequest;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.CollectRequest;
import org.syndic.Instructions;
import org.syndic.KeyOutsideWindowException;
import org.syndic.OpenAccountRequest;
import org.syndic.PayOutLine;
import org.syndic.PayOutRequest;
import org.syndic.PayRequest;
import org.syndic.RefundOrderRequest;
import org.syndic.ReturnPaymentRequest;
import org.syndic.Signer;
import org.syndic.task.AccountEvent;
import org.syndic.task.MandateInfo;
import org.syndic.task.OrderState;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.KeyScheme;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** Runs tasks against the real ledger, through each control of the fixture. */
@Timeout(300)
class TasksNetworkTest {
    @RegisterExtension
    private static final TestNetwork NETWORK = new TestNetwork();

    private final Client client = NETWORK.client();
    private final TestAccount payer = NETWORK.newAccount("AB", Map.of("DEM", "1000.00"));
    private final TestAccount payee = NETWORK.newAccount("CD", Map.of());

    @Test
    void aPaymentWhoseAnswerIsLostPaysOnce() {
        NETWORK.loseAnswers(1);
        assertEquals(TaskOutcome.DONE, client.pay(payment()).outcome());
        assertEquals(1, NETWORK.triggeredFaults());
        assertEquals(TaskOutcome.ALREADY_DONE, client.pay(payment()).outcome());
        assertEquals(TaskOutcome.KEY_CONFLICT, client.pay(payment().amount("5")).outcome());
        assertReceived("12.50");
    }

    @Test
    void anUnknownPaymentIsFinishedByCallingAgainAfterTheClockJumps() {
        NETWORK.pause();
        assertEquals(TaskOutcome.UNKNOWN, client.pay(payment().timeout(Duration.ofMillis(200))).outcome());
        NETWORK.advance(Duration.ofHours(2));
        NETWORK.resume();
        client.pay(payment()).requireDone();
        assertReceived("12.50");

        var transfer = Instructions.transfer(payer.id(), payee.id(), new AssetCode("DEM"), Amount.ofMinorUnits(50));
        client.submit(client.sign(List.of(transfer.build()), payer.signer())).orThrow();
    }

    @Test
    void threadsThatShareAClientAndAKeyPayOnce() {
        List<CompletableFuture<TaskResult>> calls = IntStream.range(0, 8).mapToObj(each ->
                CompletableFuture.supplyAsync(() -> client.pay(payment()), job -> new Thread(job).start())).toList();
        assertEquals(1, calls.stream().map(call -> call.join().requireDone())
                .filter(result -> result.outcome() == TaskOutcome.DONE).count());
        assertReceived("12.50");
    }

    @Test
    void aPayoutOfSeveralChunksPaysEachLineOnce() {
        List<PayOutLine> lines = IntStream.range(0, 130)
                .mapToObj(index -> new PayOutLine().id("L" + index).payee(payee.id()).amount("1")).toList();
        var request = new PayOutRequest().payer(payer.id()).asset("DEM").idempotencyKey("run").signers(payer.signer());
        assertEquals(TaskOutcome.DONE, client.payOut(request.lines(lines.subList(0, 2))).outcome());
        NETWORK.inject(Fault.LOSE_ANSWER, 1, 2);
        assertEquals(TaskOutcome.DONE, client.payOut(request.lines(lines)).outcome());
        assertEquals(TaskOutcome.ALREADY_DONE, client.payOut(request).outcome());
        assertReceived("130.00");
    }

    @Test
    void anAccountStreamResumesAndEndsWhenAnotherThreadClosesIt() {
        AccountStream stream = client.followAccount(payee.id());
        NETWORK.cutStreams();
        Digest paid = client.pay(payment()).requireDone().transaction().orElseThrow();
        List<BigDecimal> amounts = new ArrayList<>();
        for (AccountEvent event : stream) {
            event.entries().forEach(entry -> amounts.add(entry.amount()));
            if (event.transaction().equals(paid)) {
                new Thread(stream::close).start();
            }
        }
        assertEquals(List.of(new BigDecimal("12.50")), amounts);
    }

    @Test
    void accountsWithP256AndSm2KeysPay() {
        for (KeyScheme scheme : KeyScheme.values()) {
            Signer key = Signer.fromSecret(scheme, HexFormat.of().parseHex("05".repeat(32)));
            var account = new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(77_000 + scheme.ordinal()));
            client.openAccount(new OpenAccountRequest().account(account).publicKey(key.publicKey())
                    .idempotencyKey("open-" + scheme).signers(NETWORK.operator("AB"))).requireDone();
            client.pay(payment().payee(account).idempotencyKey("fund-" + scheme)).requireDone();
            client.pay(payment().payer(account).signers(key)).requireDone();
        }
        assertReceived("25.00");
    }

    @Test
    void anOrderHasOnePayableLink() {
        assertOrder("UNPAID 0 0 0");
        CheckoutRequest basket = checkout().order("order 7");
        RequestResult first = client.requestPayment(basket).requireDone();
        RequestResult again = client.requestPayment(basket);
        assertResult(TaskOutcome.ALREADY_DONE, "", again.result());
        assertEquals(first.link(), again.link());

        basket.amount("12").note("two books").returnUrl("https://shop.example/?order=7&paid");
        RequestResult second = client.requestPayment(basket).requireDone();
        assertEquals(RequestOutcome.Status.CANCELLED, client.requestOutcome(first.request().orElseThrow()).status());
        assertResult(TaskOutcome.ALREADY_DONE, "", client.requestPayment(basket).result());
        assertEquals(second.link(), assertOrder("OPEN 0.00 0.00 0.00").link());

        asPayer(new Wire.Instruction.RequestPay(id(second), payer.id(), Amount.ofMinorUnits(1200)));
        RequestResult paid = client.requestPayment(basket);
        assertResult(TaskOutcome.REFUSED, "order_paid", paid.result());
        assertEquals(Optional.empty(), paid.link());
        client.returnPayment(refund(assertOrder("PAID 12.00 0.00 12.00").payment().orElseThrow()).amount("5"))
                .requireDone();
        assertOrder("PAID 12.00 5.00 7.00");
    }

    @Test
    void anOrderIsPaidWithACardAVoucherAndMoneyAndRefundedToEach() throws IOException, InterruptedException {
        give("TEA", "--worth=5 DEM", "1");
        give("CARD", "--balance=DEM", "30");
        CheckoutRequest basket = checkout().order("order 7").amount("48").acceptVouchers(true);
        String link = client.requestPayment(basket).requireDone().link().orElseThrow();
        assertResult(TaskOutcome.ALREADY_DONE, "", client.requestPayment(basket).result());
        assertThrows(IllegalArgumentException.class, () -> client.requestHold(basket));
        assertResult(TaskOutcome.REFUSED, "order_not_paid", client.refundOrder(orderRefund("a")));
        syndic("request", "pay", link, "--voucher=CARD", "--voucher=TEA", "--by=" + payer.id(),
                "--key=" + payer.keyFile());
        assertOrder("PAID 48.00 0.00 48.00");
        assertReceived("13.00");

        TaskResult first = client.refundOrder(orderRefund("a").amount("35")).requireDone();
        TaskResult again = client.refundOrder(orderRefund("a").amount("35"));
        assertResult(TaskOutcome.ALREADY_DONE, "", again);
        assertEquals(first.transaction(), again.transaction());
        assertReceived("8.00");
        assertResult(TaskOutcome.KEY_CONFLICT, "idempotency_key_conflict", client.refundOrder(orderRefund("a")));
        assertResult(TaskOutcome.REFUSED, "refund_splits_voucher", client.refundOrder(orderRefund("b").amount("10")));
        assertResult(TaskOutcome.REFUSED, "return_exceeds_payment", client.refundOrder(orderRefund("b").amount("14")));
        assertResult(TaskOutcome.DONE, "", client.refundOrder(orderRefund("b")));
        assertResult(TaskOutcome.ALREADY_DONE, "", client.refundOrder(orderRefund("b")));
        assertOrder("REFUNDED 48.00 48.00 0.00");
    }

    @Test
    void aCapturedHoldIsRefunded() throws IOException, InterruptedException {
        String link = client.requestHold(checkout().order("order 7")).requireDone().link().orElseThrow();
        syndic("request", "accept", link, "--by=" + payer.id(), "--key=" + payer.keyFile());
        RefundOrderRequest refund = orderRefund("a").amount("3").reasonCode("MD06").reason("Damaged");
        assertResult(TaskOutcome.REFUSED, "order_not_paid", client.refundOrder(refund));
        client.capture(new CaptureRequest().payer(payer.id()).payee(payee.id()).reference("R-7").amount("8")
                .idempotencyKey("capture").signers(payee.signer())).requireDone();
        assertResult(TaskOutcome.DONE, "", client.refundOrder(refund));
        assertResult(TaskOutcome.ALREADY_DONE, "", client.refundOrder(refund));
        OrderState state = assertOrder("PAID 8.00 3.00 5.00");
        assertEquals("0.00 0.00", state.refundPending() + " " + state.refundReturned());
        assertReceived("5.00");
    }

    @Test
    void thePeriodsOfASubscriptionBeginWithTheDaysOfItsTimeZone() {
        CheckoutRequest plan = checkout().timeZone("Asia/Kolkata").arrears(2).idempotencyKey("club");
        RequestResult asked = client.requestMandate(plan, Wire.Period.HALF_YEAR).requireDone();
        asPayer(grantFor(asked),
                new Wire.Instruction.Checkout(new Wire.CheckoutInstruction.Accept(id(asked), payer.id())));
        assertEquals(Optional.of(RequestOutcome.Status.DONE),
                client.requestMandate(plan, Wire.Period.HALF_YEAR).status());
        client.collect(new CollectRequest().payer(payer.id()).creditor(payee.id()).reference("R-7").asset("DEM")
                .amount("4").idempotencyKey("first").signers(payee.signer())).requireDone();
        MandateInfo mandate = client.getMandate(payer.id(), payee.id(), "R-7").orElseThrow();
        assertEquals(List.of(Wire.Period.HALF_YEAR, new BigDecimal("6.00"), new BigDecimal("0.00")),
                List.of(mandate.period().orElseThrow(), mandate.left().orElseThrow(), mandate.arrears().orElseThrow()));
        for (var time : List.of(mandate.periodStart(), mandate.periodEnd())) {
            assertEquals(LocalTime.MIDNIGHT, LocalTime.ofInstant(time.orElseThrow(), ZoneId.of("Asia/Kolkata")));
        }
    }

    @Test
    void anInvoiceIsPaidOnceUnderTwoKeys() {
        PayRequest invoice = payment().invoice("RE-117").supplier("70001");
        TaskResult first = client.pay(invoice.idempotencyKey("a")).requireDone();
        for (String key : List.of("a", "b")) {
            TaskResult again = client.pay(invoice.idempotencyKey(key));
            assertResult(TaskOutcome.ALREADY_DONE, "", again);
            assertEquals(first.transaction(), again.transaction());
        }
        assertResult(TaskOutcome.KEY_CONFLICT, "identity_paid", client.pay(invoice.amount("5")));
        Digest second = client.pay(invoice.part(2)).requireDone().transaction().orElseThrow();
        client.returnPayment(refund(second.toString())).requireDone();
        assertResult(TaskOutcome.REFUSED, "invoice_returned", client.pay(invoice.idempotencyKey("c")));
        assertResult(TaskOutcome.DONE, "", client.pay(invoice.allowSimilar(true)));
        assertThrows(IllegalArgumentException.class, () -> client.pay(invoice.invoice("RE-1, RE-2")));
        assertReceived("17.50");
    }

    @Test
    void aDatedKeyPaysOnceAndIsAnErrorAfterItsWindow() {
        LocalDate date = client.keyWindow().newest();
        PayRequest payment = payment().keyDate(date).invoice("RE-7");
        assertResult(TaskOutcome.DONE, "", client.pay(payment));
        assertResult(TaskOutcome.ALREADY_DONE, "", client.pay(payment));
        assertResult(TaskOutcome.KEY_CONFLICT, "idempotency_key_conflict", client.pay(payment.invoice("RE-8")));
        CheckoutRequest order = checkout().order("order 7").keyDate(LocalDate.EPOCH);
        asPayer(new Wire.Instruction.RequestPay(
                id(client.requestPayment(order).requireDone()), payer.id(), Amount.ofMinorUnits(1000)));
        RefundOrderRequest refund = orderRefund("a").amount("1").keyDate(date);
        assertResult(TaskOutcome.DONE, "", client.refundOrder(refund));
        assertResult(TaskOutcome.ALREADY_DONE, "", client.refundOrder(refund));

        NETWORK.advance(Duration.ofDays(client.keyWindow().days() + 2));
        List<Runnable> calls = List.of(() -> client.pay(payment().keyDate(date)), () -> client.refundOrder(refund),
                () -> asPayer(Instructions.datedKey(payer.id(), date, "k")));
        for (Runnable call : calls) {
            assertEquals("idempotency_key_too_old", assertThrows(KeyOutsideWindowException.class, call::run).code());
        }
        assertReceived("21.50");
    }

    private CheckoutRequest checkout() {
        return new CheckoutRequest().payee(payee.id()).reference("R-7").asset("DEM").amount("10")
                .signers(payee.signer());
    }

    private ReturnPaymentRequest refund(String payment) {
        return new ReturnPaymentRequest().payee(payee.id()).payment(payment).idempotencyKey("refund")
                .signers(payee.signer());
    }

    private RefundOrderRequest orderRefund(String key) {
        return new RefundOrderRequest().payee(payee.id()).order("order 7").idempotencyKey(key).signers(payee.signer());
    }

    /** Gives the payer a voucher or gift card of the payee. */
    private void give(String asset, String worth, String units) throws IOException, InterruptedException {
        String issuer = "--key=" + NETWORK.genesisFile().resolveSibling("keys/AB.key");
        syndic("voucher", "create", asset, worth, "--issuer=AB", "--name=" + asset, "--for=90d",
                "--redeemers=" + payee.id(), "--fund=" + payee.id(), "--key=" + payee.keyFile(), issuer);
        syndic("asset", "mint", asset, units, "--to=" + payer.id(), issuer);
    }

    /** Runs the command {@code syndic}, which lies beside the node's program, with the network's clock. */
    private void syndic(String... arguments) throws IOException, InterruptedException {
        Path node = Path.of(System.getenv().getOrDefault("SYNDIC_DEV_PROGRAM", "syndic-node"));
        var builder = new ProcessBuilder(node.resolveSibling("syndic").toString()).redirectErrorStream(true);
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("SYNDIC_NODE", NETWORK.url());
        Optional.ofNullable(client.get("/dev/clock", Map.of()).path("chain_time").textValue())
                .ifPresent(time -> builder.environment().put("SYNDIC_CHAIN_TIME", time));
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
    }

    /** Returns the mandate that a customer's wallet grants for the subscription. */
    private Wire.Instruction grantFor(RequestResult asked) {
        long created = client.get("/v1/checkouts/" + asked.request().orElseThrow(), Map.of()).path("created").asLong();
        Instant midnight = Instant.ofEpochMilli(created).atZone(ZoneId.of("Asia/Kolkata"))
                .truncatedTo(ChronoUnit.DAYS).toInstant();
        var terms = new Wire.MandateTerms(new AssetCode("DEM"), List.of(), "", Wire.MandateScheme.CORE, midnight,
                Unsigned.toInstant(-1), (short) 330, 0, 0, Duration.ofDays(1096).toMillis(), 0);
        Amount amount = Amount.ofMinorUnits(1000);
        var limit = new Wire.MandateLimit(Wire.Period.HALF_YEAR, true, Optional.of(amount), Optional.empty());
        return new Wire.Instruction.Mandate(new Wire.MandateInstruction.Mandate(
                new Wire.MandateId(payer.id(), payee.id(), "R-7"),
                new Wire.MandateAction.Grant(terms, new Wire.MandateLimits(amount, List.of(limit)))));
    }

    private void asPayer(Wire.Instruction... instructions) {
        client.submit(client.sign(List.of(instructions), payer.signer())).orThrow();
    }

    private static Wire.PaymentId id(RequestResult asked) {
        String[] parts = asked.request().orElseThrow().split(":");
        return new Wire.PaymentId(Digest.parse(parts[0]), Integer.parseInt(parts[1]));
    }

    private OrderState assertOrder(String expected) {
        OrderState state = client.getOrder(payee.id(), "order 7");
        assertEquals(expected, state.status() + " " + state.paid() + " " + state.refunded() + " " + state.refundable());
        return state;
    }

    private static void assertResult(TaskOutcome outcome, String code, TaskResult result) {
        assertEquals(outcome + " " + code, result.outcome() + " " + result.code().orElse(""), result.message());
    }

    private PayRequest payment() {
        return new PayRequest().payer(payer.id()).payee(payee.id()).asset("DEM").amount("12.50")
                .idempotencyKey("invoice-117").signers(payer.signer());
    }

    private void assertReceived(String amount) {
        assertEquals(new BigDecimal(amount), client.balance(payee.id(), new AssetCode("DEM")).availableDecimal());
    }
}
