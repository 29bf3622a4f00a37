package syndic

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"math"
	"net/http"
	"slices"
	"time"

	"syndic.local/sdk/wire"
)

const (
	maxPayoutLines  = 10_000
	maxLineIDSize   = 36
	maxKeysPerCheck = 250
	payoutValidity  = time.Hour
)

// lineConflict replaces the usual advice, because a new key would pay the other lines of the list again.
const lineConflict = "this line was paid with other details, and other lines may be paid too: " +
	"do not send the list under a new key; " +
	"restore this line, give any further payment a new line id, and call again with the same key"

// PayOutRequest is the argument of [Client.PayOut].
type PayOutRequest struct {
	Payer wire.AccountID
	Asset wire.Asset
	// Lines has 1 to 10,000 payments.
	Lines []PayoutLine
	// IdempotencyKey names this request, in 1 to 64 bytes. Take it from your own records, and repeat it on a retry.
	IdempotencyKey string
	// KeyDate must be empty, because this task makes order keys, which have no date.
	KeyDate string
	Signers []Signer
	// ToBank confirms that a payment to a settlement account is meant for the bank itself, and is no refund to a customer.
	ToBank bool
}

// PayoutLine is one payment of a payout.
type PayoutLine struct {
	// ID names the line within its list, in 1 to 36 bytes. The ledger pays it once for each idempotency key.
	ID    string
	Payee wire.AccountID
	// Amount is an exact decimal, such as "12.50".
	Amount string
	// Remittance and EndToEndID are optional.
	Remittance, EndToEndID string
}

// PayoutResult is the result of [Client.PayOut].
type PayoutResult struct {
	// Outcome is the first that any line has of TaskKeyConflict, TaskUnknown, TaskExpired, TaskPending, TaskRefused,
	// TaskReturned, TaskDone and TaskAlreadyDone.
	Outcome TaskOutcome
	// Lines is in the order of the request.
	Lines []PayoutLineResult
}

// PayoutLineResult is the result of one line.
type PayoutLineResult struct {
	ID string
	TaskResult
}

// IsDone reports whether every line is paid.
func (r PayoutResult) IsDone() bool { return r.Outcome == TaskDone || r.Outcome == TaskAlreadyDone }

// RequireDone returns a [*TaskError] with the first line that has the payout's outcome, unless every line is paid.
func (r PayoutResult) RequireDone() error {
	if r.IsDone() {
		return nil
	}
	result := TaskResult{Outcome: r.Outcome}
	if i := slices.IndexFunc(r.Lines, func(line PayoutLineResult) bool { return line.Outcome == r.Outcome }); i >= 0 {
		result = r.Lines[i].TaskResult
		result.Message = fmt.Sprintf("line %q: %s", r.Lines[i].ID, result.Message)
	}
	return &TaskError{result}
}

// payoutItem is a line together with the place of its result, whose Outcome is empty while it is unpaid.
type payoutItem struct {
	// line is as the ledger sees it: for a deposit, it pays the settlement account of the payee's bank.
	line  wire.PayoutLine
	payee wire.AccountID
	// deposit has the instructions that pay the line, if a transfer alone does not.
	deposit []wire.Instruction
	result  *TaskResult
}

// PayOut pays a list, line by line. The payer signs. Calling it again pays only the lines that are still unpaid. A
// line that the node's review stops is refused alone. The errors are those of a [TaskResult].
func (c *Client) PayOut(ctx context.Context, r PayOutRequest) (PayoutResult, error) {
	if r.KeyDate != "" {
		return PayoutResult{}, errOrderKeys
	}
	ctx = startTask(ctx)
	timerOf(ctx).isPerStep = true
	result := PayoutResult{Lines: make([]PayoutLineResult, len(r.Lines))}
	items, err := c.payoutItems(ctx, r, result.Lines)
	if err != nil {
		return PayoutResult{}, err
	}
	routes, err := c.prepareLines(ctx, r, items)
	if err != nil {
		return PayoutResult{}, err
	}
	unpaid := unpaidOf(items)
	if outcomeOfLines(result.Lines) == TaskKeyConflict {
		settleAll(unpaid, refused("not_sent", "the line was not sent, because another differs from its first payment"))
	} else {
		if err := c.sendPlainLines(ctx, r, filter(unpaid, func(item payoutItem) bool { return item.deposit == nil })); err != nil {
			return PayoutResult{}, err
		}
		c.sendDeposits(ctx, r, filter(unpaid, func(item payoutItem) bool { return item.deposit != nil }))
	}
	for _, item := range items {
		if routes.banks.OtherBanks != nil || !c.explain(ctx, routes, item.result, item.payee) {
			break
		}
	}
	c.deliverLines(ctx, r, filter(items, func(item payoutItem) bool { return routes.isOutbound(item.payee) }))
	for _, item := range items {
		if item.result.warn(routes.located[item.payee]) {
			break
		}
	}
	result.Outcome = outcomeOfLines(result.Lines)
	return result, result.RequireDone()
}

