package org.syndic.task;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/**
 * The state of a mandate.
 *
 * @param status {@code active}, {@code paused}, {@code revoked}, {@code expired}, {@code dormant} or {@code used}
 * @param maxAmount the limit of each collection
 * @param maxPerMonth the limit of a month
 * @param payees the sub-merchants for which the creditor collects
 * @param period the period of its limit, if it has one; this and the following need a node of release 0.5.0
 * @param periodStart when the present period began
 * @param periodEnd when the next one begins
 * @param left what is left for the present period
 * @param arrears what earlier periods have left, which a collection uses first
 */
public record MandateInfo(
        String status, AssetCode asset, BigDecimal maxAmount, Optional<BigDecimal> maxPerMonth, List<AccountId> payees,
        Optional<String> purpose, Optional<Instant> until, Optional<Instant> lastCollected,
        Optional<Wire.Period> period, Optional<Instant> periodStart, Optional<Instant> periodEnd,
        Optional<BigDecimal> left, Optional<BigDecimal> arrears) {
    /** Creates the state of a mandate without its present period. */
    public MandateInfo(
            String status, AssetCode asset, BigDecimal maxAmount, Optional<BigDecimal> maxPerMonth,
            List<AccountId> payees, Optional<String> purpose, Optional<Instant> until,
            Optional<Instant> lastCollected) {
        this(status, asset, maxAmount, maxPerMonth, payees, purpose, until, lastCollected, Optional.empty(),
                Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());
    }
}
