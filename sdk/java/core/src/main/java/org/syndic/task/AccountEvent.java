package org.syndic.task;

import java.time.Instant;
import java.util.List;
import org.syndic.wire.Digest;

/**
 * An applied transaction that concerns an account.
 *
 * @param cursor store it together with the effect of the event, and resume after it
 * @param entries the account's bookings; there may be none, as for a hold
 * @param actions what happened; a node of release 0.3.0 gives only each kind
 */
public record AccountEvent(
        String cursor, Digest transaction, long height, Instant time, List<Entry> entries,
        List<AccountAction> actions) {
    /** Creates an event without actions. */
    public AccountEvent(String cursor, Digest transaction, long height, Instant time, List<Entry> entries) {
        this(cursor, transaction, height, time, entries, List.of());
    }
}
