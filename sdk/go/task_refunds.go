package syndic

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"syndic.local/sdk/wire"
)

const (
	// maxReturns is how many other returns of its payment can overtake [Client.ReturnPayment].
	maxReturns        = 100
	maxReasonCodeSize = 4
	maxReasonSize     = 140
)

// refundedSince has the refusals which mean that another refund came between a plan and its transaction.
var refundedSince = []string{"return_repeated", "return_exceeds_payment", "already_returned", "card_changed", "not_redeemed"}

// RefundOrderRequest is the argument of [Client.RefundOrder].
type RefundOrderRequest struct {
	Payee wire.AccountID
	// Order is that of the [CheckoutRequest].
	Order string
	// Amount is an exact decimal, such as "12.50". The default is all that is left.
	Amount string
	// IdempotencyKey names this refund, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
	// ReasonCode (ISO 20022) and Reason are optional. For a customer in a bank's own books, Reason is sealed, or else
	// left out with the finding "words_left_out".
	ReasonCode, Reason string
}

// RefundOrder refunds a paid or captured order: first to its gift cards, then as money, and last its vouchers, which go
// back only whole. The payee signs. For a customer on another ledger, it waits until the refund is settled or returned.
func (c *Client) RefundOrder(ctx context.Context, r RefundOrderRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.refund, refundRequest{RefundOrderRequest: r})
}

// ReturnPaymentRequest is the argument of [Client.ReturnPayment].
type ReturnPaymentRequest struct {
	// Payee is the account that received the payment.
	Payee wire.AccountID
	// Payment is TRANSACTION, or TRANSACTION:INSTRUCTION or TRANSACTION:INSTRUCTION.PART if that is ambiguous.
	Payment string
	// Amount is an exact decimal. The default is all that has not been returned yet.
	Amount string
	// ReasonCode and Reason are optional, as in a [RefundOrderRequest].
	ReasonCode, Reason string
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate (YYYY-MM-DD) is optional, and makes the key a [DatedKey]. Store it with the key, and repeat it too.
	KeyDate string
	Signers []Signer
}

// ReturnPayment gives back a payment that has no order, in full or in part, unless the node's review stops it. The payee
// signs. For an order, use [Client.RefundOrder].
func (c *Client) ReturnPayment(ctx context.Context, r ReturnPaymentRequest) (TaskResult, error) {
	terms := RefundOrderRequest{
		Payee: r.Payee, Amount: r.Amount, IdempotencyKey: r.IdempotencyKey, KeyDate: r.KeyDate, Signers: r.Signers,
		ReasonCode: r.ReasonCode, Reason: r.Reason,
	}
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.refund, refundRequest{terms, true, r.Payment})
}

// refundRequest is a refund of an order or, with onlyPayment, of one payment without what paid together with it.
type refundRequest struct {
	RefundOrderRequest
	onlyPayment bool
	payment     string
}

func (r refundRequest) check() error {
	err := cmp.Or(checkAccount("Payee", r.Payee), checkAuthority(r.Signers, r.IdempotencyKey))
	if err == nil && r.onlyPayment {
		_, _, err = parsePayment(r.payment)
	}
	if r.ReasonCode != "" {
		err = cmp.Or(err, checkName("ReasonCode", r.ReasonCode, maxReasonCodeSize))
	}
	// The words can be private, so the error does not repeat them.
	if r.Reason != "" && checkName("Reason", r.Reason, maxReasonSize) != nil {
		err = cmp.Or(err, fmt.Errorf("invalid Reason: expected at most %d bytes of UTF-8 without control characters", maxReasonSize))
	}
	return err
}

// query has the words of the reason only if they are public.
func (r refundRequest) query(isReasonPublic bool) url.Values {
	query := url.Values{"account": {r.Payee.String()}}
	if r.onlyPayment {
		query.Set("payment", r.payment)
		query.Set("only_payment", "true")
	} else {
		query.Set("order", r.Order)
	}
	if r.Reason != "" && isReasonPublic {
		query.Set("reason", r.Reason)
	} else if r.Reason != "" {
		var keys []string
		for _, signer := range r.Signers {
			keys = append(keys, signer.PublicKey().String())
		}
		query.Set("has_reason", "true")
		query.Set("signers", strings.Join(keys, ","))
	}
	return query
}

// refund makes every refund. The node plans it.
func (c *Client) refund(ctx context.Context, r refundRequest) (TaskResult, error) {
	if err := r.check(); err != nil {
		return TaskResult{}, err
	}
	terms, err := c.planRefund(ctx, r, r.query(false))
	if err != nil {
		return TaskResult{}, err
	}
	if terms.Code == "order_not_paid" {
		result := terms.result()
		return result, result.RequireDone()
	}
	query, limit := r.query(terms.IsReasonPublic), wire.Amount(math.MaxUint64)
	if r.Amount != "" {
		if limit, err = parseAmount("Amount", r.Amount, wire.Asset(terms.Asset), terms.Decimals); err != nil {
			return TaskResult{}, err
		}
		query.Set("amount", strconv.FormatUint(uint64(limit), 10))
	}
	for name, text := range map[string]string{"idempotency_key": r.IdempotencyKey, "key_date": r.KeyDate, "reason_code": r.ReasonCode} {
		if text != "" {
			query.Set(name, text)
		}
	}
	result, plan, err := c.followRefundPlans(ctx, r, query, limit)
	if err != nil {
		return TaskResult{}, err
	}
	if result.IsDone() && plan.RemotePayee != nil {
		// The return follows the two claims. The error is that of the result.
		result, _ = c.delivered(ctx, result, 2, *plan.RemotePayee)
	}
	result.Findings = append(result.Findings, filter(plan.Findings, func(f Finding) bool { return f.Code == "words_left_out" })...)
	return result, result.RequireDone()
}

