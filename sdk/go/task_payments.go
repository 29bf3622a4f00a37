package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strconv"

	"syndic.local/sdk/wire"
)

// OpenAccountRequest is the argument of [Client.OpenAccount].
type OpenAccountRequest struct {
	Account wire.AccountID
	// PublicKey is the only key of the account.
	PublicKey wire.PublicKey
	// Label is optional.
	Label string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// OpenAccount opens an account. The operator of its institution signs. See [TaskResult] for the results of all tasks.
func (c *Client) OpenAccount(ctx context.Context, r OpenAccountRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.openAccount, r)
}

func (c *Client) openAccount(ctx context.Context, r OpenAccountRequest) (TaskResult, error) {
	if err := checkAccount("Account", r.Account); err != nil {
		return TaskResult{}, err
	}
	if r.PublicKey == (wire.PublicKey{}) {
		return TaskResult{}, errors.New("the request has no PublicKey")
	}
	build := func(ledgerTime) []wire.Instruction {
		keys := wire.KeySet{Threshold: 1, Keys: []wire.WeightedKey{{Key: r.PublicKey, Weight: 1}}}
		return only(wire.InstructionAccountOpen{Account: r.Account, Keys: keys, Label: r.Label})
	}
	return c.run(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorInstitution{Value: r.Account.Institution}, build, nil})
}

// PayRequest is the argument of [Client.Pay].
type PayRequest struct {
	Payer, Payee wire.AccountID
	Asset        wire.Asset
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// Remittance and EndToEndID are optional.
	Remittance, EndToEndID string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
	// PayerName and PayeeName are optional, and travel only with a payment to another ledger.
	PayerName, PayeeName string
	// ToBank confirms that a payment to a settlement account is meant for the bank itself, and is no refund to a customer.
	ToBank bool
	// Invoice is optional, and is the number of the invoice. From protocol 6 the ledger pays it once, under any
	// idempotency key. It is also the default Remittance.
	Invoice string
	// Supplier, with Invoice, is the supplier's number, if the payer's files declare one.
	Supplier string
	// Part, with Invoice, is the number of the instalment. The default is 1.
	Part uint16
	// AllowSimilar is a person's answer that the Invoice is to be paid after the refusal "similar_order" or "invoice_returned".
	AllowSimilar bool
}

// Pay transfers an amount, unless the node's review stops it. The payer signs. For a customer on another ledger, it
// waits until the payment is settled or returned; repeat such a call with the same signers.
func (c *Client) Pay(ctx context.Context, r PayRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.pay, r)
}

func (c *Client) pay(ctx context.Context, r PayRequest) (TaskResult, error) {
	if err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Payee", r.Payee), checkAuthority(r.Signers, r.IdempotencyKey)); err != nil {
		return TaskResult{}, err
	}
	amount, err := c.amountOf(ctx, "Amount", r.Amount, r.Asset)
	if err != nil {
		return TaskResult{}, err
	}
	routes, err := c.readRoutes(ctx, r.Asset, r.Payee)
	if err != nil {
		return TaskResult{}, err
	}
	r.Remittance = cmp.Or(r.Remittance, r.Invoice)
	stopped, identity, err := c.checkInvoice(ctx, r, amount, routes)
	if err != nil {
		return TaskResult{}, err
	} else if stopped.Outcome != "" {
		return stopped, stopped.RequireDone()
	}
	transfer := Transfer(r.Payer, r.Payee, r.Asset, amount)
	transfer.Remittance, transfer.EndToEndID = optional(r.Remittance), optional(r.EndToEndID)
	instructions, err := c.routed(ctx, routes, transfer, partyNames{r.PayerName, r.PayeeName}, r.Signers)
	if err != nil {
		return TaskResult{}, err
	}
	build := func(ledgerTime) []wire.Instruction { return slices.Concat(instructions, identity) }
	payment := task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payer), build, nil}
	result, _, err := c.attempt(ctx, payment, reviewOfPayment(r.ToBank))
	switch {
	case routes.isProxy(r.Payee) && result.lacksAccount():
		if _, err = c.ConfirmPayee(ctx, ConfirmPayeeRequest{Payer: r.Payer, Payee: r.Payee}); err == nil {
			result, _, err = c.attempt(ctx, payment, reviewRefusal)
		}
	case routes.deposit(r.Payee) != nil && result.Outcome == TaskKeyConflict:
		result.Message = otherSigner
	default:
		c.explain(ctx, routes, &result, r.Payee)
	}
	if err != nil {
		return TaskResult{}, err
	}
	// Another payment came between the check and the transaction. If the node cannot compare them, the refusal stands.
	if result.Code == codeIdentityPaid {
		if verdict, _, err := c.checkInvoice(ctx, r, amount, routes); err == nil && verdict.Outcome != "" {
			return verdict, verdict.RequireDone()
		}
	}
	if result.IsDone() && routes.isOutbound(r.Payee) {
		// The transfer follows the claim of the key. The error is that of the result.
		result, _ = c.delivered(ctx, result, 1, routes.credited(r.Payee))
	}
	result.warn(routes.located[r.Payee])
	return result, result.RequireDone()
}

