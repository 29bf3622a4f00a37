package syndic

import (
	"cmp"
	"context"
	"fmt"
	"math"
	"net/url"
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
	// Payees is optional, and lists the sub-merchants for which the creditor collects.
	Payees []wire.AccountID
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// GrantMandate allows a creditor to collect direct debits. The payer signs.
func (c *Client) GrantMandate(ctx context.Context, r GrantMandateRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.grantMandate, r)
}

func (c *Client) grantMandate(ctx context.Context, r GrantMandateRequest) (TaskResult, error) {
	err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Creditor", r.Creditor), checkDuration("ValidFor", r.ValidFor))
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
			Asset: r.Asset, Payees: r.Payees, Purpose: r.Purpose, Scheme: wire.MandateSchemeCore,
			From: at.start, Until: math.MaxUint64, DormantAfter: uint64(dormantAfter.Milliseconds()),
		}
		if r.ValidFor != 0 {
			terms.Until = at.after(r.ValidFor)
		}
		return onMandate(r.Payer, r.Creditor, r.Reference, wire.MandateActionGrant{Terms: terms, Limits: limits})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payer), build, build})
}

// CollectRequest is the argument of [Client.Collect].
type CollectRequest struct {
	Payer, Creditor wire.AccountID
	// Payee is one of the mandate's Payees. The default is the creditor.
	Payee wire.AccountID
	// Reference is that of the mandate.
	Reference string
	Asset     wire.Asset
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// Remittance and EndToEndID are optional.
	Remittance, EndToEndID string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate must be empty, because this task makes order keys, which have no date.
	KeyDate string
	Signers []Signer
}

// Collect makes a direct debit under a mandate. The creditor signs. For a payer on another bank's private ledger, it
// waits until that bank has paid or declined; repeat such a call with the same signers.
func (c *Client) Collect(ctx context.Context, r CollectRequest) (TaskResult, error) {
	if r.KeyDate != "" {
		return TaskResult{}, errOrderKeys
	}
	ctx = startTask(ctx)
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
	collect := wire.MandateActionCollect{
		Payee: cmp.Or(r.Payee, r.Creditor), Asset: r.Asset, Amount: amount, Order: order,
		EndToEndID: optional(r.EndToEndID), Remittance: optional(r.Remittance),
	}
	located, err := c.LocatePayees(ctx, r.Asset, []string{r.Payer.String()})
	if err != nil {
		return TaskResult{}, err
	}
	if located != nil && (located[0].Route == RouteDeposit || located[0].Route == RouteProxy) {
		result, err := c.collectByPull(ctx, r, collect, located[0])
		if err != nil {
			return TaskResult{}, err
		}
		result.warn(located[0])
		return result, result.RequireDone()
	}
	build := func(ledgerTime) []wire.Instruction { return onMandate(r.Payer, r.Creditor, r.Reference, collect) }
	return c.run(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build})
}

// EndMandateRequest is the argument of [Client.RevokeMandate] and [Client.SurrenderMandate].
type EndMandateRequest struct {
	Payer, Creditor wire.AccountID
	Reference       string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// RevokeMandate ends a mandate. The payer signs.
func (c *Client) RevokeMandate(ctx context.Context, r EndMandateRequest) (TaskResult, error) {
	return c.endMandate(ctx, r, r.Payer, wire.MandateActionRevoke{})
}

// SurrenderMandate ends a mandate. The creditor signs.
func (c *Client) SurrenderMandate(ctx context.Context, r EndMandateRequest) (TaskResult, error) {
	return c.endMandate(ctx, r, r.Creditor, wire.MandateActionSurrender{})
}

func (c *Client) endMandate(ctx context.Context, r EndMandateRequest, by wire.AccountID, action wire.MandateAction) (TaskResult, error) {
	end := func(ctx context.Context, r EndMandateRequest) (TaskResult, error) {
		if err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Creditor", r.Creditor)); err != nil {
			return TaskResult{}, err
		}
		build := func(ledgerTime) []wire.Instruction { return onMandate(r.Payer, r.Creditor, r.Reference, action) }
		return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(by), build, nil})
	}
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, end, r)
}

func onMandate(payer, creditor wire.AccountID, reference string, action wire.MandateAction) []wire.Instruction {
	id := wire.MandateID{Payer: payer, Creditor: creditor, Reference: reference}
	return only(wire.InstructionMandate{Value: wire.MandateInstructionMandate{MandateID: id, Action: action}})
}

// GetMandateRequest is the argument of [Client.GetMandate].
type GetMandateRequest struct {
	Payer, Creditor wire.AccountID
	Reference       string
}

