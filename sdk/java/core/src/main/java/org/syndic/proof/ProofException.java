package org.syndic.proof;

import org.syndic.SyndicException;

/** A proof, checkpoint or genesis file is invalid, or cannot be decided. Nothing has been proven. */
public final class ProofException extends SyndicException {
    private static final long serialVersionUID = 1L;

    /** Whether the trust anchor does not lead to the proof's validators. */
    private final boolean undecided;

    /** Creates an exception that says what is wrong. */
    public ProofException(String message) {
        this(message, false);
    }

    private ProofException(String message, boolean undecided) {
        super(message);
        this.undecided = undecided;
    }

    ProofException(String message, Throwable cause) {
        super(message, cause);
        this.undecided = false;
    }

    /**
     * Returns whether the proof may be genuine, but the trust anchor does not lead to its validators: it is older than
     * the checkpoint, or a disaster recovery lies between them. Verify it with another anchor.
     */
    public boolean isUndecided() {
        return undecided;
    }

    static void requireAnchored(boolean condition, String failure) {
        if (!condition) {
            throw new ProofException("cannot tell with this trust anchor: " + failure, true);
        }
    }

    static void require(boolean condition, String failure) {
        if (!condition) {
            throw new ProofException(failure);
        }
    }
}
