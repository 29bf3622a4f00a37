package org.syndic.proof;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.Pair;
import org.syndic.wire.Wire;

/** Checks paths in the state tree, and in the trees of receipts and payout lines. */
final class Merkle {
    private static final int BUCKET_BITS = 18;
    /** A path grows by this much for each time that its bucket was split. */
    private static final int SPLIT_BITS = 3;
    private static final String WRONG_ROOT = "the Merkle path does not lead to the attested root";
    private static final String WRONG_SHAPE = "the Merkle path has the wrong shape";

    private Merkle() { }

    /** Returns the key's value. The bucket lists all its entries, so it also proves that a key is absent. */
    static Optional<Wire.StateValue> verifyState(Wire.StateProof proof, Digest root) {
        boolean isUsedKey = proof.key() instanceof Wire.StateKey.PaymentOrder family
                && (family.value() instanceof Wire.PaymentOrderKey.Paid
                        || family.value() instanceof Wire.PaymentOrderKey.Claimed
                        || family.value() instanceof Wire.PaymentOrderKey.ClaimedOn);
        ProofException.require(!isUsedKey, "an order key or idempotency key is not in the state tree");
        int depth = proof.siblings().size();
        ProofException.require(depth >= BUCKET_BITS && (depth - BUCKET_BITS) % SPLIT_BITS == 0, WRONG_SHAPE);
        Digest key = Hash.STATE_KEY.of(proof.key());
        long index = bucketOf(key, depth);
        List<Digest> bucket = new ArrayList<>();
        Optional<Digest> stored = Optional.empty();
        for (Pair<Digest, Digest> entry : proof.bucket()) {
            boolean ascends = bucket.isEmpty()
                    || bucket.get(bucket.size() - 2).bytes().compareTo(entry.first().bytes()) < 0;
            ProofException.require(ascends && bucketOf(entry.first(), depth) == index,
                    "the bucket's entries are invalid");
            bucket.addAll(List.of(entry.first(), entry.second()));
            if (entry.first().equals(key)) {
                stored = Optional.of(entry.second());
            }
        }
        Optional<Wire.StateValue> value =
                proof.value().map(bytes -> Documents.decode(Wire.StateValue.CODEC, bytes.toByteArray()));
        ProofException.require(stored.equals(value.map(Hash.STATE_VALUE::of)), "the value is not the one in the state");
        Digest node = Hash.plain("syndic state bucket v1:", bucket.toArray(Digest[]::new));
        for (Digest sibling : proof.siblings()) {
            boolean isLeft = index % 2 == 0;
            node = Hash.plain("syndic state node v1:", isLeft ? node : sibling, isLeft ? sibling : node);
            index /= 2;
        }
        ProofException.require(node.equals(root), WRONG_ROOT);
        return value;
    }

    /** Checks a path in a tree with the shape of RFC 6962. */
    static void verifyPath(Digest leaf, Wire.ReceiptPath path, Digest root) {
        ProofException.require(path.position() < path.count(), WRONG_SHAPE);
        Digest tree = subtree(leaf, path.position(), path.count(), path.siblings());
        ProofException.require(Hash.RECEIPTS_ROOT.of(Hash.integer(path.count()), tree).equals(root), WRONG_ROOT);
    }

    private static Digest subtree(Digest leaf, long position, long count, List<Digest> siblings) {
        ProofException.require(siblings.isEmpty() == (count == 1), WRONG_SHAPE);
        if (count == 1) {
            return leaf;
        }
        long split = Long.highestOneBit(count - 1);
        Digest sibling = siblings.getLast();
        List<Digest> below = siblings.subList(0, siblings.size() - 1);
        return position < split
                ? Hash.RECEIPT_NODE.of(subtree(leaf, position, split, below), sibling)
                : Hash.RECEIPT_NODE.of(sibling, subtree(leaf, position - split, count - split, below));
    }

    private static long bucketOf(Digest key, int depth) {
        return ByteBuffer.wrap(key.encode()).getLong() >>> Long.SIZE - depth;
    }
}
