package org.syndic;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** One payment of a {@link PayOutRequest}. Each method changes the line and returns it. */
public final class PayOutLine {
    private static final int ID_BYTES_MAX = 36;

    private String id;
    private AccountId payee;
    private BigDecimal amount;
    private Optional<String> remittance = Optional.empty();
    private Optional<String> endToEndId = Optional.empty();

    /** Required. Sets the line's name: 1 to 36 bytes, unique in the list, and the same in every retry. */
    public PayOutLine id(String value) {
        id = Arguments.required("id", value);
        return this;
    }

    /** Required. Sets the account that is paid. */
    public PayOutLine payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public PayOutLine payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public PayOutLine amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public PayOutLine amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets a text that appears with the payment. */
    public PayOutLine remittance(String value) {
        remittance = Arguments.optional(value);
        return this;
    }

    /** Sets a reference that reaches the other party unchanged. */
    public PayOutLine endToEndId(String value) {
        endToEndId = Arguments.optional(value);
        return this;
    }

    Wire.PayoutLine toWire(Task task, AccountId payer, AssetCode asset) {
        var order = new Wire.Order(task.shortKey(), Arguments.name("id", id, ID_BYTES_MAX));
        return new Wire.PayoutLine(payer, Arguments.required("payee", payee), asset,
                task.amount("amount", amount, asset), order, endToEndId, remittance);
    }
}
