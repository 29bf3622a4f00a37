package org.syndic;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Pauses that double up to a limit. */
final class Backoff {
    private final Duration max;
    private Duration next;

    Backoff(long firstMillis, long maxMillis) {
        next = Duration.ofMillis(firstMillis);
        max = Duration.ofMillis(maxMillis);
    }

    boolean isAtLimit() {
        return next.equals(max);
    }

    void pause(Deadline deadline) {
        try {
            TimeUnit.NANOSECONDS.sleep(deadline.left(next).toNanos());
        } catch (InterruptedException e) {
            throw interrupted(e);
        }
        next = Deadline.min(next.multipliedBy(2), max);
    }

    /** Restores the thread's interrupt flag, and returns the exception to throw. */
    static SyndicException interrupted(InterruptedException cause) {
        Thread.currentThread().interrupt();
        return new SyndicException("the thread was interrupted", cause);
    }
}
