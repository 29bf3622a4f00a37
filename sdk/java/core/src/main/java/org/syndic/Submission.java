package org.syndic;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.syndic.api.Problem;
import org.syndic.api.Refusal;
import org.syndic.api.TransactionStatus;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** What is known about one transaction while it is being submitted. A lost response never counts as a refusal. */
final class Submission {
    private final Digest id;
    private final Digest chain;
    private final byte[] bytes;
    private final Instant validUntil;
    /** Whether the caller may have submitted the transaction before. */
    private final boolean isRepeat;
    /** Refusal codes that answer the caller's question, whatever becomes of earlier attempts. */
    private final Set<String> conclusive;
    /** Whether one of our own attempts may have queued it. */
    private boolean mayBeQueued;
    private String reason = "the timeout passed before it could be sent";
    /** The nodes that lack the blocks in which the transaction may be, and their explanations. */
    private final Map<Integer, String> lackingHistory = new LinkedHashMap<>();
    private Outcome outcome;

    Submission(Wire.SignedTransaction transaction, boolean isRepeat, Set<String> conclusive) {
        this.id = Transactions.id(transaction.content());
        this.chain = transaction.content().chain();
        this.bytes = transaction.encode();
        this.validUntil = transaction.content().validUntil();
        this.isRepeat = isRepeat;
        this.conclusive = conclusive;
    }

    Digest id() {
        return id;
    }

    Digest chain() {
        return chain;
    }

    byte[] bytes() {
        return bytes;
    }

    boolean isOpen() {
        return outcome == null;
    }

    boolean isUnsent() {
        return isOpen() && !isRepeat && !mayBeQueued;
    }

    Outcome outcome() {
        String why = lackingHistory.values().stream().findFirst().orElse(reason);
        return isOpen() ? new Outcome.Unknown(id, why) : outcome;
    }

    /** Returns the request for its status. With the expiry time, any node can tell that it has expired. */
    Request lookup(Duration wait) {
        return Request.get("/v1/transactions/" + id).with("wait", wait.toMillis()).with("valid_until", validUntil);
    }

    void onAccepted() {
        mayBeQueued = true;
        reason = "it is queued, but not yet in a block";
    }

    void onFailure(SyndicException failure) {
        mayBeQueued |= !(failure instanceof UnreachableException);
        reason = failure.getMessage();
    }

    void onStatus(TransactionStatus status) {
        if (!status.id().equals(id)) {
            throw new NoResponseException("the response is about another transaction");
        }
        outcome = switch (status.state()) {
            case APPLIED -> new Outcome.Applied(status);
            case REFUSED -> new Outcome.Refused(status);
            case EXPIRED -> new Outcome.Expired(id);
            case UNKNOWN -> null;
        };
    }

    /** Notes that a node can never know the outcome, and gives up once that is true of all nodes. */
    void onMissingHistory(int node, int nodeCount, String hint) {
        lackingHistory.put(node, hint);
        if (lackingHistory.size() == nodeCount) {
            outcome = new Outcome.Unknown(id, hint);
        }
    }

    /** Takes a node's error, and returns whether to ask that node for the transaction's status. */
    boolean onProblem(Problem problem) {
        reason = problem.detail();
        if ("try-later".equals(problem.code()) || "not-ready".equals(problem.code())) {
            return false;
        }
        if (problem.status() >= 500) {
            mayBeQueued = true;
            return false;
        }
        if ("duplicate".equals(problem.code()) || "expired".equals(problem.code())) {
            mayBeQueued = true;
            return true;
        }
        // An earlier attempt may be on its way into a block, and may even be the reason for this refusal.
        if ((isRepeat || mayBeQueued) && problem.refusal().filter(this::isConclusive).isEmpty()) {
            return true;
        }
        outcome = new Outcome.Rejected(id, problem);
        return false;
    }

    private boolean isConclusive(Refusal refusal) {
        return conclusive.contains(refusal.code()) || switch (refusal.code()) {
            // Another transaction has used the key, so this one can never be applied.
            case "order_repeated", "idempotency_key_repeated", "idempotency_key_conflict" ->
                refusal.paymentTransaction().filter(first -> !first.equals(id)).isPresent();
            // What the caller submitted before is the other transaction.
            case "reference_reused" -> !mayBeQueued;
            default -> false;
        };
    }
}
