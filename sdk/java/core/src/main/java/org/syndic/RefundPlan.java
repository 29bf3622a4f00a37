package org.syndic;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.syndic.api.Finding;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.InstructionList;
import org.syndic.wire.Wire;

/**
 * What the node tells a shop to send for a refund.
 *
 * @param asset empty if no payment has paid the order
 * @param resends the payment in which an earlier attempt came back
 */
record RefundPlan(
        String status, Optional<String> code, Optional<String> message, Optional<Digest> transaction, String asset,
        int decimals, Optional<String> payment, Optional<String> resends, Optional<Bytes> encoded,
        Optional<AccountId> remotePayee, Optional<Boolean> isReasonPublic, List<Bytes> readers,
        List<Finding> findings) {
    private static final String NO_REFUND = "the node's plan is no refund";

    /** Returns the result of a plan that has nothing to send. */
    TaskResult result() {
        return switch (status) {
            case "done" -> TaskResults.alreadyDone(transaction, true);
            case "key-conflict" -> TaskResults.conflict(transaction, "idempotency_key_conflict", List.of());
            default -> TaskResults.refused(
                    Optional.empty(), Optional.empty(), code.orElse(status), message.orElse(status));
        };
    }

    /** Throws if the instructions do anything but refund the subject, or refund more than the limit. */
    List<Wire.Instruction> instructions(AccountId payee, Refund.Subject subject, Amount limit) {
        try {
            List<Wire.Instruction> all =
                    InstructionList.CODEC.decode(encoded.map(Bytes::toByteArray).orElse(new byte[0]));
            Amount total = all.stream().map(each -> refundedBy(each, payee, subject)).reduce(Amount.ZERO, Amount::plus);
            if (total.compareTo(limit) > 0 || payment.filter(subject::canMean).isEmpty()) {
                throw new NoResponseException(NO_REFUND);
            }
            return all;
        } catch (IllegalArgumentException e) {
            throw new NoResponseException(NO_REFUND, e);
        }
    }

    /** Returns the amount that an instruction states, or throws if it has no place in the refund. */
    private Amount refundedBy(Wire.Instruction instruction, AccountId payee, Refund.Subject subject) {
        return switch (instruction) {
            case Wire.Instruction.Idempotency _ -> Amount.ZERO;
            case Wire.Instruction.VoucherReverse _ when !subject.isPayment() -> Amount.ZERO;
            case Wire.Instruction.Card(Wire.CardInstruction.Refund refund) when !subject.isPayment() -> refund.amount();
            case Wire.Instruction.PaymentReturn(var own) when isMeant(own.original(), payee) -> switch (own.action()) {
                case Wire.PaymentReturnAction.Return action -> action.amount();
                case Wire.PaymentReturnAction.ReturnPart part when subject.canMeanPart(part.part()) -> part.amount();
                default -> throw new NoResponseException(NO_REFUND);
            };
            default -> throw new NoResponseException(NO_REFUND);
        };
    }

    private boolean isMeant(Wire.PaymentReturnOriginal original, AccountId payee) {
        return original.payee().equals(payee)
                && Stream.concat(payment.stream(), resends.stream()).map(Checkouts::id).anyMatch(original.id()::equals);
    }
}
