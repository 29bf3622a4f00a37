package org.syndic;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.api.PaymentCheck;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.Digest;

/** The invoice of a payment: the node says whether it was paid, and which identity the payment claims. */
final class Invoices {
    private Invoices() { }

    static PaymentCheck check(Transport transport, Map<String, ?> payment) {
        try {
            return EarlierPayments.check(transport, List.of(payment), Map.of()).getFirst();
        } catch (ProblemException e) {
            if (e.problem().field().filter(field -> field.endsWith(".invoice") || field.endsWith(".supplier"))
                    .isPresent()) {
                throw new IllegalArgumentException(e.getMessage().replace("payments[0].", ""), e);
            }
            throw e;
        }
    }

    /** Returns the result of a payment that must not be sent. */
    static Optional<TaskResult> verdict(PaymentCheck check, boolean allowSimilar) {
        String reason = check.reason().orElse("");
        boolean hasOwnKey = "key".equals(reason);
        if ("key-conflict".equals(check.status()) && hasOwnKey && check.differs().equals(List.of("invoice"))) {
            return conflict(check, "idempotency_key_conflict",
                    "the idempotency key paid another invoice, so nothing was done: "
                            + "use a new key only if both invoices are due");
        }
        // The ledger answers a retry under its own key.
        return switch (check.status()) {
            case "new" -> Optional.empty();
            case "paid" -> hasOwnKey ? Optional.empty() : Optional.of(TaskResults.alreadyDone(first(check), true));
            case "key-conflict" -> hasOwnKey ? Optional.empty() : conflict(check, "identity_paid",
                    "the invoice is paid or waiting with another payee or amount, so nothing was done: "
                            + "set `part` for a further instalment");
            case "resembles" -> allowSimilar ? Optional.empty() : question(check, "returned".equals(reason));
            default -> refused(check, "order_pending", "a stored file or an approval request will pay this invoice");
        };
    }

    private static Optional<TaskResult> question(PaymentCheck check, boolean wasReturned) {
        if (wasReturned) {
            return refused(check, "invoice_returned",
                    "the invoice was paid, and returned in full: set `allowSimilar` to pay it once more");
        }
        return refused(check, "similar_order",
                "an earlier payment names this invoice: set `allowSimilar` only if that was for something else");
    }

    private static Optional<TaskResult> refused(PaymentCheck check, String code, String reason) {
        return Optional.of(TaskResults.refused(first(check), Optional.empty(), code, reason));
    }

    private static Optional<TaskResult> conflict(PaymentCheck check, String code, String message) {
        return Optional.of(new TaskResult(TaskOutcome.KEY_CONFLICT, first(check), Optional.empty(), Optional.of(code),
                message, true, check.differs()));
    }

    /** Returns the id of the other payment, if that was made. */
    static Optional<String> payment(PaymentCheck check) {
        return check.payment().flatMap(PaymentCheck.Existing::payment);
    }

    private static Optional<Digest> first(PaymentCheck check) {
        return payment(check).map(EarlierPayments::transactionOf);
    }
}
