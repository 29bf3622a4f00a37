package org.syndic.task;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/**
 * What became of a request.
 *
 * @param kind {@code payment}, {@code hold} or {@code mandate}
 * @param payment for {@code returnPayment}; a node that lacks its block does not name it
 */
public record RequestOutcome(
        String request, Status status, String kind, AccountId payee, AssetCode asset, Optional<BigDecimal> amount,
        Optional<String> reference, Instant until, Optional<AccountId> payer, Optional<String> payment) {
    /** All but {@code OPEN} are final. */
    public enum Status { OPEN, DONE, EXPIRED, CANCELLED }
}
