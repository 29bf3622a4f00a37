package org.syndic.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.syndic.AccountStream;
import org.syndic.Client;
import org.syndic.Instructions;
import org.syndic.OpenAccountRequest;
import org.syndic.PayOutLine;
import org.syndic.PayOutRequest;
import org.syndic.PayRequest;
import org.syndic.Signer;
import org.syndic.task.AccountEvent;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.KeyScheme;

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

    private PayRequest payment() {
        return new PayRequest().payer(payer.id()).payee(payee.id()).asset("DEM").amount("12.50")
                .idempotencyKey("invoice-117").signers(payer.signer());
    }

    private void assertReceived(String amount) {
        assertEquals(new BigDecimal(amount), client.balance(payee.id(), new AssetCode("DEM")).availableDecimal());
    }
}