// MandateInfo is the state of a mandate. A field that the mandate does not have has its zero value.
type MandateInfo struct {
	// Status is "active", "paused", "revoked", "expired", "dormant" or "used".
	Status string
	Asset  wire.Asset
	// MaxAmount limits each collection, and MaxPerMonth each month. Both are exact decimals.
	MaxAmount, MaxPerMonth string
	Payees                 []wire.AccountID
	Purpose                string
	Until, LastCollected   time.Time
	// Period is that of its limit, such as "month". It and the fields below need a node of release 0.5.0.
	Period string
	// PeriodStart is when the present period began, and PeriodEnd when the next one begins.
	PeriodStart, PeriodEnd time.Time
	// Left is what the present period has left, and Arrears what earlier ones have, which a collection uses first. Both
	// are exact decimals.
	Left, Arrears string
}

type mandateRecord struct {
	GetMandateRequest
	Status        string
	Each          wire.Amount
	LastCollected wire.Timestamp `json:"last_collected"`
	Terms         struct {
		Asset   wire.Asset
		Payees  []wire.AccountID
		Purpose string
		Until   wire.Timestamp
	}
	Usage []struct {
		Limit struct {
			Period string
			Amount *wire.Amount
		}
	}
}

// GetMandate returns a mandate, or nil if there is none. It returns an error if the node cannot tell, as for a payer on
// another ledger, whose bank keeps the mandate.
func (c *Client) GetMandate(ctx context.Context, r GetMandateRequest) (*MandateInfo, error) {
	ctx = requireCurrent(ctx)
	if err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Creditor", r.Creditor)); err != nil {
		return nil, err
	}
	type page struct {
		paging
		Mandates []mandateRecord
	}
	query := url.Values{"payer": {r.Payer.String()}, "creditor": {r.Creditor.String()}, "reference": {r.Reference}}
	open := func(p page) ([]mandateRecord, error) { return p.Mandates, nil }
	for found, err := range paginate(ctx, c, "/v1/mandates", query, anyAnswer[page], open) {
		if err := cmp.Or(err, checkSubject("mandate", found.GetMandateRequest, r)); err != nil {
			return nil, err
		}
		return c.mandateInfo(ctx, found, query)
	}
	return nil, c.checkMandateIsLocal(ctx, r)
}

// checkMandateIsLocal learns from the review of a surrender whether this ledger would have the mandate.
func (c *Client) checkMandateIsLocal(ctx context.Context, r GetMandateRequest) error {
	review, err := c.Review(ctx, ReviewRequest{Instructions: onMandate(r.Payer, r.Creditor, r.Reference, wire.MandateActionSurrender{})})
	if review == nil {
		return unlessUnavailable(err)
	}
	for _, finding := range review.Findings {
		if finding.Stops() {
			return fmt.Errorf("invalid Payer %s: %s", r.Payer, finding.withAdvice())
		}
	}
	return nil
}

func (c *Client) mandateInfo(ctx context.Context, m mandateRecord, query url.Values) (*MandateInfo, error) {
	decimals, err := c.decimalsOf(ctx, m.Terms.Asset)
	if err != nil {
		return nil, err
	}
	info := &MandateInfo{
		Status: m.Status, Asset: m.Terms.Asset, MaxAmount: m.Each.Decimal(decimals), Payees: m.Terms.Payees,
		Purpose: m.Terms.Purpose, Until: optionalTime(m.Terms.Until), LastCollected: optionalTime(m.LastCollected),
	}
	for _, usage := range m.Usage {
		if limit := usage.Limit; limit.Period == "month" && limit.Amount != nil {
			info.MaxPerMonth = cmp.Or(info.MaxPerMonth, limit.Amount.Decimal(decimals))
		}
	}
	type allowance struct {
		Period  string
		Start   wire.Timestamp `json:"period_start"`
		End     wire.Timestamp `json:"period_end"`
		Left    *wire.Amount
		Arrears wire.Amount
	}
	allowed, err := read(ctx, c, request{path: "/v1/mandates/allowance", query: query}, anyAnswer[allowance])
	if unlessUnavailable(err) != nil {
		return nil, err
	} else if err != nil {
		return info, nil
	}
	info.Period, info.PeriodStart, info.PeriodEnd = allowed.Period, optionalTime(allowed.Start), optionalTime(allowed.End)
	info.Arrears = allowed.Arrears.Decimal(decimals)
	if allowed.Left != nil {
		info.Left = allowed.Left.Decimal(decimals)
	}
	return info, nil
}

func optionalTime(t wire.Timestamp) time.Time {
	if t == 0 {
		return time.Time{}
	}
	return t.Time()
}
