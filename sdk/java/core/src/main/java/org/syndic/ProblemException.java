package org.syndic;

import org.syndic.api.Problem;

/** A node responded with an error. */
public class ProblemException extends SyndicException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;

    /** Wraps a node's error. */
    public ProblemException(Problem problem) {
        this(problem.detail() + problem.hint().map(hint -> " (" + hint + ")").orElse(""), problem);
    }

    ProblemException(String message, Problem problem) {
        super(message);
        this.problem = problem;
    }

    /** Returns the node's error. */
    public Problem problem() {
        return problem;
    }
}
