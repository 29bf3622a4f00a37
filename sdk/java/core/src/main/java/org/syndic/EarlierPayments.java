package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.syndic.api.PaymentCheck;
import org.syndic.api.Posting;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Finds earlier payments that the order key of a collection or a line does not reveal. */
final class EarlierPayments {
    private static final int PAYMENTS_PER_REQUEST = 250;

    record PaymentRecord(
            String id, Optional<AccountId> originator, Optional<AccountId> beneficiary, AssetCode asset, Amount amount,
            Optional<String> order, Optional<String> endToEndId) { }

    record PaidLine(
            String run, String id, String payment, AccountId counterparty, AssetCode asset, Amount amount,
            Optional<String> endToEndId) {
        List<?> identity() {
            return List.of(counterparty, asset, amount, endToEndId);
        }
    }

    record Tracked(String id, Amount amount, Optional<Amount> returned) { }

    private EarlierPayments() { }

    static List<PaymentCheck> check(
            Transport transport, List<? extends Map<String, ?>> payments, Map<String, ?> options) {
        Map<String, Object> body = new HashMap<>(options);
        body.put("payments", payments);
        return transport.read(Request.post("/v1/payment-checks", Json.of(body)), json -> {
            if (json.path("checks").size() != payments.size()) {
                throw new NoResponseException("the response does not have one check for each payment");
            }
            return Json.list(json, "checks", PaymentCheck.class);
        });
    }

    /** Returns the instruction of an earlier transaction that paid the payee. Its key may stand elsewhere. */
    static Optional<Integer> place(Transport transport, Digest id, AccountId payee) {
        try {
            return Json.list(transaction(transport, id), "postings", Posting.class).stream()
                    .filter(each -> each.account().equals(Optional.of(payee))).map(Posting::instruction).findFirst();
        } catch (RuntimeException e) {
            return Optional.empty();
        }
    }

    /** Returns the order key of a command that has collected under the task's idempotency key, or else its own. */
    static Wire.Order collectionOrder(Task task, AccountId creditor) {
        Transport transport = task.context().transport();
        Map<String, ?> key = Map.of(
                "kind", "idempotency-key", "owner", creditor.toString(), "id", task.key(), "instructions", List.of());
        Request request = Request.post("/v1/payment-checks/keys", Json.of(Map.of("keys", List.of(key))));
        List<OrderChecks.Check> checks =
                ifOffered(() -> transport.read(request, json -> Json.list(json, "checks", OrderChecks.Check.class)));
        Optional<Digest> first = checks.stream().findFirst().flatMap(OrderChecks.Check::transaction);
        if (first.isPresent()) {
            JsonNode content = transaction(transport, first.get()).path("content");
            JsonNode instructions = content.path(Stream
                    .of("instructions_v7", "instructions_v6", "instructions_v5", "all_instructions")
                    .filter(content::hasNonNull).findFirst().orElse("instructions"));
            if (instructions.isEmpty()) {
                throw new IllegalArgumentException(
                        "this node lacks transaction " + first.get() + ", which used the key; call an archive node");
            }
            for (JsonNode each : instructions) {
                if ("mandate-collect".equals(each.path("kind").asText())) {
                    return new Wire.Order(each.path("run").asText(), each.path("order").asText());
                }
            }
        }
        return new Wire.Order("tasks", task.shortKey());
    }

    /** Returns, by id, the results of the lines that a person has cancelled, or has recorded to be other payments. */
    static Map<String, TaskResult> decided(Client client, List<Wire.PayoutLine> all, Map<String, TaskResult> known) {
        List<Wire.PayoutLine> unpaid = all.stream()
                .filter(line -> !known.containsKey(line.order().id())
                        || known.get(line.order().id()).outcome() == TaskOutcome.KEY_CONFLICT)
                .toList();
        Map<String, TaskResult> results = new HashMap<>();
        for (List<Wire.PayoutLine> batch : batches(unpaid)) {
            List<Map<String, String>> payments = batch.stream().map(EarlierPayments::intended).toList();
            List<PaymentCheck> checks = ifOffered(() -> client.checkPayments(payments, Map.of("recorded_only", true)));
            for (int i = 0; i < checks.size(); i++) {
                boolean counts = !known.containsKey(batch.get(i).order().id())
                        || checks.get(i).reason().equals(Optional.of("decision"));
                // A task has no person to ask about a resemblance.
                if (counts && !Set.of("new", "resembles").contains(checks.get(i).status())) {
                    results.put(batch.get(i).order().id(), result(checks.get(i)));
                }
            }
        }
        return results;
    }

