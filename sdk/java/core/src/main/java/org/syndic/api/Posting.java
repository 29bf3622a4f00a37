package org.syndic.api;

import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;

/** One side of a movement of funds. It has no account if it changes the asset's supply. */
public record Posting(
        int instruction, Optional<AccountId> account, AssetCode asset, Direction direction, Amount amount,
        Amount after) { }
