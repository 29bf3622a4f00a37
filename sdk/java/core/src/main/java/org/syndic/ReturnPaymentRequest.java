package org.syndic;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** The arguments of {@link Client#returnPayment}. The payment's payee signs. */
public final class ReturnPaymentRequest extends TaskRequest<ReturnPaymentRequest> {
    private static final Pattern PAYMENT = Pattern.compile("([0-9a-f]{64})(?::([0-9]{1,5})(?:\\.([0-9]{1,5}))?)?");
    private static final int SEQUENCE_MAX = 100;
    /** The reference of a hold can be longer. */
    private static final int END_TO_END_ID_BYTES_MAX = 36;

    private AccountId payee;
    private String payment;
    private BigDecimal amount;
    private Optional<String> reasonCode = Optional.empty();
    private Optional<String> reason = Optional.empty();

    record PaymentRecord(
            String id, boolean isReturnable, boolean isRepeat, Optional<AccountId> originator,
            Optional<AccountId> beneficiary, AssetCode asset, Amount amount, Instant time,
            Optional<String> returns, Optional<String> order, Optional<String> endToEndId) { }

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

    /** Sets the amount to return, in the asset's unit. The default is all that has not been returned yet. */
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
        // Fingerprints, whose number is 0, are stored and have never had the end-to-end id.
        var named = new Wire.PaymentReturnOriginal(original.id(), original.payer(), payee, found.asset(),
                found.amount(), found.time(), found.endToEndId()
                        .filter(own -> own.getBytes(StandardCharsets.UTF_8).length <= END_TO_END_ID_BYTES_MAX));
        Amount stated = amount == null ? Amount.ZERO : task.amount("amount", amount, found.asset());
        boolean namesPart = found.isRepeat() && id.group(3) != null && task.protocol() >= 4;
        Optional<Wire.Instruction> note = reason.flatMap(words -> note(task, original, words));
        BiFunction<Amount, Integer, List<Wire.Instruction>> instructions = (returned, sequence) -> {
            Wire.PaymentReturnAction action = namesPart
                    ? new Wire.PaymentReturnAction.ReturnPart(Integer.parseInt(id.group(3)), returned, sequence)
                    : new Wire.PaymentReturnAction.Return(returned, sequence);
            Wire.Instruction own = new Wire.Instruction.PaymentReturn(new Wire.PaymentReturnInstruction(
                    sequence == 0 ? original : named, action, reasonCode.orElse(""),
                    note.isPresent() ? "" : reason.orElse("")));
            // A fingerprint is public, so it has nothing of sealed words.
            return sequence == 0 || note.isEmpty() ? List.of(own) : List.of(own, note.get());
        };
        boolean isProxy = task.otherBanks().isProxy(original.payer());
        List<Wire.Instruction> fixed = instructions.apply(stated, 0);
        List<PaymentRecord> earlier = knownReturns(task.context(), found);
        Amount left = rest(found, earlier);
        Amount units = amount != null ? stated : left.equals(Amount.ZERO) ? found.amount() : left;
        int sequence = earlier.size() + 1;
        while (true) {
            var result = task.runReviewedAs(new Wire.Actor.Account(payee), fixed, instructions.apply(units, sequence));
            String code = result.code().orElse("");
            // Another return has taken the number.
            if ("return_repeated".equals(code) && sequence < SEQUENCE_MAX) {
                sequence++;
            } else if ("return_exceeds_payment".equals(code) && amount == null) {
                Amount rest = rest(found, returns(task.context(), found));
                if (rest.equals(Amount.ZERO) || rest.compareTo(units) >= 0) {
                    return result;
                }
                units = rest;
            } else {
                // The return follows the two claims.
                return isProxy ? task.otherBanks().delivered(result, 2, original.payer()) : result;
            }
        }
    }

    /** Returns the note that has the reason under seal, if the review asks for one. The node does not see the words. */
    private static Optional<Wire.Instruction> note(Task task, Wire.PaymentReturnOriginal original, String words) {
        var action = new Wire.PaymentReturnAction.Return(original.amount(), 1);
        // Encoding refuses a reason that no return can have.
        new Wire.PaymentReturnInstruction(original, action, "", words).encode();
        Wire.Instruction probe =
                new Wire.Instruction.PaymentReturn(new Wire.PaymentReturnInstruction(original, action, "", "-"));
        return task.reviews().findings(task.reviewRequest(false).instructions(List.of(probe))).stream()
                .filter(finding -> "public_words".equals(finding.code()) && finding.values().containsKey("readers"))
                .findFirst().map(finding -> {
                    List<Bytes> readers =
                            Stream.of(finding.values().get("readers").split(",")).map(Bytes::fromHex).toList();
                    byte[] key = new byte[32];
                    new SecureRandom().nextBytes(key);
                    Digest chain = task.context().clock().read(task.context().transport()).chain();
                    return Sealing.words(chain, original.payee(), words, readers, Bytes.of(key));
                });
    }

    /** Returns the returns and refunds of a payment in the node's history. */
    private List<PaymentRecord> returns(TaskContext context, PaymentRecord paid) {
        Optional<String> name = Optional.of(paid.isRepeat() ? paid.id() : paid.id().split("\\.")[0]);
        Request request = Request.get("/v1/payments").with("account", payee)
                .with("counterparty", paid.originator().orElseThrow()).with("from", paid.time().toEpochMilli());
        return new Pages<>(context.transport(), request, "payments", PaymentRecord.class, page -> { })
                .findAll(each -> each.returns().equals(name) && each.asset().equals(paid.asset())
                        && each.originator().equals(paid.beneficiary()));
    }

    /** The ledger checks number and amount, so a node that cannot search its history only costs further attempts. */
    private List<PaymentRecord> knownReturns(TaskContext context, PaymentRecord paid) {
        try {
            return returns(context, paid);
        } catch (SyndicException e) {
            return List.of();
        }
    }

    private static Amount rest(PaymentRecord paid, List<PaymentRecord> returns) {
        Amount returned = returns.stream().map(PaymentRecord::amount).reduce(Amount.ZERO, Amount::plus);
        return returned.compareTo(paid.amount()) < 0 ? paid.amount().minus(returned) : Amount.ZERO;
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
        return found.getFirst();
    }

    private boolean isWanted(PaymentRecord each) {
        return each.isReturnable() && each.beneficiary().equals(Optional.of(payee)) && (each.id().equals(payment)
                || each.id().startsWith(payment + ":") || each.id().startsWith(payment + "."));
    }
}
