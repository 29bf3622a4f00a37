package org.syndic;

import java.time.Duration;
import java.util.Optional;
import org.syndic.task.PayeeCheck;
import org.syndic.wire.AccountId;

/** The arguments of {@link Client#confirmPayee}. */
public final class ConfirmPayeeRequest {
    private AccountId payer;
    private AccountId payee;
    private Optional<String> name = Optional.empty();
    private Duration timeout = Duration.ofSeconds(30);

    /** Required. Sets the account that will pay. */
    public ConfirmPayeeRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public ConfirmPayeeRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account at the other bank. */
    public ConfirmPayeeRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public ConfirmPayeeRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Sets the name to check. Without one, the payee's bank is not asked. */
    public ConfirmPayeeRequest name(String value) {
        name = Arguments.optional(value);
        return this;
    }

    /** Sets how long to wait for the answer. The default is 30 seconds. */
    public ConfirmPayeeRequest timeout(Duration limit) {
        timeout = Arguments.duration("timeout", limit);
        return this;
    }

    PayeeCheck run(TaskContext context) {
        return new OtherBanks(context.transport().within(new TaskTimer(timeout, false)))
                .confirm(Arguments.required("payer", payer), Arguments.required("payee", payee), name);
    }
}
