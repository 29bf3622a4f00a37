package org.syndic;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;

/** The arguments of {@link Client#refundOrder}. */
public final class RefundOrderRequest extends TaskRequest<RefundOrderRequest> {
    private AccountId payee;
    private String order;
    private Optional<BigDecimal> amount = Optional.empty();
    private Optional<String> reasonCode = Optional.empty();
    private Optional<String> reason = Optional.empty();

    /** Required. Sets the account that was paid. It signs. */
    public RefundOrderRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public RefundOrderRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the order that a {@link CheckoutRequest} has named. */
    public RefundOrderRequest order(String value) {
        order = Arguments.required("order", value);
        return this;
    }

    /** Sets the amount in the asset's unit, such as 12.50. The default is all that is left. */
    public RefundOrderRequest amount(BigDecimal value) {
        amount = Optional.of(Arguments.positive("amount", value));
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public RefundOrderRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets an ISO 20022 reason code, such as {@code MD06}. */
    public RefundOrderRequest reasonCode(String value) {
        reasonCode = Arguments.optional(value);
        return this;
    }

    /**
     * Sets a text for the customer. For one in a bank's own books, it is sealed, or else left out with the finding
     * {@code words_left_out}.
     */
    public RefundOrderRequest reason(String value) {
        reason = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        return new Refund(task, payee, Refund.Subject.order(order), amount, reasonCode, reason).run();
    }
}