// prepareLines seals the deposits, and gives a result to each line that must not be sent again.
func (c *Client) prepareLines(ctx context.Context, r PayOutRequest, items []payoutItem) (routes, error) {
	var payees []wire.AccountID
	for _, item := range items {
		payees = append(payees, item.payee)
	}
	routes, err := c.readRoutes(ctx, r.Asset, payees...)
	if err == nil {
		err = c.sealLines(ctx, routes, r.Signers, items)
	}
	if err == nil {
		err = c.checkLines(ctx, items, func(item payoutItem, checked TaskResult) { *item.result = checked })
	}
	if err == nil {
		err = c.checkDecisions(ctx, items)
	}
	if err == nil {
		err = c.checkRenamed(ctx, items)
	}
	return routes, err
}

// sendPlainLines pays those lines that their review does not stop. It returns an error only if nothing can be applied.
func (c *Client) sendPlainLines(ctx context.Context, r PayOutRequest, items []payoutItem) error {
	findings, err := c.reviewLines(ctx, r, items)
	if err != nil {
		return err
	}
	if passed := unpaidOf(items); len(passed) > 0 {
		if err := c.sendPayout(ctx, r, passed); err != nil {
			return err
		}
	}
	for i, item := range items {
		if findings[i] != nil {
			item.result.Findings = findings[i]
		}
	}
	return nil
}

func filter[T any](items []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(items), func(item T) bool { return !keep(item) })
}

func unpaidOf(items []payoutItem) []payoutItem {
	return filter(items, func(item payoutItem) bool { return item.result.Outcome == "" })
}

func outcomeOfLines(lines []PayoutLineResult) TaskOutcome {
	for _, outcome := range []TaskOutcome{TaskKeyConflict, TaskUnknown, TaskExpired, TaskPending, TaskRefused, TaskReturned, TaskDone} {
		if slices.ContainsFunc(lines, func(line PayoutLineResult) bool { return line.Outcome == outcome }) {
			return outcome
		}
	}
	return TaskAlreadyDone
}

// payoutItems validates the whole request, so that a bad line cannot stop a payout halfway.
func (c *Client) payoutItems(ctx context.Context, r PayOutRequest, results []PayoutLineResult) ([]payoutItem, error) {
	if err := cmp.Or(checkAuthority(r.Signers, r.IdempotencyKey), checkAccount("Payer", r.Payer)); err != nil {
		return nil, err
	}
	if len(r.Lines) == 0 || len(r.Lines) > maxPayoutLines {
		return nil, fmt.Errorf("the payout has %d lines, but 1 to %d are accepted", len(r.Lines), maxPayoutLines)
	}
	var items []payoutItem
	var total wire.Amount
	run, seen := shortKey(r.IdempotencyKey), map[string]bool{}
	for i, given := range r.Lines {
		amount, err := c.amountOf(ctx, "Amount", given.Amount, r.Asset)
		line := wire.PayoutLine{
			Payer: r.Payer, Payee: given.Payee, Asset: r.Asset, Amount: amount, Order: wire.Order{Run: run, ID: given.ID},
			EndToEndID: optional(given.EndToEndID), Remittance: optional(given.Remittance),
		}
		_, unencodable := wire.Encode(line)
		err = cmp.Or(err, checkName("ID", given.ID, maxLineIDSize), checkAccount("Payee", given.Payee), unencodable)
		if err == nil && seen[given.ID] {
			err = fmt.Errorf("an earlier line also has the ID %q", given.ID)
		} else if err == nil && amount > math.MaxUint64-total {
			err = errors.New("the total is too large: split the list")
		}
		if err != nil {
			return nil, fmt.Errorf("line %d: %w", i+1, err)
		}
		seen[given.ID], total, results[i].ID = true, total+amount, given.ID
		items = append(items, payoutItem{line: line, payee: given.Payee, result: &results[i].TaskResult})
	}
	return items, nil
}

