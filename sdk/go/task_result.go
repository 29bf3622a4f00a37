package syndic

import (
	"cmp"
	"fmt"
	"strings"

	"syndic.local/sdk/wire"
)

// TaskOutcome is how a task ended.
type TaskOutcome string

// The outcomes of a task.
const (
	// TaskDone means that this call made the change.
	TaskDone TaskOutcome = "done"
	// TaskAlreadyDone means that an earlier call with the same idempotency key made the change.
	TaskAlreadyDone TaskOutcome = "already_done"
	// TaskKeyConflict means that the idempotency key was used for another request. This one changed nothing.
	TaskKeyConflict TaskOutcome = "key_conflict"
	// TaskRefused means that the ledger refused the request, or that a [Finding] stopped it. The key is still unused,
	// unless the bank of a payer on another ledger declined a collection.
	TaskRefused TaskOutcome = "refused"
	// TaskExpired means that this call changed nothing. Call again with the same key and arguments.
	TaskExpired TaskOutcome = "expired"
	// TaskUnknown means that the change may still be made. Call again with the same key and arguments.
	TaskUnknown TaskOutcome = "unknown"
	// TaskPending means that the payer is debited, but the payment to another bank is not settled or returned yet. Call
	// again with the same key and arguments.
	TaskPending TaskOutcome = "pending"
	// TaskReturned means that the payment to another bank was returned. The key stays used.
	TaskReturned TaskOutcome = "returned"
)

const callAgain = "call again with the same idempotency key and arguments"

// TaskResult is the result of a task that changes the ledger, such as [Client.Pay].
//
// A task's error is nil only if the result [TaskResult.IsDone]. With any other Outcome it is a [*TaskError]. After all
// other errors the Outcome is empty, and the call has sent nothing that can be applied. A [*KeyOutsideWindowError]
// is such an error, and leaves open whether an earlier call was done.
//
// The context limits a task. Without a deadline, it has [DefaultTaskTimeout]. If the context ends
// after a submission, the outcome is [TaskUnknown], and the error also wraps the context's.
type TaskResult struct {
	Outcome TaskOutcome
	// Transaction is the one that used the key for TaskAlreadyDone and TaskKeyConflict, and otherwise the one that this
	// call submitted. It is nil if there is none. For a successful collection from another ledger, it is the one that
	// paid, or nil if the node does not name it.
	Transaction *wire.TransactionID
	// Height is the block of the transaction that this call submitted, or 0.
	Height wire.Height
	// Code is stable, such as "short" for insufficient funds. It is set for TaskRefused and TaskKeyConflict. For
	// TaskReturned it is an ISO 20022 reason code, such as "AC04". It is "no_hold" for a release that found no hold.
	Code string
	// Message is for people, and says what to do.
	Message string
	// DetailsKnown is false for TaskAlreadyDone if the node cannot compare this request with the earlier one.
	DetailsKnown bool
	// Differs lists the fields that differ for TaskKeyConflict, if the node can tell.
	Differs []string
	// Findings has what the node's review found, or what it advises after a return. A node of release 0.4.0 or older
	// gives none.
	Findings []Finding

	cause error
}

// IsDone reports whether the change was made, by this call or an earlier one.
func (r TaskResult) IsDone() bool { return r.Outcome == TaskDone || r.Outcome == TaskAlreadyDone }

// RequireDone returns a [*TaskError] unless the result [TaskResult.IsDone].
func (r TaskResult) RequireDone() error {
	if r.IsDone() {
		return nil
	}
	return &TaskError{r}
}

// TaskError is the error of a task that is not done. It wraps [ErrRefused], [ErrExpired], [ErrUnknown], [ErrPending] or
// [ErrReturned] if the result has that outcome.
type TaskError struct {
	Result TaskResult
}

func (e *TaskError) Error() string { return fmt.Sprintf("%s: %s", e.Result.Outcome, e.Result.Message) }

