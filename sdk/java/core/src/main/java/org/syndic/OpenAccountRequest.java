package org.syndic;

import java.util.List;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#openAccount}. The operator of the account's institution signs. */
public final class OpenAccountRequest extends TaskRequest<OpenAccountRequest> {
    private AccountId account;
    private PublicKey publicKey;
    private Optional<String> label = Optional.empty();

    /** Required. Sets the account to open. */
    public OpenAccountRequest account(AccountId value) {
        account = Arguments.required("account", value);
        return this;
    }

    /** Is like {@link #account(AccountId)}. */
    public OpenAccountRequest account(String text) {
        return account(AccountId.parse(text));
    }

    /** Required. Sets the key that will sign for the account. */
    public OpenAccountRequest publicKey(PublicKey value) {
        publicKey = Arguments.required("publicKey", value);
        return this;
    }

    /** Is like {@link #publicKey(PublicKey)}. */
    public OpenAccountRequest publicKey(String text) {
        return publicKey(PublicKey.parse(text));
    }

    /** Sets the account's label. */
    public OpenAccountRequest label(String value) {
        label = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        var keys = new Wire.KeySet(1, List.of(new Wire.WeightedKey(Arguments.required("publicKey", publicKey), 1)));
        var open = new Wire.Instruction.AccountOpen(Arguments.required("account", account), keys, label.orElse(""));
        return task.run(new Wire.Actor.Institution(account.institution()), open);
    }
}
