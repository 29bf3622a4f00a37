package org.syndic.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Digest;

/** A node's report on a transaction. An executed one has a height, a position and a time. */
public record TransactionStatus(
        Digest id, TransactionState state, Optional<Long> height, Optional<Long> position, Optional<Instant> time,
        Optional<Refusal> refusal, List<Posting> postings, List<ReceiptEvent> events) { }
