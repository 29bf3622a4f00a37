package org.syndic.task;

import java.util.Optional;
import org.syndic.wire.AccountId;

/**
 * What an instruction did.
 *
 * @param kind that of the instruction, such as {@code mandate-grant}
 * @param payee the creditor, for a mandate
 */
public record AccountAction(
        String kind, Optional<String> description, Optional<AccountId> payer, Optional<AccountId> payee,
        Optional<String> reference, Optional<String> request) { }
