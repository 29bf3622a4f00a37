package org.syndic;

/** A request or a signature failed. The subclasses say what is known about the failure. */
public class SyndicException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception without a cause. */
    public SyndicException(String message) {
        super(message);
    }

    /** Creates an exception with a cause. */
    public SyndicException(String message, Throwable cause) {
        super(message, cause);
    }
}
