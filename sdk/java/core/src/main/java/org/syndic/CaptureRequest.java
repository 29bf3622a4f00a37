package org.syndic;

import java.math.BigDecimal;
import org.syndic.api.Hold;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#capture}. The payee signs. */
public final class CaptureRequest extends TaskRequest<CaptureRequest> {
    private AccountId payer;
    private AccountId payee;
    private String reference;
    private BigDecimal amount;

    /** Required. Sets the account that pays. */
    public CaptureRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public CaptureRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that is paid. */
    public CaptureRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public CaptureRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets the hold's name, which is unique for its payer and payee. */
    public CaptureRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    /** Required. Sets the amount in the asset's unit, such as 12.50. It is never rounded. */
    public CaptureRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public CaptureRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    TaskResult run(Task task) {
        var id = new Wire.HoldId(Arguments.required("payer", payer), Arguments.required("payee", payee),
                Arguments.required("reference", reference));
        Arguments.required("amount", amount);
        AssetCode asset = task.context().client().hold(id).flatMap(Hold::asset).orElseThrow(
                () -> new IllegalArgumentException("there is no hold " + reference + " from " + payer + " to " + payee
                        + ": check the three names, and that the hold is done"));
        var capture = new Wire.HoldAction.Capture(1, task.amount("amount", amount, asset), true);
        return task.run(new Wire.Actor.Account(payee), Instructions.hold(id, capture));
    }
}
