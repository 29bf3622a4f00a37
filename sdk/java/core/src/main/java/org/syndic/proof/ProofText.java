package org.syndic.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
import java.util.Set;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** Compares the readable fields of a proof file with what its bytes prove. */
final class ProofText {
    private static final Set<String> FORMATS = Set.of("syndic proof 1", "syndic proof 2");

    private ProofText() { }

    static void check(JsonNode found, Wire.Proof proof, Proven proven) {
        String format = found.path("format").asText();
        ProofException.require(FORMATS.contains(format), "the proof file has an unsupported format");
        Wire.Attestation attestation = proven.attestation();
        ObjectNode expected = JsonNodeFactory.instance.objectNode()
                .put("format", format)
                .put("chain", attestation.chain().toString())
                .put("epoch", Long.toUnsignedString(attestation.epoch()))
                .put("height", Long.toUnsignedString(attestation.height()))
                .put("block", attestation.block().toString())
                .put("state_root", attestation.stateRoot().toString())
                .put("receipts_root", attestation.receiptsRoot().toString())
                .put("proof", Documents.hex(proof));
        Validators.signers(proof.attested().signatures()).forEach(expected.putArray("attested_by")::add);
        switch (proven) {
            case Proven.Balance balance -> describe(expected, balance);
            case Proven.Receipt receipt -> {
                describe(expected, receipt);
                // Only the node software can produce the JSON of refusals and events, so these are not compared.
                if (!receipt.isApplied()) {
                    expected.set("refusal", found.path("refusal"));
                }
                if (!receipt.events().isEmpty()) {
                    expected.set("events", found.path("events"));
                }
            }
            case Proven.PayoutLine line -> describe(expected, line);
            case Proven.Entry entry -> {
                ArrayNode parts = expected.put("subject", "state").putArray("entry").add(Documents.hex(entry.key()));
                entry.value().map(Documents::hex).ifPresent(parts::add);
            }
        }
        Documents.requireEqual(found, expected);
    }

    private static void describe(ObjectNode json, Proven.Balance balance) {
        json.put("subject", "balance")
                .put("account", balance.account().toString())
                .put("asset", balance.asset().toString())
                .put("available", balance.available().toString())
                .put("held", balance.held().toString());
        balance.frozen().map(grade -> grade.name().toLowerCase(Locale.ROOT).replace('_', '-'))
                .ifPresent(grade -> json.put("frozen", grade));
    }

    private static void describe(ObjectNode json, Proven.Receipt receipt) {
        json.put("subject", "receipt")
                .put("transaction", receipt.transaction().toString())
                .put("position", Math.toIntExact(receipt.position()))
                .put("state", receipt.isApplied() ? "applied" : "refused");
        if (receipt.outcome() instanceof Wire.Outcome.Applied applied) {
            ArrayNode postings = json.putArray("postings");
            applied.postings().forEach(posting -> describe(postings.addObject(), posting));
        }
    }

    private static void describe(ObjectNode json, Wire.Posting posting) {
        json.put("instruction", posting.instruction())
                .put("asset", posting.asset().toString())
                .put("after", posting.after().toString());
        if (posting.place() instanceof Wire.Place.Account account) {
            json.put("account", account.value().toString());
        }
        switch (posting.change()) {
            case Wire.Change.Credit credit -> json.put("direction", "credit").put("amount", credit.value().toString());
            case Wire.Change.Debit debit -> json.put("direction", "debit").put("amount", debit.value().toString());
        }
    }

    private static void describe(ObjectNode json, Proven.PayoutLine proven) {
        Wire.PayoutLine line = proven.line();
        ObjectNode fields = json.put("subject", "payout-line").putObject("line")
                .put("payment", proven.payment().transaction() + ":" + proven.payment().instruction())
                .put("time", Long.toUnsignedString(Unsigned.toMillis(proven.time())))
                .put("is_paid", proven.isPaid())
                .put("payer", line.payer().toString())
                .put("payee", line.payee().toString())
                .put("asset", line.asset().toString())
                .put("amount", line.amount().toString())
                .put("run", line.order().run())
                .put("order", line.order().id());
        line.endToEndId().ifPresent(id -> fields.put("end_to_end_id", id));
        line.remittance().ifPresent(text -> fields.put("remittance", text));
    }
}
