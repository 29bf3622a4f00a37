package org.syndic;

/**
 * The date of a dated key is outside the ledger's window. This call did nothing, but <b>an earlier one may have been
 * done</b>: look in the account's history before you use another key. The message is the node's.
 */
public final class KeyOutsideWindowException extends SyndicException {
    private static final long serialVersionUID = 1L;

    private final String code;

    KeyOutsideWindowException(String code, String message) {
        super(message);
        this.code = code;
    }

    /** Returns {@code idempotency_key_too_old} or {@code idempotency_key_too_new}. */
    public String code() {
        return code;
    }
}
