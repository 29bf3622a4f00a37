package org.syndic;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.syndic.api.Finding;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Encodable;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * One call of a task: it claims the idempotency key, signs with the node's time, and submits. It throws only if it has
 * sent nothing that can be applied.
 */
record Task(TaskContext context, String key, Optional<LocalDate> date, List<Signer> signers) {
    private static final int RUN_BYTES_MAX = 35;

    /** Instructions that depend on the time. {@code start} is the time of the latest block. */
    interface Timed {
        List<Wire.Instruction> at(Instant now, Instant start);
    }

    /** Returns a form of the key that fits into either part of an order key. */
    String shortKey() {
        return key.getBytes(StandardCharsets.UTF_8).length <= RUN_BYTES_MAX
                ? key
                : Hash.NAME.of(Hash.text("task key"), Hash.text(key)).toString().substring(0, 32);
    }

    Task withSigner(Signer signer) {
        return new Task(context, key, date, Stream.concat(signers.stream(), Stream.of(signer)).toList());
    }

    OtherBanks otherBanks() {
        return new OtherBanks(context.transport());
    }

    /** Asks for the protocol version in force. */
    int protocol() {
        return context.clock().read(context.transport()).protocol().map(NodeClock.Protocol::inForce).orElse(1);
    }

    Amount amount(String name, BigDecimal value, AssetCode asset) {
        Arguments.required(name, value);
        return Arguments.units(name, value, asset.toString(), context.decimals(asset));
    }

    /** Runs instructions that are the same in every call, so that the ledger itself recognizes a repeat. */
    TaskResult run(Wire.Actor owner, Wire.Instruction... instructions) {
        return perform((now, start) -> claimed(owner, List.of(instructions)), false);
    }

    /** Is like {@link #run}, for payments that could reach the wrong party. Their review can stop them. */
    TaskResult runReviewed(Wire.Actor owner, List<Wire.Instruction> instructions, boolean toBank) {
        return performReviewed(claimed(owner, instructions), toBank);
    }

    /** Runs instructions that contain the time. A second key, the fingerprint, stands for the request without it. */
    TaskResult runTimed(Wire.Actor owner, Timed instructions) {
        List<Wire.Instruction> unvarying = instructions.at(Instant.EPOCH, Instant.EPOCH);
        return perform((now, start) -> fingerprinted(owner, unvarying, instructions.at(now, start)), true);
    }

    /** Submits one transaction, without a claim, unless its review stops it. */
    TaskResult performReviewed(List<Wire.Instruction> all, boolean toBank) {
        List<Finding> findings = reviews().findings(reviewRequest(toBank).instructions(all));
        return TaskResults.stoppedBy(findings).orElseGet(
                () -> TaskResults.with(TaskResults.of(submit((now, start) -> all), false), findings));
    }

    /** Submits one transaction, without a claim, and has it reviewed only to explain a refusal. */
    TaskResult perform(Timed instructions, boolean hasFingerprint) {
        List<Wire.Instruction> sent = new ArrayList<>();
        TaskResult result = TaskResults.of(submit((now, start) -> {
            sent.addAll(instructions.at(now, start));
            return sent;
        }), hasFingerprint);
        if (result.outcome() != TaskOutcome.REFUSED) {
            return result;
        }
        try {
            return TaskResults.with(result, reviews().findings(reviewRequest(false).instructions(sent)));
        } catch (RuntimeException e) {
            // The refusal stands without its explanation.
            return result;
        }
    }

    Reviews reviews() {
        return new Reviews(context.transport());
    }

    ReviewRequest reviewRequest(boolean toBank) {
        var request = new ReviewRequest().signers(signers.stream().map(Signer::publicKey).toList());
        return toBank ? request.overrides(ReviewRequest.TO_BANK) : request;
    }

    /** Asks a signer for the secret of its deposits, so call it only for a payee that needs one. */
    Deposits deposits() {
        Digest chain = context.clock().read(context.transport()).chain();
        return context.transport().timer().excluding(() -> new Deposits(chain, signers));
    }

    /** Signs and submits one transaction, without a claim. */
    Outcome submit(Timed instructions) {
        NodeClock.Reading status = context.clock().read(context.transport());
        TaskTimer timer = context.transport().timer();
        Wire.SignedTransaction signed = timer.excluding(() -> Transactions.sign(status.chain(),
                status.now().plus(Transactions.DEFAULT_VALIDITY), instructions.at(status.now(), status.blockTime()),
                signers));
        Outcome outcome = new Submitter(context.transport(), timer.left()).submitOrUnknown(signed);
        if (outcome instanceof Outcome.Rejected rejected && Set.of(401, 403).contains(rejected.problem().status())) {
            throw new ProblemException(rejected.problem());
        }
        outcome.refusal().ifPresent(DatedKeys::throwIfOutside);
        return outcome;
    }

    static Wire.Instruction claim(Wire.Actor owner, String claimed) {
        return new Wire.Instruction.Idempotency(new Wire.IdempotencyInstruction.Claim(owner, claimed));
    }

    static Wire.Instruction datedClaim(Wire.Actor owner, LocalDate day, String claimed) {
        int days = Math.toIntExact(day.toEpochDay());
        return new Wire.Instruction.Idempotency(new Wire.IdempotencyInstruction.ClaimDated(owner, days, claimed));
    }

    /** Claims the task's key, or one that is derived from it and so has the same date. */
    private Wire.Instruction ownClaim(Wire.Actor owner, String claimed) {
        return date.map(day -> datedClaim(owner, day, claimed)).orElseGet(() -> claim(owner, claimed));
    }

    private List<Wire.Instruction> claimed(Wire.Actor owner, List<Wire.Instruction> instructions) {
        return Stream.concat(Stream.of(ownClaim(owner, key)), instructions.stream()).toList();
    }

    private List<Wire.Instruction> fingerprinted(
            Wire.Actor owner, List<Wire.Instruction> unvarying, List<Wire.Instruction> instructions) {
        List<Encodable> hashed = new ArrayList<>(List.of(Hash.text("task"), Hash.integer(unvarying.size() + 1)));
        hashed.addAll(claimed(owner, unvarying));
        String fingerprint = Hash.NAME.of(hashed.toArray(Encodable[]::new)).toString();
        return claimed(owner, Stream.concat(Stream.of(ownClaim(owner, fingerprint)), instructions.stream()).toList());
    }
}
