package syndic

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"syndic.local/sdk/wire"
)

const (
	maxPaymentsPerQuery = 1000
	// maxGatewayWait is the longest that one request asks the gateway to wait.
	maxGatewayWait = 5 * time.Second
	pollPause      = 200 * time.Millisecond
	codeNoAccount  = "no_account"
)

var (
	errUnidentified = errors.New("the node does not name the transaction that paid")
	errUnanswered   = errors.New("the payee's bank has not answered yet")
)

// NameMatch is how a name compares with the records of the payee's bank.
type NameMatch string

// The results of [Client.ConfirmPayee].
const (
	NameMatches      NameMatch = "match"
	NameCloseMatch   NameMatch = "close-match"
	NameNoMatch      NameMatch = "no-match"
	NameNotAvailable NameMatch = "not-available"
)

// ConfirmPayeeRequest is the argument of [Client.ConfirmPayee].
type ConfirmPayeeRequest struct {
	Payer, Payee wire.AccountID
	// Name is optional. Without it, the payee's bank is not asked.
	Name string
}

// PayeeCheck is the result of [Client.ConfirmPayee].
type PayeeCheck struct {
	// Result is empty if the request had no name, or the bank has not answered yet.
	Result NameMatch `json:"result"`
	// ReasonCode (ISO 20022) is set for NameNotAvailable.
	ReasonCode string `json:"reason_code"`
}

// ConfirmPayee opens a payee at another bank on a private ledger, and asks that bank whether the name is the holder's.
// Without a deadline, it waits for [DefaultTaskTimeout].
func (c *Client) ConfirmPayee(ctx context.Context, r ConfirmPayeeRequest) (PayeeCheck, error) {
	ctx = requireCurrent(ctx)
	if err := cmp.Or(checkAccount("Payer", r.Payer), checkAccount("Payee", r.Payee)); err != nil {
		return PayeeCheck{}, err
	}
	ctx, cancel := withTaskTimeout(ctx)
	defer cancel()
	type answer struct {
		PayeeCheck
		Payee  wire.AccountID `json:"payee"`
		Height wire.Height    `json:"height"`
	}
	body := map[string]any{"payer": r.Payer, "payee": r.Payee, "wait": maxGatewayWait.Milliseconds()}
	if r.Name != "" {
		body["name"] = r.Name
	}
	for isOpen := false; ; {
		found, err := post(ctx, c, "/v1/payees", body, func(a answer) error { return checkSubject("payee", a.Payee, r.Payee) })
		problem := asProblem(err)
		if isFinal(err) || r.Name != "" && problem != nil && problem.Status == http.StatusTooManyRequests {
			return PayeeCheck{}, err
		}
		if err == nil {
			isOpen = true
			c.RequireHeight(found.Height)
			if r.Name == "" || found.Result != "" {
				return found.PayeeCheck, nil
			}
		}
		if pause(ctx) {
			continue
		}
		if isOpen {
			return PayeeCheck{}, nil
		}
		return PayeeCheck{}, withContextError(ctx, err)
	}
}

// post sends a JSON request that is safe to repeat.
func post[T any](ctx context.Context, c *Client, path string, body any, check func(T) error) (T, error) {
	encoded, err := json.Marshal(body)
	if err != nil {
		var zero T
		return zero, err
	}
	fields, _ := body.(map[string]any)
	wait, _ := fields["wait"].(int64)
	return read(ctx, c, request{
		path: path, body: encoded, contentType: "application/json", isRead: true, wait: time.Duration(wait) * time.Millisecond,
	}, check)
}

// pause waits before the next poll. It returns false if the context has ended.
func pause(ctx context.Context) bool {
	select {
	case <-ctx.Done():
		return false
	case <-time.After(pollPause):
		return true
	}
}

// otherBanks says which accounts of a private ledger are proxy accounts.
type otherBanks struct {
	Bank       wire.Institution   `json:"bank"`
	OtherBanks []wire.Institution `json:"other_banks"`
	// SharedNumbers has the ranges, such as "4000-4999", of the bank's own accounts on the shared ledger.
	SharedNumbers []string `json:"shared_numbers"`
}

