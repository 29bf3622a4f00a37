package org.syndic;

import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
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
        var collect = new Wire.MandateAction.Collect(new Wire.MandateCollect(payee == null ? creditor : payee,
                asset, collected, EarlierPayments.collectionOrder(task, creditor), endToEndId, remittance));
        var instruction = new Wire.Instruction.Mandate(new Wire.MandateInstruction.Mandate(id, collect));
        return TaskResults.of(task.submit((now, start) -> List.of(instruction)), false);
    }
}
