package syndic

import (
	"context"
	"crypto/rand"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"syndic.local/sdk/internal/sealing"
	"syndic.local/sdk/wire"
)

// noteOfReason returns the note that has the reason of a return under seal, or nil if the review asks for none. The
// node does not see the words.
func (c *Client) noteOfReason(
	ctx context.Context, r ReturnPaymentRequest, original wire.PaymentReturnOriginal,
) (wire.Instruction, error) {
	if r.Reason == "" {
		return nil, nil
	}
	action := wire.PaymentReturnActionReturn{Amount: original.Amount, Sequence: 1}
	probe := wire.InstructionPaymentReturn{Original: original, Action: action, Reason: r.Reason}
	if _, err := wire.Encode(probe); err != nil {
		return nil, err
	}
	probe.Reason = "-"
	review := reviewFirst.request(r.Signers)
	review.Instructions = only(probe)
	findings, err := c.findings(ctx, review)
	i := slices.IndexFunc(findings, func(f Finding) bool { return f.Code == "public_words" && f.Values["readers"] != "" })
	if i < 0 {
		return nil, err
	}
	var readers []sealing.Key
	for text := range strings.SplitSeq(findings[i].Values["readers"], ",") {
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
	return sealing.Words(chain, r.Payee, r.Reason, readers, key)
}
