package org.syndic;

import java.net.http.HttpHeaders;
import java.util.Optional;
import org.syndic.api.Problem;

/** Takes the place of the answer of a node that is not current. */
final class StaleException extends ProblemException {
    private static final long serialVersionUID = 1L;

    private final boolean hasAnswer;

    StaleException(String detail, boolean hasAnswer) {
        super(new Problem(503, "not-ready", detail, Optional.empty(), Optional.empty(), Optional.empty()));
        this.hasAnswer = hasAnswer;
    }

    /** Returns nothing if the node is current. */
    static Optional<String> reason(HttpHeaders headers) {
        return headers.firstValue("Syndic-Stale")
                .or(() -> headers.firstValue("Syndic-Cut-Off").map(value -> "no upstream is connected"));
    }

    /** Returns whether the node has an answer for a caller that accepts a stale one. */
    boolean hasAnswer() {
        return hasAnswer;
    }
}
