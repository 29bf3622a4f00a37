package syndic

import (
	"context"
	"errors"
	"slices"

	"syndic.local/sdk/wire"
)

const codeIdentityPaid = "identity_paid"

// checkInvoice asks the node whether the invoice of a payment was paid. If it must not be paid, the result has an
// Outcome. Otherwise the instructions, if any, claim its identity, and must end the transaction.
func (c *Client) checkInvoice(ctx context.Context, r PayRequest, amount wire.Amount, routes routes) (TaskResult, []wire.Instruction, error) {
	switch {
	case r.Invoice == "" && r.Supplier == "" && r.Part == 0:
		return TaskResult{}, nil, nil
	case r.Invoice == "":
		return TaskResult{}, nil, errors.New("the request has a Supplier or a Part, but no Invoice")
	case routes.deposit(r.Payee) != nil:
		return TaskResult{}, nil, errors.New("invalid Invoice: the payee is sealed, so pay it with `syndic transfer --identity-secret`")
	}
	checks, err := c.CheckPayments(ctx, CheckPaymentsRequest{Payments: []IntendedPayment{{
		Payer: r.Payer, Payee: r.Payee, Asset: r.Asset, Amount: amount, IdempotencyKey: r.IdempotencyKey, KeyDate: r.KeyDate,
		EndToEndID: r.EndToEndID, Remittance: r.Remittance, Invoice: r.Invoice, Supplier: r.Supplier, Part: r.Part,
	}}})
	if err != nil {
		return TaskResult{}, nil, err
	}
	check := checks[0]
	result := check.invoiceResult(r.AllowSimilar)
	// A payment to another bank is not done while it is on its way.
	if result.IsDone() && routes.isOutbound(r.Payee) {
		if check.first() == nil {
			result.setPending(errUnidentified)
		} else {
			first := check.Payment.Payment
			c.awaitDeliveries(ctx, []delivery{{outboundID(first.Transaction, first.Instruction), routes.credited(r.Payee), &result}})
		}
	}
	if result.Outcome != "" || check.Identity == "" {
		return result, nil, nil
	}
	return TaskResult{}, only(claim(wire.ActorAccount(r.Payer), check.Identity)), nil
}

// invoiceResult has an empty Outcome if the payment may be sent.
func (p PaymentCheck) invoiceResult(allowSimilar bool) TaskResult {
	var result TaskResult
	switch {
	case p.Status == "key-conflict" && p.Reason == "key" && slices.Equal(p.Differs, []string{"invoice"}):
		result = keyConflict(nil, codeKeyConflict, p.Differs)
		result.Message = "the idempotency key paid another invoice, so nothing was done: use a new key only if both invoices are due"
	// The ledger answers a retry under its own key.
	case p.Status == "new", p.Reason == "key" && (p.Status == "paid" || p.Status == "key-conflict"),
		p.Status == "resembles" && allowSimilar:
		return result
	case p.Status == "resembles" && p.Reason == "returned":
		result = refused("invoice_returned", "the invoice was paid, and returned in full")
		result.Message += "; set AllowSimilar to pay it once more"
	case p.Status == "resembles":
		result = refused("similar_order", "an earlier payment names this invoice")
		result.Message += "; set AllowSimilar only if that was for something else"
	case p.Status == "paid":
		result = alreadyDone(nil, true)
		result.Message = "an earlier payment has paid this invoice"
	case p.Status == "key-conflict":
		result = keyConflict(nil, codeIdentityPaid, p.Differs)
		result.Message = "the invoice is paid or waiting with another payee or amount, so nothing was done: " +
			"set Part for a further instalment"
	default:
		result = refused(codeOrderPending, "a stored file or an approval request will pay this invoice")
	}
	result.Transaction = p.first()
	return result
}
