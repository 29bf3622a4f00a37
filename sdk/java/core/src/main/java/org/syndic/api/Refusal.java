package org.syndic.api;

import java.util.List;
import java.util.Optional;
import org.syndic.wire.Digest;

/**
 * Why the ledger refuses a transaction. Branch on {@code code}, never on {@code message}.
 *
 * @param paymentTransaction the earlier transaction that used the same order key, idempotency key or name
 * @param differs for {@code order_repeated}: the fields in which the first payment differs, if the node knows it
 */
public record Refusal(
        String code, int instruction, String message, Optional<Digest> paymentTransaction,
        Optional<List<String>> differs) {
    /** Returns whether an earlier transaction made this very request, so that there is nothing left to do. */
    public boolean isAlreadyDone() {
        return "idempotency_key_repeated".equals(code)
                || "order_repeated".equals(code) && differs.filter(List::isEmpty).isPresent();
    }

    /** Returns whether the order key was paid earlier, but the node cannot compare the details. Do not pay again. */
    public boolean isPaidWithUnknownDetails() {
        return "order_repeated".equals(code) && differs.isEmpty();
    }
}
