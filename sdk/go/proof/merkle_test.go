package proof

import (
	"encoding/hex"
	"errors"
	"testing"

	"syndic.local/sdk/wire"
)

// The root is the one in the tests of types/src/proof.rs.
func TestPathThroughSplitBuckets(t *testing.T) {
	root, err := hex.DecodeString("8b565d2643445795ad78992c9887a2cb9de078d64917f1c1a4d126b99885c159")
	if err != nil {
		t.Fatal(err)
	}
	for depth, expected := range map[int]error{63: nil, 21: errRoot, 19: errPathShape} {
		absent := wire.StateProof{Key: wire.StateKeyChain{}, Siblings: make([]wire.Digest, depth)}
		if _, err := checkState(absent, wire.Digest(root)); !errors.Is(err, expected) {
			t.Errorf("depth %d: got %v, want %v", depth, err, expected)
		}
	}
}
