package org.syndic;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#grantMandate}. The payer signs. */
public final class GrantMandateRequest extends TaskRequest<GrantMandateRequest> {
    private static final Duration DORMANT_AFTER = Duration.ofDays(1096);

    private AccountId payer;
    private AccountId creditor;
    private String reference;
    private AssetCode asset;
    private BigDecimal maxAmount;
    private BigDecimal maxPerMonth;
    private Duration validFor;
    private List<AccountId> payees = List.of();
    private Optional<String> purpose = Optional.empty();

    /** Required. Sets the account that pays. */
    public GrantMandateRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public GrantMandateRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that collects. */
    public GrantMandateRequest creditor(AccountId value) {
        creditor = Arguments.required("creditor", value);
        return this;
    }

    /** Is like {@link #creditor(AccountId)}. */
    public GrantMandateRequest creditor(String text) {
        return creditor(AccountId.parse(text));
    }

    /** Required. Sets the mandate's name, which is unique for its payer and creditor. */
    public GrantMandateRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    /** Required. Sets the asset. */
    public GrantMandateRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public GrantMandateRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the limit for one collection. */
    public GrantMandateRequest maxAmount(BigDecimal value) {
        maxAmount = Arguments.positive("maxAmount", value);
        return this;
    }

    /** Is like {@link #maxAmount(BigDecimal)}. */
    public GrantMandateRequest maxAmount(String text) {
        return maxAmount(Arguments.decimal("maxAmount", text));
    }

    /** Sets the limit for a calendar month. By default there is none. */
    public GrantMandateRequest maxPerMonth(BigDecimal value) {
        maxPerMonth = Arguments.positive("maxPerMonth", value);
        return this;
    }

    /** Is like {@link #maxPerMonth(BigDecimal)}. */
    public GrantMandateRequest maxPerMonth(String text) {
        return maxPerMonth(Arguments.decimal("maxPerMonth", text));
    }

    /** Sets how long the mandate lasts. By default it has no end. */
    public GrantMandateRequest validFor(Duration value) {
        validFor = Arguments.duration("validFor", value);
        return this;
    }

    /** Sets a text that describes the mandate. */
    public GrantMandateRequest purpose(String value) {
        purpose = Arguments.optional(value);
        return this;
    }

    /** Sets the sub-merchants for which the creditor collects. */
    public GrantMandateRequest payees(List<AccountId> value) {
        payees = List.copyOf(Arguments.required("payees", value));
        return this;
    }

    /** Is like {@link #payees(List)}. */
    public GrantMandateRequest payees(String... texts) {
        return payees(Arrays.stream(texts).map(AccountId::parse).toList());
    }

    TaskResult run(Task task) {
        var id = new Wire.MandateId(Arguments.required("payer", payer), Arguments.required("creditor", creditor),
                Arguments.required("reference", reference));
        Amount each = task.amount("maxAmount", maxAmount, Arguments.required("asset", asset));
        var monthly = Optional.ofNullable(maxPerMonth).map(limit -> task.amount("maxPerMonth", limit, asset))
                .map(limit -> new Wire.MandateLimit(Wire.Period.MONTH, false, Optional.of(limit), Optional.empty()));
        var limits = new Wire.MandateLimits(each, monthly.stream().toList());
        return task.runTimed(new Wire.Actor.Account(payer), (now, start) -> {
            Instant until = validFor == null ? Unsigned.toInstant(-1) : now.plus(validFor);
            var terms = new Wire.MandateTerms(asset, payees, purpose.orElse(""), Wire.MandateScheme.CORE, start,
                    until, (short) 0, 0, 0, DORMANT_AFTER.toMillis(), 0);
            var grant = new Wire.MandateAction.Grant(terms, limits);
            return List.of(new Wire.Instruction.Mandate(new Wire.MandateInstruction.Mandate(id, grant)));
        });
    }
}
