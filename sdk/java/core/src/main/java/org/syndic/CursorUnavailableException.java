package org.syndic;

import org.syndic.api.Problem;

/** No reachable node can continue after a cursor: its block was pruned, or it belongs to another chain. */
public final class CursorUnavailableException extends ProblemException {
    private static final long serialVersionUID = 1L;

    CursorUnavailableException(String cursor, Problem problem) {
        super("no reachable node has the events after cursor " + cursor + ": " + problem.detail(), problem);
    }
}
