package org.syndic.api;

import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Bytes;

/**
 * Where a payee's account is kept, and how to pay it.
 *
 * @param payee the account id, IBAN or other alias, as it was given
 * @param account empty if an alias names no account, or several
 * @param takesDetails whether a payment to it can carry names
 * @param takesPulls whether a direct debit from it is collected from its bank's private ledger
 * @param finding why it is unreachable; for a deposit, the warning that its ids are public
 */
public record PayeeLocation(
        String payee, Optional<AccountId> account, Route route, Optional<DepositAddress> deposit, boolean takesDetails,
        boolean takesPulls, Optional<Finding> finding) {
    /** How a payment reaches an account. */
    public enum Route {
        /** By a transfer on this ledger. This does not say that the account exists. */
        LOCAL,
        /** From the shared ledger: by a transfer to its bank's settlement account, followed by a sealed deposit. */
        DEPOSIT,
        /** From a private ledger: by a transfer to its proxy account. */
        PROXY,
        /** It cannot be paid in this asset from this ledger. */
        UNREACHABLE
    }

    /** A bank's settlement account, and the sealing keys of the bank and its auditor. */
    public record DepositAddress(AccountId account, List<Bytes> readers) { }
}
