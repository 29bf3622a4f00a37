package syndic

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"slices"

	"syndic.local/sdk/internal/sealing"
	"syndic.local/sdk/wire"
)

// withSealedReason puts a note that only these readers can open directly after the return. The node does not see the words.
func (c *Client) withSealedReason(
	ctx context.Context, instructions []wire.Instruction, r refundRequest, readerKeys []string,
) ([]wire.Instruction, error) {
	place := slices.IndexFunc(instructions, func(instruction wire.Instruction) bool {
		_, isReturn := instruction.(wire.InstructionPaymentReturn)
		return isReturn
	})
	if r.Reason == "" || len(readerKeys) == 0 || place < 0 {
		return instructions, nil
	}
	var readers []sealing.Key
	for _, text := range readerKeys {
		reader, err := hex.DecodeString(text)
		if err != nil || len(reader) != len(sealing.Key{}) {
			return nil, fmt.Errorf("the node names an invalid sealing key, %q", text)
		}
		readers = append(readers, sealing.Key(reader))
	}
	chain, err := c.Chain(ctx)
	if err != nil {
		return nil, err
	}
	var key sealing.Key
	if _, err := rand.Read(key[:]); err != nil {
		return nil, err
	}
	note, err := sealing.Words(chain, r.Payee, r.Reason, readers, key)
	if err != nil {
		return nil, err
	}
	return slices.Insert(instructions, place+1, note), nil
}
