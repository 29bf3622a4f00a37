package org.syndic;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;

/** The arguments of {@link Client#returnPayment}. The payment's payee signs. */
public final class ReturnPaymentRequest extends TaskRequest<ReturnPaymentRequest> {
    private AccountId payee;
    private String payment;
    private Optional<BigDecimal> amount = Optional.empty();
    private Optional<String> reasonCode = Optional.empty();
    private Optional<String> reason = Optional.empty();

    /** Required. Sets the account that received the payment. */
    public ReturnPaymentRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public ReturnPaymentRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets {@code TRANSACTION}, {@code TRANSACTION:INSTRUCTION} or {@code TRANSACTION:INSTRUCTION.PART}. */
    public ReturnPaymentRequest payment(String value) {
        payment = Arguments.required("payment", value);
        return this;
    }

    /** Sets the amount to return, in the asset's unit. The default is all that has not been returned yet. */
    public ReturnPaymentRequest amount(BigDecimal value) {
        amount = Optional.of(Arguments.positive("amount", value));
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public ReturnPaymentRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets an ISO 20022 reason code, such as {@code AC04}. */
    public ReturnPaymentRequest reasonCode(String value) {
        reasonCode = Arguments.optional(value);
        return this;
    }

    /** Sets a text for the payer, like {@link RefundOrderRequest#reason}. */
    public ReturnPaymentRequest reason(String value) {
        reason = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        return new Refund(task, payee, Refund.Subject.payment(payment), amount, reasonCode, reason).run();
    }
}
