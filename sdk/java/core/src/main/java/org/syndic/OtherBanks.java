package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigInteger;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.syndic.api.Finding;
import org.syndic.task.PayeeCheck;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Payments to accounts on other ledgers. Such a payment is done only once it is settled. */
record OtherBanks(Transport transport) {
    private static final int PAYMENTS_PER_REQUEST = 1000;
    private static final Duration WAIT_MAX = Duration.ofSeconds(5);
    private static final String UNIDENTIFIED = "the node does not name the transaction that paid";

    record Outbound(
            String payment, AccountId payee, String state, Optional<String> reasonCode, List<Finding> findings) { }

    record Order(String id, Optional<Digest> transaction, Optional<Integer> instruction) { }

    record Payee(long height, Optional<String> result, Optional<String> reasonCode) { }

    /** A payment to a proxy or settlement account, with the result that this ledger gave it. */
    private record Debit(AccountId payee, TaskResult result) { }

    static boolean lacksAccount(TaskResult result) {
        return result.outcome() == TaskOutcome.REFUSED && result.code().equals(Optional.of("no_account"));
    }

    /** Returns the payees that are paid through a gateway. It caches nothing, because banks can be added. */
    Set<AccountId> proxies(Collection<AccountId> payees) {
        return transport.find(Request.get("/v1/gateway"),
                json -> payees.stream().filter(payee -> lists(json, payee)).collect(Collectors.toSet()))
                .orElse(Set.of());
    }

    boolean isProxy(AccountId payee) {
        return !proxies(List.of(payee)).isEmpty();
    }

    /**
     * For a node that gives no findings: adds advice to a refusal if only a deposit could reach the payee. It is empty
     * if the node cannot tell.
     */
    Optional<TaskResult> explained(TaskResult result, AccountId payee) {
        if (!lacksAccount(result)) {
            return Optional.of(result);
        }
        TaskResult advised = TaskResults.refused(result.transaction(), result.height(), "no_account",
                payee + " is not on the shared ledger, and this SDK cannot pay into its bank's own books: "
                        + "check the number, and use `syndic transfer` or `syndic pay-file`");
        try {
            return transport.find(Request.get("/v1/locations/" + payee),
                    json -> json.path("is_in_books").asBoolean() ? advised : result);
        } catch (SyndicException e) {
            return Optional.empty();
        }
    }

    /** Opens a proxy account, and with a name waits for the answer of the payee's bank. */
    PayeeCheck confirm(AccountId payer, AccountId payee, Optional<String> name) {
        Deadline deadline = new Deadline(transport.timer().left());
        for (Backoff backoff = new Backoff(200, 200);; backoff.pause(deadline)) {
            ObjectNode body = waiting(deadline).put("payer", payer.toString()).put("payee", payee.toString());
            name.ifPresent(text -> body.put("name", text));
            try {
                Payee found = transport.read(Request.post("/v1/payees", body),
                        json -> Json.convert(Json.about(json, Map.of("payee", payee)), Payee.class));
                transport.requireHeight(found.height());
                if (name.isEmpty() || found.result().isPresent() || deadline.hasPassed()) {
                    return new PayeeCheck(found.result(), found.reasonCode());
                }
            } catch (SyndicException e) {
                boolean isOverLimit =
                        name.isPresent() && e instanceof ProblemException failed && failed.problem().status() == 429;
                if (isOverLimit || !isTemporary(e) || deadline.hasPassed()) {
                    throw e;
                }
            }
        }
    }

    /** Returns the result of a task whose instruction with this index paid a proxy or settlement account. */
    TaskResult delivered(TaskResult result, int instruction, AccountId payee) {
        if (!result.isDone()) {
            return result;
        }
        if (result.transaction().isEmpty()) {
            return TaskResults.pending(result, UNIDENTIFIED);
        }
        int place = result.outcome() == TaskOutcome.ALREADY_DONE
                ? EarlierPayments.place(transport, result.transaction().get(), payee).orElse(instruction)
                : instruction;
        return awaitOne(paymentId(result.transaction().get(), place), payee, result);
    }

    /** Returns the result of a task that found an earlier payment, {@code TRANSACTION:INSTRUCTION}, to a proxy. */
    TaskResult deliveredEarlier(TaskResult result, Optional<String> payment, AccountId payee) {
        if (!result.isDone()) {
            return result;
        }
        return payment.map(id -> awaitOne(id + ".0", payee, result))
                .orElseGet(() -> TaskResults.pending(result, UNIDENTIFIED));
    }

    private TaskResult awaitOne(String payment, AccountId payee, TaskResult result) {
        return await(Map.of(payment, new Debit(payee, result))).get(payment);
    }

    /** Completes the results, by line id, of those of some lines to other ledgers that were paid. */
    void deliverLines(List<Wire.PayoutLine> lines, Map<String, TaskResult> results) {
        List<Wire.PayoutLine> paid = lines.stream().filter(line -> results.get(line.order().id()).isDone()).toList();
        Map<String, String> payments = new HashMap<>();
        String reason = UNIDENTIFIED;
        try {
            parts(paid).forEach(part -> identify(part, payments));
        } catch (RuntimeException e) {
            reason = "its state cannot be read: " + e.getMessage();
        }
        Map<String, Debit> debits = new HashMap<>();
        for (Wire.PayoutLine line : paid) {
            String id = line.order().id();
            if (payments.containsKey(id)) {
                debits.put(payments.get(id), new Debit(line.payee(), results.get(id)));
            }
        }
        Map<String, TaskResult> ended = await(debits);
        for (Wire.PayoutLine line : paid) {
            String id = line.order().id();
            results.put(id, payments.containsKey(id)
                    ? ended.get(payments.get(id))
                    : TaskResults.pending(results.get(id), reason));
        }
    }

