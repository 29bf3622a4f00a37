package org.syndic;

import java.time.Duration;
import java.util.Collection;
import java.util.List;

/**
 * The arguments that every task has which changes the ledger. A request is its own builder: each method changes it and
 * returns it, so do not change it while another thread uses it.
 *
 * @param <R> the type of the request
 */
public abstract class TaskRequest<R extends TaskRequest<R>> {
    private static final int KEY_BYTES_MAX = 64;

    private String idempotencyKey;
    private List<Signer> signers;
    private Duration timeout = Duration.ofSeconds(30);

    TaskRequest() { }

    /** Required. Derive it from your own records, such as an invoice number, so that a retry has the same key. */
    public R idempotencyKey(String key) {
        idempotencyKey = Arguments.name("idempotencyKey", key, KEY_BYTES_MAX);
        return self();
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

    Task start(TaskContext context) {
        var timer = new TaskTimer(timeout, this instanceof PayOutRequest);
        String key = usesKey() ? Arguments.required("idempotencyKey", idempotencyKey) : "";
        return new Task(context.within(timer), key, Arguments.required("signers", signers));
    }

    boolean usesKey() {
        return true;
    }

    @SuppressWarnings("unchecked") // Only this package has subclasses, and each names itself as R.
    private R self() {
        return (R) this;
    }
}
