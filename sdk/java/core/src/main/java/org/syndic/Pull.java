package org.syndic;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.api.PayeeLocation.DepositAddress;
import org.syndic.api.Refusal;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/**
 * Collects a direct debit from a customer on another bank's private ledger.
 *
 * <p>An attempt is a payment request and a pull that names it. Both claim idempotency keys that follow from the
 * collection, so a repeat finds them, and makes a new attempt only after the last one has ended unpaid.
 */
final class Pull {
    /** How long the payer's bank has for an attempt. */
    private static final Duration LIFETIME = Duration.ofDays(1);
    private static final int ATTEMPTS_MAX = 100;
    /** The reason code of a pull that never reached the payer's bank. */
    private static final String TIMED_OUT = "AB05";

    private final Task task;
    private final Wire.MandateId mandate;
    private final Wire.MandateCollect collect;
    private final Wire.Actor creditor;
    /** Present on the shared ledger, where the pull is sealed. */
    private final Optional<DepositAddress> address;
    private final Optional<Deposits> deposits;

    enum Status { OPEN, PAID, OVER }

    record RequestState(Status status) { }

    record PullState(Optional<String> reasonCode) { }

    /** An instruction that has run, in this call or an earlier one. */
    private record Step(Wire.PaymentId id, boolean isNew) { }

    Pull(Task task, Optional<DepositAddress> address, Wire.MandateId mandate, Wire.MandateCollect collect) {
        this.task = task;
        this.mandate = mandate;
        this.collect = collect;
        this.creditor = new Wire.Actor.Account(mandate.creditor());
        this.address = address;
        this.deposits = address.map(present -> task.deposits());
    }

    /** Collects, unless that was done before, and waits for the outcome. */
    TaskResult run() {
        // The keys of the attempts follow from the arguments, so only this claim ties the caller's key to them.
        TaskResult tied = task.run(creditor, Task.claim(creditor, name()));
        if (!tied.isDone()) {
            return address.isPresent() ? TaskResults.ofSealedPull(tied) : tied;
        }
        try {
            return attempts();
        } catch (NotAppliedException e) {
            return TaskResults.of(e.outcome(), false);
        } catch (RuntimeException e) {
            // An attempt may be under way.
            return TaskResults.unknown(Optional.empty(), Optional.empty(), e.getMessage());
        }
    }

    /**
     * Returns how the keys of the attempts begin. They are public on the shared ledger, and must not reveal the payer.
     * On a private ledger, all signers share them.
     */
    String name() {
        Digest hash = Hash.NAME.of(Sealing.option(deposits.map(Deposits::salt)), mandate, collect.order(),
                collect.asset(), collect.amount());
        return key("collect", hash);
    }

    private TaskResult attempts() {
        for (int attempt = 1; attempt <= ATTEMPTS_MAX; attempt++) {
            Wire.PaymentId request = once(name() + " " + attempt, (now, start) -> List.of(request(now))).id();
            Status status = task.context().transport()
                    .find(requestOf(request), json -> Json.convert(json, RequestState.class).status())
                    .orElse(Status.OVER);
            if (status == Status.PAID) {
                return paid(TaskOutcome.ALREADY_DONE, request);
            }
            if (status == Status.OPEN) {
                Wire.Instruction instruction = pull(request);
                Step pull = once(key("pull", request.transaction()), (now, start) -> List.of(instruction));
                TaskResult result = await(request, pull.id());
                // If an earlier call's pull timed out, this call makes its own.
                if (pull.isNew() || !result.code().equals(Optional.of(TIMED_OUT))) {
                    return result;
                }
            }
        }
        throw new SyndicException("this collection has been tried " + ATTEMPTS_MAX + " times: ask the payer to pay");
    }

    private Wire.Instruction request(Instant now) {
        // The mandate's reference can identify the payer, so it is never public, even as the order id.
        boolean isRevealing = address.isPresent() && collect.order().id().equals(mandate.reference());
        String reference = collect.endToEndId().orElse(isRevealing ? "" : collect.order().id());
        return new Wire.Instruction.RequestCreate(new Wire.PaymentRequest(collect.payee(), collect.asset(),
                Optional.of(collect.amount()), Optional.empty(), Optional.of(1L), now.plus(LIFETIME), reference, ""));
    }

    private Wire.Instruction pull(Wire.PaymentId request) {
        var pull = new Wire.NoticeInstruction.PullMandate(mandate.creditor(), mandate.payer(), collect.asset(),
                collect.amount(), request, mandate.reference(), collect.order().run(), collect.order().id(),
                collect.endToEndId(), collect.remittance());
        if (address.isPresent()) {
            return deposits.orElseThrow().message(address.get(), pull, LIFETIME);
        }
        task.otherBanks().confirm(mandate.creditor(), mandate.payer(), Optional.empty());
        return new Wire.Instruction.Notice(pull);
    }

