package org.syndic.api;

import java.time.Instant;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;

/** A hold, or the fence that a release left in its place. A fence has no asset and no expiry. */
public record Hold(
        AccountId payer, AccountId payee, String reference, State status, Optional<AssetCode> asset, Amount total,
        Amount captured, Amount remaining, long captures, Optional<Instant> expires, Optional<Digest> transaction) {
    /** The stages of a hold. */
    public enum State { OPEN, CAPTURED, RELEASED, EXPIRED, FENCED }
}
