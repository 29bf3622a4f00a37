package org.syndic;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.syndic.api.Finding;
import org.syndic.api.PayeeLocation;
import org.syndic.api.Problem;
import org.syndic.api.Refusal;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.Digest;

/** Turns the outcome of a submission into the result of a task. */
final class TaskResults {
    static final String REPEAT = "call again with the same idempotency key and arguments";

    private TaskResults() { }

    /** Interprets a refusal that is about the task's key. The ledger names the last used key of a transaction. */
    static TaskResult of(Outcome outcome, boolean hasFingerprint) {
        if (outcome.refusal().isEmpty()) {
            return plain(outcome);
        }
        Refusal refusal = outcome.refusal().get();
        Optional<Digest> first = refusal.paymentTransaction();
        boolean isConflict = "idempotency_key_conflict".equals(refusal.code());
        if (refusal.isAlreadyDone() || isConflict && hasFingerprint && refusal.instruction() == 1) {
            return alreadyDone(first, true);
        }
        if (refusal.isPaidWithUnknownDetails()) {
            return alreadyDone(first, false);
        }
        if (isConflict || "order_repeated".equals(refusal.code())) {
            return conflict(first, refusal.code(), refusal.differs().orElse(List.of()));
        }
        return plain(outcome);
    }

    /** Takes every refusal as a refusal. */
    static TaskResult plain(Outcome outcome) {
        Optional<Digest> id = Optional.of(outcome.id());
        Optional<String> code = outcome.refusal().map(Refusal::code);
        if (outcome instanceof Outcome.Applied applied) {
            return result(TaskOutcome.DONE, id, applied.status().height(), code, outcome.toString());
        }
        if (outcome instanceof Outcome.Refused refused) {
            return refused(id, refused.status().height(), code.orElse("refused"),
                    outcome.refusal().map(Refusal::message).orElse(outcome.toString()));
        }
        if (outcome instanceof Outcome.Rejected rejected) {
            Problem problem = rejected.problem();
            return refused(Optional.empty(), Optional.empty(), code.orElse(problem.code()),
                    problem.refusal().map(Refusal::message).orElse(new ProblemException(problem).getMessage()));
        }
        if (outcome instanceof Outcome.Unknown) {
            return unknown(id, code, outcome.toString());
        }
        return result(TaskOutcome.EXPIRED, id, Optional.empty(), code,
                "transaction " + outcome.id() + " expired without effect; " + REPEAT);
    }

    static TaskResult alreadyDone(Optional<Digest> first, boolean detailsKnown) {
        String message = detailsKnown
                ? "an earlier call has done this; do not repeat it with another key"
                : "an earlier call used this key, but the node cannot compare the details; check that payment";
        return new TaskResult(
                TaskOutcome.ALREADY_DONE, first, Optional.empty(), Optional.empty(), message, detailsKnown, List.of());
    }

    static TaskResult conflict(Optional<Digest> first, String code, List<String> differs) {
        String message = "the idempotency key was used for another request"
                + first.map(id -> ", in transaction " + id).orElse("")
                + (differs.isEmpty() ? "" : ", which differs in " + String.join(", ", differs))
                + ": to retry, repeat the first arguments in the same order; "
                + "a new key would be executed in addition, so check the earlier transaction";
        return new TaskResult(
                TaskOutcome.KEY_CONFLICT, first, Optional.empty(), Optional.of(code), message, true, differs);
    }

    /** A new key, the usual remedy for a conflict, would pay the other lines of the list again. */
    static TaskResult lineConflict(Optional<Digest> first, List<String> differs) {
        String message = "this line was paid with other details, and other lines may be paid too: "
                + "do not send the list under a new key; "
                + "restore this line, give any further payment a new line id, and call again with the same key";
        return new TaskResult(TaskOutcome.KEY_CONFLICT, first, Optional.empty(), Optional.of("order_repeated"), message,
                true, differs);
    }

    static TaskResult refused(Optional<Digest> id, Optional<Long> height, String code, String reason) {
        return result(TaskOutcome.REFUSED, id, height, Optional.of(code), reason + "; nothing was changed");
    }

