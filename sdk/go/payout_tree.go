package syndic

import (
	"math/bits"
	"slices"

	"syndic.local/sdk/wire"
)

const linesPerChunk = 63

// payoutTree returns the Merkle root of a payout's lines, and the path of each chunk. The wire format reference
// describes the tree.
func payoutTree(salt [16]byte, lines []wire.PayoutLine) (wire.Digest, []wire.ReceiptPath, error) {
	var roots []wire.Digest
	for chunk := range slices.Chunk(lines, linesPerChunk) {
		var leaves []wire.Digest
		for place, line := range chunk {
			encoded, err := wire.Encode(line)
			if err != nil {
				return wire.Digest{}, nil, err
			}
			lineSalt := nameDigest("payout salt", salt[:], encodeCount(len(roots)), []byte{byte(place)})
			leaves = append(leaves, nameDigest("payout line", lineSalt[:], encoded))
		}
		root, _ := merkleRoot(leaves)
		roots = append(roots, root)
	}
	root, paths := merkleRoot(roots)
	return root, paths, nil
}

func merkleRoot(leaves []wire.Digest) (wire.Digest, []wire.ReceiptPath) {
	paths := make([]wire.ReceiptPath, len(leaves))
	for i := range paths {
		paths[i] = wire.ReceiptPath{Position: uint32(i), Count: uint32(len(leaves))}
	}
	tree := subtree(leaves, paths)
	return wire.Hash("syndic 2026 receipts root v1", encodeCount(len(leaves)), tree[:]), paths
}

// subtree hashes one or more leaves, and appends the siblings within their subtree to their paths.
func subtree(leaves []wire.Digest, paths []wire.ReceiptPath) wire.Digest {
	if len(leaves) == 1 {
		return leaves[0]
	}
	split := 1 << (bits.Len(uint(len(leaves)-1)) - 1)
	left, right := subtree(leaves[:split], paths[:split]), subtree(leaves[split:], paths[split:])
	for i := range paths {
		sibling := left
		if i < split {
			sibling = right
		}
		paths[i].Siblings = append(paths[i].Siblings, sibling)
	}
	return wire.Hash("syndic 2026 receipt node v1", left[:], right[:])
}

// encodeCount encodes an unsigned integer, which is the same for every width and cannot fail.
func encodeCount(count int) []byte {
	encoded, _ := wire.Encode(wire.Height(count))
	return encoded
}
