package org.syndic;

/** A list would be incomplete, because the node has pruned old blocks or was started from a snapshot. */
public final class MissingHistoryException extends SyndicException {
    private static final long serialVersionUID = 1L;

    MissingHistoryException(long height) {
        super("the node has no history up to block " + height + ": ask for a later period, or use an archive node");
    }

    MissingHistoryException(String message) {
        super(message);
    }
}
