package org.syndic;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.syndic.api.Problem;
import org.syndic.api.TransactionState;
import org.syndic.api.TransactionStatus;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Sends the same bytes again, to one node after another, until every outcome is known or the timeout passes. */
final class Submitter {
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);
    /** How much longer than it was asked to wait a node may take to respond. */
    private static final Duration GRACE = Duration.ofSeconds(2);
    private static final int BATCH_SIZE_MAX = 1000;
    private static final int BATCH_BYTES_MAX = 8 * 1024 * 1024;

    private final Transport transport;
    private final Deadline deadline;
    private final Backoff backoff = new Backoff(100, 3000);
    private int node;
    /** Whether the next round goes to the same node, because it only asked us to slow down. */
    private boolean staysAtNode;

    record BatchItem(boolean isAccepted, Optional<Problem> problem) { }

    Submitter(Transport transport, Duration timeout) {
        this.transport = transport;
        this.deadline = new Deadline(timeout);
        this.node = transport.current();
    }

    List<Outcome> submit(List<Wire.SignedTransaction> transactions, boolean isRepeat, Set<String> conclusive) {
        return submit(transactions.stream().map(each -> new Submission(each, isRepeat, conclusive)).toList());
    }

    /** Submits a new transaction, and throws only if no attempt can be queued, even if the token supplier fails. */
    Outcome submitOrUnknown(Wire.SignedTransaction transaction) {
        Submission submission = new Submission(transaction, false, Set.of());
        try {
            return submit(List.of(submission)).getFirst();
        } catch (RuntimeException e) {
            if (submission.isUnsent()) {
                throw e;
            }
            return new Outcome.Unknown(submission.id(), e.toString());
        }
    }

    private List<Outcome> submit(List<Submission> all) {
        List<Submission> open = all;
        try {
            while (!open.isEmpty()) {
                Optional<UnreachableException> unreachable = round(open);
                open = open.stream().filter(Submission::isOpen).toList();
                if (open.isEmpty()) {
                    break;
                }
                if (!staysAtNode) {
                    node = transport.failOver(node);
                }
                if (deadline.hasPassed()) {
                    if (unreachable.isPresent() && all.stream().allMatch(Submission::isUnsent)) {
                        throw unreachable.get();
                    }
                    break;
                }
                backoff.pause(deadline);
            }
        } catch (SyndicException e) {
            // An interrupted thread must still learn that its transactions may be applied.
            if (!Thread.currentThread().isInterrupted()) {
                throw e;
            }
            open.forEach(each -> each.onFailure(e));
        }
        return all.stream().map(Submission::outcome).toList();
    }

    /** Sends each transaction once, and returns the failure if the node is unreachable. */
    private Optional<UnreachableException> round(List<Submission> open) {
        staysAtNode = false;
        for (List<Submission> batch : batches(open)) {
            try {
                if (batch.size() == 1) {
                    sendOne(batch.getFirst());
                } else {
                    sendBatch(batch);
                }
            } catch (UnreachableException e) {
                batch.forEach(each -> each.onFailure(e));
                return Optional.of(e);
            } catch (NoResponseException e) {
                batch.forEach(each -> each.onFailure(e));
                break;
            }
        }
        return Optional.empty();
    }

    private void sendOne(Submission submission) {
        Duration wait = deadline.left(WAIT_MAX);
        try {
            JsonNode status = call(Request.post("/v1/transactions", submission.bytes()).with("wait", wait.toMillis()));
            submission.onAccepted();
            take(submission, status);
        } catch (ProblemException e) {
            if (judge(submission, e.problem())) {
                lookUp(submission, wait);
            }
        }
    }

    private void sendBatch(List<Submission> batch) {
        ByteBuffer body = ByteBuffer.allocate(batch.stream().mapToInt(Submitter::sizeInBatch).sum());
        batch.forEach(each -> body.order(ByteOrder.LITTLE_ENDIAN).putInt(each.bytes().length).put(each.bytes()));
        List<BatchItem> items;
        try {
            items = Json.list(call(Request.post("/v1/transactions/batch", body.array())), "items", BatchItem.class);
        } catch (ProblemException e) {
            items = Collections.nCopies(batch.size(), new BatchItem(false, Optional.of(e.problem())));
        }
        if (items.size() != batch.size()) {
            throw new NoResponseException("the response does not have one item for each transaction");
        }
        List<Submission> awaited = new ArrayList<>();
        List<Submission> expired = new ArrayList<>();
        for (int i = 0; i < batch.size(); i++) {
            Optional<Problem> problem = items.get(i).problem();
            if (problem.isEmpty()) {
                batch.get(i).onAccepted();
                awaited.add(batch.get(i));
            } else if (judge(batch.get(i), problem.get())) {
                ("expired".equals(problem.get().code()) ? expired : awaited).add(batch.get(i));
            }
        }
        if (!awaited.isEmpty()) {
            lookUpAll(awaited);
        }
        expired.forEach(each -> lookUp(each, Duration.ZERO));
    }

    private boolean judge(Submission submission, Problem problem) {
        staysAtNode |= "try-later".equals(problem.code()) && !backoff.isAtLimit();
        return submission.onProblem(problem);
    }

    private void lookUp(Submission submission, Duration wait) {
        try {
            JsonNode status = call(submission.lookup(deadline.left(wait)));
            take(submission, status);
        } catch (ProblemException e) {
            submission.onFailure(e);
        }
    }

    private void lookUpAll(List<Submission> awaited) {
        ObjectNode query = JsonNodeFactory.instance.objectNode().put("wait", deadline.left(WAIT_MAX).toMillis());
        awaited.forEach(each -> query.withArray("ids").add(each.id().toString()));
        try {
            JsonNode response = call(Request.post("/v1/transactions/query", query));
            List<JsonNode> statuses = Json.list(response, "transactions", JsonNode.class);
            if (statuses.size() != awaited.size()) {
                throw new NoResponseException("the response does not have one status for each transaction");
            }
            for (int i = 0; i < awaited.size(); i++) {
                take(awaited.get(i), statuses.get(i));
            }
        } catch (ProblemException e) {
            awaited.forEach(each -> each.onFailure(e));
        }
    }

    private void take(Submission submission, JsonNode json) {
        TransactionStatus status = Json.convert(json, TransactionStatus.class);
        if (status.state() == TransactionState.EXPIRED) {
            requireChain(submission.chain());
        }
        submission.onStatus(status);
        status.height().ifPresent(transport::requireHeight);
        if (submission.isOpen() && json.hasNonNull("missing_through")) {
            String hint = json.path("hint").asText("the node lacks the history: ask an archive node");
            submission.onMissingHistory(node, transport.nodeCount(), hint);
        }
    }

    /** A node of another chain calls every old transaction expired, even one that was applied on its own chain. */
    private void requireChain(Digest chain) {
        if (!chain.toString().equals(call(Request.get("/v1/status")).path("chain").asText())) {
            throw new NoResponseException("the node belongs to another chain");
        }
    }

    private JsonNode call(Request request) {
        return transport.call(node, request, deadline.left(WAIT_MAX).plus(GRACE));
    }

    private static List<List<Submission>> batches(List<Submission> open) {
        List<List<Submission>> batches = new ArrayList<>();
        int start = 0;
        int bytes = 0;
        for (int i = 0; i < open.size(); i++) {
            if (i > start && (i - start == BATCH_SIZE_MAX || bytes + sizeInBatch(open.get(i)) > BATCH_BYTES_MAX)) {
                batches.add(open.subList(start, i));
                start = i;
                bytes = 0;
            }
            bytes += sizeInBatch(open.get(i));
        }
        batches.add(open.subList(start, open.size()));
        return batches;
    }

    private static int sizeInBatch(Submission submission) {
        return Integer.BYTES + submission.bytes().length;
    }
}
