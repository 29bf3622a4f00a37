package org.syndic;

import java.util.ArrayList;
import java.util.List;
import org.syndic.wire.Bytes;
import org.syndic.wire.Digest;
import org.syndic.wire.Hash;
import org.syndic.wire.Wire;

/** The chunks of a payout and their Merkle tree. See "Merkle root of a payout" in docs/reference/wire-format.md. */
final class PayoutTree {
    private static final int CHUNK_LINES = 63;

    private final List<List<Wire.PayoutLine>> chunks = new ArrayList<>();
    private final List<Digest> roots = new ArrayList<>();

    PayoutTree(List<Wire.PayoutLine> lines, Bytes salt) {
        for (int start = 0; start < lines.size(); start += CHUNK_LINES) {
            List<Wire.PayoutLine> chunk = lines.subList(start, Math.min(lines.size(), start + CHUNK_LINES));
            List<Digest> leaves = new ArrayList<>();
            for (Wire.PayoutLine line : chunk) {
                // The line's index is one byte, which is also how an integer below 251 is encoded.
                Digest lineSalt = Hash.NAME.of(Hash.text("payout salt"), Hash.raw(salt), Hash.integer(chunks.size()),
                        Hash.integer(leaves.size()));
                leaves.add(Hash.NAME.of(Hash.text("payout line"), lineSalt, line));
            }
            chunks.add(chunk);
            roots.add(root(leaves));
        }
    }

    List<List<Wire.PayoutLine>> chunks() {
        return chunks;
    }

    Digest root() {
        return root(roots);
    }

    Wire.ReceiptPath path(int chunk) {
        return new Wire.ReceiptPath(chunk, roots.size(), siblings(roots, chunk));
    }

    private static Digest root(List<Digest> leaves) {
        return Hash.RECEIPTS_ROOT.of(Hash.integer(leaves.size()), tree(leaves));
    }

    private static Digest tree(List<Digest> leaves) {
        if (leaves.size() == 1) {
            return leaves.getFirst();
        }
        int split = Integer.highestOneBit(leaves.size() - 1);
        return Hash.RECEIPT_NODE.of(tree(leaves.subList(0, split)), tree(leaves.subList(split, leaves.size())));
    }

    /** Returns the siblings from the leaf upwards. */
    private static List<Digest> siblings(List<Digest> leaves, int position) {
        if (leaves.size() == 1) {
            return new ArrayList<>();
        }
        int split = Integer.highestOneBit(leaves.size() - 1);
        List<Digest> left = leaves.subList(0, split);
        List<Digest> right = leaves.subList(split, leaves.size());
        List<Digest> path = position < split ? siblings(left, position) : siblings(right, position - split);
        path.add(tree(position < split ? right : left));
        return path;
    }
}