    private void identify(List<Wire.PayoutLine> lines, Map<String, String> payments) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        lines.forEach(line -> body.withArray("orders").addObject()
                .put("payer", line.payer().toString()).put("run", line.order().run()).put("id", line.order().id()));
        Request request = Request.post("/v1/orders/query", body);
        for (Order order : transport.read(request, json -> Json.list(json, "orders", Order.class))) {
            if (order.transaction().isPresent() && order.instruction().isPresent()) {
                payments.put(order.id(), paymentId(order.transaction().get(), order.instruction().get()));
            }
        }
    }

    /** Waits until all have ended or the timeout passes, which in a payout each end restarts. It does not throw. */
    private Map<String, TaskResult> await(Map<String, Debit> debits) {
        Map<String, TaskResult> ended = new HashMap<>();
        String reason = "the payee's bank has not answered yet";
        Deadline deadline = new Deadline(transport.timer().left());
        try {
            for (List<String> part : parts(debits.keySet().stream().sorted().toList())) {
                List<String> pending = new ArrayList<>(part);
                while (!pending.isEmpty()) {
                    query(pending, deadline).forEach(answer -> take(answer, debits.get(answer.payment()), ended));
                    if (pending.removeIf(ended::containsKey)) {
                        deadline = new Deadline(transport.timer().left());
                    } else if (deadline.hasPassed()) {
                        break;
                    } else {
                        new Backoff(200, 200).pause(deadline);
                    }
                }
            }
        } catch (RuntimeException e) {
            // An exception would tell the caller that nothing was paid.
            reason = "its state cannot be read: " + e.getMessage();
        }
        for (Map.Entry<String, Debit> debit : debits.entrySet()) {
            ended.putIfAbsent(debit.getKey(), TaskResults.pending(debit.getValue().result(), reason));
        }
        return ended;
    }

    private static void take(Outbound answer, Debit debit, Map<String, TaskResult> ended) {
        if (debit == null || !debit.payee().equals(answer.payee())) {
            return;
        }
        if ("settled".equals(answer.state())) {
            ended.putIfAbsent(answer.payment(), debit.result());
        } else if ("returned".equals(answer.state())) {
            String code = answer.reasonCode().orElse("MS03");
            ended.putIfAbsent(answer.payment(), TaskResults.returned(debit.result(), code, answer.findings()));
        }
    }

    /** Returns nothing after a failure that may pass before the deadline. */
    private List<Outbound> query(List<String> payments, Deadline deadline) {
        ObjectNode body = waiting(deadline);
        payments.forEach(payment -> body.withArray("payments").add(payment));
        try {
            return transport.read(
                    Request.post("/v1/outbound/query", body), json -> Json.list(json, "payments", Outbound.class));
        } catch (SyndicException e) {
            if (!isTemporary(e) || deadline.hasPassed()) {
                throw e;
            }
            return List.of();
        }
    }

    /** Begins a request whose wait ends within the transport's timeout. */
    private ObjectNode waiting(Deadline deadline) {
        Duration wait = deadline.left(Deadline.min(WAIT_MAX, transport.timeout().dividedBy(2)));
        return JsonNodeFactory.instance.objectNode().put("wait", wait.toMillis());
    }

    private static boolean isTemporary(SyndicException error) {
        return error instanceof ProblemException failed
                ? Transport.isTemporary(failed.problem())
                : error instanceof NoResponseException || error instanceof UnreachableException;
    }

    /** Returns whether an account is at another bank, or is one of the bank's own accounts on the shared ledger. */
    private static boolean lists(JsonNode gateway, AccountId account) {
        String bank = account.institution().code();
        for (JsonNode range : gateway.path("shared_numbers")) {
            String[] ends = range.asText().split("-");
            if (bank.equals(gateway.path("bank").asText())
                    && account.number().compareTo(new BigInteger(ends[0])) >= 0
                    && account.number().compareTo(new BigInteger(ends[ends.length - 1])) <= 0) {
                return true;
            }
        }
        return banks(gateway).contains(bank);
    }

    private static List<String> banks(JsonNode json) {
        if (!json.path("other_banks").isArray()) {
            throw new NoResponseException("the response has no list of other_banks");
        }
        List<String> codes = new ArrayList<>();
        json.get("other_banks").forEach(code -> codes.add(code.asText()));
        return codes;
    }

    private static String paymentId(Digest transaction, int instruction) {
        return transaction + ":" + instruction + ".0";
    }

    private static <T> List<List<T>> parts(List<T> items) {
        List<List<T>> parts = new ArrayList<>();
        for (int start = 0; start < items.size(); start += PAYMENTS_PER_REQUEST) {
            parts.add(items.subList(start, Math.min(items.size(), start + PAYMENTS_PER_REQUEST)));
        }
        return parts;
    }
}