// checkLines asks which lines were sent before, and calls used with the result of each of those.
func (c *Client) checkLines(ctx context.Context, items []payoutItem, used func(payoutItem, TaskResult)) error {
	for batch := range slices.Chunk(items, maxKeysPerCheck) {
		var keys []any
		for _, item := range batch {
			keys = append(keys, orderKeyOf(item.line))
		}
		checks, err := postChecks[keyCheck](ctx, c, "/v1/payment-checks/keys", map[string]any{"keys": keys}, len(batch))
		if problem := asProblem(err); problem != nil && problem.Status == http.StatusNotFound {
			// A node of release 0.2.0 lacks the route. The ledger still pays each line only once.
			return nil
		} else if err != nil {
			return err
		}
		for i, check := range checks {
			result, err := check.result()
			if err != nil {
				return err
			}
			if result.Outcome == TaskKeyConflict && batch[i].deposit != nil {
				result.Message = depositConflict
			}
			if result.Outcome != "" {
				used(batch[i], result)
			}
		}
	}
	return nil
}

func orderKeyOf(line wire.PayoutLine) map[string]any {
	details := map[string]any{"counterparty": line.Payee, "asset": line.Asset, "amount": line.Amount}
	if line.Remittance != nil {
		details["remittance"] = *line.Remittance
	}
	if line.EndToEndID != nil {
		details["end_to_end_id"] = *line.EndToEndID
	}
	return map[string]any{"kind": "order", "owner": line.Payer, "run": line.Order.Run, "id": line.Order.ID, "details": details}
}

type keyCheck struct {
	Status      string              `json:"status"`
	Differs     []string            `json:"differs"`
	Transaction *wire.TransactionID `json:"transaction"`
}

var errOrderPending = errors.New("an unfinished payout has claimed the line")

// result has an empty Outcome if the key is unused.
func (k keyCheck) result() (TaskResult, error) {
	switch k.Status {
	case "new":
		return TaskResult{}, nil
	case "same", "details-unknown":
		return alreadyDone(k.Transaction, k.Status == "same"), nil
	case "different":
		result := keyConflict(k.Transaction, codeOrderRepeated, k.Differs)
		result.Message = lineConflict
		return result, nil
	case "pending":
		return unknown(codeOrderPending, errOrderPending), nil
	}
	return TaskResult{}, fmt.Errorf("the node reports the status %q for a line, which needs a newer SDK", k.Status)
}

// sendPayout opens a payout of the items, and submits its chunks. It returns an error only if nothing can be applied.
func (c *Client) sendPayout(ctx context.Context, r PayOutRequest, items []payoutItem) error {
	header := wire.PayoutHeader{
		Payer: r.Payer, Run: shortKey(r.IdempotencyKey), Count: uint32(len(items)),
		Totals: []wire.Pair[wire.Asset, wire.Amount]{{First: r.Asset}}, Mode: wire.PayoutModeLineByLine,
	}
	rand.Read(header.Salt[:])
	var lines []wire.PayoutLine
	for _, item := range items {
		lines = append(lines, item.line)
		header.Totals[0].Second += item.line.Amount
	}
	root, paths, err := payoutTree(header.Salt, lines)
	if err != nil {
		return err
	}
	build := func(at ledgerTime) []wire.Instruction {
		header.Root, header.From, header.Until = root, at.start, at.after(payoutValidity)
		return only(wire.InstructionPayout{Value: wire.PayoutInstructionOpen(header)})
	}
	opening, opened, err := c.attempt(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build}, reviewRefusal)
	if err != nil || opened.State != Applied {
		settleAll(items, opening)
		return err
	}
	id := wire.PayoutID{Payer: r.Payer, Opened: wire.PaymentID{Transaction: opened.ID}}
	for i, path := range paths {
		rest := items[i*linesPerChunk:]
		chunk := wire.PayoutInstructionChunk{Payout: id, Path: path, Step: wire.PayoutStepPay}
		if failure, ok := c.sendChunk(ctx, r, chunk, rest[:min(len(rest), linesPerChunk)]); !ok {
			settleAll(rest, failure)
			break
		}
	}
	repeated := slices.DeleteFunc(slices.Clone(items), func(item payoutItem) bool { return item.result.DetailsKnown })
	// These lines are paid in any case, so a failure here only leaves their details unknown.
	_ = c.checkLines(ctx, repeated, func(item payoutItem, checked TaskResult) {
		if checked.Outcome != TaskUnknown && checked.DetailsKnown {
			*item.result = checked
		}
	})
	return nil
}

