package org.syndic.api;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;

/** What an account has of one asset. {@code held} is reserved, and is not part of {@code available}. */
public record Balance(AssetCode asset, int decimals, Amount available, Amount held, Optional<String> frozen) {
    /** Returns the available amount in major units. */
    public BigDecimal availableDecimal() {
        return available.toDecimal(decimals);
    }

    /** Returns the held amount in major units. */
    public BigDecimal heldDecimal() {
        return held.toDecimal(decimals);
    }
}
