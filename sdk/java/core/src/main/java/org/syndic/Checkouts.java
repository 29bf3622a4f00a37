package org.syndic;

import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.syndic.task.RequestOutcome;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskResult;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Reads the link and the outcome of a request. */
final class Checkouts {
    private static final Pattern ID = Pattern.compile("([0-9a-f]{64}):(0|[1-9][0-9]{0,2})");
    private static final String ENDED =
            "an earlier call made this link, which has expired or was cancelled: name an `order` to get a new one";

    record Checkout(
            String request, RequestOutcome.Status status, String kind, AccountId to, AssetCode asset, int decimals,
            Optional<Amount> amount, Optional<String> reference, Instant until, Optional<String> link,
            Optional<AccountId> payer, Optional<String> payment) { }

    private Checkouts() { }

    static Wire.PaymentId id(String request) {
        Matcher id = ID.matcher(Arguments.required("request", request));
        if (!id.matches()) {
            throw new IllegalArgumentException("request must be TRANSACTION:INDEX, but is " + request);
        }
        return new Wire.PaymentId(Digest.parse(id.group(1)), Integer.parseInt(id.group(2)));
    }

    static RequestOutcome outcome(Transport transport, String request) {
        id(request);
        Checkout found = read(transport, request);
        return new RequestOutcome(request, found.status(), found.kind(), found.to(), found.asset(),
                found.amount().map(units -> units.toDecimal(found.decimals())), found.reference(), found.until(),
                found.payer(), found.payment());
    }

    static String link(Transport transport, Checkout checkout) {
        return checkout.link().orElse(transport.currentUrl() + "/checkout#pay=" + checkout.request());
    }

    static RequestResult withLink(Transport transport, TaskResult result) {
        if (!result.isDone()) {
            return new RequestResult(result, Optional.empty(), Optional.empty());
        }
        try {
            Checkout found = read(transport, result.transaction().orElseThrow().toString());
            boolean hasEnded = found.status() == RequestOutcome.Status.EXPIRED
                    || found.status() == RequestOutcome.Status.CANCELLED;
            return new RequestResult(hasEnded ? TaskResults.withMessage(result, ENDED) : result,
                    Optional.of(found.request()), Optional.of(link(transport, found)), Optional.of(found.status()));
        } catch (RuntimeException e) {
            boolean isAbsent = e instanceof ProblemException failed && failed.problem().status() == 404;
            TaskResult unread = TaskResults.unknown(result.transaction(), Optional.empty(),
                    "the request exists, but its link cannot be read: " + e.getMessage()
                            + (isAbsent ? "; a node of release 0.3.0 or older has no checkout" : ""));
            return new RequestResult(unread, Optional.empty(), Optional.empty());
        }
    }

    /** The id is that of the request, or of the transaction that made it. */
    private static Checkout read(Transport transport, String id) {
        return transport.read(Request.get("/v1/checkouts/" + id), json -> {
            if (!(json.path("request").asText() + ":").startsWith(id + ":")) {
                throw new NoResponseException("the response is about another request");
            }
            return Json.convert(json, Checkout.class);
        });
    }
}