// followRefundPlans sends plans until no other call overtakes one, and returns the last with its result.
func (c *Client) followRefundPlans(
	ctx context.Context, r refundRequest, query url.Values, limit wire.Amount,
) (TaskResult, refundPlan, error) {
	attempts, mode := maxPlans, reviewRefusal
	if r.onlyPayment {
		attempts, mode = maxReturns, reviewFirst
	}
	for range attempts {
		plan, err := c.planRefund(ctx, r, query)
		if err != nil || plan.Status != "ready" {
			return plan.result(), plan, err
		}
		instructions, err := plan.instructions(r, limit)
		if err != nil {
			return TaskResult{}, plan, fmt.Errorf("the node's plan is no refund: %w", err)
		}
		if instructions, err = c.withSealedReason(ctx, instructions, r, plan.Readers); err != nil {
			return TaskResult{}, plan, err
		}
		build := func(ledgerTime) []wire.Instruction { return instructions }
		result, _, err := c.attempt(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build}, mode)
		if err != nil || !result.wasOvertaken() && !slices.Contains(refundedSince, result.Code) {
			return result, plan, err
		}
	}
	return unknown("", errors.New("other calls keep refunding the payment")), refundPlan{}, nil
}

func (c *Client) planRefund(ctx context.Context, r refundRequest, query url.Values) (refundPlan, error) {
	plan, err := awaitSearchIndex(ctx, func() (refundPlan, error) {
		return read(ctx, c, request{path: "/v1/refund", query: query}, anyAnswer[refundPlan])
	})
	switch problem := asProblem(err); {
	case problem == nil || !r.onlyPayment:
	case problem.Status == http.StatusConflict:
		err = fmt.Errorf("%w: %s", ErrHistoryMissing, problem.Error())
	case problem.Field == "payment":
		err = fmt.Errorf("%s cannot return %s: %s", r.Payee, r.payment, problem.Error())
	}
	return plan, err
}

// refundPlan is what the node tells a shop to send for a refund.
type refundPlan struct {
	Status, Code, Message, Encoded string
	Transaction                    *wire.TransactionID
	// Asset and Payment are empty if no payment has paid the order.
	Asset, Payment string
	Decimals       uint8
	// Resends is the payment in which an earlier attempt came back.
	Resends        string
	RemotePayee    *wire.AccountID `json:"remote_payee"`
	IsReasonPublic bool            `json:"is_reason_public"`
	Readers        []string
	Findings       []Finding
}

// result is that of a plan that has nothing to send.
func (p refundPlan) result() TaskResult {
	switch p.Status {
	case "done":
		return alreadyDone(p.Transaction, true)
	case "key-conflict":
		return keyConflict(p.Transaction, codeKeyConflict, nil)
	}
	return refused(p.Code, p.Message)
}

// instructions fails if they do anything but what the request asks for, or refund more than the limit.
func (p refundPlan) instructions(r refundRequest, limit wire.Amount) ([]wire.Instruction, error) {
	// The request may leave out the instruction, or add a part.
	named, _, _ := strings.Cut(r.payment, ".")
	if r.onlyPayment && !strings.HasPrefix(p.Payment+":", named+":") {
		return nil, fmt.Errorf("it is about the payment %q", p.Payment)
	}
	data, err := hex.DecodeString(p.Encoded)
	if err != nil {
		return nil, err
	}
	instructions, err := wire.DecodeInstructions(data)
	if err != nil {
		return nil, err
	}
	for i, instruction := range instructions {
		amount, ok := p.refundedBy(instruction, r)
		if !ok || amount > limit {
			return nil, fmt.Errorf("instruction %d was not asked for", i)
		}
		limit -= amount
	}
	return instructions, nil
}

// refundedBy returns the amount that an instruction states, and whether it has a place in the refund.
func (p refundPlan) refundedBy(instruction wire.Instruction, r refundRequest) (wire.Amount, bool) {
	switch own := instruction.(type) {
	case wire.InstructionIdempotency:
		return 0, true
	case wire.InstructionVoucherReverse:
		return 0, !r.onlyPayment
	case wire.InstructionCard:
		refund, ok := own.Value.(wire.CardInstructionRefund)
		return refund.Amount, ok && !r.onlyPayment
	case wire.InstructionPaymentReturn:
		id := PaymentID(own.Original.ID).String()
		isMeant := own.Original.Payee == r.Payee && (id == p.Payment || id == p.Resends)
		switch action := own.Action.(type) {
		case wire.PaymentReturnActionReturn:
			return action.Amount, isMeant
		case wire.PaymentReturnActionReturnPart:
			_, part, namesPart := strings.Cut(r.payment, ".")
			return action.Amount, isMeant && (!namesPart || part == fmt.Sprint(action.Part))
		}
	}
	return 0, false
}
