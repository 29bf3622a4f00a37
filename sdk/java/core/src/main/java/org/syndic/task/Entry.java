package org.syndic.task;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;

/**
 * A booking of an account, in the asset's unit.
 *
 * @param payment the transaction id, a colon and the instruction's index
 * @param amount negative for a debit
 * @param balance the balance after the booking
 * @param returns the payment that it returns or refunds
 */
public record Entry(
        String payment, Digest transaction, Instant time, AssetCode asset, BigDecimal amount, BigDecimal balance,
        String kind, Optional<AccountId> counterparty, Optional<String> endToEndId, Optional<String> remittance,
        Optional<String> returns) {
    /** Creates an entry that returns no payment. */
    public Entry(
            String payment, Digest transaction, Instant time, AssetCode asset, BigDecimal amount, BigDecimal balance,
            String kind, Optional<AccountId> counterparty, Optional<String> endToEndId, Optional<String> remittance) {
        this(payment, transaction, time, asset, amount, balance, kind, counterparty, endToEndId, remittance,
                Optional.empty());
    }
}
