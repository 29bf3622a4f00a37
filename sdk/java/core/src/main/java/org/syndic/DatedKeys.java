package org.syndic;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.syndic.api.KeyWindow;
import org.syndic.api.Refusal;
import org.syndic.task.RequestResult;
import org.syndic.task.TaskOutcome;
import org.syndic.task.TaskResult;
import org.syndic.wire.Wire;

/** Keeps one call from saying that a dated key is free, unless the ledger still remembers the key's date. */
final class DatedKeys {
    static final String PATH = "/v1/key-window";
    private static final Set<String> OUTSIDE = Set.of("idempotency_key_too_old", "idempotency_key_too_new");
    private static final Set<String> USED = Set.of("idempotency_key_repeated", "idempotency_key_conflict");

    private final Transport transport;
    /** The failure of each date's check, so that a batch asks once. */
    private final Map<LocalDate, Optional<RuntimeException>> checked = new HashMap<>();

    DatedKeys(Transport transport) {
        this.transport = transport.requiringCurrent();
    }

    /** Runs a task that returns a {@link TaskResult} or a {@link RequestResult}. */
    <T> T guard(LocalDate date, Supplier<T> task) {
        T returned;
        try {
            returned = task.get();
        } catch (IllegalArgumentException | ProblemException | MissingHistoryException e) {
            check(date);
            throw e;
        }
        TaskResult result = returned instanceof RequestResult asked ? asked.result() : (TaskResult) returned;
        result.code().ifPresent(code -> throwIfOutside(code, result.message()));
        if (result.outcome() == TaskOutcome.REFUSED || result.outcome() == TaskOutcome.EXPIRED) {
            check(date);
        }
        return returned;
    }

    /** Returns the outcome of a submission, or throws. */
    Outcome checked(Wire.SignedTransaction transaction, Outcome outcome) {
        outcome.refusal().ifPresent(DatedKeys::throwIfOutside);
        boolean isUsed = outcome.refusal().map(Refusal::code).filter(USED::contains).isPresent();
        if (!(isUsed || outcome instanceof Outcome.Applied || outcome instanceof Outcome.Unknown)) {
            oldestDate(transaction).ifPresent(this::check);
        }
        return outcome;
    }

    /** Gives an unknown outcome in place of an exception, which would hide the other outcomes of the batch. */
    List<Outcome> checked(List<Wire.SignedTransaction> transactions, List<Outcome> outcomes) {
        List<Outcome> all = new ArrayList<>();
        for (Wire.SignedTransaction transaction : transactions) {
            Outcome outcome = outcomes.get(all.size());
            try {
                all.add(checked(transaction, outcome));
            } catch (RuntimeException e) {
                all.add(new Outcome.Unknown(outcome.id(), e.getMessage()));
            }
        }
        return List.copyOf(all);
    }

    static void throwIfOutside(Refusal refusal) {
        throwIfOutside(refusal.code(), refusal.message());
    }

    private static void throwIfOutside(String code, String message) {
        if (OUTSIDE.contains(code)) {
            throw new KeyOutsideWindowException(code, message);
        }
    }

    private void check(LocalDate date) {
        checked.computeIfAbsent(date, this::failureOf).ifPresent(failure -> {
            throw failure;
        });
    }

    private Optional<RuntimeException> failureOf(LocalDate date) {
        try {
            transport.read(Request.get(PATH).with("date", date), KeyWindow.class, Map.of());
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(interpret(e));
        } catch (SyndicException e) {
            return Optional.of(e);
        }
    }

    private static RuntimeException interpret(ProblemException e) {
        Optional<Refusal> refusal = e.problem().refusal();
        if (refusal.isPresent()) {
            return OUTSIDE.contains(refusal.get().code())
                    ? new KeyOutsideWindowException(refusal.get().code(), refusal.get().message())
                    : new IllegalArgumentException("dated keys need protocol 7: " + refusal.get().message(), e);
        }
        return e.problem().status() == 404
                ? new IllegalArgumentException("dated keys need protocol 7, which this node does not know", e)
                : e;
    }

    private static Optional<LocalDate> oldestDate(Wire.SignedTransaction transaction) {
        return transaction.content().instructions().stream()
                .flatMap(each -> dateOf(each).stream()).min(LocalDate::compareTo);
    }

    private static Optional<LocalDate> dateOf(Wire.Instruction instruction) {
        return instruction instanceof Wire.Instruction.Idempotency family
                && family.value() instanceof Wire.IdempotencyInstruction.ClaimDated dated
                ? Optional.of(LocalDate.ofEpochDay(dated.date()))
                : Optional.empty();
    }
}
