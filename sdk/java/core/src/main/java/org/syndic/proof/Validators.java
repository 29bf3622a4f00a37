package org.syndic.proof;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.InstitutionCode;
import org.syndic.wire.PublicKey;
import org.syndic.wire.Signature;
import org.syndic.wire.Unsigned;
import org.syndic.wire.Wire;

/** The validator set of one epoch, which you trust: from a genesis file, a checkpoint or a verified proof. */
public final class Validators {
    private static final int SET_BYTES_MAX = 1024 * 1024;
    private static final int DAMAGED_CHECKSUM_BYTES = 8;

    private final Wire.ValidatorSetContent content;
    private final Digest fingerprint;
    private final Map<PublicKey, BigInteger> weights = new HashMap<>();
    private final BigInteger total;

    Validators(Wire.ValidatorSetContent content) {
        InstitutionCode previous = null;
        for (Wire.Validator validator : content.validators()) {
            ProofException.require(previous == null || previous.compareTo(validator.institution()) < 0,
                    "the validators are not in ascending order");
            ProofException.require(validator.weight() != 0, "a validator has no weight");
            ProofException.require(weights.put(validator.voteKey(), Unsigned.toBigInteger(validator.weight())) == null,
                    "two validators share a vote key");
            previous = validator.institution();
        }
        this.content = content;
        this.fingerprint = Hash.VALIDATOR_SET.of(content);
        this.total = weights.values().stream().reduce(BigInteger.ZERO, BigInteger::add);
        ProofException.require(total.signum() > 0 && total.bitLength() <= 64, "the total weight is out of range");
    }

    /** Returns the validators of epoch 0, by computing the chain id and the first election from a genesis file. */
    public static Validators fromGenesis(Path file) throws IOException {
        return new Validators(Election.elect(GenesisFile.parse(Documents.read(file, Integer.MAX_VALUE - 16))));
    }

    /** Reads a checkpoint file, as {@code syndic checkpoint} and {@link #toCheckpoint} write it. */
    public static Validators fromCheckpoint(Path file) throws IOException {
        JsonNode document = Documents.read(file, 4 * SET_BYTES_MAX);
        var set = new Validators(Documents.decode(document, "set", Wire.ValidatorSetContent.CODEC, SET_BYTES_MAX));
        Documents.requireEqual(document, set.checkpoint());
        return set;
    }

    /** Returns the text of a checkpoint file. */
    public String toCheckpoint() {
        return checkpoint().toPrettyString() + "\n";
    }

    /** Returns the chain id. */
    public Digest chain() {
        return content.chain();
    }

    /** Returns the epoch. */
    public long epoch() {
        return content.epoch();
    }

    /** Returns the digest of the set. Two parties with the same fingerprint trust the same validators. */
    public Digest fingerprint() {
        return fingerprint;
    }

    /**
     * Returns a later set. Either a quorum of this set has named it, or a quorum of its own has signed a block and the
     * signers also are a quorum of this set.
     *
     * @throws ProofException if the step proves neither
     */
    public Validators follow(Wire.EpochStep step) {
        Validators next = new Validators(step.validators());
        String name = "the validator set of epoch " + Long.toUnsignedString(next.epoch());
        ProofException.require(next.chain().equals(chain()), name + " is of another chain");
        ProofException.require(Long.compareUnsigned(next.epoch(), epoch()) > 0, name + " is not a later one");
        Wire.Attestation attestation = step.proof().attestation();
        if (attestation.epoch() == epoch()) {
            check(step.proof());
            Digest terms = Hash.EPOCH_TERMS.of(next.fingerprint, step.besides());
            ProofException.require(attestation.nextTerms().equals(Optional.of(terms)), name + " was not elected");
        } else {
            ProofException.require(!hasDamagedChecksum(step), name + " has a damaged checksum");
            ProofException.requireAnchored(isQuorum(next.check(step.proof())), name + " has too few trusted signers");
        }
        return next;
    }

    /** Checks a certificate of this epoch, and returns the keys that signed it. */
    List<PublicKey> check(Wire.AttestationCertificate certificate) {
        Wire.Attestation attestation = certificate.attestation();
        ProofException.require(attestation.chain().equals(chain()), "the attestation is of another chain");
        ProofException.requireAnchored(attestation.epoch() == epoch(),
                "the attestation is not of epoch " + Long.toUnsignedString(epoch()) + " of this chain");
        List<Integer> signers = signers(certificate.signatures());
        List<Signature> signatures = certificate.signatures().signatures();
        int size = content.validators().size();
        ProofException.require(certificate.signatures().signers().size() == (size + 7) / 8
                && signers.size() == signatures.size() && signers.stream().allMatch(index -> index < size),
                "the attestation's signers do not fit the validator set");
        List<PublicKey> keys = signers.stream().map(index -> content.validators().get(index).voteKey()).toList();
        ProofException.require(isQuorum(keys), "the attestation's signers are not a quorum");
        Digest signed = Hash.ATTESTATION.of(fingerprint, attestation);
        for (int i = 0; i < keys.size(); i++) {
            ProofException.require(keys.get(i).verifies(signed, signatures.get(i)), "a signature is invalid");
        }
        return keys;
    }

    /** Returns the indices in the bitmap, in ascending order. */
    static List<Integer> signers(Wire.Signatures signatures) {
        List<Integer> bitmap = signatures.signers();
        return IntStream.range(0, 8 * bitmap.size())
                .filter(i -> (bitmap.get(i / 8) >> i % 8 & 1) == 1).boxed().toList();
    }

    /** A quorum has more than two thirds of the weight. The keys are distinct, because they come from one set. */
    private boolean isQuorum(List<PublicKey> keys) {
        BigInteger weight = keys.stream().map(key -> weights.getOrDefault(key, BigInteger.ZERO))
                .reduce(BigInteger.ZERO, BigInteger::add);
        return weight.multiply(BigInteger.valueOf(3)).compareTo(total.multiply(BigInteger.TWO)) > 0;
    }

    /** In a step that skips epochs, {@code besides} is a checksum. The first release put an unrelated digest there. */
    private static boolean hasDamagedChecksum(Wire.EpochStep step) {
        byte[] expected = Hash.DOCUMENT.of(step.validators()).encode();
        byte[] found = step.besides().encode();
        long common = IntStream.range(0, found.length).filter(i -> expected[i] == found[i]).count();
        return common >= DAMAGED_CHECKSUM_BYTES && common < found.length;
    }

    private ObjectNode checkpoint() {
        ObjectNode document = JsonNodeFactory.instance.objectNode()
                .put("format", "syndic checkpoint 1")
                .put("chain", chain().toString())
                .put("epoch", Long.toUnsignedString(epoch()))
                .put("fingerprint", fingerprint.toString());
        for (Wire.Validator validator : content.validators()) {
            document.withArray("validators").addObject()
                    .put("institution", validator.institution().toString())
                    .put("vote_key", validator.voteKey().toString())
                    .put("weight", Long.toUnsignedString(validator.weight()));
        }
        return document.put("set", Documents.hex(content));
    }
}
