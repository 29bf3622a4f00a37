package org.syndic.api;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.InstitutionCode;

/** An asset. {@code kind} is {@code currency}, {@code points} or {@code voucher}. */
public record Asset(
        AssetCode asset, String name, String kind, InstitutionCode issuer, int decimals, Amount supply,
        Optional<Amount> supplyMax, boolean canFreeze) {
    /** Converts an amount in major units of this asset, without rounding. */
    public Amount amount(BigDecimal value) {
        return Amount.of(value, decimals);
    }
}
