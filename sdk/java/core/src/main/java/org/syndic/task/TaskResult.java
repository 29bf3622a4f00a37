package org.syndic.task;

import java.util.List;
import java.util.Optional;
import org.syndic.api.Finding;
import org.syndic.wire.Digest;

/**
 * The result of a task. A refusal is a result too, so check it or call {@link #requireDone}.
 *
 * @param transaction this call's transaction, or the earlier one that used the key; for a completed collection from
 *     another ledger, the one that paid, if the node names it
 * @param code the refusal code, the problem code, or the ISO 20022 reason code of a return; branch on it, never on
 *     {@code message}
 * @param detailsKnown false if the key was used earlier, but the node cannot tell whether for the same details
 * @param differs the fields in which the earlier payment differs
 * @param findings what the node's review found, or what it advises after a return; a node of release 0.4.0 or older
 *     gives none
 */
public record TaskResult(
        TaskOutcome outcome, Optional<Digest> transaction, Optional<Long> height, Optional<String> code,
        String message, boolean detailsKnown, List<String> differs, List<Finding> findings) {
    /** Creates a result without findings. */
    public TaskResult(
            TaskOutcome outcome, Optional<Digest> transaction, Optional<Long> height, Optional<String> code,
            String message, boolean detailsKnown, List<String> differs) {
        this(outcome, transaction, height, code, message, detailsKnown, differs, List.of());
    }

    /** Returns whether the request has taken effect, now or earlier. */
    public boolean isDone() {
        return outcome.isDone();
    }

    /**
     * Returns this result.
     *
     * @throws TaskException unless it is done or already done
     */
    public TaskResult requireDone() {
        if (!isDone()) {
            throw new TaskException(outcome + ": " + message, this);
        }
        return this;
    }
}
