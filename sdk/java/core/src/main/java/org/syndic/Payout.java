package org.syndic;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.syndic.api.ReceiptEvent;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Pair;
import org.syndic.wire.Wire;

/** One call of {@link Client#payOut}. It opens a payout for the unpaid lines; their order keys prevent repeats. */
final class Payout {
    private static final Duration LIFETIME = Duration.ofHours(1);
    private static final SecureRandom RANDOM = new SecureRandom();

    private final Task task;
    private final List<Wire.PayoutLine> lines;
    /** By line id. */
    private final Map<String, TaskResult> results = new HashMap<>();
    /** The lines that the ledger found to be paid although the check did not. */
    private final List<Wire.PayoutLine> repeated = new ArrayList<>();

    record Failure(String code, Optional<String> cause, Optional<Digest> paymentTransaction) {
        String reason() {
            String account = cause.orElse("");
            return switch (code) {
                case "no_account" -> "there is no account " + account;
                case "account_closed" -> "account " + account + " is closed";
                case "account_frozen" -> "account " + account + ", or its balance of the asset, is frozen";
                case "short" -> "insufficient funds";
                case "payment_not_allowed" -> "the ledger's rules do not allow the payment, for example because of a "
                        + "pause or an ineligible account";
                default -> "the ledger refused the line with " + code;
            };
        }
    }

    Payout(Task task, List<Wire.PayoutLine> lines) {
        this.task = task;
        this.lines = lines;
    }

    PayoutResult run() {
        Set<AccountId> proxies = task.otherBanks().proxies(lines.stream().map(Wire.PayoutLine::payee).toList());
        results.putAll(OrderChecks.check(task.context().transport(), lines));
        results.putAll(EarlierPayments.decided(task.context().client(), lines, results));
        results.putAll(EarlierPayments.renamed(task.context().transport(), withoutResult(), lines));
        List<Wire.PayoutLine> unpaid = withoutResult();
        if (results.values().stream().anyMatch(result -> result.outcome() == TaskOutcome.KEY_CONFLICT)) {
            finishRest(TaskResults.refused(Optional.empty(), Optional.empty(), "not_sent",
                    "nothing was sent, because another line was paid earlier with other details"));
        } else if (!unpaid.isEmpty()) {
            pay(unpaid);
            compareRepeated();
        }
        List<Wire.PayoutLine> outbound = lines.stream().filter(line -> proxies.contains(line.payee())).toList();
        payNewPayees(outbound.stream().filter(line -> OtherBanks.lacksAccount(results.get(id(line)))).toList());
        task.otherBanks().deliverLines(outbound, results);
        if (outbound.isEmpty()) {
            explainRefusals();
        }
        return new PayoutResult(
                lines.stream().map(line -> new PayoutResult.Line(id(line), results.get(id(line)))).toList());
    }

    private void explainRefusals() {
        for (Wire.PayoutLine line : lines) {
            Optional<TaskResult> explained = task.otherBanks().explained(results.get(id(line)), line.payee());
            if (explained.isEmpty()) {
                return;
            }
            results.put(id(line), explained.get());
        }
    }

    private List<Wire.PayoutLine> withoutResult() {
        return lines.stream().filter(line -> !results.containsKey(id(line))).toList();
    }

    /** Opens the proxy accounts for whose lack these lines were refused, and pays the lines. */
    private void payNewPayees(List<Wire.PayoutLine> refused) {
        if (refused.isEmpty()) {
            return;
        }
        refused.forEach(line -> results.remove(id(line)));
        repeated.clear();
        try {
            refused.stream().map(Wire.PayoutLine::payee).distinct()
                    .forEach(payee -> task.otherBanks().confirm(refused.get(0).payer(), payee, Optional.empty()));
            pay(refused);
            compareRepeated();
        } catch (RuntimeException e) {
            // Other lines may be paid, so the caller needs a result.
            finishRest(TaskResults.refused(Optional.empty(), Optional.empty(), "no_account",
                    "the first payment to this payee was not made: " + e.getMessage()));
        }
    }

