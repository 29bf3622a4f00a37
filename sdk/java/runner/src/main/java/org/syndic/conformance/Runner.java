package org.syndic.conformance;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.syndic.BookingQuery;
import org.syndic.Client;
import org.syndic.EventQuery;
import org.syndic.EventStream;
import org.syndic.Instructions;
import org.syndic.KeyFile;
import org.syndic.KeyOutsideWindowException;
import org.syndic.Outcome;
import org.syndic.ProblemException;
import org.syndic.Signer;
import org.syndic.SyndicException;
import org.syndic.Transactions;
import org.syndic.api.Balance;
import org.syndic.api.Booking;
import org.syndic.api.Event;
import org.syndic.api.Refusal;
import org.syndic.proof.Proofs;
import org.syndic.proof.Proven;
import org.syndic.proof.Validators;
import org.syndic.wire.Amount;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Performs the steps of the conformance scenario (sdk/conformance/README.md), and prints what it observes. */
public final class Runner {
    private Runner() { }

    public static void main(String[] args) throws IOException {
        for (JsonNode step : new ObjectMapper().readTree(Path.of(args[0]).toFile()).required("steps")) {
            ObjectNode observation = JsonNodeFactory.instance.objectNode();
            try {
                perform(new Step(step), observation);
            } catch (SyndicException | IOException e) {
                observation.removeAll().put("error", e.getMessage());
                if (e instanceof ProblemException failure) {
                    observation.put("status", failure.problem().status()).put("code", failure.problem().code());
                } else if (e instanceof KeyOutsideWindowException outside) {
                    observation.put("code", outside.code());
                }
            }
            byte[] line = (observation.set("name", step.get("name")) + "\n").getBytes(StandardCharsets.UTF_8);
            System.out.write(line);
            System.out.flush();
        }
    }

    private static void perform(Step step, ObjectNode out) throws IOException {
        switch (step.text("op")) {
            case "submit" -> submit(step, out);
            case "batch" -> batch(step, out);
            case "task" -> new TaskStep(step).perform(out);
            case "balance" -> {
                Balance balance = step.client("client").balance(step.account("account"), step.asset());
                out.put("available", balance.available().toString()).put("held", balance.held().toString());
            }
            case "bookings" -> bookings(step, out.putArray("bookings"));
            case "events" -> events(step, out.putArray("events"));
            case "prove" -> prove(step, out);
            case "verify" -> describe(Proofs.verify(step.path("proof"), trusted(step)), out);
            case "seata" -> new SeataScenario(step).run().forEach(out.putArray("passed")::add);
            default -> throw new IllegalArgumentException("unknown op " + step.text("op"));
        }
    }

    private static void submit(Step step, ObjectNode out) throws IOException {
        List<Wire.Instruction> instructions = new ArrayList<>();
        if (step.has("idempotency_key")) {
            Step key = step.child("idempotency_key");
            instructions.add(Instructions.idempotencyKey(key.account("by"), key.text("key")));
        }
        step.children("instructions").forEach(each -> instructions.add(instruction(each)));
        Client client = step.client("client");
        Signer signer = KeyFile.read(step.path("key_file"));
        Wire.SignedTransaction signed = sign(client, step, instructions, signer);
        ArrayNode outcomes = out.put("transaction", Transactions.id(signed.content()).toString()).putArray("outcomes");
        for (Step submission : step.children("submissions")) {
            Client target = submission.client("client");
            Duration timeout = Duration.ofMillis(submission.number("timeout_ms"));
            Outcome outcome = outcomes.isEmpty() ? target.submit(signed, timeout) : target.resubmit(signed, timeout);
            describe(outcome, outcomes.addObject());
        }
    }

    private static void batch(Step step, ObjectNode out) throws IOException {
        Client client = step.client("client");
        Signer signer = KeyFile.read(step.path("key_file"));
        List<Wire.SignedTransaction> transactions = step.children("instructions").stream()
                .map(each -> sign(client, each, List.of(instruction(each)), signer)).toList();
        out.put("transaction", Transactions.id(transactions.getFirst().content()).toString());
        ArrayNode outcomes = out.putArray("outcomes");
        client.submitAll(transactions, Duration.ofMillis(step.number("timeout_ms")))
                .forEach(outcome -> describe(outcome, outcomes.addObject()));
    }

