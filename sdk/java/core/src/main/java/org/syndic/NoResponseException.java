package org.syndic;

/** The request may have reached the node, but no valid response came back. It is safe to repeat. */
public final class NoResponseException extends SyndicException {
    private static final long serialVersionUID = 1L;

    NoResponseException(String message) {
        super(message);
    }

    NoResponseException(String message, Throwable cause) {
        super(message, cause);
    }
}
