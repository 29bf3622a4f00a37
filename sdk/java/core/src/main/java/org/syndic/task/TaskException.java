package org.syndic.task;

import org.syndic.SyndicException;

/** A task is not known to be done. If the outcome is {@link TaskOutcome#UNKNOWN}, it may still take effect. */
public final class TaskException extends SyndicException {
    private static final long serialVersionUID = 1L;

    private final transient TaskResult result;

    TaskException(String message, TaskResult result) {
        super(message);
        this.result = result;
    }

    /** Returns the task's result. For a payout, it is that of the first line with the payout's outcome. */
    public TaskResult result() {
        return result;
    }
}
