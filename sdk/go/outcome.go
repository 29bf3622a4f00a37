package syndic

import (
	"context"
	"encoding/json"
	"fmt"
	"net/url"

	"syndic.local/sdk/wire"
)

// State is the outcome of a transaction.
type State string

// The states of a transaction. All but Unknown are final.
const (
	Applied State = "applied"
	Refused State = "refused"
	Expired State = "expired"
	Unknown State = "unknown"
)

// Direction tells a credit from a debit.
type Direction string

// The directions of a posting or booking.
const (
	Credit Direction = "credit"
	Debit  Direction = "debit"
)

// Outcome is what became of a transaction.
type Outcome struct {
	ID    wire.TransactionID `json:"id"`
	State State              `json:"state"`
	// Height, Position and Time locate the transaction in the chain. Height is 0 if it is in no block.
	Height   wire.Height    `json:"height"`
	Position uint32         `json:"position"`
	Time     wire.Timestamp `json:"time"`
	Postings []Posting      `json:"postings"`
	Events   []ReceiptEvent `json:"events"`
	Refusal  *Refusal       `json:"refusal"`
	// MissingThrough is set with the state Unknown if the transaction may be in a block up to this height, which the
	// node lacks. That node will never know the outcome, and Hint says what to do.
	MissingThrough wire.Height `json:"missing_through"`
	Hint           string      `json:"hint"`
	// DryRun is set if a node refused the transaction before queuing it. The ledger has not seen it, so submitting it
	// again before it expires could apply it.
	DryRun bool `json:"-"`
}

// Posting is one debit or credit of an applied transaction.
type Posting struct {
	Instruction uint8 `json:"instruction"`
	// Account is nil for the issuer's side of a mint or burn.
	Account   *wire.AccountID `json:"account"`
	Asset     wire.Asset      `json:"asset"`
	Direction Direction       `json:"direction"`
	Amount    wire.Amount     `json:"amount"`
	// After is the balance afterwards, or the supply on the issuer's side.
	After wire.Amount `json:"after"`
}

// ReceiptEvent is an effect other than a posting, such as the reservation of a hold.
type ReceiptEvent struct {
	Instruction uint8 `json:"instruction"`
	// Detail is the EventDetail of the HTTP API.
	Detail json.RawMessage `json:"detail"`
}

// The refusal codes of a key that is already used.
const (
	codeKeyRepeated   = "idempotency_key_repeated"
	codeKeyConflict   = "idempotency_key_conflict"
	codeOrderRepeated = "order_repeated"
	codeOrderPending  = "order_pending"
)

// Refusal is the reason why a transaction was refused.
type Refusal struct {
	// Code is stable, such as "short" for insufficient funds. Message is for people.
	Code    string `json:"code"`
	Message string `json:"message"`
	// Instruction is the index of the refused instruction.
	Instruction uint8 `json:"instruction"`
	// First is the earlier transaction, if this one repeats its order key, idempotency key, hold or reference.
	First *wire.TransactionID `json:"payment_transaction"`
	// Differs lists the fields in which a repeated order differs from the first. It is nil if the node cannot tell.
	Differs []string `json:"differs"`
}

// AlreadyApplied reports whether the transaction was refused only because First did the same before.
func (r *Refusal) AlreadyApplied() bool {
	if r == nil {
		return false
	}
	return r.Code == codeKeyRepeated || r.Code == codeOrderRepeated && r.Differs != nil && len(r.Differs) == 0
}

// DetailsUnknown reports whether First has paid under the same order key, but the node cannot tell whether it paid
// the same. Do not treat the payment as failed, and do not send it under another key.
func (r *Refusal) DetailsUnknown() bool {
	return r != nil && r.Code == codeOrderRepeated && r.Differs == nil
}

// Err returns nil if the transaction was applied, and otherwise an error that wraps [ErrRefused], [ErrExpired] or
// [ErrUnknown].
func (o Outcome) Err() error {
	switch {
	case o.State == Applied:
		return nil
	case o.State == Refused && o.Refusal != nil:
		return fmt.Errorf("%w: %s (%s)", ErrRefused, o.Refusal.Message, o.Refusal.Code)
	case o.State == Refused:
		return ErrRefused
	case o.State == Expired:
		return ErrExpired
	}
	return ErrUnknown
}

// settles reports whether o is a final outcome of t.
func (o Outcome) settles(t *Transaction) bool {
	return o.ID == t.id && (o.State == Applied || o.State == Refused || o.State == Expired)
}

// Outcome looks up a transaction without submitting it. The error concerns only the request: check the State. Without
// validUntil (0), a node may report an expired transaction as unknown.
func (c *Client) Outcome(ctx context.Context, id wire.TransactionID, validUntil wire.Timestamp) (Outcome, error) {
	query := url.Values{}
	if validUntil != 0 {
		query.Set("valid_until", validUntil.String())
	}
	outcome, err := read(ctx, c, request{path: "/v1/transactions/" + id.String(), query: query}, func(o Outcome) error {
		return checkSubject("transaction", o.ID, id)
	})
	c.RequireHeight(outcome.Height)
	return outcome, err
}
