package org.syndic;

import java.time.Duration;
import java.util.function.Supplier;

/** The time that one call of a task has left. Only the calling thread uses it. */
final class TaskTimer {
    /** For reads outside a task. */
    static final TaskTimer UNLIMITED = new TaskTimer(Deadline.LONGEST, true);
    /** A task that has waited until its deadline still needs a moment to read what happened. */
    private static final Duration READ_GRACE = Duration.ofSeconds(2);

    private final Duration timeout;
    /** Gives each read and each transaction the whole timeout, as a list of any length needs. */
    private final boolean isPerStep;
    private long started = System.nanoTime();

    TaskTimer(Duration timeout, boolean isPerStep) {
        this.timeout = timeout;
        this.isPerStep = isPerStep;
    }

    /** Is negative after the deadline. */
    Duration left() {
        return isPerStep ? timeout : timeout.minusNanos(System.nanoTime() - started);
    }

    /** Returns the end of a read that starts now, with all of its retries. */
    Deadline cutoff() {
        return new Deadline(left().plus(READ_GRACE));
    }

    /** Runs a step whose time does not count, such as a signer that waits for a person. */
    <T> T excluding(Supplier<T> step) {
        long before = System.nanoTime();
        T result = step.get();
        started += System.nanoTime() - before;
        return result;
    }
}
