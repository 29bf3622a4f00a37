package org.syndic.task;

import java.math.BigDecimal;
import java.util.Optional;
import org.syndic.wire.AccountId;

/**
 * The state of a shop's order.
 *
 * @param request its newest request
 * @param link the page for the customer, while it is open
 * @param amount the amount of its newest request; compare it with the basket before you ship
 * @param payer the customer, once it has paid or agreed
 * @param payment the payment or the capture
 * @param held what its hold still reserves
 * @param paid what was paid or captured
 * @param refundable what is left to refund, including {@code refundReturned}
 * @param refundPending what is on its way to another bank, and is neither in {@code refunded} nor in {@code refundable}
 * @param refundReturned what came back from another bank, and was not sent again
 */
public record OrderState(
        Status status, Optional<String> request, Optional<String> link, Optional<BigDecimal> amount,
        Optional<AccountId> payer, Optional<String> payment, BigDecimal held, BigDecimal paid, BigDecimal refunded,
        BigDecimal refundable, BigDecimal refundPending, BigDecimal refundReturned) {
    /** Creates a state in which no refund is on its way or came back. */
    public OrderState(
            Status status, Optional<String> request, Optional<String> link, Optional<BigDecimal> amount,
            Optional<AccountId> payer, Optional<String> payment, BigDecimal held, BigDecimal paid, BigDecimal refunded,
            BigDecimal refundable) {
        this(status, request, link, amount, payer, payment, held, paid, refunded, refundable, BigDecimal.ZERO,
                BigDecimal.ZERO);
    }

    /** How far an order has come. */
    public enum Status {
        /** It has no payable link: none was made, or the last one expired or was cancelled. */
        UNPAID,
        /** Its link can be paid. */
        OPEN,
        /** The customer has reserved the amount, or granted the mandate. */
        AUTHORISED,
        /** It was paid or captured, and not all of that was refunded. */
        PAID,
        /** All that was paid was refunded. */
        REFUNDED,
        /** Its hold was released or has expired, and nothing was captured. */
        RELEASED
    }
}