    static TaskResult unknown(Optional<Digest> id, Optional<String> code, String reason) {
        return result(TaskOutcome.UNKNOWN, id, Optional.empty(), code, reason + "; " + REPEAT);
    }

    /** Returns the result of a task that is not sent, if one of the findings stops it. */
    static Optional<TaskResult> stoppedBy(List<Finding> findings) {
        return findings.stream().filter(Finding::stops).findFirst().map(stop -> {
            String message = explanation(stop)
                    + stop.override().map(name -> "; or, if it is intended, set `" + name + "`").orElse("");
            Optional<String> code = stop.refusal().or(() -> Optional.of(stop.code()));
            return with(result(TaskOutcome.REFUSED, Optional.empty(), Optional.empty(), code, message), findings);
        });
    }

    static String explanation(Finding finding) {
        return finding.message() + finding.advice().map(advice -> "; " + advice).orElse("");
    }

    static TaskResult with(TaskResult result, List<Finding> findings) {
        return new TaskResult(result.outcome(), result.transaction(), result.height(), result.code(), result.message(),
                result.detailsKnown(), result.differs(), List.copyOf(findings));
    }

    /** Puts the node's warning about public ids first among the findings of a deposit or a pull that was made. */
    static TaskResult warned(TaskResult result, PayeeLocation location) {
        if (location.route() != PayeeLocation.Route.DEPOSIT || location.finding().isEmpty()
                || result.outcome() == TaskOutcome.REFUSED || result.outcome() == TaskOutcome.KEY_CONFLICT) {
            return result;
        }
        List<Finding> findings = new ArrayList<>(result.findings());
        findings.add(0, location.finding().get());
        return with(result, findings);
    }

    /** Corrects the advice for a conflict: the ledger compares a sealed request by a hash that depends on a signer. */
    static TaskResult ofSealed(TaskResult result) {
        return ifConflict(result, "the idempotency key was used for another request, or for this one with other "
                + "signers: repeat the first call with its signers; a new key would make a second payment");
    }

    /** Is like {@link #ofSealed}, for a line of a payout. */
    static TaskResult ofSealedLine(TaskResult result) {
        return ifConflict(result, "this line was paid with other details, or with these details by other signers, "
                + "so that a new line id would pay it twice. Do not send the list under a new key: repeat the first "
                + "call with its signers, or remove this line and call again with the same key");
    }

    /** Is like {@link #ofSealed}, for a pull, whose key stays claimed after it is declined. */
    static TaskResult ofSealedPull(TaskResult result) {
        return ifConflict(result, "the idempotency key was used for another collection, or for this one with other "
                + "signers: repeat the first call with its signers; "
                + "use a new key only if that collection was declined");
    }

    static TaskResult ifConflict(TaskResult result, String message) {
        return result.outcome() == TaskOutcome.KEY_CONFLICT ? withMessage(result, message) : result;
    }

    static TaskResult withMessage(TaskResult result, String message) {
        return new TaskResult(result.outcome(), result.transaction(), result.height(), result.code(), message,
                result.detailsKnown(), result.differs(), result.findings());
    }

    static TaskResult pending(TaskResult debited, String reason) {
        return with(result(TaskOutcome.PENDING, debited.transaction(), debited.height(), Optional.empty(),
                "the payer is debited, and the payment is pending (" + reason + "); " + REPEAT), debited.findings());
    }

    static TaskResult returned(TaskResult debited, String code, List<Finding> findings) {
        String forOlderNode = "AM05".equals(code)
                ? "a payment with the same details was paid before: do not pay it again"
                : "to pay again, use a new key; in a list, keep the key and use a new line id";
        String advice = findings.stream().flatMap(each -> each.advice().stream()).findFirst().orElse(forOlderNode);
        String message = "the payment was returned with " + code + ", and its amount goes back to the payer; " + advice;
        return with(result(TaskOutcome.RETURNED, debited.transaction(), debited.height(), Optional.of(code), message),
                findings);
    }

    static TaskResult result(
            TaskOutcome outcome, Optional<Digest> id, Optional<Long> height, Optional<String> code, String message) {
        return new TaskResult(outcome, id, height, code, message, true, List.of());
    }
}
