package org.syndic.api;

import java.time.Instant;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;

/** A debit or credit, with the balance after it. {@code payment} is the transaction id, a colon and an index. */
public record Booking(
        AccountId account, Direction direction, AssetCode asset, Amount amount, Amount balance, String kind,
        String payment, long height, Instant time, Optional<AccountId> counterparty, Optional<String> run,
        Optional<String> order, Optional<String> endToEndId, Optional<String> remittance, Optional<String> mandate,
        Optional<String> returns, Optional<String> reasonCode) {
    /** Returns the id of the transaction that caused the booking. */
    public Digest transaction() {
        return Digest.parse(payment.split(":")[0]);
    }
}
