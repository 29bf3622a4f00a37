package org.syndic.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;

/**
 * The verdict of the duplicate check on an intended payment.
 *
 * @param status {@code new}, {@code paid}, {@code pending}, {@code cancelled}, {@code key-conflict}, or
 *     {@code resembles}, which is a question for a person
 * @param identity from protocol 6, the idempotency key that a payment of an invoice claims in its last instruction
 */
public record PaymentCheck(
        String status, Optional<String> reason, Optional<Existing> payment, List<String> differs, Optional<Long> row,
        Optional<Digest> transaction, Optional<String> freeOrder, List<String> decisionKeys,
        Optional<String> identity) {
    /** Creates a verdict without an identity. */
    public PaymentCheck(
            String status, Optional<String> reason, Optional<Existing> payment, List<String> differs,
            Optional<Long> row, Optional<Digest> transaction, Optional<String> freeOrder, List<String> decisionKeys) {
        this(status, reason, payment, differs, row, transaction, freeOrder, decisionKeys, Optional.empty());
    }

    /** A payment that the ledger has made, will make, or was once asked to make. */
    public record Existing(
            String state, Optional<String> kind, AccountId payer, Optional<AccountId> payee, AssetCode asset,
            Optional<Amount> amount, Optional<String> run, Optional<String> order, Optional<String> endToEndId,
            Optional<String> payment, Optional<Instant> time, Optional<Instant> due, Optional<String> source) { }
}
