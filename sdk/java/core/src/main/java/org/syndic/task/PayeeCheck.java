package org.syndic.task;

import java.util.Optional;

/**
 * How a name compares with the records of the payee's bank.
 *
 * @param result {@code match}, {@code close-match}, {@code no-match} or {@code not-available}; empty if no name was
 *     given, or the bank has not answered yet
 * @param reasonCode for {@code not-available}, an ISO 20022 reason code such as {@code AC01}
 */
public record PayeeCheck(Optional<String> result, Optional<String> reasonCode) {
    /** Returns whether the bank has confirmed the name. */
    public boolean isMatch() {
        return result.filter("match"::equals).isPresent();
    }
}
