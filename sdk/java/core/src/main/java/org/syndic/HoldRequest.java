package org.syndic;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#hold(HoldRequest)}. The payer signs. */
public final class HoldRequest extends TaskRequest<HoldRequest> {
    private AccountId payer;
    private AccountId payee;
    private String reference;
    private AssetCode asset;
    private BigDecimal amount;
    private Duration validFor = Duration.ofDays(7);
    private Optional<String> remittance = Optional.empty();

    /** Required. Sets the account that pays. */
    public HoldRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public HoldRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that is paid. */
    public HoldRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public HoldRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the hold's name, which is unique for its payer and payee. */
    public HoldRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    /** Required. Sets the asset. */
    public HoldRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public HoldRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public HoldRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public HoldRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets how long the hold lasts. The default is 7 days. */
    public HoldRequest validFor(Duration value) {
        validFor = Arguments.duration("validFor", value);
        return this;
    }

    /** Sets a text that appears with the payment. */
    public HoldRequest remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        var id = new Wire.HoldId(Arguments.required("payer", payer), Arguments.required("payee", payee),
                Arguments.required("reference", reference));
        Amount reserved = task.amount("amount", amount, Arguments.required("asset", asset));
        return task.runTimed(new Wire.Actor.Account(payer), (now, start) -> {
            var terms = new Wire.HoldTerms(asset, now.plus(validFor), false, false, false, remittance.orElse(""));
            return List.of(Instructions.hold(id, new Wire.HoldAction.Reserve(reserved, terms)));
        });
    }
}
