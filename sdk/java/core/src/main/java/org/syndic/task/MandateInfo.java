package org.syndic.task;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/**
 * The state of a mandate.
 *
 * @param status {@code active}, {@code paused}, {@code revoked}, {@code expired}, {@code dormant} or {@code used}
 * @param maxAmount the limit of each collection
 * @param maxPerMonth the limit of a month
 * @param payees the sub-merchants for which the creditor collects
 */
public record MandateInfo(
        String status, AssetCode asset, BigDecimal maxAmount, Optional<BigDecimal> maxPerMonth, List<AccountId> payees,
        Optional<String> purpose, Optional<Instant> until, Optional<Instant> lastCollected) { }
