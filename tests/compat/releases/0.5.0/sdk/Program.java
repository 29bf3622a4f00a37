import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.ExceptionQuery;
import org.syndic.GrantMandateRequest;
import org.syndic.KeyFile;
import org.syndic.OpenAccountRequest;
import org.syndic.PayRequest;
import org.syndic.RefundOrderRequest;
import org.syndic.Signer;
import org.syndic.StatementRequest;
import org.syndic.task.OrderState;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Wire;

/** The tasks that the Java SDK of release 0.5.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME. */
public final class Program {
    private static final AccountId PAYER = account(431);
    private static final AccountId SHOP = account(432);
    private static String outcome;
    private static Signer key;

    public static void main(String[] arguments) throws IOException {
        outcome = arguments[2];
        Client client = Client.of(arguments[0]);
        Signer bank = KeyFile.read(Path.of(arguments[1], "keys/AB.key"));
        key = KeyFile.read(Path.of(arguments[1], "keys/alice.key"));

        for (AccountId account : List.of(PAYER, SHOP)) {
            expect(client.openAccount(new OpenAccountRequest().account(account).publicKey(key.publicKey())
                    .idempotencyKey("open-" + account).signers(bank)));
        }
        expect(client.pay(new PayRequest().payer(account(1001)).payee(PAYER).asset("DEM").amount("40").toBank(false)
                .idempotencyKey("fund-431").signers(key)));

        expect(client.pay(bill("GR-2027/031", "4", "invoice")));
        expect(client.pay(bill("GR-32", "2", "second part").supplier("77").part(2)));
        // Only the identity connects these to the payments above.
        expect("already_done", client.pay(bill("gr 2027-31", "4", "respelt " + outcome)).outcome().toString());
        expect(Optional.of("identity_paid"),
                client.pay(bill("GR-032", "3", "changed " + outcome).supplier("077").part(2)).code());

        RequestResult link = client.requestPayment(sale("B\u00fccher/1", "17"));
        expect(link.result());
        expect(Optional.of(RequestOutcome.Status.OPEN), link.status());
        expect(link.request(), client.getOrder(SHOP, "B\u00fccher/1").request());
        expect(client.requestHold(terms("room", "room", "9")).result());
        expect(client.requestMandate(terms("paper", "paper", "8").timeZone("Asia/Shanghai").arrears(3)).result());

        if (outcome.equals("done")) {
            String[] id = client.requestPayment(sale("atlas", "12")).request().orElseThrow().split(":");
            var request = new Wire.PaymentId(Digest.parse(id[0]), Integer.parseInt(id[1]));
            var payment = new Wire.Instruction.RequestPay(request, PAYER, Amount.ofMinorUnits(1200));
            client.submit(client.sign(List.of(payment), key)).orThrow();
        }
        expect(Optional.of("order_paid"), client.requestPayment(sale("atlas", "12")).result().code());
        expect(client.refundOrder(new RefundOrderRequest().payee(SHOP).order("atlas").amount("5")
                .idempotencyKey("credit-note").signers(key)));
        OrderState paid = client.getOrder(SHOP, "atlas");
        expect(List.of(OrderState.Status.PAID, Optional.of(PAYER), new BigDecimal("7.00")),
                List.of(paid.status(), paid.payer(), paid.refundable()));

        expect(client.grantMandate(new GrantMandateRequest().payer(PAYER).creditor(SHOP).reference("club").asset("DEM")
                .maxAmount("9").maxPerMonth("25").idempotencyKey("club").signers(key)));
        expect(Optional.of(new BigDecimal("25.00")), client.getMandate(PAYER, SHOP, "club").orElseThrow().left());

        expect(List.of(), client.exceptions(ExceptionQuery.of(SHOP)).exceptions());
        expect(new BigDecimal("27.00"), client.statement(new StatementRequest().account(PAYER).asset("DEM")).closing());
        System.out.println("ok");
    }

    private static AccountId account(long number) {
        return new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(number));
    }

    private static PayRequest bill(String invoice, String amount, String name) {
        return new PayRequest().payer(PAYER).payee(SHOP).asset("DEM").amount(amount).invoice(invoice)
                .idempotencyKey(name).signers(key);
    }

    private static CheckoutRequest terms(String order, String reference, String amount) {
        return new CheckoutRequest().payee(SHOP).order(order).reference(reference).asset("DEM").amount(amount).signers(key);
    }

    private static CheckoutRequest sale(String order, String amount) {
        return terms(order, "sale", amount).acceptVouchers(true);
    }

    private static void expect(TaskResult result) {
        expect(outcome, result.requireDone().outcome().toString());
    }

    private static void expect(Object wanted, Object found) {
        if (!wanted.equals(found)) {
            throw new AssertionError("expected " + wanted + ", found " + found);
        }
    }
}
