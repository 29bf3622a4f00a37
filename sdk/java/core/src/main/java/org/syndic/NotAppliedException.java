package org.syndic;

/** A transaction is not known to be applied. If the outcome is {@link Outcome.Unknown}, it still may be. */
public final class NotAppliedException extends SyndicException {
    private static final long serialVersionUID = 1L;

    private final transient Outcome outcome;

    NotAppliedException(Outcome outcome) {
        super(outcome.toString());
        this.outcome = outcome;
    }

    /** Returns the outcome. */
    public Outcome outcome() {
        return outcome;
    }
}
