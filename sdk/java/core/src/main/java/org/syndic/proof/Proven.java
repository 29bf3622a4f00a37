package org.syndic.proof;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** What a verified proof says. Every value comes from the proof's signed bytes. */
public sealed interface Proven {
    /** Returns the validators' statement about the block. */
    Wire.Attestation attestation();

    /** Returns the validators of the proof's epoch, who can be trusted from now on. */
    Validators validators();

    /** Returns the height of the block. A proof says nothing about later blocks. */
    default long height() {
        return attestation().height();
    }

    /** What an account had of an asset. */
    record Balance(
            Wire.Attestation attestation, Validators validators, AccountId account, AssetCode asset, Amount available,
            Amount held, Optional<Wire.FreezeGrade> frozen) implements Proven { }

    /** The outcome of a transaction, which may be a refusal. */
    record Receipt(
            Wire.Attestation attestation, Validators validators, Digest transaction, long position,
            Wire.Outcome outcome, List<Wire.Event> events) implements Proven {
        /** Returns whether the ledger applied the transaction. */
        public boolean isApplied() {
            return outcome instanceof Wire.Outcome.Applied;
        }
    }

    /** One line of a payout. */
    record PayoutLine(
            Wire.Attestation attestation, Validators validators, Wire.PayoutLine line, Wire.PaymentId payment,
            Instant time, boolean isPaid) implements Proven { }

    /** Any other entry of the state, or its absence. */
    record Entry(
            Wire.Attestation attestation, Validators validators, Wire.StateKey key, Optional<Wire.StateValue> value)
            implements Proven { }
}
