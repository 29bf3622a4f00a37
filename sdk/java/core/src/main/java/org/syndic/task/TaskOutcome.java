package org.syndic.task;

import java.util.Locale;

/** How a task ended. Its text is the same in every SDK, such as {@code already_done}. */
public enum TaskOutcome {
    /** This call took effect. */
    DONE,
    /** An earlier call with the same idempotency key took effect. */
    ALREADY_DONE,
    /** The idempotency key was used for another request. This one had no effect. */
    KEY_CONFLICT,
    /** The request was refused. It had no effect, and the key is still unused. */
    REFUSED,
    /** The transaction was not executed in time. Call again with the same key and arguments. */
    EXPIRED,
    /** The transaction may still take effect. Call again with the same key and arguments. */
    UNKNOWN,
    /** The payer is debited, but the payment to another bank is not settled yet. Call again with the same key. */
    PENDING,
    /** The payment to another bank was returned. The key stays used. */
    RETURNED;

    /** Returns whether the request has taken effect, now or earlier. */
    public boolean isDone() {
        return this == DONE || this == ALREADY_DONE;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
