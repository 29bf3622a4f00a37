package org.syndic;

import org.syndic.api.Problem;

/** A node responded with an error. */
public class ProblemException extends SyndicException {
    private static final long serialVersionUID = 1L;

    private final transient Problem problem;
    /** The problem's {@code instance}: what it is about. */
    private final String instance;

    /** Wraps a node's error. */
    public ProblemException(Problem problem) {
        this(problem, "");
    }

    ProblemException(Problem problem, String instance) {
        this(problem.detail() + problem.hint().map(hint -> " (" + hint + ")").orElse(""), problem, instance);
    }

    ProblemException(String message, Problem problem) {
        this(message, problem, "");
    }

    private ProblemException(String message, Problem problem, String instance) {
        super(message);
        this.problem = problem;
        this.instance = instance;
    }

    /** Returns the node's error. */
    public Problem problem() {
        return problem;
    }

    boolean awaitsSearchIndex() {
        return "not-ready".equals(problem.code()) && "search-index".equals(instance);
    }
}