const maxSplitParts = 32

// SplitPart is the share of one payee.
type SplitPart struct {
	Payee wire.AccountID
	// Amount is an exact decimal, such as "12.50".
	Amount string
}

// SplitRequest is the argument of [Client.Split].
type SplitRequest struct {
	Payer wire.AccountID
	Asset wire.Asset
	// Parts has 1 to 32 entries, each with another payee.
	Parts []SplitPart
	// Remittance and EndToEndID are optional, and go with every part.
	Remittance, EndToEndID string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
	// ToBank confirms that a payment to a settlement account is meant for the bank itself, and is no refund to a customer.
	ToBank bool
}

// Split pays several payees, all or none, unless the node's review stops it. The payer signs.
func (c *Client) Split(ctx context.Context, r SplitRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.split, r)
}

func (c *Client) split(ctx context.Context, r SplitRequest) (TaskResult, error) {
	if err := checkAccount("Payer", r.Payer); err != nil {
		return TaskResult{}, err
	}
	if len(r.Parts) == 0 || len(r.Parts) > maxSplitParts {
		return TaskResult{}, fmt.Errorf("the split has %d parts, but 1 to %d are accepted", len(r.Parts), maxSplitParts)
	}
	var payees []wire.AccountID
	var transfers []wire.Instruction
	for i, part := range r.Parts {
		amount, err := c.amountOf(ctx, "Amount", part.Amount, r.Asset)
		if slices.Contains(payees, part.Payee) {
			err = fmt.Errorf("an earlier part also pays %s", part.Payee)
		}
		if err := cmp.Or(err, checkAccount("Payee", part.Payee)); err != nil {
			return TaskResult{}, fmt.Errorf("part %d: %w", i+1, err)
		}
		transfer := Transfer(r.Payer, part.Payee, r.Asset, amount)
		transfer.Remittance, transfer.EndToEndID = optional(r.Remittance), optional(r.EndToEndID)
		payees, transfers = append(payees, part.Payee), append(transfers, transfer)
	}
	banks, err := c.readOtherBanks(ctx)
	if err != nil {
		return TaskResult{}, err
	}
	if i := slices.IndexFunc(payees, banks.has); i >= 0 {
		return TaskResult{}, fmt.Errorf("%s is at another bank, which could return its part alone: use Pay or PayOut", payees[i])
	}
	build := func(ledgerTime) []wire.Instruction { return transfers }
	return c.runReviewed(ctx, task{r.Signers, r.IdempotencyKey, r.KeyDate, wire.ActorAccount(r.Payer), build, nil}, reviewOfPayment(r.ToBank))
}

var paymentPattern = regexp.MustCompile(`^([0-9a-f]{64})(?::([0-9]+)(?:\.([0-9]+))?)?$`)

// parsePayment returns the instruction and the part that a text names. Each is 0 if it is left out.
func parsePayment(text string) (wire.PaymentID, uint16, error) {
	if fields := paymentPattern.FindStringSubmatch(text); fields != nil {
		var id PaymentID
		part, err := strconv.ParseUint(cmp.Or(fields[3], "0"), 10, 16)
		if err == nil && id.UnmarshalText([]byte(fields[1]+":"+cmp.Or(fields[2], "0"))) == nil {
			return wire.PaymentID(id), uint16(part), nil
		}
	}
	return wire.PaymentID{}, 0, fmt.Errorf("invalid payment %q: expected TRANSACTION[:INSTRUCTION[.PART]]", text)
}
