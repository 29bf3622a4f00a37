package syndic

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"math"
	"net/url"
	"slices"
	"strconv"

	"syndic.local/sdk/wire"
)

// refundedSince has the refusals which mean that another refund came between a plan and its transaction.
var refundedSince = []string{"return_repeated", "return_exceeds_payment", "card_changed", "not_redeemed"}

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
}

// RefundOrder refunds a paid order: first to its gift cards, then as money, and last its vouchers, which go back only
// whole. The payee signs.
func (c *Client) RefundOrder(ctx context.Context, r RefundOrderRequest) (TaskResult, error) {
	return perform(ctx, c, r.IdempotencyKey, r.KeyDate, c.refundOrder, r)
}

func (c *Client) refundOrder(ctx context.Context, r RefundOrderRequest) (TaskResult, error) {
	if err := cmp.Or(checkAccount("Payee", r.Payee), checkAuthority(r.Signers, r.IdempotencyKey)); err != nil {
		return TaskResult{}, err
	}
	result, err := c.sendRefund(ctx, r)
	if err != nil {
		return TaskResult{}, err
	}
	return result, result.RequireDone()
}

func (c *Client) sendRefund(ctx context.Context, r RefundOrderRequest) (TaskResult, error) {
	order, err := c.readOrder(ctx, r.Payee, r.Order)
	if err != nil {
		return TaskResult{}, err
	}
	if order.Checkout == nil || order.Checkout.Kind != "payment" || order.Payment == "" {
		return refused("order_not_paid", "no payment has paid this order"), nil
	}
	asked, err := c.optionalAmountOf(ctx, "Amount", r.Amount, order.Checkout.Asset)
	if err != nil {
		return TaskResult{}, err
	}
	query := url.Values{"account": {r.Payee.String()}, "payment": {order.Payment}, "idempotency_key": {r.IdempotencyKey}}
	if r.KeyDate != "" {
		query.Set("key_date", r.KeyDate)
	}
	if asked > 0 {
		query.Set("amount", strconv.FormatUint(uint64(asked), 10))
	}
	for range maxPlans {
		plan, err := read(ctx, c, request{path: "/v1/refund-plan", query: query}, anyAnswer[refundPlan])
		if err != nil {
			return TaskResult{}, err
		}
		if plan.Status != "ready" {
			return plan.result(), nil
		}
		instructions, err := plan.instructions(order.Payment, cmp.Or(asked, math.MaxUint64))
		if err != nil {
			return TaskResult{}, fmt.Errorf("the node's plan is no refund: %w", err)
		}
		build := func(ledgerTime) []wire.Instruction { return instructions }
		result, _, err := c.attempt(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build}, reviewRefusal)
		if err != nil || !result.wasOvertaken() && !slices.Contains(refundedSince, result.Code) {
			return result, err
		}
	}
	return unknown("", errors.New("other calls keep refunding the order")), nil
}

// refundPlan is what the node tells a shop to send for a refund.
type refundPlan struct {
	Status, Encoded string
	Transaction     *wire.TransactionID
	Asset           wire.Asset
	Decimals        uint8
	Refundable      wire.Amount
}

// result is that of a plan that has nothing to send.
func (p refundPlan) result() TaskResult {
	left := p.Refundable.Decimal(p.Decimals)
	switch p.Status {
	case "done":
		return alreadyDone(p.Transaction, true)
	case "key-conflict":
		return keyConflict(p.Transaction, codeKeyConflict, nil)
	case "splits-voucher":
		return refused("refund_splits_voucher", "a voucher goes back only whole: refund less, or all "+left)
	}
	return refused("return_exceeds_payment", fmt.Sprintf("only %s %s can still be refunded", left, p.Asset))
}

// instructions fails if they do anything but refund the payment, or refund more than the limit.
func (p refundPlan) instructions(payment string, limit wire.Amount) ([]wire.Instruction, error) {
	data, err := hex.DecodeString(p.Encoded)
	if err != nil {
		return nil, err
	}
	instructions, err := wire.DecodeInstructions(data)
	if err != nil {
		return nil, err
	}
	for i, instruction := range instructions {
		amount, ok := refundedBy(instruction, payment)
		if !ok || amount > limit {
			return nil, fmt.Errorf("instruction %d was not asked for", i)
		}
		limit -= amount
	}
	return instructions, nil
}

// refundedBy returns the amount that an instruction states, and whether it has a place in a refund of the payment.
func refundedBy(instruction wire.Instruction, payment string) (wire.Amount, bool) {
	switch own := instruction.(type) {
	case wire.InstructionIdempotency, wire.InstructionVoucherReverse:
		return 0, true
	case wire.InstructionCard:
		refund, ok := own.Value.(wire.CardInstructionRefund)
		return refund.Amount, ok
	case wire.InstructionPaymentReturn:
		action, ok := own.Action.(wire.PaymentReturnActionReturn)
		return action.Amount, ok && PaymentID(own.Original.ID).String() == payment
	}
	return 0, false
}
