package org.syndic.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Digest;

/** An event of a node's stream. */
public sealed interface Event {
    /** Returns the event's place in the chain, as {@code height:position}. */
    String cursor();

    /** A finalized block. It follows the events of its transactions. */
    record Block(String cursor, long height, Instant time, Optional<Digest> block) implements Event { }

    /** A transaction that was applied or refused. */
    record Transaction(
            String cursor, long height, Instant time, Digest transaction, TransactionState state,
            List<Movement> payments, List<ReceiptEvent> events) implements Event { }
}
