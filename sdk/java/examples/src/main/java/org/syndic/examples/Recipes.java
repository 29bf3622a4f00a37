package org.syndic.examples;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import org.syndic.AccountStream;
import org.syndic.CancelRequestRequest;
import org.syndic.CaptureRequest;
import org.syndic.CheckoutRequest;
import org.syndic.Client;
import org.syndic.CollectRequest;
import org.syndic.EndMandateRequest;
import org.syndic.GrantMandateRequest;
import org.syndic.HoldRequest;
import org.syndic.IssueVoucherRequest;
import org.syndic.OpenAccountRequest;
import org.syndic.PayOutLine;
import org.syndic.PayOutRequest;
import org.syndic.PayRequest;
import org.syndic.PresentVoucherRequest;
import org.syndic.RedeemVoucherRequest;
import org.syndic.ReleaseRequest;
import org.syndic.ReturnPaymentRequest;
import org.syndic.Signer;
import org.syndic.SplitRequest;
import org.syndic.StatementRequest;
import org.syndic.task.AccountEvent;
import org.syndic.task.MandateInfo;
import org.syndic.task.PayoutResult;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.Statement;
import org.syndic.task.TaskResult;
import org.syndic.task.VoucherCodes;
import org.syndic.wire.AccountId;
import org.syndic.wire.Digest;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Wire;

/** One recipe for each task. Each is safe to run twice, because its idempotency key comes from a business record. */
public record Recipes(Client client, AccountId customer, Signer customerKey, AccountId shop, Signer shopKey) {
    /** Opens an account. The operator of its institution signs. */
    public TaskResult openAccount(AccountId account, PublicKey key, Signer operator) {
        return client.openAccount(new OpenAccountRequest().account(account).publicKey(key).label("Dora")
                .idempotencyKey("open-" + account).signers(operator)).requireDone();
    }

    /** Pays an invoice. After {@code unknown} or {@code expired}, run it again. */
    public TaskResult pay() {
        return client.pay(new PayRequest().payer(customer).payee(shop).asset("DEM").amount("12.50")
                .remittance("Invoice 118").idempotencyKey("invoice-118").signers(customerKey)).requireDone();
    }

    /** Pays a list. Running it again pays only the lines that are still unpaid. */
    public PayoutResult payOut() {
        var lines = List.of(
                new PayOutLine().id("cashback-1").payee(customer).amount("1.20"),
                new PayOutLine().id("cashback-2").payee(customer).amount("0.80").remittance("Thank you"));
        return client.payOut(new PayOutRequest().payer(shop).asset("DEM").lines(lines)
                .idempotencyKey("cashback-2026-11").signers(shopKey)).requireDone();
    }

    /** Reserves 9.00 DEM, and then captures 7.00 DEM. The rest returns to the customer. */
    public TaskResult holdAndCapture() {
        client.hold(new HoldRequest().payer(customer).payee(shop).reference("order-7").asset("DEM").amount("9.00")
                .validFor(Duration.ofDays(2)).idempotencyKey("hold-order-7").signers(customerKey)).requireDone();
        return client.capture(new CaptureRequest().payer(customer).payee(shop).reference("order-7").amount("7.00")
                .idempotencyKey("capture-order-7").signers(shopKey)).requireDone();
    }

    /** Reserves an amount for an order that is then cancelled. */
    public TaskResult holdAndRelease() {
        client.hold(new HoldRequest().payer(customer).payee(shop).reference("order-8").asset("DEM").amount("4.00")
                .idempotencyKey("hold-order-8").signers(customerKey)).requireDone();
        return client.release(new ReleaseRequest().payer(customer).payee(shop).reference("order-8")
                .idempotencyKey("release-order-8").signers(shopKey)).requireDone();
    }

    /** Grants a mandate, and collects one month's fee. */
    public TaskResult grantAndCollect() {
        client.grantMandate(new GrantMandateRequest().payer(customer).creditor(shop).reference("club").asset("DEM")
                .maxAmount("40.00").maxPerMonth("80.00").idempotencyKey("mandate-club").signers(customerKey))
                .requireDone();
        var result = client.collect(new CollectRequest().payer(customer).creditor(shop).reference("club").asset("DEM")
                .amount("35.00").idempotencyKey("club-2026-11").signers(shopKey)).requireDone();
        if (!result.detailsKnown()) {
            System.err.println("collected earlier, but this node cannot compare the amount: check the statement");
        }
        return result;
    }

