package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.syndic.api.Finding;
import org.syndic.api.Review;

/** Asks a node to apply the banking rules to what is about to be signed. */
record Reviews(Transport transport) {
    static final String PATH = "/v1/reviews";
    private static final int PAYMENTS_PER_REQUEST = 1000;

    /** Returns nothing if the node lacks the route. */
    Optional<Review> review(ReviewRequest request) {
        List<Finding> findings = new ArrayList<>();
        boolean isComplete = true;
        for (int start = 0; start == 0 || start < request.paymentCount(); start += PAYMENTS_PER_REQUEST) {
            int offset = start;
            int end = Math.min(request.paymentCount(), start + PAYMENTS_PER_REQUEST);
            Optional<Review> part = transport.ifServed(
                    Request.post(PATH, request.body(start, end)), json -> read(json, end - offset));
            if (part.isEmpty()) {
                return part;
            }
            part.get().findings().forEach(
                    finding -> findings.add(about(finding, finding.payment().map(index -> index + offset))));
            isComplete &= part.get().isComplete();
        }
        return Optional.of(new Review(List.copyOf(findings), isComplete));
    }

    /** Returns the findings for a task; none from an older node. */
    List<Finding> findings(ReviewRequest request) {
        return awaitSearchIndex(() -> review(request)).map(Review::findings).orElse(List.of());
    }

    /** Repeats a read while the node builds its search index. */
    <T> T awaitSearchIndex(Supplier<T> read) {
        Deadline deadline = new Deadline(transport.timer().left());
        for (Backoff backoff = new Backoff(100, 100);; backoff.pause(deadline)) {
            try {
                return read.get();
            } catch (ProblemException e) {
                if (!e.awaitsSearchIndex() || deadline.hasPassed()) {
                    throw e;
                }
            }
        }
    }

    /** Returns the findings about each payment of a request that has no instructions. */
    List<List<Finding>> findingsByPayment(ReviewRequest request) {
        List<List<Finding>> byPayment = new ArrayList<>();
        while (byPayment.size() < request.paymentCount()) {
            byPayment.add(new ArrayList<>());
        }
        for (Finding finding : findings(request)) {
            int index = finding.payment().orElseThrow(() -> new NoResponseException("a finding is about no payment"));
            byPayment.get(index).add(about(finding, Optional.empty()));
        }
        return byPayment;
    }

    private static Review read(JsonNode json, int paymentCount) {
        // A missing list must not pass for a review that found nothing.
        for (Finding finding : Json.list(json, "findings", Finding.class)) {
            if (finding.payment().filter(index -> index < 0 || index >= paymentCount).isPresent()) {
                throw new NoResponseException("a finding is about a payment that the request does not have");
            }
        }
        return Json.convert(json, Review.class);
    }

    private static Finding about(Finding finding, Optional<Integer> payment) {
        return new Finding(finding.code(), finding.severity(), finding.instruction(), payment, finding.values(),
                finding.message(), finding.advice(), finding.override(), finding.refusal());
    }
}
