package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"syndic.local/sdk/internal/sealing"
	"syndic.local/sdk/wire"
)

const (
	// pullLasts is how long the payer's bank has for an attempt.
	pullLasts       = day
	maxPullAttempts = 100

	reasonBankTimeout = "AB05"
	reasonDuplicate   = "AM05"
	reasonTooLate     = "TM01"

	// The states of a payment request at /v1/requests.
	requestPaid = "paid"
	requestOver = "over"
)

// otherCollection replaces the usual advice, because the name of a sealed pull depends on the signer.
const otherCollection = "the idempotency key was used for another collection, or for this one with other signers: " +
	"repeat the first call with its signers; use a new key only if that collection was declined"

var errPullUnanswered = errors.New("the payer's bank has not answered yet")

// pull is a direct debit from a customer on another bank's private ledger.
//
// An attempt is a payment request, and a message that asks the payer's bank to pay it. Both claim idempotency keys that
// follow from the collection, so a repeat finds them, and makes a new attempt only after the last one has ended unpaid.
type pull struct {
	client  *Client
	signers []Signer
	mandate wire.MandateID
	collect wire.MandateActionCollect
	// address and sealer are set on the shared ledger.
	address *DepositAddress
	sealer  sealer
}

// collectByPull returns an error only if nothing can be applied.
func (c *Client) collectByPull(
	ctx context.Context, r CollectRequest, collect wire.MandateActionCollect, payer PayeeLocation,
) (TaskResult, error) {
	if collect.Payee != r.Creditor {
		return TaskResult{}, fmt.Errorf("the payer %s is on another ledger, so only the creditor can be the Payee", r.Payer)
	}
	if !payer.TakesPulls {
		return TaskResult{}, fmt.Errorf("the payer %s is on no private ledger, so it has no mandate: send it a payment request", r.Payer)
	}
	mandate := wire.MandateID{Payer: r.Payer, Creditor: r.Creditor, Reference: r.Reference}
	p := pull{client: c, signers: r.Signers, mandate: mandate, collect: collect}
	var err error
	if payer.Route == RouteDeposit {
		p.address = payer.Deposit
		if p.sealer, err = c.newSealer(ctx, p.signers); err != nil {
			return TaskResult{}, err
		}
	}
	name, err := p.name()
	if err != nil {
		return TaskResult{}, err
	}
	// The keys of the attempts follow from the arguments, so only this claim ties the caller's key to them.
	owner := wire.ActorAccount(p.mandate.Creditor)
	build := func(ledgerTime) []wire.Instruction { return only(claim(owner, name)) }
	tied, _, err := c.attempt(ctx, task{r.Signers, r.IdempotencyKey, "", owner, build, nil}, reviewRefusal)
	if tied.Outcome == TaskKeyConflict && p.address != nil {
		tied.Message = otherCollection
	}
	if err != nil || !tied.IsDone() {
		return tied, err
	}
	result, err := p.run(ctx, name)
	if failure := new(TaskError); errors.As(err, &failure) && failure.Result.Outcome != TaskExpired {
		return failure.Result, nil
	} else if err != nil {
		// An attempt may be under way.
		return unknown("", err), nil
	}
	return result, nil
}

// name returns how the keys of the attempts begin. On the shared ledger they are public, and must not reveal the payer.
func (p pull) name() (string, error) {
	secret := []byte{0}
	if p.address != nil {
		secret = append([]byte{1}, p.sealer.secret[:]...)
	}
	// The whole collection is encoded so that a bad argument is found before anything is sent.
	_, invalid := wire.Encode(p.collect)
	subject, err := encodeAll(p.mandate, p.collect.Order)
	amount, _ := wire.Encode(p.collect.Amount)
	digest := wire.Hash("syndic 2026 name v1", secret, subject, sealing.Blob(p.collect.Asset), amount)
	return fmt.Sprintf("collect %.32s", digest), cmp.Or(invalid, err)
}

// run collects, unless that was done before, and waits for the outcome.
func (p pull) run(ctx context.Context, name string) (TaskResult, error) {
	for attempt := 1; attempt <= maxPullAttempts; attempt++ {
		request, _, err := p.once(ctx, fmt.Sprintf("%s %d", name, attempt), p.paymentRequest)
		if err != nil {
			return TaskResult{}, err
		}
		status, err := p.statusOf(ctx, request)
		if problem := asProblem(err); status == requestOver || problem != nil && problem.Status == http.StatusNotFound {
			continue
		} else if err != nil {
			return TaskResult{}, err
		} else if status == requestPaid {
			return p.collected(ctx, request, TaskAlreadyDone), nil
		}
		instruction, err := p.instruction(ctx, request)
		if err != nil {
			return TaskResult{}, err
		}
		message, isNew, err := p.once(ctx, fmt.Sprintf("pull %.32s", request), func(ledgerTime) wire.Instruction { return instruction })
		if err != nil {
			return TaskResult{}, err
		}
		result := p.await(ctx, request, message)
		// An earlier call's attempt never reached the payer's bank, so this call makes its own.
		if result.Code == reasonBankTimeout && !isNew {
			continue
		}
		if !result.IsDone() {
			result.Transaction = &request.Transaction
		}
		return result, nil
	}
	return TaskResult{}, fmt.Errorf("this collection has been tried %d times: ask the payer to pay", maxPullAttempts)
}

// paymentRequest has the reference that the creditor's booking shows as its end-to-end id.
func (p pull) paymentRequest(at ledgerTime) wire.Instruction {
	reference := p.collect.Order.ID
	// The reference of a mandate can identify the payer.
	if p.address != nil && reference == p.mandate.Reference {
		reference = ""
	}
	return wire.InstructionRequestCreate{
		To: p.collect.Payee, Asset: p.collect.Asset, Amount: &p.collect.Amount, Times: new(uint32(1)),
		Until: at.after(pullLasts), Reference: cmp.Or(textOf(p.collect.EndToEndID), reference),
	}
}