    private static Wire.SignedTransaction sign(
            Client client, Step fields, List<Wire.Instruction> instructions, Signer signer) {
        return fields.has("valid_until")
                ? Transactions.sign(client.chain(), fields.time("valid_until"), instructions, List.of(signer))
                : client.sign(instructions, signer);
    }

    private static Wire.Instruction instruction(Step fields) {
        Amount amount = Amount.parseMinorUnits(fields.text("amount"));
        if ("hold-reserve".equals(fields.text("kind"))) {
            var id = new Wire.HoldId(fields.account("payer"), fields.account("payee"), fields.text("reference"));
            Wire.HoldTerms terms = new Wire.HoldTerms(fields.asset(), fields.time("expires"), false, false, false, "");
            return Instructions.hold(id, new Wire.HoldAction.Reserve(amount, terms));
        }
        var transfer = Instructions.transfer(fields.account("from"), fields.account("to"), fields.asset(), amount);
        return (fields.has("remittance") ? transfer.remittance(fields.text("remittance")) : transfer).build();
    }

    private static void describe(Outcome outcome, ObjectNode out) {
        if (outcome instanceof Outcome.Applied applied) {
            out.put("state", "applied").put("height", applied.status().height().orElseThrow().toString());
        } else if (outcome.refusal().isPresent()) {
            Refusal refusal = outcome.refusal().get();
            out.put("state", "refused").put("code", refusal.code());
            if (outcome instanceof Outcome.Refused refused) {
                out.put("height", refused.status().height().orElseThrow().toString());
            }
            refusal.paymentTransaction().ifPresent(first -> out.put("first", first.toString()));
        } else if (outcome instanceof Outcome.Rejected rejected) {
            throw new ProblemException(rejected.problem());
        } else {
            out.put("state", outcome instanceof Outcome.Expired ? "expired" : "unknown");
        }
    }

    private static void bookings(Step step, ArrayNode out) throws IOException {
        BookingQuery query = BookingQuery.of(step.account("account")).pageSize(step.number("page_size"));
        for (Booking booking : step.client("client").bookings(query)) {
            out.addObject()
                    .put("transaction", booking.transaction().toString())
                    .put("direction", booking.direction().name().toLowerCase(Locale.ROOT))
                    .put("amount", booking.amount().toString())
                    .put("remittance", booking.remittance().orElse(null));
        }
    }

    private static void events(Step step, ArrayNode out) throws IOException {
        EventQuery query = EventQuery.of(step.account("account")).after(step.text("after"));
        try (EventStream events = step.client("client").events(query)) {
            while (out.size() < step.number("count")) {
                if (events.next() instanceof Event.Transaction event) {
                    out.addObject().put("cursor", event.cursor()).put("transaction", event.transaction().toString());
                }
            }
        }
    }

    private static void prove(Step step, ObjectNode out) throws IOException {
        Client client = step.client("client");
        Validators given = trusted(step);
        Validators trusted = step.has("advance") ? client.follow(given) : given;
        out.put("has_advanced", trusted.epoch() > given.epoch());
        describe(step.has("transaction")
                ? client.proveReceipt(Digest.parse(step.text("transaction")), trusted)
                : client.proveBalance(step.account("account"), step.asset(), trusted), out);
    }

    private static Validators trusted(Step step) throws IOException {
        return step.has("genesis")
                ? Validators.fromGenesis(step.path("genesis"))
                : Validators.fromCheckpoint(step.path("checkpoint"));
    }

    private static void describe(Proven proven, ObjectNode out) {
        out.put("height", Long.toString(proven.height()));
        if (proven instanceof Proven.Balance balance) {
            out.put("account", balance.account().toString()).put("asset", balance.asset().toString());
            out.put("available", balance.available().toString()).put("held", balance.held().toString());
        } else if (proven instanceof Proven.Receipt receipt) {
            out.put("transaction", receipt.transaction().toString());
            out.put("state", receipt.isApplied() ? "applied" : "refused");
        }
    }
}
