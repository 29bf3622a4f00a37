package org.syndic;

import java.time.Duration;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The arguments that every task has which changes the ledger. A request is its own builder: each method changes it and
 * returns it, so do not change it while another thread uses it.
 *
 * @param <R> the type of the request
 */
public abstract class TaskRequest<R extends TaskRequest<R>> {
    private static final int KEY_BYTES_MAX = 64;

    private String idempotencyKey;
    private Optional<LocalDate> keyDate = Optional.empty();
    private List<Signer> signers;
    private Duration timeout = Duration.ofSeconds(30);

    TaskRequest() { }

    /** Required. Derive it from your own records, such as an invoice number, so that a retry has the same key. */
    public R idempotencyKey(String key) {
        idempotencyKey = Arguments.name("idempotencyKey", key, KEY_BYTES_MAX);
        return self();
    }

    /**
     * Makes the key a dated key, which the ledger takes and remembers only while the date is in its window. Outside
     * it, the task throws {@link KeyOutsideWindowException}. The date is part of the key: store both, and never read
     * the clock for a retry. It needs protocol 7. A payout and a collection refuse a date.
     */
    public R keyDate(LocalDate date) {
        keyDate = Optional.of(Arguments.keyDate(date));
        return self();
    }

    /** Is like {@link #keyDate(LocalDate)}, for a text such as 2027-01-05. */
    public R keyDate(String text) {
        return keyDate(Arguments.date("keyDate", text));
    }

    /** Required. Sets the keys that authorize the request. */
    public R signers(Signer... keys) {
        return signers(List.of(keys));
    }

    /** Is like {@link #signers(Signer...)}. */
    public R signers(Collection<? extends Signer> keys) {
        if (keys.isEmpty()) {
            throw new IllegalArgumentException("signers needs at least one key");
        }
        signers = List.copyOf(keys);
        return self();
    }

    /** Limits the whole task but for its signers; in a payout, each step. The default is 30 seconds. */
    public R timeout(Duration limit) {
        timeout = Arguments.duration("timeout", limit);
        return self();
    }

    /** Runs the task. If it ends in a way that says that its dated key is free, this checks the key's date. */
    <T> T perform(TaskContext context, Function<Task, T> run) {
        Task task = start(context);
        if (task.date().isEmpty()) {
            return run.apply(task);
        }
        // The check has a timeout of its own.
        var keys = new DatedKeys(context.transport().within(new TaskTimer(timeout, true)));
        return keys.guard(task.date().get(), () -> run.apply(task));
    }

    Task start(TaskContext context) {
        if (keyDate.isPresent() && (this instanceof PayOutRequest || this instanceof CollectRequest)) {
            throw new IllegalArgumentException(
                    "keyDate: this task makes order keys, which have no date, so use a key without one");
        }
        var timer = new TaskTimer(timeout, this instanceof PayOutRequest);
        String key = usesKey() ? Arguments.required("idempotencyKey", idempotencyKey) : "";
        Optional<LocalDate> date = usesKey() ? keyDate : Optional.empty();
        return new Task(context.within(timer), key, date, Arguments.required("signers", signers));
    }

    boolean usesKey() {
        return true;
    }

    @SuppressWarnings("unchecked") // Only this package has subclasses, and each names itself as R.
    private R self() {
        return (R) this;
    }
}
