package org.syndic.proof;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.syndic.wire.Digest;
import org.syndic.wire.Wire;

/** Merkle paths through split buckets. The root is the one in the tests of types/src/proof.rs. */
class MerkleTest {
    private static final Digest ROOT = Digest.parse("8b565d2643445795ad78992c9887a2cb9de078d64917f1c1a4d126b99885c159");

    private static Optional<Wire.StateValue> verify(int depth) {
        List<Digest> siblings = Collections.nCopies(depth, Digest.parse("00".repeat(32)));
        return Merkle.verifyState(
                new Wire.StateProof(new Wire.StateKey.Chain(), Optional.empty(), List.of(), siblings), ROOT);
    }

    @Test
    void pathMayBeLongerByWholeSplits() {
        assertEquals(Optional.empty(), verify(63));
        assertEquals("the Merkle path has the wrong shape",
                assertThrows(ProofException.class, () -> verify(19)).getMessage());
    }
}
