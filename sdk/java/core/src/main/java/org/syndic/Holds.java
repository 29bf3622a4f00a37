package org.syndic;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.syndic.api.Hold;
import org.syndic.api.Refusal;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/**
 * Try, confirm and cancel on holds with a single capture, for any coordinator. Each step can be repeated, and returns
 * normally if it has taken effect, now or earlier. Otherwise it throws {@link NotAppliedException} or another
 * {@link SyndicException}.
 */
public final class Holds {
    /** After each of these refusals of a release, nothing is held. */
    private static final Set<String> NOTHING_HELD =
            Set.of("hold_released", "released_before", "hold_expired", "no_account", "self_transfer");
    /** These refusals state facts that no pending transaction can undo, so there is no need to wait for one. */
    private static final Set<String> PERMANENT = Set.of(
            "hold_exists", "capture_repeated", "hold_captured", "hold_released", "released_before", "hold_expired",
            "self_transfer");

    private final Client client;
    private final Duration timeout;

    /** Uses a client, and waits up to {@code timeout} for the outcome of each step. */
    public Holds(Client client, Duration timeout) {
        this.client = client;
        this.timeout = timeout;
    }

    /** Try: reserves the amount. If this throws, call {@link #release}, because the reserve may still be applied. */
    public void reserve(Wire.HoldId id, AssetCode asset, Amount amount, Instant expires, Signer... payer) {
        Wire.HoldTerms terms = new Wire.HoldTerms(asset, expires, false, false, false, "");
        Outcome outcome = submit(id, new Wire.HoldAction.Reserve(amount, terms), payer);
        Predicate<Hold> isOurs = hold -> hold.status() == Hold.State.OPEN
                && hold.asset().equals(Optional.of(asset)) && hold.remaining().equals(amount);
        if (!isRefused(outcome, Set.of("hold_exists")) || client.hold(id).filter(isOurs).isEmpty()) {
            outcome.orThrow();
        }
    }

    /**
     * Confirm: pays the amount, and returns the rest. If this throws, repeat it with the same amount, unless the
     * refusal is {@code hold_expired} or {@code hold_released}. Never switch to {@link #release}.
     */
    public void capture(Wire.HoldId id, Amount amount, Signer... payee) {
        Outcome outcome = submit(id, new Wire.HoldAction.Capture(1, amount, true), payee);
        if (!isRefused(outcome, Set.of("capture_repeated"))) {
            outcome.orThrow();
        }
    }

    /**
     * Cancel: returns the funds, or leaves a fence that refuses a late reserve. If this throws, repeat it, unless the
     * refusal is {@code hold_captured}.
     */
    public void release(Wire.HoldId id, Signer... payee) {
        Outcome outcome = submit(id, new Wire.HoldAction.Release(Wire.HoldParty.PAYEE), payee);
        if (!isRefused(outcome, NOTHING_HELD)) {
            outcome.orThrow();
        }
    }

    static Optional<Hold> find(Transport transport, Wire.HoldId id) {
        Map<String, ?> names = Map.of("payer", id.payer(), "payee", id.payee(), "reference", id.reference());
        return transport.find(
                Request.get("/v1/holds/lookup").with(names), json -> Json.convert(Json.about(json, names), Hold.class));
    }

    private Outcome submit(Wire.HoldId id, Wire.HoldAction action, Signer... signers) {
        return client.submitUnless(PERMANENT, client.sign(List.of(Instructions.hold(id, action)), signers), timeout);
    }

    private static boolean isRefused(Outcome outcome, Set<String> codes) {
        return outcome.refusal().map(Refusal::code).filter(codes::contains).isPresent();
    }
}
