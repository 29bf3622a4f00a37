package org.syndic;

import java.math.BigDecimal;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** One call that refunds an order or a payment. The node plans it. */
record Refund(
        Task task, AccountId payee, Subject subject, Optional<BigDecimal> amount, Optional<String> reasonCode,
        Optional<String> reason) {
    /** The refusals which mean that another refund came between a plan and its transaction. */
    private static final Set<String> REFUNDED_SINCE =
            Set.of("return_repeated", "return_exceeds_payment", "already_returned", "card_changed", "not_redeemed");
    /** How many other returns of a payment can overtake its return. */
    private static final int RETURNS_MAX = 100;
    private static final int REASON_CODE_BYTES_MAX = 4;
    private static final int REASON_BYTES_MAX = 140;

    /** An order, or one payment without what paid together with it. */
    record Subject(boolean isPayment, String name) {
        private static final Pattern PAYMENT = Pattern.compile("[0-9a-f]{64}(:[0-9]{1,5}(\\.[0-9]{1,5})?)?");

        static Subject order(String order) {
            return new Subject(false, Arguments.required("order", order));
        }

        static Subject payment(String payment) {
            if (!PAYMENT.matcher(Arguments.required("payment", payment)).matches()) {
                throw new IllegalArgumentException(
                        "payment must be a transaction id, optionally with :INSTRUCTION and .PART, but is " + payment);
            }
            return new Subject(true, payment);
        }

        /** Returns whether it can mean a payment, {@code TRANSACTION:INSTRUCTION}. */
        boolean canMean(String payment) {
            return !isPayment || (payment + ":").startsWith(name.split("\\.")[0] + ":");
        }

        boolean canMeanPart(int part) {
            return !isPayment || !name.contains(".") || name.endsWith("." + part);
        }
    }

    Refund {
        Arguments.required("payee", payee);
        reasonCode.ifPresent(code -> Arguments.name("reasonCode", code, REASON_CODE_BYTES_MAX));
        reason.ifPresent(words -> Arguments.name("reason", words, REASON_BYTES_MAX));
    }

    TaskResult run() {
        RefundPlan terms = plan(query(false));
        if (terms.code().equals(Optional.of("order_not_paid"))) {
            return terms.result();
        }
        Optional<Amount> asked = amount.map(value -> Arguments.units("amount", value, terms.asset(), terms.decimals()));
        Map<String, Object> query = query(terms.isReasonPublic().orElse(false));
        query.put("idempotency_key", task.key());
        task.date().ifPresent(date -> query.put("key_date", date));
        asked.ifPresent(units -> query.put("amount", units));
        reasonCode.ifPresent(code -> query.put("reason_code", code));
        for (int left = subject.isPayment() ? RETURNS_MAX : ShopOrders.PLANS_MAX; left > 0; left--) {
            RefundPlan plan = plan(query);
            if (!"ready".equals(plan.status())) {
                return completed(plan.result(), plan);
            }
            List<Wire.Instruction> all =
                    withSealedReason(plan.instructions(payee, subject, asked.orElse(Amount.MAX)), plan.readers());
            TaskResult result =
                    subject.isPayment() ? task.performReviewed(all, false) : task.perform((now, start) -> all, false);
            if (!ShopOrders.wasOvertaken(result) && result.code().filter(REFUNDED_SINCE::contains).isEmpty()) {
                return completed(result, plan);
            }
        }
        return TaskResults.unknown(Optional.empty(), Optional.empty(), "other calls keep refunding the payment");
    }

    /** It has the words of the reason only if they are public. */
    private Map<String, Object> query(boolean isReasonPublic) {
        Map<String, Object> query = new HashMap<>(subject.isPayment()
                ? Map.of("account", payee, "payment", subject.name(), "only_payment", true)
                : Map.of("account", payee, "order", subject.name()));
        if (reason.isPresent() && isReasonPublic) {
            query.put("reason", reason.get());
        } else if (reason.isPresent()) {
            query.put("has_reason", true);
            query.put("signers", task.signers().stream().map(signer -> signer.publicKey().toString())
                    .collect(Collectors.joining(",")));
        }
        return query;
    }

    private RefundPlan plan(Map<String, Object> query) {
        Request request = Request.get("/v1/refund").with(query);
        try {
            return task.reviews().awaitSearchIndex(
                    () -> task.context().transport().read(request, json -> Json.convert(json, RefundPlan.class)));
        } catch (ProblemException e) {
            if (subject.isPayment() && e.problem().status() == 409) {
                throw new MissingHistoryException(e.getMessage());
            }
            if (subject.isPayment() && e.problem().field().equals(Optional.of("payment"))) {
                throw new IllegalArgumentException(
                        payee + " cannot return " + subject.name() + ": " + e.getMessage(), e);
            }
            throw e;
        }
    }

    /** Puts a note that only these readers can open directly after the return. The node does not see the words. */
    private List<Wire.Instruction> withSealedReason(List<Wire.Instruction> instructions, List<Bytes> readers) {
        if (reason.isEmpty() || readers.isEmpty()) {
            return instructions;
        }
        Digest chain = task.context().clock().read(task.context().transport()).chain();
        List<Wire.Instruction> all = new ArrayList<>();
        for (Wire.Instruction instruction : instructions) {
            all.add(instruction);
            if (instruction instanceof Wire.Instruction.PaymentReturn) {
                byte[] key = new byte[32];
                new SecureRandom().nextBytes(key);
                all.add(Sealing.words(chain, payee, reason.get(), readers, Bytes.of(key)));
            }
        }
        return all;
    }

    /** A refund to another ledger is done only once it has arrived. */
    private TaskResult completed(TaskResult sent, RefundPlan plan) {
        // The return follows the two claims.
        TaskResult result = plan.remotePayee().map(proxy -> task.otherBanks().delivered(sent, 2, proxy)).orElse(sent);
        return TaskResults.with(result, Stream.concat(result.findings().stream(),
                plan.findings().stream().filter(finding -> "words_left_out".equals(finding.code()))).toList());
    }
}
