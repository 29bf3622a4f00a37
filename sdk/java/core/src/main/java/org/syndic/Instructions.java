package org.syndic;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.syndic.wire.AccountId;
import org.syndic.wire.Amount;
import org.syndic.wire.AssetCode;
import org.syndic.wire.Wire;

/** Shortcuts for common instructions. {@link Wire.Instruction} has all of them. */
public final class Instructions {
    private Instructions() { }

    /** Starts a transfer of an exact amount. */
    public static TransferBuilder transfer(AccountId from, AccountId to, AssetCode asset, Amount amount) {
        return new TransferBuilder(from, to, asset, amount);
    }

    /** Makes the transaction idempotent: the ledger applies only one with this owner and key. The owner signs. */
    public static Wire.Instruction idempotencyKey(AccountId owner, String key) {
        Wire.Actor actor = new Wire.Actor.Account(owner);
        return new Wire.Instruction.Idempotency(new Wire.IdempotencyInstruction.Claim(actor, key));
    }

    /** Is like {@link #idempotencyKey}, for a key with a date; see {@link TaskRequest#keyDate(LocalDate)}. */
    public static Wire.Instruction datedKey(AccountId owner, LocalDate date, String key) {
        return Task.datedClaim(new Wire.Actor.Account(owner), Arguments.keyDate(date), key);
    }

    /** Reserves, increases, captures or releases a hold. {@link Holds} also interprets the outcome. */
    public static Wire.Instruction hold(Wire.HoldId id, Wire.HoldAction action) {
        return new Wire.Instruction.Hold(new Wire.HoldInstruction(id, action));
    }

    /** The optional fields of a transfer. */
    public static final class TransferBuilder {
        private final AccountId from;
        private final AccountId to;
        private final AssetCode asset;
        private final Amount amount;
        private Optional<Wire.Order> order = Optional.empty();
        private Optional<String> endToEndId = Optional.empty();
        private Optional<String> remittance = Optional.empty();
        private Optional<Instant> refundableUntil = Optional.empty();

        private TransferBuilder(AccountId from, AccountId to, AssetCode asset, Amount amount) {
            this.from = from;
            this.to = to;
            this.asset = asset;
            this.amount = amount;
        }

        /** Sets the order key. The ledger pays each of a payer's order keys once, even if it is signed again. */
        public TransferBuilder order(String run, String id) {
            order = Optional.of(new Wire.Order(run, id));
            return this;
        }

        /** Sets the payer's reference, which reaches the payee unchanged. */
        public TransferBuilder endToEndId(String id) {
            endToEndId = Optional.of(id);
            return this;
        }

        /** Sets a text for the payee. */
        public TransferBuilder remittance(String text) {
            remittance = Optional.of(text);
            return this;
        }

        /** Lets the payee refund the payment until this time. */
        public TransferBuilder refundableUntil(Instant time) {
            refundableUntil = Optional.of(time);
            return this;
        }

        /** Returns the instruction. */
        public Wire.Instruction build() {
            Wire.TransferAmount exact = new Wire.TransferAmount.Exact(amount);
            return new Wire.Instruction.Transfer(
                    new Wire.Transfer(from, to, asset, exact, order, endToEndId, remittance, refundableUntil));
        }
    }
}
