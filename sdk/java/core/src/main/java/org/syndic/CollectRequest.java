package org.syndic;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.syndic.api.PayeeLocation;
import org.syndic.api.PayeeLocation.Route;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#collect}. The creditor signs. */
public final class CollectRequest extends TaskRequest<CollectRequest> {
    private AccountId payer;
    private AccountId creditor;
    private AccountId payee;
    private String reference;
    private AssetCode asset;
    private BigDecimal amount;
    private Optional<String> remittance = Optional.empty();
    private Optional<String> endToEndId = Optional.empty();

    /** Required. Sets the account that pays. */
    public CollectRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public CollectRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that collects. */
    public CollectRequest creditor(AccountId value) {
        creditor = Arguments.required("creditor", value);
        return this;
    }

    /** Is like {@link #creditor(AccountId)}. */
    public CollectRequest creditor(String text) {
        return creditor(AccountId.parse(text));
    }

    /** Required. Sets the mandate's name, which is unique for its payer and creditor. */
    public CollectRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    /** Required. Sets the asset. */
    public CollectRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public CollectRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public CollectRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public CollectRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets a text that appears with the payment. */
    public CollectRequest remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    /** Sets a reference that reaches the other party unchanged. */
    public CollectRequest endToEndId(String value) {
        endToEndId = Arguments.optional(value);
        return this;
    }

    /** Sets one of the mandate's payees. The default is the creditor. */
    public CollectRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public CollectRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    TaskResult run(Task task) {
        var id = new Wire.MandateId(Arguments.required("payer", payer), Arguments.required("creditor", creditor),
                Arguments.required("reference", reference));
        Amount collected = task.amount("amount", amount, Arguments.required("asset", asset));
        var collect = new Wire.MandateCollect(payee == null ? creditor : payee, asset, collected,
                EarlierPayments.collectionOrder(task, creditor), endToEndId, remittance);
        Optional<PayeeLocation> location = Routes.locate(task.context().transport(), asset, List.of(payer.toString()))
                .map(found -> found.getFirst());
        if (location.isPresent() && Set.of(Route.DEPOSIT, Route.PROXY).contains(location.get().route())) {
            return pull(task, location.get(), id, collect);
        }
        var instruction = new Wire.Instruction.Mandate(
                new Wire.MandateInstruction.Mandate(id, new Wire.MandateAction.Collect(collect)));
        return task.perform((now, start) -> List.of(instruction), false);
    }

    private TaskResult pull(Task task, PayeeLocation location, Wire.MandateId id, Wire.MandateCollect collect) {
        if (!collect.payee().equals(creditor)) {
            throw new IllegalArgumentException("payee: the payer is on another ledger, so only the creditor is paid");
        }
        if (!location.takesPulls()) {
            throw new IllegalArgumentException(
                    "payer: " + payer + " is on no private ledger, so it has no mandate: send it a payment request");
        }
        return TaskResults.warned(new Pull(task, location.deposit(), id, collect).run(), location);
    }
}
