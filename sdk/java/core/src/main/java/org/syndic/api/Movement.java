package org.syndic.api;

import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;

/** A payment in an event. A mint has no {@code from}, and a burn has no {@code to}. */
public record Movement(
        int instruction, Optional<AccountId> from, Optional<AccountId> to, AssetCode asset, Amount amount,
        Optional<Integer> decimals, Optional<String> run, Optional<String> order, Optional<String> endToEndId,
        Optional<String> remittance) { }
