package org.syndic.task;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** The result of a payout, with its lines in the order of the request. */
public record PayoutResult(List<Line> lines) {
    private static final List<TaskOutcome> PRECEDENCE = List.of(
            TaskOutcome.KEY_CONFLICT, TaskOutcome.UNKNOWN, TaskOutcome.EXPIRED, TaskOutcome.PENDING,
            TaskOutcome.REFUSED, TaskOutcome.RETURNED, TaskOutcome.DONE, TaskOutcome.ALREADY_DONE);

    /** The result of one line. */
    public record Line(String id, TaskResult result) { }

    /** Returns the outcome of the line that needs the most attention. */
    public TaskOutcome outcome() {
        return decisive().result().outcome();
    }

    /** Returns whether every line was paid, now or earlier. */
    public boolean isDone() {
        return outcome().isDone();
    }

    /**
     * Returns this result.
     *
     * @throws TaskException unless every line was paid
     */
    public PayoutResult requireDone() {
        Line line = decisive();
        if (!line.result().isDone()) {
            throw new TaskException(outcome() + ": line " + line.id() + ": " + line.result().message(), line.result());
        }
        return this;
    }

    private Line decisive() {
        return Collections.min(lines, Comparator.comparing(line -> PRECEDENCE.indexOf(line.result().outcome())));
    }
}
