package syndic

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"net/url"
	"slices"

	"syndic.local/sdk/wire"
)

const maxStatusesPerQuery = 5000

// unlessUnavailable drops the error of a route that an older node lacks, or that is not offered to this caller.
func unlessUnavailable(err error) error {
	if problem := asProblem(err); problem != nil && slices.Contains([]int{401, 403, 404, 405}, problem.Status) {
		return nil
	}
	return err
}

func anyAnswer[T any](T) error { return nil }

func textOf(text *string) string { return *cmp.Or(text, new(string)) }

// placeOfPayment returns the instruction of an earlier transaction that paid the payee. Its key may stand elsewhere.
func (c *Client) placeOfPayment(ctx context.Context, id wire.TransactionID, payee wire.AccountID, usual uint8) uint8 {
	type status struct {
		Postings []struct {
			Account     string
			Instruction uint8
		}
	}
	first, _ := read(ctx, c, request{path: "/v1/transactions/" + id.String()}, anyAnswer[status])
	for _, each := range first.Postings {
		if each.Account == payee.String() {
			return each.Instruction
		}
	}
	return usual
}

// collectionOrder returns the order key of a command that has collected under this idempotency key, or else the task's.
func (c *Client) collectionOrder(ctx context.Context, creditor wire.AccountID, key string) (wire.Order, error) {
	type instructions []struct{ Kind, Run, Order string }
	type status struct {
		Content *struct {
			// Only one of the lists has entries.
			Instructions instructions
			V4           instructions `json:"all_instructions"`
			V5           instructions `json:"instructions_v5"`
			V6           instructions `json:"instructions_v6"`
			V7           instructions `json:"instructions_v7"`
		}
	}
	own := wire.Order{Run: "tasks", ID: shortKey(key)}
	keys := []any{map[string]any{"kind": "idempotency-key", "owner": creditor, "id": key, "instructions": []any{}}}
	checks, err := postChecks[keyCheck](ctx, c, "/v1/payment-checks/keys", map[string]any{"keys": keys}, 1)
	if err != nil || checks[0].Transaction == nil {
		return own, unlessUnavailable(err)
	}
	id := checks[0].Transaction.String()
	first, err := read(ctx, c, request{path: "/v1/transactions/" + id}, anyAnswer[status])
	if err != nil || first.Content == nil {
		return own, cmp.Or(err, fmt.Errorf("this node lacks transaction %s, which used the key: call an archive node", id))
	}
	for _, each := range slices.Concat(first.Content.Instructions, first.Content.V4, first.Content.V5, first.Content.V6, first.Content.V7) {
		if each.Kind == "mandate-collect" {
			return wire.Order{Run: each.Run, ID: each.Order}, nil
		}
	}
	return own, nil
}

// checkDecisions gives a result to each line that a person has cancelled, or has recorded to be another payment.
func (c *Client) checkDecisions(ctx context.Context, items []payoutItem) error {
	unpaid := slices.DeleteFunc(slices.Clone(items), func(item payoutItem) bool {
		return item.result.Outcome != "" && item.result.Outcome != TaskKeyConflict
	})
	for batch := range slices.Chunk(unpaid, maxKeysPerCheck) {
		r := CheckPaymentsRequest{RecordedOnly: true}
		for _, item := range batch {
			line := item.line
			r.Payments = append(r.Payments, IntendedPayment{
				Payer: line.Payer, Payee: line.Payee, Asset: line.Asset, Amount: line.Amount, Run: line.Order.Run,
				Order: line.Order.ID, EndToEndID: textOf(line.EndToEndID), Remittance: textOf(line.Remittance),
			})
		}
		checks, err := c.CheckPayments(ctx, r)
		if err != nil {
			return unlessUnavailable(err)
		}
		for i, check := range checks {
			if result := check.result(); result.Outcome != "" && (batch[i].result.Outcome == "" || check.Reason == "decision") {
				*batch[i].result = result
			}
		}
	}
	return nil
}

// result has an empty Outcome for a resemblance too, because a task has no person to ask.
func (p PaymentCheck) result() TaskResult {
	first := p.first()
	switch p.Status {
	case "new", "resembles":
		return TaskResult{}
	case "paid":
		return alreadyDone(first, true)
	case "pending":
		return unknown(codeOrderPending, errOrderPending)
	case "cancelled":
		return refused(p.Status, "a person cancelled or replaced this payment: ask that person before you pay it")
	}
	result := keyConflict(first, codeOrderRepeated, p.Differs)
	result.Message = lineConflict
	return result
}