func (b otherBanks) has(account wire.AccountID) bool {
	if account.Institution != b.Bank {
		return slices.Contains(b.OtherBanks, account.Institution)
	}
	isAtMost := func(x, y string) bool { return len(x) < len(y) || len(x) == len(y) && x <= y }
	return slices.ContainsFunc(b.SharedNumbers, func(numbers string) bool {
		first, last, _ := strings.Cut(numbers, "-")
		return isAtMost(first, string(account.Number)) && isAtMost(string(account.Number), cmp.Or(last, first))
	})
}

// readOtherBanks never caches the answer, because a bank can be added at any time.
func (c *Client) readOtherBanks(ctx context.Context) (otherBanks, error) {
	found, err := read(ctx, c, request{path: "/v1/gateway"}, func(b otherBanks) error {
		if b.OtherBanks == nil {
			return errors.New("it has no list of banks")
		}
		return nil
	})
	if problem := asProblem(err); problem != nil && problem.Code == ProblemNotFound {
		return otherBanks{}, nil
	}
	return found, err
}

func (r TaskResult) lacksAccount() bool { return r.Outcome == TaskRefused && r.Code == codeNoAccount }

// explain says in a refusal why the payee cannot be reached. It returns false if the node cannot tell.
func (c *Client) explain(ctx context.Context, routes routes, result *TaskResult, payee wire.AccountID) bool {
	if !result.lacksAccount() {
		return true
	}
	if routes.located != nil {
		if finding := routes.located[payee].Finding; finding != nil {
			result.Message = refusedFor(result.Code, *finding).Message
		}
		return true
	}
	type location struct {
		IsInBooks bool `json:"is_in_books"`
	}
	found, err := read(ctx, c, request{path: "/v1/locations/" + payee.String()}, func(location) error { return nil })
	if err == nil && found.IsInBooks {
		result.Message = payee.String() + " is not on the shared ledger, and this SDK cannot pay into its bank's own books: " +
			"check the number, and use `syndic transfer` or `syndic pay-file`; nothing was changed"
	}
	return err == nil
}

func (r *TaskResult) setPending(reason error) {
	r.Outcome, r.cause = TaskPending, fmt.Errorf("%w: %w", ErrPending, reason)
	r.Message = fmt.Sprintf("the payer is debited, and the payment is pending (%v): %s", reason, callAgain)
}

func (r *TaskResult) setReturned(code string, findings []Finding) {
	r.Outcome, r.Code, r.Findings, r.cause = TaskReturned, cmp.Or(code, "MS03"), findings, ErrReturned
	advice := "to pay again, use a new key; in a list, keep the key and use a new line id"
	if i := slices.IndexFunc(findings, func(finding Finding) bool { return finding.Advice != "" }); i >= 0 {
		advice = findings[i].Advice
	} else if code == reasonDuplicate {
		advice = "a payment with the same details was paid before: do not pay it again"
	}
	r.Message = "the payment was returned with " + r.Code + ", and its amount goes back to the payer: " + advice
}

// delivery is a payment to a proxy account or a deposit, with the place of its result.
type delivery struct {
	payment string
	payee   wire.AccountID
	result  *TaskResult
}

func outboundID(transaction wire.TransactionID, instruction uint8) string {
	return fmt.Sprintf("%s:%d.0", transaction, instruction)
}

// delivered returns the result of a done task whose instruction with this index paid a proxy or settlement account.
func (c *Client) delivered(ctx context.Context, result TaskResult, instruction uint8, payee wire.AccountID) (TaskResult, error) {
	if result.Transaction == nil {
		result.setPending(errUnidentified)
	} else {
		if result.Outcome == TaskAlreadyDone {
			instruction = c.placeOfPayment(ctx, *result.Transaction, payee, instruction)
		}
		c.awaitDeliveries(ctx, []delivery{{outboundID(*result.Transaction, instruction), payee, &result}})
	}
	return result, result.RequireDone()
}

// awaitDeliveries changes the result of each payment that is not settled. For a payout, each payment that ends
// restarts the default timeout.
func (c *Client) awaitDeliveries(ctx context.Context, deliveries []delivery) {
	var failure error
	for pending := range slices.Chunk(deliveries, maxPaymentsPerQuery) {
		for len(pending) > 0 && failure == nil {
			pending, failure = c.awaitProgress(ctx, pending)
		}
		for _, each := range pending {
			each.result.setPending(failure)
		}
	}
}

type outboundPayment struct {
	Payment    string         `json:"payment"`
	Payee      wire.AccountID `json:"payee"`
	State      string         `json:"state"`
	ReasonCode string         `json:"reason_code"`
	Findings   []Finding      `json:"findings"`
}