// sendChunk sets the results of a chunk's items, or returns the result that ends the payout.
func (c *Client) sendChunk(
	ctx context.Context, r PayOutRequest, chunk wire.PayoutInstructionChunk, items []payoutItem,
) (failure TaskResult, ok bool) {
	instructions := only(wire.InstructionPayout{Value: chunk})
	for _, item := range items {
		instructions = append(instructions, wire.InstructionPayout{Value: wire.PayoutInstructionLine(item.line)})
	}
	build := func(ledgerTime) []wire.Instruction { return instructions }
	result, outcome, err := c.attempt(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build}, reviewNever)
	if err != nil {
		return unknown("", err), false
	}
	if outcome.State != Applied {
		return result, false
	}
	for _, item := range items {
		*item.result = result
	}
	for _, event := range outcome.Events {
		var detail struct {
			Kind    string      `json:"kind"`
			Failure lineFailure `json:"failure"`
		}
		err := json.Unmarshal(event.Detail, &detail)
		if detail.Kind != "" && detail.Kind != "payout-line-refused" {
			continue
		}
		if err != nil || detail.Failure.Code == "" || event.Instruction == 0 || int(event.Instruction) > len(items) {
			return unknown("", fmt.Errorf("transaction %s has the invalid event %.200s", outcome.ID, event.Detail)), false
		}
		*items[event.Instruction-1].result = resultOfLine(detail.Failure, outcome)
	}
	return TaskResult{}, true
}

// lineFailure says why a line of an applied chunk was not paid.
type lineFailure struct {
	Code  string              `json:"code"`
	Cause string              `json:"cause"`
	First *wire.TransactionID `json:"payment_transaction"`
}

func (f lineFailure) reason() string {
	switch f.Code {
	case "no_account":
		return "there is no account " + f.Cause
	case "account_closed":
		return "account " + f.Cause + " is closed"
	case "account_frozen":
		return "account " + f.Cause + ", or its balance of the asset, is frozen"
	case "short":
		return "insufficient funds"
	case "identity_paid":
		return "its invoice or pay period was already paid"
	case "payment_not_allowed":
		return "the ledger's rules do not allow the payment, for example because of a pause or an ineligible account"
	}
	return "the ledger refused the line"
}

func resultOfLine(failure lineFailure, chunk Outcome) TaskResult {
	switch failure.Code {
	case codeOrderRepeated:
		return alreadyDone(failure.First, false)
	case codeOrderPending:
		return unknown(codeOrderPending, errOrderPending)
	}
	result := refused(failure.Code, failure.reason())
	result.Transaction, result.Height = &chunk.ID, chunk.Height
	return result
}

// settleAll gives each unpaid item the outcome, code and message of a failure.
func settleAll(items []payoutItem, failure TaskResult) {
	if failure.IsDone() {
		// A used key in the refusal of a whole transaction says nothing about its other lines.
		failure = unknown(codeOrderRepeated, errors.New("the transaction was refused for a line that is already paid"))
	}
	failure.Transaction, failure.Height = nil, 0
	for _, item := range items {
		*item.result = failure
	}
}
