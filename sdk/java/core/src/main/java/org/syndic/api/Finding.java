package org.syndic.api;

import java.util.Map;
import java.util.Optional;

/**
 * Something that the user should know about a transaction. Later releases add codes: for an unknown one, act on
 * {@code severity}, and show {@code message} and {@code advice}.
 *
 * @param code what was found; {@code not_checked} says that a check could not be made
 * @param instruction the index of the instruction that it is about
 * @param payment the index of the reviewed payment that it is about
 * @param values the values in the message, by name, for a translation; amounts are in minor units
 * @param override the override with which the user can go on anyway
 * @param refusal the code with which the node or the ledger would refuse the transaction
 */
public record Finding(
        String code, Severity severity, Optional<Integer> instruction, Optional<Integer> payment,
        Map<String, String> values, String message, Optional<String> advice, Optional<String> override,
        Optional<String> refusal) {
    /** What a client does with a finding. */
    public enum Severity {
        /** Show it. */
        NOTE,
        /** Show it before the user signs. */
        WARNING,
        /** Do not sign, unless the user confirms its override. */
        STOP
    }

    /** Returns whether a client should not sign. */
    public boolean stops() {
        return severity == Severity.STOP;
    }
}