// awaitProgress returns the payments that are still pending once one has ended, or all of them with an error.
func (c *Client) awaitProgress(ctx context.Context, pending []delivery) ([]delivery, error) {
	ctx, cancel := withTaskTimeout(ctx)
	defer cancel()
	type answer struct {
		Payments []outboundPayment `json:"payments"`
	}
	var ids []string
	for _, each := range pending {
		ids = append(ids, each.payment)
	}
	for {
		// The gateway answers before the deadline, so that the payments which have ended are not reported as pending.
		deadline, _ := ctx.Deadline()
		body := map[string]any{"payments": ids, "wait": min(max(time.Until(deadline)/2, 0), maxGatewayWait).Milliseconds()}
		found, err := post(ctx, c, "/v1/outbound/query", body, func(answer) error { return nil })
		if rest := takeOutcomes(pending, found.Payments); len(rest) < len(pending) {
			return rest, nil
		}
		if isFinal(err) || !pause(ctx) {
			return pending, withContextError(ctx, cmp.Or(err, errUnanswered))
		}
	}
}

// takeOutcomes notes the returns, and gives the payments that are neither settled nor returned.
func takeOutcomes(pending []delivery, answers []outboundPayment) (rest []delivery) {
	byID := map[string]outboundPayment{}
	for _, each := range answers {
		byID[each.Payment] = each
	}
	for _, each := range pending {
		found := byID[each.payment]
		if found.Payee != each.payee || found.State != "settled" && found.State != "returned" {
			rest = append(rest, each)
		} else if found.State == "returned" {
			each.result.setReturned(found.ReasonCode, found.Findings)
		}
	}
	return rest
}

// deliverLines completes the results of lines to other banks. Lines have been paid, so it returns no error.
func (c *Client) deliverLines(ctx context.Context, r PayOutRequest, items []payoutItem) {
	c.payNewPayees(ctx, r, filter(items, func(item payoutItem) bool { return item.deposit == nil && item.result.lacksAccount() }))
	paid := filter(items, func(item payoutItem) bool { return item.result.IsDone() })
	var deliveries []delivery
	var failure error
	for batch := range slices.Chunk(paid, maxPaymentsPerQuery) {
		var orders []orderState
		if failure == nil {
			orders, failure = c.orderStates(ctx, batch)
		}
		for i, item := range batch {
			if failure != nil || orders[i].ID != item.line.Order.ID || orders[i].Transaction == nil || orders[i].Instruction == nil {
				item.result.setPending(cmp.Or(failure, errUnidentified))
				continue
			}
			deliveries = append(deliveries, delivery{outboundID(*orders[i].Transaction, *orders[i].Instruction), item.line.Payee, item.result})
		}
	}
	c.awaitDeliveries(ctx, deliveries)
}

// payNewPayees opens the proxy accounts for whose lack lines were refused, and pays those lines.
func (c *Client) payNewPayees(ctx context.Context, r PayOutRequest, items []payoutItem) {
	if len(items) == 0 {
		return
	}
	var err error
	opened := map[wire.AccountID]bool{}
	for _, item := range items {
		if payee := item.line.Payee; err == nil && !opened[payee] {
			_, err = c.ConfirmPayee(ctx, ConfirmPayeeRequest{Payer: r.Payer, Payee: payee})
			opened[payee] = true
		}
	}
	if err == nil {
		err = c.sendPlainLines(ctx, r, items)
	}
	if err != nil {
		settleAll(items, refused(codeNoAccount, fmt.Sprintf("the first payment to this payee was not made: %v", err)))
	}
}

type orderState struct {
	ID          string              `json:"id"`
	Transaction *wire.TransactionID `json:"transaction"`
	Instruction *uint8              `json:"instruction"`
}

func (c *Client) orderStates(ctx context.Context, items []payoutItem) ([]orderState, error) {
	type answer struct {
		Orders []orderState `json:"orders"`
	}
	var orders []any
	for _, item := range items {
		orders = append(orders, map[string]any{"payer": item.line.Payer, "run": item.line.Order.Run, "id": item.line.Order.ID})
	}
	check := func(a answer) error { return checkSubject("length", len(a.Orders), len(items)) }
	found, err := post(ctx, c, "/v1/orders/query", map[string]any{"orders": orders}, check)
	return found.Orders, err
}
