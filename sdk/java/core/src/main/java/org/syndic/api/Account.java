package org.syndic.api;

import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.PublicKey;

/** An account. {@code status} is {@code active}, {@code frozen} or {@code closed}. */
public record Account(
        AccountId account, String label, String status, Optional<String> freezeGrade, Optional<String> freezeReason,
        long threshold, List<Key> keys) {
    /** A key that signs for the account, and its weight towards the threshold. */
    public record Key(PublicKey key, long weight) { }
}