    /**
     * Returns, by id, a conflict for each line that repeats a paid, unreturned one which the list no longer has. Of the
     * lines whose ids are in {@code sealed}, the ledger knows only the payee's bank.
     */
    static Map<String, TaskResult> renamed(
            Transport transport, List<Wire.PayoutLine> unpaid, List<Wire.PayoutLine> all, Set<String> sealed) {
        Map<List<?>, List<Wire.PayoutLine>> wanted = unpaid.stream().filter(line -> line.endToEndId().isPresent())
                .collect(Collectors.groupingBy(
                        line -> List.of(line.payee(), line.asset(), line.amount(), line.endToEndId())));
        if (wanted.isEmpty()) {
            return Map.of();
        }
        Set<String> listed = all.stream().map(line -> line.order().id()).collect(Collectors.toSet());
        Map<String, PaidLine> twins = new HashMap<>();
        paidLines(transport, all.getFirst().payer(), all.getFirst().order().run()).stream()
                .filter(paid -> wanted.containsKey(paid.identity()) && !listed.contains(paid.id()))
                .forEach(paid -> twins.put(paid.payment(), paid));
        for (List<String> batch : batches(List.copyOf(twins.keySet()))) {
            var request =
                    Request.post("/v1/payment-statuses", Json.of(Map.of("payments", batch, "only_returned", true)));
            transport.read(request, json -> Json.list(json, "payments", Tracked.class)).stream()
                    .filter(each -> each.returned().equals(Optional.of(each.amount())))
                    .forEach(each -> twins.remove(each.id().split("\\.")[0]));
        }
        Map<String, TaskResult> results = new HashMap<>();
        for (PaidLine twin : twins.values()) {
            wanted.get(twin.identity()).stream().map(line -> line.order().id())
                    .forEach(id -> results.put(id, conflictWith(twin, sealed.contains(id))));
        }
        return results;
    }

    private static TaskResult conflictWith(PaidLine twin, boolean isSealed) {
        String paid = isSealed
                ? "this amount and end-to-end id under this key to a customer of the same bank, who may be this payee"
                : "this payee, amount and end-to-end id under this key";
        String message = "line " + twin.id() + " paid " + paid
                + ": restore that id, or give a further payment its own end-to-end id";
        return new TaskResult(TaskOutcome.KEY_CONFLICT, Optional.of(transactionOf(twin.payment())), Optional.empty(),
                Optional.of("order_repeated"), message, true, List.of("id"));
    }

    private static List<PaidLine> paidLines(Transport transport, AccountId payer, String run) {
        Map<String, ?> query = Map.of("account", payer, "run", run);
        var hasOldKeys = new AtomicBoolean();
        var orders = new Pages<>(transport, Request.get("/v1/payment-checks/run").with(query), "orders", PaidLine.class,
                page -> hasOldKeys.compareAndSet(false, !page.path("accounts_with_old_keys").isEmpty()));
        List<PaidLine> paid = new ArrayList<>(ifOffered(() -> orders.findAll(each -> each.run().equals(run))));
        if (!hasOldKeys.get()) {
            return paid;
        }
        // Only the history describes keys that are older than protocol 4.
        var records = new Pages<>(
                transport, Request.get("/v1/payments").with(query), "payments", PaymentRecord.class, page -> { });
        for (Page<PaymentRecord> page = records.first();; page = records.after(page.next().get())) {
            page.items().stream().filter(each -> each.originator().equals(Optional.of(payer)))
                    .forEach(each -> paid.add(new PaidLine(run, each.order().orElse(""), each.id().split("\\.")[0],
                            each.beneficiary().orElseThrow(), each.asset(), each.amount(), each.endToEndId())));
            if (page.next().isEmpty()) {
                return paid;
            }
        }
    }

    private static Map<String, String> intended(Wire.PayoutLine line) {
        Map<String, String> fields = new HashMap<>(Map.of(
                "payer", line.payer().toString(), "payee", line.payee().toString(), "asset", line.asset().toString(),
                "amount", line.amount().toString(), "run", line.order().run(), "order", line.order().id()));
        line.remittance().ifPresent(text -> fields.put("remittance", text));
        line.endToEndId().ifPresent(text -> fields.put("end_to_end_id", text));
        return fields;
    }

    private static TaskResult result(PaymentCheck check) {
        var first = check.payment().flatMap(PaymentCheck.Existing::payment).map(EarlierPayments::transactionOf);
        return switch (check.status()) {
            case "paid" -> TaskResults.alreadyDone(first, true);
            case "pending" -> OrderChecks.pending(first);
            case "cancelled" -> TaskResults.refused(Optional.empty(), Optional.empty(), "cancelled",
                    "a person cancelled or replaced this payment: ask that person before you pay it");
            default -> TaskResults.lineConflict(first, check.differs());
        };
    }

    static Digest transactionOf(String payment) {
        return Digest.parse(payment.split(":")[0]);
    }

    private static JsonNode transaction(Transport transport, Digest id) {
        return transport.read(Request.get("/v1/transactions/" + id), json -> Json.about(json, Map.of("id", id)));
    }

    /** Skips a route that an older node lacks, or that the node does not offer to this caller. */
    static <T> List<T> ifOffered(Supplier<List<T>> read) {
        try {
            return read.get();
        } catch (ProblemException e) {
            if (!Set.of(401, 403, 404, 405).contains(e.problem().status())) {
                throw e;
            }
            return List.of();
        }
    }

    private static <T> List<List<T>> batches(List<T> all) {
        List<List<T>> batches = new ArrayList<>();
        for (int start = 0; start < all.size(); start += PAYMENTS_PER_REQUEST) {
            batches.add(all.subList(start, Math.min(all.size(), start + PAYMENTS_PER_REQUEST)));
        }
        return batches;
    }
}
