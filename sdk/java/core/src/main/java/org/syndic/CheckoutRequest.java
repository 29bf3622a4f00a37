package org.syndic;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.syndic.task.RequestResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#requestPayment}, {@link Client#requestHold} and {@link Client#requestMandate}. */
public final class CheckoutRequest extends TaskRequest<CheckoutRequest> {
    private static final int REFERENCE_BYTES_MAX = 36;

    private AccountId payee;
    private String reference;
    private AssetCode asset;
    private BigDecimal amount;
    private Optional<String> note = Optional.empty();
    private Optional<String> returnUrl = Optional.empty();
    private Duration validFor = Duration.ofMinutes(30);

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

    RequestResult run(Task task, Wire.CheckoutKind kind) {
        var owner = new Wire.Actor.Account(Arguments.required("payee", payee));
        Arguments.name("reference", reference, REFERENCE_BYTES_MAX);
        Amount units = task.amount("amount", amount, Arguments.required("asset", asset));
        boolean needsOffer = returnUrl.isPresent() || !(kind instanceof Wire.CheckoutKind.Payment);
        if (needsOffer && task.protocol() < 5) {
            throw new IllegalArgumentException("a return URL, a hold or a mandate needs protocol 5");
        }
        var offer = new Wire.CheckoutInstruction.Offer(payee, kind, returnUrl.orElse(""));
        return Checkouts.withLink(task.context().transport(), task.runTimed(owner, (now, start) -> {
            var create = new Wire.Instruction.RequestCreate(new Wire.PaymentRequest(payee, asset, Optional.of(units),
                    Optional.empty(), Optional.of(1L), now.plus(validFor), reference, note.orElse("")));
            return needsOffer ? List.of(create, new Wire.Instruction.Checkout(offer)) : List.of(create);
        }));
    }
}
