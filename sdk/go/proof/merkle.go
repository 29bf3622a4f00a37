package proof

import (
	"bytes"
	"encoding/binary"
	"errors"
	"math/bits"
	"slices"

	"github.com/zeebo/blake3"

	"syndic.local/sdk/wire"
)

// A state path has bucketDepth siblings, and splitDepth more for each time that its bucket was split.
const (
	bucketDepth = 18
	splitDepth  = 3
)

var (
	errPathShape = errors.New("the Merkle path has the wrong length")
	errRoot      = errors.New("the Merkle path does not lead to the attested root")
)

// bucketOf returns the first bits of a key's digest, which select its bucket.
func bucketOf(key wire.Digest, depth int) uint64 {
	return binary.BigEndian.Uint64(key[:]) >> (64 - depth)
}

// checkState verifies a state entry against the root, and returns its value. The value is nil if the entry is absent.
func checkState(proof wire.StateProof, root wire.Digest) (wire.StateValue, error) {
	if family, ok := proof.Key.(wire.StateKeyPaymentOrder); ok {
		switch family.Value.(type) {
		case wire.PaymentOrderKeyPaid, wire.PaymentOrderKeyClaimed, wire.PaymentOrderKeyClaimedOn:
			return nil, errors.New("an order key or idempotency key is not in the state tree")
		}
	}
	key, err := wire.HashOf("syndic 2026 state key v1", proof.Key)
	if err != nil {
		return nil, err
	}
	depth := len(proof.Siblings)
	if depth < bucketDepth || depth > 64 || (depth-bucketDepth)%splitDepth != 0 {
		return nil, errPathShape
	}
	index, bucket := bucketOf(key, depth), []byte("syndic state bucket v1:")
	var stored *wire.Digest
	for i, entry := range proof.Bucket {
		if bucketOf(entry.First, depth) != index || i > 0 && bytes.Compare(proof.Bucket[i-1].First[:], entry.First[:]) >= 0 {
			return nil, errors.New("the bucket is not sorted, or has entries of another bucket")
		}
		if entry.First == key {
			stored = &entry.Second
		}
		bucket = append(append(bucket, entry.First[:]...), entry.Second[:]...)
	}
	if (stored == nil) != (proof.Value == nil) ||
		stored != nil && *stored != wire.Hash("syndic 2026 state value v1", *proof.Value) {
		return nil, errors.New("the value is not the one in the state")
	}
	node := wire.Digest(blake3.Sum256(bucket))
	for level, sibling := range proof.Siblings {
		left, right := node, sibling
		if index>>level&1 == 1 {
			left, right = right, left
		}
		node = blake3.Sum256(slices.Concat([]byte("syndic state node v1:"), left[:], right[:]))
	}
	if node != root {
		return nil, errRoot
	}
	if proof.Value == nil {
		return nil, nil
	}
	return wire.Decode[wire.StateValue](*proof.Value)
}

// checkLeaf verifies a leaf of a tree in the shape of RFC 6962: a block's receipts, or the lines of a payout's chunk.
func checkLeaf(leaf wire.Digest, path wire.ReceiptPath, root wire.Digest) error {
	tree, ok := subtreeRoot(leaf, path.Position, path.Count, path.Siblings)
	if !ok {
		return errPathShape
	}
	// A Height is encoded as the plain 64-bit integer that the root covers.
	count, err := wire.Encode(wire.Height(path.Count))
	if err != nil {
		return err
	}
	if wire.Hash("syndic 2026 receipts root v1", count, tree[:]) != root {
		return errRoot
	}
	return nil
}

func subtreeRoot(leaf wire.Digest, position, count uint32, siblings []wire.Digest) (wire.Digest, bool) {
	if count <= 1 || len(siblings) == 0 {
		return leaf, count == 1 && position == 0 && len(siblings) == 0
	}
	const context = "syndic 2026 receipt node v1"
	split := uint32(1) << (bits.Len32(count-1) - 1)
	lower, sibling := siblings[:len(siblings)-1], siblings[len(siblings)-1]
	if position < split {
		left, ok := subtreeRoot(leaf, position, split, lower)
		return wire.Hash(context, left[:], sibling[:]), ok
	}
	right, ok := subtreeRoot(leaf, position-split, count-split, lower)
	return wire.Hash(context, sibling[:], right[:]), ok
}
