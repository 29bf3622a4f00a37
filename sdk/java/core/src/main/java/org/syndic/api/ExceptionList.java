package org.syndic.api;

import java.util.List;
import java.util.Optional;

/**
 * What about the payments of an account or an institution needs a person.
 *
 * @param from the first day whose returns, recalls and refusals were searched
 * @param gaps why the node could not see everything, unless the list is complete
 */
public record ExceptionList(List<Item> exceptions, Optional<String> from, boolean isComplete, List<String> gaps) {
    /**
     * One row of {@code syndic exceptions}. A field that does not apply is empty.
     *
     * @param kind such as {@code returned}, {@code recalled} or {@code key-expiring}; later releases may add values
     * @param time when it happened or is due, in RFC 3339
     * @param amount a decimal, such as {@code 12.50}
     * @param reasonCode the refusal code, or the ISO 20022 reason code
     * @param action what to do
     */
    public record Item(
            String kind, String time, String account, String counterparty, String amount, String asset, String run,
            String order, String endToEndId, String reference, String payment, String reasonCode, String detail,
            String action) { }
}
