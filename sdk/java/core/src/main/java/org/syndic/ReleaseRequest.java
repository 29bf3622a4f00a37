package org.syndic;

import java.util.List;
import java.util.Optional;
import org.syndic.api.Hold;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#release}. The payee signs. */
public final class ReleaseRequest extends TaskRequest<ReleaseRequest> {
    private AccountId payer;
    private AccountId payee;
    private String reference;

    /** Required. Sets the account that pays. */
    public ReleaseRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public ReleaseRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that is paid. */
    public ReleaseRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public ReleaseRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the hold's name, which is unique for its payer and payee. */
    public ReleaseRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    TaskResult run(Task task) {
        var id = new Wire.HoldId(Arguments.required("payer", payer), Arguments.required("payee", payee),
                Arguments.required("reference", reference));
        var release = new Wire.HoldAction.Release(Wire.HoldParty.PAYEE);
        TaskResult result = task.run(new Wire.Actor.Account(payee), Instructions.hold(id, release));
        try {
            if (!result.isDone() || task.context().client().hold(id).orElseThrow().status() != Hold.State.FENCED) {
                return result;
            }
        } catch (RuntimeException e) {
            return new TaskResult(result.outcome(), result.transaction(), result.height(), result.code(),
                    result.message(), false, List.of());
        }
        String message = "no hold had this reference, so nothing was released, and none can be made with it: "
                + "if you expected one, correct the reference and use a new idempotency key";
        return new TaskResult(result.outcome(), result.transaction(), result.height(), Optional.of("no_hold"), message,
                true, List.of());
    }
}
