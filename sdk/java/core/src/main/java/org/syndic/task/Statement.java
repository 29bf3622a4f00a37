package org.syndic.task;

import java.math.BigDecimal;
import java.util.List;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;

/** The bookings of an account in one asset and period, oldest first, with the balances before and after them. */
public record Statement(
        AccountId account, AssetCode asset, BigDecimal opening, BigDecimal closing, List<Entry> entries) { }
