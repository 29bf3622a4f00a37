package org.syndic;

import java.util.List;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.InstructionList;
import org.syndic.wire.Wire;

/** What the node tells a shop to send for a refund. */
record RefundPlan(
        String status, Optional<Digest> transaction, AssetCode asset, int decimals, Amount refundable,
        Optional<Bytes> encoded) {
    private static final String NO_REFUND = "the node's plan is no refund";

    /** Returns the result of a plan that has nothing to send. */
    TaskResult result() {
        String left = refundable.toDecimal(decimals).toPlainString();
        return switch (status) {
            case "done" -> TaskResults.alreadyDone(transaction, true);
            case "key-conflict" -> TaskResults.conflict(transaction, "idempotency_key_conflict", List.of());
            case "splits-voucher" -> TaskResults.refused(Optional.empty(), Optional.empty(), "refund_splits_voucher",
                    "a voucher goes back only whole: refund less, or all " + left);
            default -> TaskResults.refused(Optional.empty(), Optional.empty(), "return_exceeds_payment",
                    "only " + left + " " + asset + " can still be refunded");
        };
    }

    /** Throws if the instructions do anything but refund the payment, or refund more than the limit. */
    List<Wire.Instruction> instructions(String payment, Amount limit) {
        try {
            List<Wire.Instruction> all =
                    InstructionList.CODEC.decode(encoded.map(Bytes::toByteArray).orElse(new byte[0]));
            Amount total = all.stream().map(each -> refundedBy(each, payment)).reduce(Amount.ZERO, Amount::plus);
            if (total.compareTo(limit) > 0) {
                throw new NoResponseException(NO_REFUND);
            }
            return all;
        } catch (IllegalArgumentException e) {
            throw new NoResponseException(NO_REFUND, e);
        }
    }

    /** Returns the amount that an instruction states, or throws if it has no place in a refund of the payment. */
    private static Amount refundedBy(Wire.Instruction instruction, String payment) {
        if (instruction instanceof Wire.Instruction.Idempotency
                || instruction instanceof Wire.Instruction.VoucherReverse) {
            return Amount.ZERO;
        }
        if (instruction instanceof Wire.Instruction.Card card
                && card.value() instanceof Wire.CardInstruction.Refund refund) {
            return refund.amount();
        }
        if (instruction instanceof Wire.Instruction.PaymentReturn own
                && own.value().original().id().equals(Checkouts.id(payment))
                && own.value().action() instanceof Wire.PaymentReturnAction.Return action) {
            return action.amount();
        }
        throw new NoResponseException(NO_REFUND);
    }
}