type lineIdentity struct {
	Counterparty wire.AccountID
	Asset        wire.Asset
	Amount       wire.Amount
	EndToEndID   string `json:"end_to_end_id"`
}

type paidLine struct {
	lineIdentity
	Run, ID string
	Payment PaymentID
}

func (c *Client) paidLines(ctx context.Context, payer wire.AccountID, run string) ([]paidLine, error) {
	type page struct {
		paging
		Orders  []paidLine
		OldKeys []string `json:"accounts_with_old_keys"`
	}
	var paid []paidLine
	query, hasOldKeys := url.Values{"account": {payer.String()}, "run": {run}}, false
	orders := func(p page) ([]paidLine, error) {
		hasOldKeys = hasOldKeys || len(p.OldKeys) > 0
		return p.Orders, nil
	}
	for each, err := range paginate(ctx, c, "/v1/payment-checks/run", query, anyAnswer[page], orders) {
		if err != nil {
			return nil, unlessUnavailable(err)
		} else if each.Run == run {
			paid = append(paid, each)
		}
	}
	if !hasOldKeys {
		return paid, nil
	}
	// Only the history describes keys that are older than protocol 4.
	records := func(p paymentsPage) ([]paymentRecord, error) { return p.Payments, nil }
	for each, err := range paginate(ctx, c, "/v1/payments", query, anyAnswer[paymentsPage], records) {
		id, _, invalid := parsePayment(each.ID)
		if err := cmp.Or(err, invalid); err != nil {
			return nil, err
		} else if each.Originator == payer {
			identity := lineIdentity{each.Beneficiary, each.Asset, each.Amount, each.EndToEndID}
			paid = append(paid, paidLine{identity, run, each.Order, PaymentID(id)})
		}
	}
	return paid, nil
}

// checkRenamed gives a conflict to each unpaid line that repeats a paid, unreturned line which the list no longer has.
func (c *Client) checkRenamed(ctx context.Context, items []payoutItem) error {
	unpaid, listed, twins := map[lineIdentity][]payoutItem{}, map[string]bool{}, map[PaymentID]paidLine{}
	for _, item := range items {
		listed[item.line.Order.ID] = true
		if line := item.line; item.result.Outcome == "" && line.EndToEndID != nil {
			identity := lineIdentity{line.Payee, line.Asset, line.Amount, *line.EndToEndID}
			unpaid[identity] = append(unpaid[identity], item)
		}
	}
	if len(unpaid) == 0 {
		return nil
	}
	paid, err := c.paidLines(ctx, items[0].line.Payer, items[0].line.Order.Run)
	if err != nil {
		return err
	}
	for _, each := range paid {
		if unpaid[each.lineIdentity] != nil && !listed[each.ID] {
			twins[each.Payment] = each
		}
	}
	type statuses struct {
		Payments []struct{ ID, Amount, Returned string }
	}
	for some := range slices.Chunk(slices.Collect(maps.Keys(twins)), maxStatusesPerQuery) {
		body := map[string]any{"payments": some, "only_returned": true}
		page, err := post(ctx, c, "/v1/payment-statuses", body, anyAnswer[statuses])
		if err != nil {
			return err
		}
		for _, each := range page.Payments {
			if id, _, err := parsePayment(each.ID); err == nil && each.Returned == each.Amount {
				delete(twins, PaymentID(id))
			}
		}
	}
	for _, twin := range twins {
		result := keyConflict(&twin.Payment.Transaction, codeOrderRepeated, []string{"id"})
		for _, item := range unpaid[twin.lineIdentity] {
			what := "this payee, amount and end-to-end id under this key"
			if item.deposit != nil {
				// The ledger knows only the payee's bank.
				what = "this amount and end-to-end id under this key to a customer of the same bank, who may be this payee"
			}
			result.Message = "line " + twin.ID + " paid " + what + ": restore that id, or give a further payment its own end-to-end id"
			*item.result = result
		}
	}
	return nil
}

type paymentRecord struct {
	ID          string         `json:"id"`
	Originator  wire.AccountID `json:"originator"`
	Beneficiary wire.AccountID `json:"beneficiary"`
	Asset       wire.Asset     `json:"asset"`
	Amount      wire.Amount    `json:"amount"`
	Order       string         `json:"order"`
	EndToEndID  string         `json:"end_to_end_id"`
}

type paymentsPage struct {
	paging
	Payments []paymentRecord `json:"payments"`
}