// Unwrap returns the cause.
func (e *TaskError) Unwrap() error { return e.Result.cause }

// resultOf classifies what [Client.Submit] returned. It returns an error only if nothing can be applied.
func resultOf(outcome Outcome, err error, hasFingerprint bool) (TaskResult, error) {
	result := TaskResult{Transaction: &outcome.ID, Height: outcome.Height, DetailsKnown: true, cause: err}
	switch outcome.State {
	case Applied:
		result.Outcome, result.Message = TaskDone, fmt.Sprintf("applied in block %d", outcome.Height)
	case Refused:
		result = resultOfRefusal(cmp.Or(outcome.Refusal, &Refusal{Message: ErrRefused.Error()}), hasFingerprint)
		if result.Outcome == TaskRefused && outcome.Height > 0 {
			result.Transaction, result.Height = &outcome.ID, outcome.Height
		}
	case Expired:
		result.Outcome, result.Message = TaskExpired, "the transaction expired without being executed: "+callAgain
	case Unknown:
		result.Outcome, result.Message = TaskUnknown, fmt.Sprintf("%v: %s", err, callAgain)
	default:
		problem := asProblem(err)
		if problem == nil || problem.Code != ProblemMalformed && problem.Code != ProblemTooFarAhead {
			return TaskResult{}, err
		}
		result = refused(string(problem.Code), problem.Error())
		result.cause = fmt.Errorf("%w: %w", ErrRefused, err)
	}
	return result, nil
}

func resultOfRefusal(refusal *Refusal, hasFingerprint bool) TaskResult {
	switch {
	// The ledger reports the last used key of a transaction, and instruction 1 claims the fingerprint of the request.
	case refusal.AlreadyApplied(), refusal.Code == codeKeyConflict && hasFingerprint && refusal.Instruction == 1:
		return alreadyDone(refusal.First, true)
	case refusal.DetailsUnknown():
		return alreadyDone(refusal.First, false)
	case refusal.Code == codeKeyConflict, refusal.Code == codeOrderRepeated:
		return keyConflict(refusal.First, refusal.Code, refusal.Differs)
	}
	return refused(refusal.Code, refusal.Message)
}

func alreadyDone(first *wire.TransactionID, detailsKnown bool) TaskResult {
	message := "an earlier call with this idempotency key has done this"
	if !detailsKnown {
		message = "an earlier call with this idempotency key has paid, but the node cannot compare its details: " +
			"look them up at an archive node if they may differ"
	}
	return TaskResult{Outcome: TaskAlreadyDone, Transaction: first, Message: message, DetailsKnown: detailsKnown}
}

func keyConflict(first *wire.TransactionID, code string, differs []string) TaskResult {
	message := "the idempotency key was used for another request"
	if len(differs) > 0 {
		message += ", which differs in " + strings.Join(differs, ", ")
	}
	return TaskResult{
		Outcome: TaskKeyConflict, Transaction: first, Code: code, DetailsKnown: true, Differs: differs,
		Message: message + ": to retry, repeat the first arguments in the same order; " +
			"a new key would be executed in addition, so check the earlier transaction",
	}
}

// refused has a [*KeyOutsideWindowError] as its cause if the code says so, and [perform] then returns only that.
func refused(code, reason string) TaskResult {
	cause := cmp.Or((&Refusal{Code: code, Message: reason}).outsideWindow(), ErrRefused)
	return TaskResult{
		Outcome: TaskRefused, Code: code, DetailsKnown: true, cause: cause,
		Message: fmt.Sprintf("%s (%s): nothing was changed", reason, code),
	}
}

func unknown(code string, reason error) TaskResult {
	return TaskResult{
		Outcome: TaskUnknown, Code: code, DetailsKnown: true, cause: fmt.Errorf("%w: %w", ErrUnknown, reason),
		Message: fmt.Sprintf("%v: %s", reason, callAgain),
	}
}