    /** Ends that mandate as its payer, and reads it. */
    public MandateInfo revokeMandate() {
        client.revokeMandate(new EndMandateRequest().payer(customer).creditor(shop).reference("club")
                .idempotencyKey("end-club").signers(customerKey)).requireDone();
        return client.getMandate(customer, shop, "club").orElseThrow();
    }

    /** Collects for a sub-merchant, and then ends the mandate as its creditor. */
    public TaskResult collectFor(AccountId seller) {
        client.grantMandate(new GrantMandateRequest().payer(customer).creditor(shop).reference("market").asset("DEM")
                .maxAmount("50.00").payees(List.of(seller)).idempotencyKey("market").signers(customerKey))
                .requireDone();
        client.collect(new CollectRequest().payer(customer).creditor(shop).reference("market").payee(seller)
                .asset("DEM").amount("8.00").idempotencyKey("order-41").signers(shopKey)).requireDone();
        return client.surrenderMandate(new EndMandateRequest().payer(customer).creditor(shop).reference("market")
                .idempotencyKey("end-market").signers(shopKey)).requireDone();
    }

    /** Splits an order between a seller and the platform. */
    public TaskResult split(AccountId seller) {
        return client.split(new SplitRequest().payer(customer).asset("DEM").endToEndId("order-42")
                .part(seller, new BigDecimal("19.00")).part(shop, new BigDecimal("1.00"))
                .idempotencyKey("order-42").signers(customerKey)).requireDone();
    }

    /** Asks for a payment. Store the request with the order, and send the customer to the link. */
    public RequestResult requestPayment() {
        return client.requestPayment(checkout("order-43")).requireDone();
    }

    /** Asks for a hold. The request's outcome names the payer for {@code capture}. */
    public RequestResult requestHold() {
        return client.requestHold(checkout("room-14"), Duration.ofDays(3)).requireDone();
    }

    /** Asks for a mandate. The request's outcome names the payer for {@code collect}. */
    public RequestResult requestMandate() {
        return client.requestMandate(checkout("box-5"), Wire.Period.WEEK).requireDone();
    }

    private CheckoutRequest checkout(String order) {
        return new CheckoutRequest().payee(shop).reference(order).asset("DEM").amount("25.00")
                .returnUrl("https://shop.example/thanks").idempotencyKey(order).signers(shopKey);
    }

    /** Cancels a request. The customer may have paid first, so only the outcome says what to do with the order. */
    public RequestOutcome cancel(String request) {
        client.cancelRequest(new CancelRequestRequest().payee(shop).request(request)
                .idempotencyKey("cancel-order-43").signers(shopKey));
        return client.requestOutcome(request);
    }

    /** Returns part of a payment that the shop has received. */
    public TaskResult returnPayment(Digest payment) {
        return client.returnPayment(new ReturnPaymentRequest().payee(shop).payment(payment.toString()).amount("2.50")
                .reason("Damaged").idempotencyKey("return-invoice-118").signers(shopKey)).requireDone();
    }

    /** Issues ten vouchers of 5.00 DEM to the customer. The fund pays the shop when it redeems one. */
    public TaskResult issueVoucher(Signer operator, AccountId fund, Signer fundKey) {
        return client.issueVoucher(new IssueVoucherRequest().issuer(fund.institution()).voucher("FIVE").name("Five off")
                .currency("DEM").value("5.00").fund(fund).merchants(List.of(shop)).count(10).holder(customer)
                .idempotencyKey("issue-five").signers(operator, fundKey)).requireDone();
    }

    /** Redeems one voucher. The code comes from {@link VoucherCodes#newVoucherCode}, and was stored before. */
    public TaskResult presentAndRedeem(String code) {
        client.presentVoucher(new PresentVoucherRequest().holder(customer).voucher("FIVE").code(code)
                .idempotencyKey("present-sale-31").signers(customerKey)).requireDone();
        return client.redeemVoucher(new RedeemVoucherRequest().merchant(shop).code(code).purchase("20.00").sale("31")
                .idempotencyKey("redeem-sale-31").signers(shopKey)).requireDone();
    }

    /** Returns the shop's bookings since a time, with its opening and closing balance. */
    public Statement statement(Instant since) {
        return client.statement(new StatementRequest().account(shop).asset("DEM").since(since));
    }

    /** Passes on the shop's events while the handler returns true. It stores each cursor with the event's effect. */
    public void follow(Optional<String> storedCursor, Predicate<AccountEvent> handler) {
        try (AccountStream events = client.followAccount(shop, storedCursor.orElse("0:0"))) {
            for (AccountEvent event : events) {
                if (!handler.test(event)) {
                    return;
                }
            }
        }
    }
}
