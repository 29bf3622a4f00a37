import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.syndic.AccountStream;
import org.syndic.CancelRequestRequest;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.CollectRequest;
import org.syndic.EndMandateRequest;
import org.syndic.GrantMandateRequest;
import org.syndic.KeyFile;
import org.syndic.OpenAccountRequest;
import org.syndic.PayRequest;
import org.syndic.Signer;
import org.syndic.SplitRequest;
import org.syndic.StatementRequest;
import org.syndic.task.AccountAction;
import org.syndic.task.AccountEvent;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.InstitutionCode;

/** The tasks that the Java SDK of release 0.4.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME. */
public final class Program {
    private static final AccountId PAYER = account(421);
    private static final AccountId SHOP = account(422);
    private static final AccountId SELLER = account(423);
    private static String outcome;
    private static Signer key;

    public static void main(String[] arguments) throws IOException {
        outcome = arguments[2];
        Client client = Client.of(arguments[0]);
        Signer bank = KeyFile.read(Path.of(arguments[1], "keys/AB.key"));
        key = KeyFile.read(Path.of(arguments[1], "keys/alice.key"));

        for (AccountId account : List.of(PAYER, SHOP, SELLER)) {
            expect(client.openAccount(new OpenAccountRequest().account(account).publicKey(key.publicKey())
                    .idempotencyKey("open-" + account).signers(bank)));
        }
        expect(client.pay(new PayRequest().payer(account(1001)).payee(PAYER).asset("DEM").amount("100")
                .idempotencyKey("fund-421").signers(key)));
        expect(client.split(new SplitRequest().payer(PAYER).asset("DEM").part(SHOP, new BigDecimal("12"))
                .part(SELLER, new BigDecimal("6")).endToEndId("order-7").idempotencyKey("split").signers(key)));

        String asked = expect(client.requestPayment(order("tea", "19.90").returnUrl("https://shop.example/orders/9")));
        expect(client.cancelRequest(new CancelRequestRequest().payee(SHOP).request(asked)
                .idempotencyKey("cancel").signers(key)));
        expect(RequestOutcome.Status.CANCELLED, client.requestOutcome(asked).status());
        expect(client.requestPayment(order("cup", "3")));
        expect(client.requestHold(order("room", "9")));
        expect(client.requestMandate(order("box", "8")));

        for (String name : List.of("revoked", "surrendered")) {
            expect(client.grantMandate(new GrantMandateRequest().payer(PAYER).creditor(SHOP).reference(name).asset("DEM")
                    .maxAmount("9").payees(List.of(SELLER)).idempotencyKey(name).signers(key)));
        }
        expect(client.collect(new CollectRequest().payer(PAYER).creditor(SHOP).reference("revoked").asset("DEM")
                .amount("8").payee(SELLER).idempotencyKey("collect").signers(key)));
        expect(client.revokeMandate(ending("revoked")));
        expect(client.surrenderMandate(ending("surrendered")));
        expect(List.of(SELLER), client.getMandate(PAYER, SHOP, "revoked").orElseThrow().payees());

        expect(new BigDecimal("14.00"), client.statement(new StatementRequest().account(SELLER).asset("DEM")).closing());
        try (AccountStream events = client.followAccount(SHOP, "0:0")) {
            for (AccountEvent event : events) {
                for (AccountAction action : event.actions()) {
                    if (action.kind().equals("mandate-grant")) {
                        expect(Optional.of("revoked"), action.reference());
                        System.out.println("ok");
                        return;
                    }
                }
            }
        }
    }

    private static AccountId account(long number) {
        return new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(number));
    }

    private static CheckoutRequest order(String reference, String amount) {
        return new CheckoutRequest().payee(SHOP).reference(reference).asset("DEM").amount(amount)
                .idempotencyKey(reference).signers(key);
    }

    private static EndMandateRequest ending(String reference) {
        return new EndMandateRequest().payer(PAYER).creditor(SHOP).reference(reference).idempotencyKey("end").signers(key);
    }

    private static String expect(RequestResult result) {
        expect(result.result());
        result.link().orElseThrow();
        return result.request().orElseThrow();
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
