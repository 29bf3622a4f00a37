package org.syndic.conformance;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Locale;
import org.syndic.Client;
import org.syndic.ReviewRequest;
import org.syndic.api.Finding;
import org.syndic.api.PayeeLocation;
import org.syndic.api.Review;
import org.syndic.wire.Wire;

/** Performs the tasks {@code review} and {@code locate_payees}. */
record ReviewStep(Client client, Step args) {
    void review(ObjectNode out) {
        var request = new ReviewRequest();
        if (args.has("payments")) {
            args.children("payments")
                    .forEach(each -> request.payment(each.account("payer"), each.account("payee"), each.asset()));
        }
        if (args.has("close")) {
            request.instructions(List.of(new Wire.Instruction.AccountClose(args.account("close"))));
        }
        if (args.has("overrides")) {
            request.overrides(args.texts("overrides").toArray(String[]::new));
        }
        Review review = client.review(request).orElseThrow();
        describe(review.findings(), out.put("stops", review.stops()));
    }

    void locatePayees(ObjectNode out) {
        ArrayNode routes = out.putArray("routes");
        ArrayNode accounts = out.putArray("accounts");
        for (PayeeLocation location : client.locatePayees(args.asset(), args.texts("payees")).orElseThrow()) {
            routes.add(location.route().name().toLowerCase(Locale.ROOT));
            accounts.add(location.account().map(Object::toString).orElse(null));
        }
    }

    static void describe(List<Finding> findings, ObjectNode out) {
        findings.stream().map(Finding::code).forEach(out.putArray("findings")::add);
    }
}
