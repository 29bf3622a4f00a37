package org.syndic;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.syndic.task.TaskResult;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Encodable;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * One call of a task: it claims the idempotency key, signs with the node's time, and submits. It throws only if it has
 * sent nothing that can be applied.
 */
record Task(TaskContext context, String key, List<Signer> signers) {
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
        return new Task(context, key, Stream.concat(signers.stream(), Stream.of(signer)).toList());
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
        int decimals = context.decimals(asset);
        try {
            return Amount.of(value, decimals);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(name + ", in " + asset + ": " + e.getMessage(), e);
        }
    }

    /** Runs instructions that are the same in every call, so that the ledger itself recognizes a repeat. */
    TaskResult run(Wire.Actor owner, Wire.Instruction... instructions) {
        var all = Stream.concat(Stream.of(claim(owner, key)), Stream.of(instructions)).toList();
        return TaskResults.of(submit((now, start) -> all), false);
    }

    /** Runs instructions that contain the time. A second key, the fingerprint, stands for the request without it. */
    TaskResult runTimed(Wire.Actor owner, Timed instructions) {
        return runAs(owner, instructions.at(Instant.EPOCH, Instant.EPOCH), instructions);
    }

    /** Runs instructions that vary between calls, with the fingerprint of their unvarying form. */
    TaskResult runAs(Wire.Actor owner, List<Wire.Instruction> unvarying, Timed instructions) {
        List<Encodable> hashed = new ArrayList<>(
                List.of(Hash.text("task"), Hash.integer(unvarying.size() + 1), claim(owner, key)));
        hashed.addAll(unvarying);
        String fingerprint = Hash.NAME.of(hashed.toArray(Encodable[]::new)).toString();
        List<Wire.Instruction> claims = List.of(claim(owner, key), claim(owner, fingerprint));
        Timed all = (now, start) -> Stream.concat(claims.stream(), instructions.at(now, start).stream()).toList();
        return TaskResults.of(submit(all), true);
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
        return outcome;
    }

    private static Wire.Instruction claim(Wire.Actor owner, String claimed) {
        return new Wire.Instruction.Idempotency(new Wire.IdempotencyInstruction.Claim(owner, claimed));
    }
}
