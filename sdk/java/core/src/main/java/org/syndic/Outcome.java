package org.syndic;

import java.util.Optional;
import org.syndic.api.Problem;
import org.syndic.api.Refusal;
import org.syndic.api.TransactionStatus;
import org.syndic.wire.Digest;

/** The result of submitting a transaction. Only {@link Applied} means that it took effect. */
public sealed interface Outcome {
    /** Returns the transaction id. */
    Digest id();

    /** Returns why the ledger or a node's dry run refused the transaction, if one of them did. */
    default Optional<Refusal> refusal() {
        return Optional.empty();
    }

    /**
     * Returns the status of the applied transaction.
     *
     * @throws NotAppliedException for every other outcome
     */
    default TransactionStatus orThrow() {
        throw new NotAppliedException(this);
    }

    /** The ledger applied the transaction. This is final. */
    record Applied(TransactionStatus status) implements Outcome {
        @Override
        public Digest id() {
            return status.id();
        }

        @Override
        public TransactionStatus orThrow() {
            return status;
        }

        @Override
        public String toString() {
            return "transaction " + id() + " was applied";
        }
    }

    /** The ledger refused the transaction in a block. This is final. */
    record Refused(TransactionStatus status) implements Outcome {
        @Override
        public Digest id() {
            return status.id();
        }

        @Override
        public Optional<Refusal> refusal() {
            return status.refusal();
        }

        @Override
        public String toString() {
            return "transaction " + id() + " was refused" + refusal().map(why -> ": " + why.message()).orElse("");
        }
    }

    /**
     * A node turned the transaction away, because its dry run refused it, or because the request or the credential is
     * invalid. No attempt is pending. The same bytes could still be applied if someone submits them before they expire.
     */
    record Rejected(Digest id, Problem problem) implements Outcome {
        @Override
        public Optional<Refusal> refusal() {
            return problem.refusal();
        }

        @Override
        public String toString() {
            String advice = "too-far-ahead".equals(problem.code()) ? "; check the signer's clock" : "";
            return "transaction " + id + " was rejected: " + problem.detail() + advice;
        }
    }

    /** The transaction was not executed and never will be. This is final, so it is safe to sign a new one. */
    record Expired(Digest id) implements Outcome {
        @Override
        public String toString() {
            return "transaction " + id + " expired; if it was signed just now, check the signer's clock";
        }
    }

    /**
     * The timeout passed, and the transaction may still be applied. Pass it to {@link Client#resubmit}. In a batch,
     * this also stands for a {@link KeyOutsideWindowException}, or a failed check of a dated key.
     */
    record Unknown(Digest id, String reason) implements Outcome {
        @Override
        public String toString() {
            return "the outcome of transaction " + id + " is unknown: " + reason;
        }
    }
}
