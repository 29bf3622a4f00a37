package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.syndic.task.TaskResult;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Asks a node which lines of a payout were paid before, and whether with the same details. */
final class OrderChecks {
    private static final int KEYS_PER_REQUEST = 250;

    record Check(String status, List<String> differs, Optional<Digest> transaction) { }

    private OrderChecks() { }

    /** Returns the results of the lines that are not new, by id. A node without the route reports none. */
    static Map<String, TaskResult> check(Transport transport, List<Wire.PayoutLine> lines) {
        Map<String, TaskResult> results = new HashMap<>();
        for (int start = 0; start < lines.size(); start += KEYS_PER_REQUEST) {
            List<Wire.PayoutLine> batch = lines.subList(start, Math.min(lines.size(), start + KEYS_PER_REQUEST));
            Optional<Map<String, TaskResult>> found = transport.find(request(batch), json -> results(batch, json));
            if (found.isEmpty()) {
                break;
            }
            results.putAll(found.get());
        }
        return results;
    }

    static TaskResult pending(Optional<Digest> transaction) {
        return TaskResults.unknown(transaction, Optional.of("order_pending"), "an earlier payment of it is pending");
    }

    private static Request request(List<Wire.PayoutLine> lines) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        for (Wire.PayoutLine line : lines) {
            ObjectNode details = body.withArray("keys").addObject()
                    .put("kind", "order").put("owner", line.payer().toString())
                    .put("run", line.order().run()).put("id", line.order().id())
                    .putObject("details").put("counterparty", line.payee().toString())
                    .put("asset", line.asset().toString()).put("amount", line.amount().toString());
            line.remittance().ifPresent(text -> details.put("remittance", text));
            line.endToEndId().ifPresent(text -> details.put("end_to_end_id", text));
        }
        return Request.post("/v1/payment-checks/keys", body);
    }

    private static Map<String, TaskResult> results(List<Wire.PayoutLine> lines, JsonNode json) {
        List<Check> checks = Json.list(json, "checks", Check.class);
        if (checks.size() != lines.size()) {
            throw new NoResponseException("the response does not have one check for each line");
        }
        Map<String, TaskResult> results = new HashMap<>();
        for (int i = 0; i < checks.size(); i++) {
            Check check = checks.get(i);
            if (!"new".equals(check.status())) {
                results.put(lines.get(i).order().id(), switch (check.status()) {
                    case "same" -> TaskResults.alreadyDone(check.transaction(), true);
                    case "details-unknown" -> TaskResults.alreadyDone(check.transaction(), false);
                    case "different" -> TaskResults.lineConflict(check.transaction(), check.differs());
                    case "pending" -> pending(check.transaction());
                    default -> throw new NoResponseException("a check has the unknown status " + check.status());
                });
            }
        }
        return results;
    }
}
