package org.syndic;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#returnPayment}. The payment's payee signs. */
public final class ReturnPaymentRequest extends TaskRequest<ReturnPaymentRequest> {
    private static final Pattern PAYMENT = Pattern.compile("([0-9a-f]{64})(?::([0-9]{1,5})(?:\\.([0-9]{1,5}))?)?");
    private static final int SEQUENCE_MAX = 100;

    private AccountId payee;
    private String payment;
    private BigDecimal amount;
    private Optional<String> reasonCode = Optional.empty();
    private Optional<String> reason = Optional.empty();

    record PaymentRecord(
            String id, boolean isReturnable, boolean isRepeat, Optional<AccountId> originator,
            Optional<AccountId> beneficiary, AssetCode asset, Amount amount, Instant time) { }

    /** Required. Sets the account that received the payment. */
    public ReturnPaymentRequest payee(AccountId value) {
        payee = Arguments.required("payee", value);
        return this;
    }

    /** Is like {@link #payee(AccountId)}. */
    public ReturnPaymentRequest payee(String text) {
        return payee(AccountId.parse(text));
    }

    /** Required. Sets {@code TRANSACTION}, {@code TRANSACTION:INSTRUCTION} or {@code TRANSACTION:INSTRUCTION.PART}. */
    public ReturnPaymentRequest payment(String value) {
        payment = Arguments.required("payment", value);
        return this;
    }

    /** Sets the amount to return, in the asset's unit. The default is the whole payment. */
    public ReturnPaymentRequest amount(BigDecimal value) {
        amount = Arguments.positive("amount", value);
        return this;
    }

    /** Is like {@link #amount(BigDecimal)}. */
    public ReturnPaymentRequest amount(String text) {
        return amount(Arguments.decimal("amount", text));
    }

    /** Sets an ISO 20022 reason code, such as {@code AC04}. */
    public ReturnPaymentRequest reasonCode(String value) {
        reasonCode = Arguments.optional(value);
        return this;
    }

    /** Sets a text for the payer. */
    public ReturnPaymentRequest reason(String value) {
        reason = Arguments.optional(value);
        return this;
    }

    TaskResult run(Task task) {
        PaymentRecord found = find(task.context());
        Matcher id = PAYMENT.matcher(found.id());
        if (!id.matches() || id.group(2) == null || found.originator().isEmpty()) {
            throw new NoResponseException("the node's record of payment " + payment + " is invalid");
        }
        var original = new Wire.PaymentReturnOriginal(
                new Wire.PaymentId(Digest.parse(id.group(1)), Integer.parseInt(id.group(2))), found.originator().get(),
                payee, found.asset(), found.amount(), found.time(), Optional.empty());
        Amount returned = amount == null ? found.amount() : task.amount("amount", amount, found.asset());
        boolean namesPart = found.isRepeat() && id.group(3) != null
                && task.context().clock().read().protocol().filter(protocol -> protocol.inForce() >= 4).isPresent();
        Function<Integer, List<Wire.Instruction>> instructions = sequence -> {
            Wire.PaymentReturnAction action = namesPart
                    ? new Wire.PaymentReturnAction.ReturnPart(Integer.parseInt(id.group(3)), returned, sequence)
                    : new Wire.PaymentReturnAction.Return(returned, sequence);
            return List.of(new Wire.Instruction.PaymentReturn(
                    new Wire.PaymentReturnInstruction(original, action, reasonCode.orElse(""), reason.orElse(""))));
        };
        // Earlier partial returns of the payment have taken the first sequence numbers.
        for (int sequence = 1;; sequence++) {
            List<Wire.Instruction> attempt = instructions.apply(sequence);
            var result = task.runAs(new Wire.Actor.Account(payee), instructions.apply(0), (now, start) -> attempt);
            if (sequence == SEQUENCE_MAX || !result.code().equals(Optional.of("return_repeated"))) {
                return result;
            }
        }
    }

    private PaymentRecord find(TaskContext context) {
        Matcher parts = PAYMENT.matcher(Arguments.required("payment", payment));
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "payment must be a transaction id, optionally with :INSTRUCTION and .PART, but is " + payment);
        }
        Request request = Request.get("/v1/payments")
                .with("account", Arguments.required("payee", payee)).with("transaction", parts.group(1));
        List<PaymentRecord> found = new Pages<>(context.transport(), request, "payments", PaymentRecord.class,
                page -> { }).findAll(this::isWanted);
        if (found.isEmpty()) {
            throw new IllegalArgumentException(payee + " has received no payment " + payment + " that can be returned");
        }
        if (found.size() > 1) {
            throw new IllegalArgumentException(payment + " has several payments to " + payee + "; name one of "
                    + String.join(", ", found.stream().map(PaymentRecord::id).toList()));
        }
        return found.get(0);
    }

    private boolean isWanted(PaymentRecord each) {
        return each.isReturnable() && each.beneficiary().equals(Optional.of(payee)) && (each.id().equals(payment)
                || each.id().startsWith(payment + ":") || each.id().startsWith(payment + "."));
    }
}
