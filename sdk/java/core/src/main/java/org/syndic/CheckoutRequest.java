package org.syndic;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#requestPayment}, {@link Client#requestHold} and {@link Client#requestMandate}. */
public final class CheckoutRequest extends TaskRequest<CheckoutRequest> {
    private static final int REFERENCE_BYTES_MAX = 36;
    private static final int ORDER_BYTES_MAX = 128;
    private static final int ARREARS_MAX = 12;

    private AccountId payee;
    private String reference;
    private AssetCode asset;
    private BigDecimal amount;
    private Optional<String> note = Optional.empty();
    private Optional<String> returnUrl = Optional.empty();
    private Duration validFor = Duration.ofMinutes(30);
    private Optional<String> order = Optional.empty();
    private Optional<String> timeZone = Optional.empty();
    private int arrears;
    private boolean acceptVouchers;

    /** Required. Sets the account that is paid. It signs. */
    public CheckoutRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public CheckoutRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the order number, in 1 to 36 bytes. It also names the hold or the mandate. */
    public CheckoutRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    /** Required. Sets the asset. */
    public CheckoutRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public CheckoutRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public CheckoutRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public CheckoutRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets a text for the customer. */
    public CheckoutRequest note(String value) {
        note = Arguments.optional(value);
        return this;
    }

    /** Sets where the customer goes afterwards. It is on the ledger, so it must hold no secret. */
    public CheckoutRequest returnUrl(String value) {
        returnUrl = Arguments.optional(value);
        return this;
    }

    /** Sets how long the request is open. The default is 30 minutes. */
    public CheckoutRequest validFor(Duration value) {
        validFor = Arguments.duration("validFor", value);
        return this;
    }

    /**
     * Names the shop's order, in 1 to 128 bytes. An order has at most one payable link: other terms replace the open
     * link, an expired one is renewed, and a paid order is refused with {@code order_paid}. The idempotency key is then
     * neither required nor used, and nor is its date.
     */
    public CheckoutRequest order(String value) {
        order = Optional.ofNullable(value).map(name -> Arguments.name("order", name, ORDER_BYTES_MAX));
        return this;
    }

    /** For a mandate: sets the IANA time zone whose days begin its periods. It needs protocol 6. */
    public CheckoutRequest timeZone(String value) {
        timeZone = Arguments.optional(value);
        return this;
    }

    /** With a time zone: sets for how many later periods, at most 12, an uncollected amount can still be collected. */
    public CheckoutRequest arrears(int periods) {
        if (periods < 0 || periods > ARREARS_MAX) {
            throw new IllegalArgumentException("arrears must be 0 to " + ARREARS_MAX + ", but is " + periods);
        }
        arrears = periods;
        return this;
    }

    /** For a payment: sets whether the customer's vouchers and gift cards may pay any part. It needs protocol 6. */
    public CheckoutRequest acceptVouchers(boolean value) {
        acceptVouchers = value;
        return this;
    }

    Wire.CheckoutKind paymentKind() {
        return acceptVouchers ? new Wire.CheckoutKind.WithVouchers() : new Wire.CheckoutKind.Payment();
    }

    @Override
    boolean usesKey() {
        return order.isEmpty();
    }

    RequestResult run(Task task, Wire.CheckoutKind kind) {
        var owner = new Wire.Actor.Account(Arguments.required("payee", payee));
        Arguments.name("reference", reference, REFERENCE_BYTES_MAX);
        if (acceptVouchers && !(kind instanceof Wire.CheckoutKind.WithVouchers)) {
            throw new IllegalArgumentException("acceptVouchers: only a payment can accept vouchers");
        }
        Amount units = task.amount("amount", amount, Arguments.required("asset", asset));
        if (needsOffer(kind) && task.protocol() < (acceptVouchers ? 6 : 5)) {
            throw new IllegalArgumentException(acceptVouchers
                    ? "acceptVouchers needs protocol 6"
                    : "a return URL, a hold or a mandate needs protocol 5");
        }
        if (order.isPresent()) {
            return ShopOrders.link(
                    task, owner, planQuery(kind, units), (now, utcOffset) -> instructions(kind, units, now, utcOffset));
        }
        Transport transport = task.context().transport();
        Optional<Short> utcOffset = timeZone.isPresent() || arrears > 0
                ? ShopOrders.plan(transport, planQuery(kind, units)).utcOffset()
                : Optional.empty();
        TaskResult result = task.runTimed(owner, (now, start) -> instructions(kind, units, now, utcOffset));
        return Checkouts.withLink(transport, TaskResults.ifConflict(result,
                result.message() + "; the first link may still be paid, so cancel it first, or name an `order`"));
    }

    private boolean needsOffer(Wire.CheckoutKind kind) {
        return returnUrl.isPresent() || !(kind instanceof Wire.CheckoutKind.Payment);
    }

    /** Returns the request and its offer. A mandate with a UTC offset is a subscription. */
    private List<Wire.Instruction> instructions(
            Wire.CheckoutKind kind, Amount units, Instant now, Optional<Short> utcOffset) {
        var create = new Wire.Instruction.RequestCreate(new Wire.PaymentRequest(payee, asset, Optional.of(units),
                Optional.empty(), Optional.of(1L), now.plus(validFor), reference, note.orElse("")));
        Wire.CheckoutKind offered = kind instanceof Wire.CheckoutKind.Mandate mandate && utcOffset.isPresent()
                ? new Wire.CheckoutKind.Subscription(mandate.period(), utcOffset.get(), arrears)
                : kind;
        var offer = new Wire.CheckoutInstruction.Offer(payee, offered, returnUrl.orElse(""));
        return needsOffer(kind) ? List.of(create, new Wire.Instruction.Checkout(offer)) : List.of(create);
    }

    private Request planQuery(Wire.CheckoutKind kind, Amount units) {
        Map<String, Object> query =
                new HashMap<>(Map.of("account", payee, "asset", asset, "amount", units, "reference", reference));
        Map.of("order", order, "note", note, "return_url", returnUrl, "time_zone", timeZone)
                .forEach((name, text) -> text.ifPresent(present -> query.put(name, present)));
        if (arrears > 0) {
            query.put("arrears", arrears);
        }
        if (acceptVouchers) {
            query.put("accept_vouchers", true);
        }
        if (kind instanceof Wire.CheckoutKind.Hold hold) {
            query.put("hold_for", hold.lasts());
        } else if (kind instanceof Wire.CheckoutKind.Mandate mandate) {
            query.put("period", mandate.period().name().toLowerCase(Locale.ROOT).replace('_', '-'));
        }
        return Request.get("/v1/checkout-plan").with(query);
    }
}