    private void pay(List<Wire.PayoutLine> unpaid) {
        byte[] random = new byte[16];
        RANDOM.nextBytes(random);
        Bytes salt = Bytes.of(random);
        PayoutTree tree = new PayoutTree(unpaid, salt);
        Wire.PayoutLine first = unpaid.get(0);
        Amount total = unpaid.stream().map(Wire.PayoutLine::amount).reduce(Amount.ZERO, Amount::plus);
        Outcome opened = task.submit((now, start) -> List.of(new Wire.Instruction.Payout(
                new Wire.PayoutInstruction.Open(new Wire.PayoutHeader(
                        first.payer(), first.order().run(), tree.root(), salt, unpaid.size(),
                        List.of(new Pair<>(first.asset(), total)), start, now.plus(LIFETIME),
                        Wire.PayoutMode.LINE_BY_LINE)))));
        if (!(opened instanceof Outcome.Applied)) {
            finishRest(TaskResults.plain(opened));
            return;
        }
        var payout = new Wire.PayoutId(first.payer(), new Wire.PaymentId(opened.id(), 0));
        try {
            for (int i = 0; i < tree.chunks().size(); i++) {
                List<Wire.PayoutLine> chunk = tree.chunks().get(i);
                Outcome outcome = submit(new Wire.PayoutChunk(payout, tree.path(i), Wire.PayoutStep.PAY), chunk);
                if (!(outcome instanceof Outcome.Applied applied)) {
                    finishRest(TaskResults.plain(outcome));
                    return;
                }
                take(chunk, applied);
            }
        } catch (RuntimeException e) {
            // Earlier chunks may be paid, so the caller needs a result.
            finishRest(TaskResults.unknown(Optional.empty(), Optional.empty(), e.toString()));
        }
    }

    private Outcome submit(Wire.PayoutChunk head, List<Wire.PayoutLine> chunk) {
        List<Wire.Instruction> instructions = new ArrayList<>();
        instructions.add(new Wire.Instruction.Payout(new Wire.PayoutInstruction.Chunk(head)));
        chunk.forEach(line -> instructions.add(new Wire.Instruction.Payout(new Wire.PayoutInstruction.Line(line))));
        return task.submit((now, start) -> instructions);
    }

    private void take(List<Wire.PayoutLine> chunk, Outcome.Applied applied) {
        Map<Integer, Failure> failures = new HashMap<>();
        for (ReceiptEvent event : applied.status().events()) {
            if ("payout-line-refused".equals(event.detail().path("kind").asText())) {
                failures.put(event.instruction(), Json.convert(event.detail().path("failure"), Failure.class));
            }
        }
        for (int i = 0; i < chunk.size(); i++) {
            Wire.PayoutLine line = chunk.get(i);
            Failure failure = failures.get(i + 1);
            results.put(id(line), failure == null ? TaskResults.plain(applied) : refusal(line, failure, applied));
        }
    }

    private TaskResult refusal(Wire.PayoutLine line, Failure failure, Outcome.Applied applied) {
        if ("order_repeated".equals(failure.code())) {
            repeated.add(line);
            return TaskResults.alreadyDone(failure.paymentTransaction(), false);
        }
        if ("order_pending".equals(failure.code())) {
            return OrderChecks.pending(failure.paymentTransaction());
        }
        return TaskResults.refused(Optional.of(applied.id()), applied.status().height(), failure.code(),
                failure.reason());
    }

    private void compareRepeated() {
        Map<String, TaskResult> compared;
        try {
            compared = OrderChecks.check(task.context().transport(), repeated);
        } catch (RuntimeException e) {
            // The lines are paid, and their results already say that the details are unknown.
            return;
        }
        compared.forEach((id, result) -> {
            if (result.outcome() != TaskOutcome.UNKNOWN && result.detailsKnown()) {
                results.put(id, result);
            }
        });
    }

    private void finishRest(TaskResult result) {
        lines.forEach(line -> results.putIfAbsent(id(line), result));
    }

    private static String id(Wire.PayoutLine line) {
        return line.order().id();
    }
}