    /** Runs one instruction unless its key is claimed. */
    private Step once(String key, Task.Timed instruction) {
        Outcome outcome =
                task.submit((now, start) -> List.of(Task.claim(creditor, key), instruction.at(now, start).getFirst()));
        Digest transaction = outcome instanceof Outcome.Applied
                ? outcome.id()
                : outcome.refusal().flatMap(Refusal::paymentTransaction)
                        .orElseThrow(() -> new NotAppliedException(outcome));
        return new Step(new Wire.PaymentId(transaction, 1), transaction.equals(outcome.id()));
    }

    private TaskResult await(Wire.PaymentId request, Wire.PaymentId pull) {
        Transport transport = task.context().transport();
        Deadline deadline = new Deadline(transport.timer().left());
        Request answer = Request.get("/v1/pulls/" + text(pull)).with("account", mandate.creditor());
        try {
            for (Backoff backoff = new Backoff(250, 250);; backoff.pause(deadline)) {
                Optional<String> reason =
                        transport.read(answer, json -> Json.convert(json, PullState.class).reasonCode());
                if (reason.isPresent()) {
                    // Whether or not this is applied, the request then tells the outcome.
                    task.submit((now, start) -> List.of(Task.claim(creditor, key("cancel", request.transaction())),
                            new Wire.Instruction.RequestCancel(request)));
                }
                Status status =
                        transport.read(requestOf(request), json -> Json.convert(json, RequestState.class).status());
                if (status == Status.PAID) {
                    return paid(TaskOutcome.DONE, request);
                }
                if (status == Status.OVER) {
                    return declined(request, reason.orElse("TM01"));
                }
                if (deadline.hasPassed()) {
                    return pending(request, "the payer's bank has not answered yet");
                }
            }
        } catch (RuntimeException e) {
            return pending(request, e.getMessage());
        }
    }

    /** Names the transaction that paid the request, because that is the one that can be returned. */
    private TaskResult paid(TaskOutcome outcome, Wire.PaymentId request) {
        Optional<Wire.PaymentId> payment = paymentOf(request);
        Optional<Digest> transaction = payment.map(Wire.PaymentId::transaction);
        if (outcome == TaskOutcome.ALREADY_DONE && payment.isPresent()) {
            return TaskResults.alreadyDone(transaction, true);
        }
        String message = payment.map(id -> "collected as payment " + text(id))
                .orElse("collected as request " + text(request) + "; the node does not name its payment");
        return TaskResults.result(outcome, transaction, Optional.empty(), Optional.empty(), message);
    }

    private Optional<Wire.PaymentId> paymentOf(Wire.PaymentId request) {
        try {
            return Checkouts.outcome(task.context().transport(), text(request)).payment().map(Checkouts::id);
        } catch (RuntimeException e) {
            // The request is paid all the same.
            return Optional.empty();
        }
    }

    private static TaskResult declined(Wire.PaymentId request, String code) {
        String again = "once the cause is removed, repeat it with the same arguments";
        String explanation = switch (code) {
            case "AM04" -> ": insufficient funds; " + again;
            case TIMED_OUT -> ": the payer's bank did not answer in time; " + again;
            case "AM05" -> ": the payer's bank has already made a collection with this run and order id; if this "
                    + "repeats it with other keys, do not collect again: the payer was debited. Use a new idempotency "
                    + "key only for another payer or another debt, or if the payer got that collection back";
            default -> "; " + again;
        };
        return result("AM05".equals(code) ? TaskOutcome.KEY_CONFLICT : TaskOutcome.REFUSED, request, Optional.of(code),
                "the collection was declined with " + code + explanation);
    }

    private static TaskResult pending(Wire.PaymentId request, String reason) {
        return result(TaskOutcome.PENDING, request, Optional.empty(),
                "the collection is pending (" + reason + "); " + TaskResults.REPEAT);
    }

    private static TaskResult result(TaskOutcome outcome, Wire.PaymentId request, Optional<String> code, String text) {
        return TaskResults.result(outcome, Optional.of(request.transaction()), Optional.empty(), code, text);
    }

    private static String key(String use, Digest subject) {
        return use + " " + subject.toString().substring(0, 32);
    }

    private static Request requestOf(Wire.PaymentId request) {
        return Request.get("/v1/requests/" + text(request));
    }

    private static String text(Wire.PaymentId id) {
        return id.transaction() + ":" + id.instruction();
    }
}
