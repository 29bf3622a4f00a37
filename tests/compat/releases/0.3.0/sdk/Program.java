import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.List;
import org.syndic.AccountStream;
import org.syndic.CaptureRequest;
import org.syndic.Client;
import org.syndic.CollectRequest;
import org.syndic.GrantMandateRequest;
import org.syndic.HoldRequest;
import org.syndic.IssueVoucherRequest;
import org.syndic.KeyFile;
import org.syndic.OpenAccountRequest;
import org.syndic.PayOutLine;
import org.syndic.PayOutRequest;
import org.syndic.PayRequest;
import org.syndic.PresentVoucherRequest;
import org.syndic.RedeemVoucherRequest;
import org.syndic.ReleaseRequest;
import org.syndic.ReturnPaymentRequest;
import org.syndic.Signer;
import org.syndic.StatementRequest;
import org.syndic.task.AccountEvent;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.InstitutionCode;

/** Every task of the Java SDK of release 0.3.0. Its arguments are NODE_URL, DEV_DIR and OUTCOME. */
public final class Program {
    private static String outcome;

    public static void main(String[] arguments) throws IOException {
        outcome = arguments[2];
        Client client = Client.of(arguments[0]);
        Signer bank = KeyFile.read(Path.of(arguments[1], "keys/AB.key"));
        Signer key = KeyFile.read(Path.of(arguments[1], "keys/alice.key"));
        AccountId payer = account(411);
        AccountId shop = account(412);
        String code = "44".repeat(32);

        for (AccountId account : List.of(payer, shop)) {
            expect(client.openAccount(new OpenAccountRequest().account(account).publicKey(key.publicKey())
                    .idempotencyKey("open-" + account).signers(bank)));
        }
        expect(client.pay(new PayRequest().payer(account(1001)).payee(payer).asset("DEM").amount("100")
                .idempotencyKey("fund-411").signers(key)));
        var rent = new PayRequest().payer(payer).payee(shop).asset("DEM").remittance("rent").idempotencyKey("pay");
        var paid = expect(client.pay(rent.amount("12.50").signers(key))).transaction().orElseThrow();
        expect(TaskOutcome.KEY_CONFLICT, client.pay(rent.amount("13").signers(key)).outcome());
        expect(client.returnPayment(new ReturnPaymentRequest().payee(shop).payment(paid.toString())
                .idempotencyKey("return").signers(key)));
        var lines = List.of("1", "2").stream().map(each -> new PayOutLine().id(each).payee(shop).amount(each)).toList();
        expect(outcome, client.payOut(new PayOutRequest().payer(payer).asset("DEM").lines(lines)
                .idempotencyKey("a-key-that-is-longer-than-a-run-may-be").signers(key)).outcome().toString());
        for (String name : List.of("room", "car")) {
            expect(client.hold(new HoldRequest().payer(payer).payee(shop).reference(name).asset("DEM").amount("9")
                    .idempotencyKey(name).signers(key)));
        }
        expect(client.capture(new CaptureRequest().payer(payer).payee(shop).reference("room").amount("4")
                .idempotencyKey("room").signers(key)));
        expect(client.release(new ReleaseRequest().payer(payer).payee(shop).reference("car")
                .idempotencyKey("car").signers(key)));
        expect(client.grantMandate(new GrantMandateRequest().payer(payer).creditor(shop).reference("gym").asset("DEM")
                .maxAmount("9").idempotencyKey("gym").signers(key)));
        expect(client.collect(new CollectRequest().payer(payer).creditor(shop).reference("gym").asset("DEM")
                .amount("8").idempotencyKey("gym").signers(key)));
        expect(client.issueVoucher(new IssueVoucherRequest().issuer(payer.institution()).voucher("JAVA").name("Gate")
                .currency("DEM").value("16").fund(payer).merchants(List.of(shop)).count(2)
                .idempotencyKey("JAVA").signers(bank, key)));
        expect(client.presentVoucher(new PresentVoucherRequest().holder(payer).voucher("JAVA").code(code)
                .idempotencyKey("sale").signers(key)));
        expect(client.redeemVoucher(new RedeemVoucherRequest().merchant(shop).code(code).purchase("20")
                .idempotencyKey("sale").signers(key)));

        expect(new BigDecimal("31.00"), client.statement(new StatementRequest().account(shop).asset("DEM")).closing());
        try (AccountStream events = client.followAccount(shop, "0:0")) {
            for (AccountEvent event : events) {
                if (!event.entries().isEmpty()) {
                    expect(paid, event.transaction());
                    System.out.println("ok");
                    break;
                }
            }
        }
    }

    private static AccountId account(long number) {
        return new AccountId(new InstitutionCode("AB"), BigInteger.valueOf(number));
    }

    private static TaskResult expect(TaskResult result) {
        expect(outcome, result.requireDone().outcome().toString());
        return result;
    }

    private static void expect(Object wanted, Object found) {
        if (!wanted.equals(found)) {
            throw new AssertionError("expected " + wanted + ", found " + found);
        }
    }
}
