import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.util.List;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.KeyFile;
import org.syndic.KeyOutsideWindowException;
import org.syndic.OpenAccountRequest;
import org.syndic.PayRequest;
import org.syndic.RefundOrderRequest;
import org.syndic.Signer;
import org.syndic.api.KeyWindow;
import org.syndic.task.OrderState;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Digest;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.Wire;

/** The tasks that the Java SDK of release 0.6.0 added. Its arguments are NODE_URL, DEV_DIR and OUTCOME. */
public final class Program {
    private static final AccountId PAYER = account(441);
    private static final AccountId SHOP = account(442);
    private static String outcome;
    private static Signer key;

    public static void main(String[] arguments) throws IOException {
        outcome = arguments[2];
        Client client = Client.of(arguments[0]);
        Signer bank = KeyFile.read(Path.of(arguments[1], "keys/AB.key"));
        key = KeyFile.read(Path.of(arguments[1], "keys/alice.key"));

        KeyWindow window = client.keyWindow();
        expect(List.of(7, window.newest()), List.of(window.days(), window.oldest().plusDays(8)));
        // The date is part of each key, so a repeat reads it from this file.
        Path stored = Path.of(arguments[1], "key-date-441");
        if (outcome.equals("done")) {
            Files.writeString(stored, window.newest().toString());
        }
        LocalDate date = LocalDate.parse(Files.readString(stored));

        for (AccountId account : List.of(PAYER, SHOP)) {
            expect(client.openAccount(new OpenAccountRequest().account(account).publicKey(key.publicKey())
                    .idempotencyKey("open-" + account).keyDate(date).signers(bank)));
        }
        expect(client.pay(funding("10").keyDate(date)));
        expect("key_conflict", client.pay(funding("11").keyDate(date)).outcome().toString());
        // The same text without a date is another key.
        expect(client.pay(funding("3")));
        try {
            throw new AssertionError(client.pay(funding("10").keyDate("2020-01-01")));
        } catch (KeyOutsideWindowException outside) {
            expect("idempotency_key_too_old", outside.code());
        }

        if (outcome.equals("done")) {
            var sale = new CheckoutRequest().payee(SHOP).order("atlas").reference("sale").asset("DEM").amount("12");
            String[] id = client.requestPayment(sale.signers(key)).request().orElseThrow().split(":");
            var request = new Wire.PaymentId(Digest.parse(id[0]), Integer.parseInt(id[1]));
            var payment = new Wire.Instruction.RequestPay(request, PAYER, Amount.ofMinorUnits(1200));
            client.submit(client.sign(List.of(payment), key)).orThrow();
        }
        expect(client.refundOrder(new RefundOrderRequest().payee(SHOP).order("atlas").amount("5").reasonCode("CUST")
                .reason("Torn cover").idempotencyKey("credit-note").keyDate(date).signers(key)));
        OrderState paid = client.getOrder(SHOP, "atlas");
        expect(List.of(new BigDecimal("7.00"), 0, 0),
                List.of(paid.refundable(), paid.refundPending().signum(), paid.refundReturned().signum()));
        System.out.println("ok");
    }

    private static AccountId account(long number) {
        return new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(number));
    }

    private static PayRequest funding(String amount) {
        return new PayRequest().payer(account(1001)).payee(PAYER).asset("DEM").amount(amount)
                .idempotencyKey("fund-441").signers(key);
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
