package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	"syndic.local/sdk/wire"
)

// HoldRequest is the argument of [Client.Hold].
type HoldRequest struct {
	Payer, Payee wire.AccountID
	// Reference names the hold among those of this payer and payee.
	Reference string
	Asset     wire.Asset
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// ValidFor is 7 days by default.
	ValidFor time.Duration
	// Remittance is optional.
	Remittance string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// Hold reserves an amount until the payee captures or releases it, or it expires. The payer signs.
func (c *Client) Hold(ctx context.Context, r HoldRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.hold, r)
}

func (c *Client) hold(ctx context.Context, r HoldRequest) (TaskResult, error) {
	hold, err := holdID(r.Payer, r.Payee, r.Reference)
	if err := cmp.Or(err, checkDuration("ValidFor", r.ValidFor)); err != nil {
		return TaskResult{}, err
	}
	amount, err := c.amountOf(ctx, "Amount", r.Amount, r.Asset)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(at ledgerTime) []wire.Instruction {
		terms := wire.HoldTerms{Asset: r.Asset, Expires: at.after(cmp.Or(r.ValidFor, 7*day)), Remittance: r.Remittance}
		return only(wire.InstructionHold{Hold: hold, Action: wire.HoldActionReserve{Amount: amount, Terms: terms}})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payer), build, build})
}

// CaptureRequest is the argument of [Client.Capture].
type CaptureRequest struct {
	Payer, Payee wire.AccountID
	Reference    string
	// Amount is an exact decimal in the asset of the hold.
	Amount string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// Capture pays an amount from a hold, and releases the rest. The payee signs.
func (c *Client) Capture(ctx context.Context, r CaptureRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.capture, r)
}

func (c *Client) capture(ctx context.Context, r CaptureRequest) (TaskResult, error) {
	hold, err := holdID(r.Payer, r.Payee, r.Reference)
	if err != nil {
		return TaskResult{}, err
	}
	asset, err := c.assetOfHold(ctx, hold)
	if err != nil {
		return TaskResult{}, fmt.Errorf("hold %q of %s for %s: %w", r.Reference, r.Payer, r.Payee, err)
	}
	amount, err := c.amountOf(ctx, "Amount", r.Amount, asset)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction {
		return only(wire.InstructionHold{Hold: hold, Action: wire.HoldActionCapture{Sequence: 1, Amount: amount, IsFinal: true}})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payee), build, nil})
}

// ReleaseRequest is the argument of [Client.Release].
type ReleaseRequest struct {
	Payer, Payee wire.AccountID
	Reference    string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// Release ends a hold without a payment. The payee signs. If there was none, the result has the Code "no_hold".
func (c *Client) Release(ctx context.Context, r ReleaseRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.release, r)
}

func (c *Client) release(ctx context.Context, r ReleaseRequest) (TaskResult, error) {
	hold, err := holdID(r.Payer, r.Payee, r.Reference)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction {
		return only(wire.InstructionHold{Hold: hold, Action: wire.HoldActionRelease{By: wire.HoldPartyPayee}})
	}
	result, err := c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payee), build, nil})
	if err != nil {
		return result, err
	}
	if _, err := c.assetOfHold(ctx, hold); errors.Is(err, errFenced) {
		result.Code = "no_hold"
		result.Message = "no hold had this reference, so nothing was released, and none can be made with it: " +
			"if you expected one, correct the reference and use a new idempotency key"
	} else if err != nil {
		result.DetailsKnown = false
	}
	return result, nil
}

var errFenced = errors.New("it was released before it was reserved, so there is nothing to capture")

func holdID(payer, payee wire.AccountID, reference string) (wire.HoldID, error) {
	err := cmp.Or(checkAccount("Payer", payer), checkAccount("Payee", payee))
	return wire.HoldID{Payer: payer, Payee: payee, Reference: reference}, err
}

func (c *Client) assetOfHold(ctx context.Context, id wire.HoldID) (wire.Asset, error) {
	type hold struct {
		Payer     wire.AccountID `json:"payer"`
		Payee     wire.AccountID `json:"payee"`
		Reference string         `json:"reference"`
		Asset     wire.Asset     `json:"asset"`
	}
	query := url.Values{"payer": {id.Payer.String()}, "payee": {id.Payee.String()}, "reference": {id.Reference}}
	found, err := read(ctx, c, request{path: "/v1/holds/lookup", query: query}, func(h hold) error {
		return checkSubject("hold", wire.HoldID{Payer: h.Payer, Payee: h.Payee, Reference: h.Reference}, id)
	})
	if err == nil && found.Asset == "" {
		err = errFenced
	}
	return found.Asset, err
}
