package org.syndic;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.api.Finding;
import org.syndic.api.PayeeLocation;
import org.syndic.api.PayeeLocation.DepositAddress;
import org.syndic.api.ReceiptEvent;
import org.syndic.task.PayoutResult;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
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
    private final boolean toBank;
    private final Routes routes;
    /** As this ledger sees them: a deposit pays a settlement account. */
    private final List<Wire.PayoutLine> lines = new ArrayList<>();
    /** Those of the lines whose payees are on other ledgers. */
    private final List<Wire.PayoutLine> outbound = new ArrayList<>();
    /** The instructions of the lines that need a deposit, by line id. */
    private final Map<String, List<Wire.Instruction>> deposits = new HashMap<>();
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
                case "identity_paid" -> "its invoice or pay period was already paid";
                case "payment_not_allowed" -> "the ledger's rules do not allow the payment, for example because of a "
                        + "pause or an ineligible account";
                default -> "the ledger refused the line with " + code;
            };
        }
    }

    Payout(Task task, List<Wire.PayoutLine> requested, boolean toBank) {
        this.task = task;
        this.toBank = toBank;
        routes = Routes.of(task, requested.getFirst().asset(), requested.stream().map(Wire.PayoutLine::payee).toList());
        Optional<Deposits> sealer = requested.stream().filter(line -> routes.deposit(line.payee()).isPresent())
                .findAny().map(line -> task.deposits());
        for (Wire.PayoutLine line : requested) {
            Optional<DepositAddress> address = routes.deposit(line.payee());
            address.ifPresent(bank -> deposits.put(
                    id(line), sealer.orElseThrow().instructions(bank, transfer(line), PartyNames.NONE)));
            Wire.PayoutLine shown = address.map(bank -> sealer.orElseThrow().publicLine(bank, line)).orElse(line);
            lines.add(shown);
            if (routes.isRemote(line.payee())) {
                outbound.add(shown);
            }
        }
    }

    PayoutResult run() {
        results.putAll(OrderChecks.check(task.context().transport(), lines));
        deposits.keySet().forEach(id -> results.computeIfPresent(id, (key, found) -> TaskResults.ofSealedLine(found)));
        results.putAll(EarlierPayments.decided(task.context().client(), lines, results));
        results.putAll(EarlierPayments.renamed(task.context().transport(), withoutResult(), lines, deposits.keySet()));
        if (results.values().stream().anyMatch(result -> result.outcome() == TaskOutcome.KEY_CONFLICT)) {
            finish(lines, TaskResults.refused(Optional.empty(), Optional.empty(), "not_sent",
                    "nothing was sent, because another line was paid earlier with other details"));
        } else {
            payPlain(withoutResult().stream().filter(line -> !deposits.containsKey(id(line))).toList());
            deposit(withoutResult());
        }
        task.otherBanks().deliverLines(outbound, results);
        routes.locations().values().stream().filter(each -> each.deposit().isPresent()).findAny().ifPresent(this::warn);
        if (routes.isOfOlderNode() && outbound.isEmpty()) {
            explainRefusals();
        }
        return new PayoutResult(
                lines.stream().map(line -> new PayoutResult.Line(id(line), results.get(id(line)))).toList());
    }

    /** Gives the warning about public ids to the first deposit that was made. */
    private void warn(PayeeLocation sealed) {
        for (Wire.PayoutLine line : outbound) {
            TaskResult before = results.get(id(line));
            TaskResult after = TaskResults.warned(before, sealed);
            if (!after.equals(before)) {
                results.put(id(line), after);
                return;
            }
        }
    }

    /** Pays those of some lines that their review does not stop, and gives each line its findings. */
    private void payPlain(List<Wire.PayoutLine> unpaid) {
        if (unpaid.isEmpty()) {
            return;
        }
        ReviewRequest request = task.reviewRequest(toBank);
        unpaid.forEach(line -> request.payment(line.payer(), line.payee(), line.asset()));
        List<List<Finding>> findings = task.reviews().findingsByPayment(request);
        List<Wire.PayoutLine> passed = new ArrayList<>();
        for (int i = 0; i < unpaid.size(); i++) {
            Wire.PayoutLine line = unpaid.get(i);
            TaskResults.stoppedBy(findings.get(i))
                    .ifPresentOrElse(stopped -> results.put(id(line), stopped), () -> passed.add(line));
        }
        if (!passed.isEmpty()) {
            pay(passed);
            compareRepeated();
        }
        payNewPayees(passed.stream()
                .filter(line -> routes.isProxy(line.payee()) && OtherBanks.lacksAccount(results.get(id(line))))
                .toList());
        for (int i = 0; i < unpaid.size(); i++) {
            String id = id(unpaid.get(i));
            results.put(id, TaskResults.with(results.get(id), findings.get(i)));
        }
    }

    /** Pays each line in a transaction of its own, and stops at an unknown outcome. */
    private void deposit(List<Wire.PayoutLine> unpaid) {
        for (Wire.PayoutLine line : unpaid) {
            TaskResult result;
            try {
                result = task.perform((now, start) -> deposits.get(id(line)), false);
            } catch (RuntimeException e) {
                // Other lines may be paid, so the caller needs a result.
                result = TaskResults.unknown(Optional.empty(), Optional.empty(), e.toString());
            }
            boolean isConflict = result.outcome() == TaskOutcome.KEY_CONFLICT;
            results.put(id(line), isConflict
                    ? TaskResults.ofSealedLine(TaskResults.lineConflict(result.transaction(), result.differs()))
                    : result);
            if (result.outcome() == TaskOutcome.UNKNOWN) {
                finish(unpaid, TaskResults.unknown(
                        Optional.empty(), Optional.empty(), "not sent after an earlier line's unknown outcome"));
                return;
            }
        }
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
                    .forEach(payee -> task.otherBanks().confirm(refused.getFirst().payer(), payee, Optional.empty()));
            pay(refused);
            compareRepeated();
        } catch (RuntimeException e) {
            // Other lines may be paid, so the caller needs a result.
            finish(refused, TaskResults.refused(Optional.empty(), Optional.empty(), "no_account",
                    "the first payment to this payee was not made: " + e.getMessage()));
        }
    }

    private void pay(List<Wire.PayoutLine> unpaid) {
        byte[] random = new byte[16];
        RANDOM.nextBytes(random);
        Bytes salt = Bytes.of(random);
        PayoutTree tree = new PayoutTree(unpaid, salt);
        Wire.PayoutLine first = unpaid.getFirst();
        Amount total = unpaid.stream().map(Wire.PayoutLine::amount).reduce(Amount.ZERO, Amount::plus);
        Outcome opened = task.submit((now, start) -> List.of(new Wire.Instruction.Payout(
                new Wire.PayoutInstruction.Open(new Wire.PayoutHeader(
                        first.payer(), first.order().run(), tree.root(), salt, unpaid.size(),
                        List.of(new Pair<>(first.asset(), total)), start, now.plus(LIFETIME),
                        Wire.PayoutMode.LINE_BY_LINE)))));
        if (!(opened instanceof Outcome.Applied)) {
            finish(unpaid, TaskResults.plain(opened));
            return;
        }
        var payout = new Wire.PayoutId(first.payer(), new Wire.PaymentId(opened.id(), 0));
        try {
            for (int i = 0; i < tree.chunks().size(); i++) {
                List<Wire.PayoutLine> chunk = tree.chunks().get(i);
                Outcome outcome = submit(new Wire.PayoutChunk(payout, tree.path(i), Wire.PayoutStep.PAY), chunk);
                if (!(outcome instanceof Outcome.Applied applied)) {
                    finish(unpaid, TaskResults.plain(outcome));
                    return;
                }
                take(chunk, applied);
            }
        } catch (RuntimeException e) {
            // Earlier chunks may be paid, so the caller needs a result.
            finish(unpaid, TaskResults.unknown(Optional.empty(), Optional.empty(), e.toString()));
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

    /** Gives a result to those of some lines that have none. */
    private void finish(List<Wire.PayoutLine> some, TaskResult result) {
        some.forEach(line -> results.putIfAbsent(id(line), result));
    }

    private static Wire.Transfer transfer(Wire.PayoutLine line) {
        return new Wire.Transfer(line.payer(), line.payee(), line.asset(), new Wire.TransferAmount.Exact(line.amount()),
                Optional.of(line.order()), line.endToEndId(), line.remittance(), Optional.empty());
    }

    private static String id(Wire.PayoutLine line) {
        return line.order().id();
    }
}
