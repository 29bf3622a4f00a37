package org.syndic.proof;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Amount;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/** Verifies proofs offline. */
public final class Proofs {
    private static final int PROOF_BYTES_MAX = 1024 * 1024;
    private static final int FILE_BYTES_MAX = 4 * PROOF_BYTES_MAX;

    private Proofs() { }

    /**
     * Verifies a proof file.
     *
     * @throws ProofException if it proves nothing
     */
    public static Proven verify(Path file, Validators trusted) throws IOException {
        return verify(Documents.read(file, FILE_BYTES_MAX), trusted);
    }

    /**
     * Verifies the text of a proof file, and checks that its readable fields agree with its bytes.
     *
     * @throws ProofException if it proves nothing
     */
    public static Proven verify(String text, Validators trusted) {
        ProofException.require(text.length() <= FILE_BYTES_MAX, "the proof file is too long");
        return verify(Documents.parse(text), trusted);
    }

    /**
     * Verifies a decoded proof. Steps that lead to the trusted epoch or an earlier one are skipped.
     *
     * @throws ProofException if it proves nothing
     */
    public static Proven verify(Wire.Proof proof, Validators trusted) {
        Wire.Attestation attestation = proof.attested().attestation();
        ProofException.require(attestation.chain().equals(trusted.chain()),
                "the proof is about chain " + attestation.chain() + ", not " + trusted.chain());
        Validators validators = trusted;
        for (Wire.EpochStep step : proof.steps()) {
            if (Long.compareUnsigned(step.validators().epoch(), trusted.epoch()) > 0) {
                validators = validators.follow(step);
            }
        }
        validators.check(proof.attested());
        if (proof.statement() instanceof Wire.Statement.State state) {
            return entry(attestation, validators, state.value());
        }
        if (proof.statement() instanceof Wire.Statement.Receipt receipt) {
            return receipt(attestation, validators, receipt);
        }
        if (proof.statement() instanceof Wire.Statement.Line line) {
            return line(attestation, validators, line.value());
        }
        throw new ProofException("this SDK cannot verify the proof's kind of statement");
    }

    private static Proven verify(JsonNode document, Validators trusted) {
        Wire.Proof proof = Documents.decode(document, "proof", Wire.Proof.CODEC, PROOF_BYTES_MAX);
        Proven proven = verify(proof, trusted);
        ProofText.check(document, proof, proven);
        return proven;
    }

    private static Proven entry(Wire.Attestation attestation, Validators validators, Wire.StateProof proof) {
        Optional<Wire.StateValue> value = Merkle.verifyState(proof, attestation.stateRoot());
        if (!(proof.key() instanceof Wire.StateKey.Holding key)) {
            return new Proven.Entry(attestation, validators, proof.key(), value);
        }
        Wire.HoldingState nothing = new Wire.HoldingState(Amount.ZERO, Amount.ZERO, Optional.empty());
        if (!(value.orElse(new Wire.StateValue.Holding(nothing)) instanceof Wire.StateValue.Holding holding)) {
            throw new ProofException("the value does not belong to the key");
        }
        Wire.HoldingState state = holding.value();
        return new Proven.Balance(
                attestation, validators, key.account(), key.asset(), state.available(), state.held(), state.frozen());
    }

    private static Proven receipt(Wire.Attestation attestation, Validators validators, Wire.Statement.Receipt proof) {
        Merkle.verifyPath(Hash.RECEIPT.of(proof.receipt()), proof.path(), attestation.receiptsRoot());
        long position = proof.path().position();
        Proven.Receipt proven = switch (proof.receipt()) {
            case Wire.Receipt.Version1 receipt -> new Proven.Receipt(
                    attestation, validators, receipt.transaction(), position, receipt.outcome(), List.of());
            case Wire.Receipt.Version2 receipt -> new Proven.Receipt(
                    attestation, validators, receipt.transaction(), position, receipt.outcome(), receipt.events());
        };
        ProofException.require(proven.transaction().equals(proof.transaction()),
                "the receipt is of another transaction");
        return proven;
    }

    private static Proven line(Wire.Attestation attestation, Validators validators, Wire.LineProof proof) {
        Wire.StateValue value = Merkle.verifyState(proof.chunk(), attestation.stateRoot()).orElse(null);
        if (!(value instanceof Wire.StateValue.Payout payout && payout.value() instanceof Wire.PayoutState.Done done)) {
            throw new ProofException("the state entry is not an executed chunk of a payout");
        }
        Wire.PayoutDone chunk = done.value();
        Digest leaf = Hash.NAME.of(Hash.text("payout line"), proof.salt(), proof.line());
        Merkle.verifyPath(leaf, proof.path(), chunk.root());
        // A chunk has at most 63 lines, and the verified root covers their number.
        int index = (int) proof.path().position();
        Wire.PaymentId payment = new Wire.PaymentId(chunk.transaction(), index + 1);
        boolean isPaid = (chunk.paid() >>> index & 1) == 1;
        return new Proven.PayoutLine(attestation, validators, proof.line(), payment, chunk.time(), isPaid);
    }
}
