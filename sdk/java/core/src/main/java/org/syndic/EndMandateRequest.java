package org.syndic;

import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#revokeMandate} and {@link Client#surrenderMandate}. */
public final class EndMandateRequest extends TaskRequest<EndMandateRequest> {
    private AccountId payer;
    private AccountId creditor;
    private String reference;

    /** Required. Sets the account that pays. */
    public EndMandateRequest payer(AccountId value) {
        payer = Arguments.required("payer", value);
        return this;
    }

    /** Is like {@link #payer(AccountId)}. */
    public EndMandateRequest payer(String text) {
        return payer(AccountId.parse(text));
    }

    /** Required. Sets the account that collects. */
    public EndMandateRequest creditor(AccountId value) {
        creditor = Arguments.required("creditor", value);
        return this;
    }

    /** Is like {@link #creditor(AccountId)}. */
    public EndMandateRequest creditor(String text) {
        return creditor(AccountId.parse(text));
    }

    /** Required. Sets the mandate's name. */
    public EndMandateRequest reference(String value) {
        reference = Arguments.required("reference", value);
        return this;
    }

    TaskResult run(Task task, Wire.MandateAction action) {
        var id = new Wire.MandateId(Arguments.required("payer", payer), Arguments.required("creditor", creditor),
                Arguments.required("reference", reference));
        return task.run(new Wire.Actor.Account(action instanceof Wire.MandateAction.Revoke ? payer : creditor),
                new Wire.Instruction.Mandate(new Wire.MandateInstruction.Mandate(id, action)));
    }
}
