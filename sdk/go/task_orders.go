package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"syndic.local/sdk/wire"
)

// maxPlans is how often a call follows a new plan after its order has changed under it.
const maxPlans = 4

// OrderStatus is how far a shop's order has come.
type OrderStatus string

// The states of an order.
const (
	// OrderUnpaid means that it has no payable link: none was made, or the last one expired or was cancelled.
	OrderUnpaid OrderStatus = "unpaid"
	// OrderOpen means that its link can be paid.
	OrderOpen OrderStatus = "open"
	// OrderAuthorised means that the customer has reserved the amount, or granted the mandate.
	OrderAuthorised OrderStatus = "authorised"
	// OrderPaid means that it was paid or captured, and not all of that was refunded.
	OrderPaid OrderStatus = "paid"
	// OrderRefunded means that all that was paid was refunded.
	OrderRefunded OrderStatus = "refunded"
	// OrderReleased means that its hold was released or has expired, and nothing was captured.
	OrderReleased OrderStatus = "released"
)

// OrderState is the state of an order. Amounts are exact decimals. A field that it does not have has its zero value.
type OrderState struct {
	Status OrderStatus
	// Request is its newest request, and Amount is the amount of that. Compare it with the basket before you ship.
	Request *PaymentID
	Amount  string
	// Link is the page for the customer, while the order is open.
	Link  string
	Payer *wire.AccountID
	// Payment is the payment or the capture.
	Payment string
	// Held is what its hold still reserves, Paid what was paid or captured, and Refundable what is left to refund.
	Held, Paid, Refunded, Refundable string
	// RefundPending is on its way to another bank, and is neither in Refunded nor in Refundable. RefundReturned came back
	// from there, and is part of Refundable.
	RefundPending, RefundReturned string
}

// GetOrder reads the state of the order that a [CheckoutRequest] has named. One that never had a link is [OrderUnpaid].
func (c *Client) GetOrder(ctx context.Context, payee wire.AccountID, order string) (OrderState, error) {
	if err := checkAccount("payee", payee); err != nil {
		return OrderState{}, err
	}
	query := url.Values{"account": {payee.String()}, "order": {order}}
	found, err := read(requireCurrent(ctx), c, request{path: "/v1/shop-order", query: query}, anyAnswer[orderRecord])
	if err != nil {
		return OrderState{}, err
	}
	checkout := cmp.Or(found.Checkout, &checkoutRecord{})
	decimal := func(amount wire.Amount) string { return amount.Decimal(checkout.Decimals) }
	state := OrderState{
		Status: found.Status, Payer: checkout.Payer, Payment: found.Payment,
		Held: decimal(found.Held), Paid: decimal(found.Paid), Refunded: decimal(found.Refunded), Refundable: decimal(found.Refundable),
		RefundPending: decimal(found.RefundPending), RefundReturned: decimal(found.RefundReturned),
	}
	if found.Checkout != nil {
		state.Request = &checkout.Request
	}
	if checkout.Amount != nil {
		state.Amount = decimal(*checkout.Amount)
	}
	if checkout.Status == RequestOpen {
		state.Link = c.linkOf(*checkout)
	}
	return state, nil
}

type orderRecord struct {
	Status                           OrderStatus
	Checkout                         *checkoutRecord
	Held, Paid, Refunded, Refundable wire.Amount
	RefundPending                    wire.Amount `json:"refund_pending"`
	RefundReturned                   wire.Amount `json:"refund_returned"`
	Payment                          string
}

// checkoutPlan is what the node tells a shop to send. The ledger refuses that if the order has changed since.
type checkoutPlan struct {
	NeedsLink bool `json:"needs_link"`
	Checkout  *checkoutRecord
	Cancels   *PaymentID
	Key       string
	UTCOffset *int16 `json:"utc_offset"`
}

func (c *Client) plan(ctx context.Context, terms checkoutTerms) (checkoutPlan, error) {
	query := url.Values{
		"account": {terms.Payee.String()}, "asset": {string(terms.Asset)}, "reference": {terms.Reference},
		"amount": {strconv.FormatUint(uint64(terms.amount), 10)},
	}
	for name, text := range map[string]string{
		"order": terms.Order, "note": terms.Note, "return_url": terms.ReturnURL, "time_zone": terms.TimeZone,
	} {
		if text != "" {
			query.Set(name, text)
		}
	}
	if terms.Arrears > 0 {
		query.Set("arrears", fmt.Sprint(terms.Arrears))
	}
	switch kind := terms.kind.(type) {
	case wire.CheckoutKindWithVouchers:
		query.Set("accept_vouchers", "true")
	case wire.CheckoutKindHold:
		query.Set("hold_for", fmt.Sprint(kind.Lasts))
	case wire.CheckoutKindMandate:
		for name, period := range periods {
			if period == kind.Period {
				query.Set("period", name)
			}
		}
	}
	return read(ctx, c, request{path: "/v1/checkout-plan", query: query}, anyAnswer[checkoutPlan])
}

// linkOrder gives an order one payable link.
func (c *Client) linkOrder(ctx context.Context, terms checkoutTerms) (RequestResult, error) {
	for range maxPlans {
		plan, err := c.plan(ctx, terms)
		switch {
		case err != nil:
			return RequestResult{}, err
		case !plan.NeedsLink && plan.Checkout != nil:
			return c.keptLink(*plan.Checkout)
		case plan.Key == "":
			return RequestResult{}, errors.New("the node's plan for the order has no key")
		}
		build := func(at ledgerTime) []wire.Instruction {
			var cancel []wire.Instruction
			if plan.Cancels != nil {
				cancel = only(wire.InstructionRequestCancel{Request: wire.PaymentID(*plan.Cancels)})
			}
			return slices.Concat(cancel, terms.instructions(at, plan.UTCOffset), only(claim(wire.ActorAccount(terms.Payee), plan.Key)))
		}
		result, _, err := c.attempt(ctx, task{signers: terms.Signers, key: plan.Key, build: build}, reviewRefusal)
		if err != nil {
			return RequestResult{}, err
		}
		if !result.wasOvertaken() {
			return c.withLink(ctx, result)
		}
	}
	result := unknown("", errors.New("other calls keep changing the order"))
	return RequestResult{TaskResult: result}, result.RequireDone()
}

// wasOvertaken reports whether another call, a payment or the deadline came between a plan and its transaction.
func (r TaskResult) wasOvertaken() bool {
	return r.Outcome == TaskAlreadyDone || r.Outcome == TaskKeyConflict || r.Code == "request_paid" || r.Code == "request_over"
}

func (c *Client) keptLink(checkout checkoutRecord) (RequestResult, error) {
	result := RequestResult{Request: checkout.Request, Status: checkout.Status}
	if checkout.Status == RequestDone {
		result.TaskResult = refused("order_paid", "the order is paid or authorised, so it gets no new link")
	} else {
		result.TaskResult, result.Link = alreadyDone(&checkout.Request.Transaction, true), c.linkOf(checkout)
		result.Message = "the order has an open link with these terms"
	}
	return result, result.RequireDone()
}
