package org.syndic.proof;

import org.syndic.SyndicException;

/** A proof, checkpoint or genesis file is invalid. Nothing has been proven. */
public final class ProofException extends SyndicException {
    private static final long serialVersionUID = 1L;

    /** Creates an exception that says what is wrong. */
    public ProofException(String message) {
        super(message);
    }

    ProofException(String message, Throwable cause) {
        super(message, cause);
    }

    static void require(boolean condition, String failure) {
        if (!condition) {
            throw new ProofException(failure);
        }
    }
}
