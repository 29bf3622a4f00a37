package org.syndic;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#pay}. The payer signs. */
public final class PayRequest extends TaskRequest<PayRequest> {
    private AccountId payer;
    private AccountId payee;
    private AssetCode asset;
    private BigDecimal amount;
    private Optional<String> remittance = Optional.empty();
    private Optional<String> endToEndId = Optional.empty();

    /** Required. Sets the account that pays. */
    public PayRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public PayRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that is paid. */
    public PayRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public PayRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the asset. */
    public PayRequest asset(AssetCode value) {
        asset = Arguments.required("asset", value);
        return this;
    }

    /** Is like {@link #asset(AssetCode)}. */
    public PayRequest asset(String text) {
        return asset(new AssetCode(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public PayRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public PayRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets a text that appears with the payment. */
    public PayRequest remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    /** Sets a reference that reaches the other party unchanged. */
    public PayRequest endToEndId(String value) {
        endToEndId = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        var transfer = Instructions.transfer(Arguments.required("payer", payer), Arguments.required("payee", payee),
                Arguments.required("asset", asset), task.amount("amount", amount, asset));
        remittance.ifPresent(transfer::remittance);
        endToEndId.ifPresent(transfer::endToEndId);
        OtherBanks banks = task.otherBanks();
        boolean isProxy = banks.isProxy(payee);
        TaskResult result = task.run(new Wire.Actor.Account(payer), transfer.build());
        if (isProxy && OtherBanks.lacksAccount(result)) {
            banks.confirm(payer, payee, Optional.empty());
            result = task.run(new Wire.Actor.Account(payer), transfer.build());
        }
        // The transfer follows the claim of the key.
        return isProxy ? banks.delivered(result, 1, payee) : banks.explained(result, payee).orElse(result);
    }
}
