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
        Optional<List<String>> differs) { }