func (p pull) instruction(ctx context.Context, request PaymentID) (wire.Instruction, error) {
	notice := wire.NoticeInstructionPullMandate{
		From: p.mandate.Creditor, To: p.mandate.Payer, Asset: p.collect.Asset, Amount: p.collect.Amount,
		Request: wire.PaymentID(request), Mandate: p.mandate.Reference, Run: p.collect.Order.Run, Order: p.collect.Order.ID,
		EndToEndID: p.collect.EndToEndID, Remittance: p.collect.Remittance,
	}
	if p.address != nil {
		return p.sealer.message(*p.address, notice)
	}
	_, err := p.client.ConfirmPayee(ctx, ConfirmPayeeRequest{Payer: notice.From, Payee: notice.To})
	return wire.InstructionNotice{Value: notice}, err
}

// once runs an instruction unless its key is claimed, and returns the id under which it ran and whether that was now.
func (p pull) once(ctx context.Context, key string, instruction func(ledgerTime) wire.Instruction) (PaymentID, bool, error) {
	build := func(at ledgerTime) []wire.Instruction { return only(instruction(at)) }
	result, outcome, err := p.client.attempt(ctx, task{p.signers, key, "", wire.ActorAccount(p.mandate.Creditor), build, nil}, reviewNever)
	switch {
	case err != nil:
		return PaymentID{}, false, err
	case outcome.State == Applied:
		return PaymentID{Transaction: outcome.ID, Instruction: 1}, true, nil
	case outcome.Refusal != nil && outcome.Refusal.First != nil:
		return PaymentID{Transaction: *outcome.Refusal.First, Instruction: 1}, false, nil
	case result.IsDone() || result.Outcome == TaskKeyConflict:
		return PaymentID{}, false, errUnidentified
	}
	return PaymentID{}, false, result.RequireDone()
}

func (p pull) statusOf(ctx context.Context, id PaymentID) (string, error) {
	type answer struct {
		Status string `json:"status"`
	}
	found, err := read(ctx, p.client, request{path: "/v1/requests/" + id.String()}, anyAnswer[answer])
	return found.Status, err
}

// collected returns the result of a paid request. Its transaction is the one that paid, which [Client.ReturnPayment] takes.
func (p pull) collected(ctx context.Context, requested PaymentID, outcome TaskOutcome) TaskResult {
	found, err := p.client.RequestOutcome(ctx, requested)
	payment, _, invalid := parsePayment(found.Payment)
	if err != nil || invalid != nil {
		// The request is paid all the same.
		message := "collected as request " + requested.String() + "; the node does not name its payment"
		return TaskResult{Outcome: outcome, DetailsKnown: true, Message: message}
	}
	if outcome == TaskAlreadyDone {
		return alreadyDone(&payment.Transaction, true)
	}
	return TaskResult{Outcome: outcome, Transaction: &payment.Transaction, DetailsKnown: true, Message: "collected as payment " + found.Payment}
}

// await waits until the request of an attempt is paid or over.
func (p pull) await(ctx context.Context, requested, message PaymentID) TaskResult {
	waiting, cancel := withTaskTimeout(ctx)
	defer cancel()
	for {
		status, reason, err := p.poll(ctx, requested, message)
		switch {
		case status == requestPaid:
			return p.collected(ctx, requested, TaskDone)
		case status == requestOver:
			return declined(cmp.Or(reason, reasonTooLate))
		case err != nil || !pause(waiting):
			err = withContextError(waiting, cmp.Or(err, errPullUnanswered))
			return TaskResult{
				Outcome: TaskPending, DetailsKnown: true, cause: fmt.Errorf("%w: %w", ErrPending, err),
				Message: fmt.Sprintf("the collection is pending (%v): %s", err, callAgain),
			}
		}
	}
}

// poll returns the status of the request, and the reason if the payer's bank has declined. It then cancels the request.
func (p pull) poll(ctx context.Context, requested, message PaymentID) (status, reason string, err error) {
	type answer struct {
		ReasonCode string `json:"reason_code"`
	}
	query := url.Values{"account": {p.mandate.Creditor.String()}}
	found, err := read(ctx, p.client, request{path: "/v1/pulls/" + message.String(), query: query}, anyAnswer[answer])
	if err != nil {
		return "", "", err
	}
	if found.ReasonCode != "" {
		cancellation := func(ledgerTime) wire.Instruction {
			return wire.InstructionRequestCancel{Request: wire.PaymentID(requested)}
		}
		// Whether or not this is applied, the request then tells the outcome.
		_, _, _ = p.once(ctx, fmt.Sprintf("cancel %.32s", requested), cancellation)
	}
	status, err = p.statusOf(ctx, requested)
	return status, found.ReasonCode, err
}

// declined is the result of a collection that the payer's bank has declined with an ISO 20022 reason code.
func declined(reason string) TaskResult {
	result := TaskResult{Outcome: TaskRefused, Code: reason, DetailsKnown: true, cause: ErrRefused}
	advice := "once the cause is removed, repeat it with the same arguments"
	if reason == reasonDuplicate {
		result.Outcome, result.cause = TaskKeyConflict, nil
		advice = "the payer's bank has already made a collection with this idempotency key; if this repeats it with " +
			"other signers, do not collect again, because the payer was debited"
	}
	result.Message = "the collection was declined with " + reason + ": " + advice
	return result
}
