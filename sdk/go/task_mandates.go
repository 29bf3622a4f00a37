package syndic

import (
	"cmp"
	"context"
	"math"
	"time"

	"syndic.local/sdk/wire"
)

// dormantAfter is how long an unused mandate stays valid: 36 months, as in SEPA.
const dormantAfter = 1096 * day

// GrantMandateRequest is the argument of [Client.GrantMandate].
type GrantMandateRequest struct {
	Payer, Creditor wire.AccountID
	// Reference names the mandate among those of this payer and creditor.
	Reference string
	Asset     wire.Asset
	// MaxAmount limits each collection, and the optional MaxPerMonth each calendar month. Both are exact decimals.
	MaxAmount, MaxPerMonth string
	// ValidFor is unlimited by default.
	ValidFor time.Duration
	// Purpose is optional.
	Purpose string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	Signers        []Signer
}

// GrantMandate allows a creditor to collect direct debits. The payer signs.
func (c *Client) GrantMandate(ctx context.Context, r GrantMandateRequest) (TaskResult, error) {
	ctx = requireCurrent(ctx)
	err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Creditor", r.Creditor), checkValidity(r.ValidFor))
	if err != nil {
		return TaskResult{}, err
	}
	var limits wire.MandateLimits
	if limits.Each, err = c.amountOf(ctx, "MaxAmount", r.MaxAmount, r.Asset); err != nil {
		return TaskResult{}, err
	}
	monthly, err := c.optionalAmountOf(ctx, "MaxPerMonth", r.MaxPerMonth, r.Asset)
	if err != nil {
		return TaskResult{}, err
	}
	if monthly > 0 {
		limits.Periodic = []wire.MandateLimit{{Period: wire.PeriodMonth, Amount: &monthly}}
	}
	build := func(at ledgerTime) []wire.Instruction {
		terms := wire.MandateTerms{
			Asset: r.Asset, Purpose: r.Purpose, Scheme: wire.MandateSchemeCore,
			From: at.start, Until: math.MaxUint64, DormantAfter: uint64(dormantAfter.Milliseconds()),
		}
		if r.ValidFor != 0 {
			terms.Until = at.after(r.ValidFor)
		}
		return onMandate(r.Payer, r.Creditor, r.Reference, wire.MandateActionGrant{Terms: terms, Limits: limits})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, wire.ActorAccount(r.Payer), build, build})
}

// CollectRequest is the argument of [Client.Collect].
type CollectRequest struct {
	Payer, Creditor wire.AccountID
	// Reference is that of the mandate.
	Reference string
	Asset     wire.Asset
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// Remittance and EndToEndID are optional.
	Remittance, EndToEndID string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	Signers        []Signer
}

// Collect makes a direct debit under a mandate. The creditor signs.
func (c *Client) Collect(ctx context.Context, r CollectRequest) (TaskResult, error) {
	ctx = requireCurrent(ctx)
	if err := cmp.Or(checkAuthority(r.Signers, r.IdempotencyKey), checkAccount("Payer", r.Payer), checkAccount("Creditor", r.Creditor)); err != nil {
		return TaskResult{}, err
	}
	amount, err := c.amountOf(ctx, "Amount", r.Amount, r.Asset)
	if err != nil {
		return TaskResult{}, err
	}
	order, err := c.collectionOrder(ctx, r.Creditor, r.IdempotencyKey)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction {
		return onMandate(r.Payer, r.Creditor, r.Reference, wire.MandateActionCollect{
			Payee: r.Creditor, Asset: r.Asset, Amount: amount, Order: order,
			EndToEndID: optional(r.EndToEndID), Remittance: optional(r.Remittance),
		})
	}
	return c.run(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build})
}

func onMandate(payer, creditor wire.AccountID, reference string, action wire.MandateAction) []wire.Instruction {
	id := wire.MandateID{Payer: payer, Creditor: creditor, Reference: reference}
	return only(wire.InstructionMandate{Value: wire.MandateInstructionMandate{MandateID: id, Action: action}})
}
