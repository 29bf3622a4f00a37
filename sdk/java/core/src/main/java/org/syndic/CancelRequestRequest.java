package org.syndic;

import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#cancelRequest}. */
public final class CancelRequestRequest extends TaskRequest<CancelRequestRequest> {
    private AccountId payee;
    private String request;

    /** Required. Sets the account that is paid. It signs. */
    public CancelRequestRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public CancelRequestRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the id of the request. */
    public CancelRequestRequest request(String value) {
        request = Arguments.required("request", value);
        return this;
    }

    TaskResult run(Task task) {
        return task.run(new Wire.Actor.Account(Arguments.required("payee", payee)),
                new Wire.Instruction.RequestCancel(Checkouts.id(request)));
    }
}
