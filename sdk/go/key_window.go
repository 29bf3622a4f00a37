package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"net/url"
	"time"

	"syndic.local/sdk/wire"
)

const keyWindowPath = "/v1/key-window"

// The refusal codes of a dated key whose date is outside the window.
const (
	codeKeyTooOld = "idempotency_key_too_old"
	codeKeyTooNew = "idempotency_key_too_new"
)

var errOrderKeys = errors.New("invalid KeyDate: this task makes order keys, which have no date, so use a key without one")

// KeyOutsideWindowError means that the date of a dated key is outside the ledger's [KeyWindow]. This call did nothing,
// but an earlier one may have been done: look in the account's history before you use another key. It wraps neither
// [ErrRefused] nor [ErrExpired], which say that the key is free.
type KeyOutsideWindowError struct {
	// Code is "idempotency_key_too_old" or "idempotency_key_too_new".
	Code string
	// Message is the node's, and says what to do.
	Message string
}

func (e *KeyOutsideWindowError) Error() string { return e.Message }

// outsideWindow returns nil for every other refusal.
func (r *Refusal) outsideWindow() error {
	if r == nil || r.Code != codeKeyTooOld && r.Code != codeKeyTooNew {
		return nil
	}
	return &KeyOutsideWindowError{r.Code, r.Message}
}

// KeyWindow has the dates of the dated keys that the ledger takes and remembers now.
type KeyWindow struct {
	// Days is for how many days after its date a key lasts.
	Days int `json:"days"`
	// Oldest and Newest are YYYY-MM-DD in UTC, and inclusive.
	Oldest string `json:"oldest"`
	Newest string `json:"newest"`
}

// KeyWindow reads the window of dated keys. It needs protocol 7.
func (c *Client) KeyWindow(ctx context.Context) (KeyWindow, error) {
	return read(ctx, c, request{path: keyWindowPath}, KeyWindow.check)
}

func (w KeyWindow) check() error {
	if w.Oldest == "" || w.Newest == "" {
		return errors.New("it has no dates")
	}
	return nil
}

func parseKeyDate(text string) (wire.KeyDate, error) {
	date, err := time.Parse(time.DateOnly, text)
	days := date.Unix() / int64(day/time.Second)
	if err != nil || days < 0 || days > math.MaxUint16 {
		return 0, fmt.Errorf("invalid KeyDate %q: expected a date from 1970-01-01 to 2149-06-06, such as 2027-01-05", text)
	}
	return wire.KeyDate(days), nil
}

// oldestKeyDate is empty if the instructions have no dated key.
func oldestKeyDate(instructions []wire.Instruction) (oldest string) {
	for _, instruction := range instructions {
		family, _ := instruction.(wire.InstructionIdempotency)
		if dated, ok := family.Value.(wire.IdempotencyInstructionClaimDated); ok {
			date := time.Unix(0, 0).UTC().AddDate(0, 0, int(dated.Date)).Format(time.DateOnly)
			oldest = min(date, cmp.Or(oldest, date))
		}
	}
	return oldest
}

// checkKeyDate returns nil only if a current node says that the ledger takes and remembers the keys of the date.
func (c *Client) checkKeyDate(ctx context.Context, date string) error {
	_, err := read(requireCurrent(ctx), c, request{path: keyWindowPath, query: url.Values{"date": {date}}}, KeyWindow.check)
	switch problem := asProblem(err); {
	case err == nil:
		return nil
	case problem != nil && problem.Refusal != nil:
		return cmp.Or(problem.Refusal.outsideWindow(), fmt.Errorf("dated keys need protocol 7: %s", problem.Refusal.Message))
	case problem != nil && problem.Code == ProblemNotFound:
		return errors.New("dated keys need protocol 7, which this node does not know")
	}
	return fmt.Errorf("cannot check whether the ledger remembers the keys of %s: %w", date, err)
}

// taskReturn is a [TaskResult], or a struct that embeds one.
type taskReturn interface{ outcome() TaskOutcome }

func (r TaskResult) outcome() TaskOutcome { return r.Outcome }

// perform runs a task within its timeout. It never says that a dated key is free unless the ledger remembers its date.
func perform[Request any, Result taskReturn](
	ctx context.Context, c *Client, key, date string, run func(context.Context, Request) (Result, error), r Request,
) (Result, error) {
	var none Result
	if date == "" {
		return run(startTask(ctx), r)
	}
	if _, err := parseKeyDate(date); err != nil {
		return none, err
	} else if key == "" {
		return none, errors.New("the request has a KeyDate, but no IdempotencyKey")
	}
	result, err := run(startTask(ctx), r)
	if outside := new(KeyOutsideWindowError); errors.As(err, &outside) {
		return none, outside
	}
	// Errors about the arguments have no type of their own, so every error counts unless no node has answered.
	isUnanswered := errors.As(err, new(unsentError)) || errors.Is(err, context.DeadlineExceeded) || errors.Is(err, context.Canceled)
	if outcome := result.outcome(); outcome == TaskRefused || outcome == TaskExpired || outcome == "" && !isUnanswered {
		if err := c.checkKeyDate(startTask(ctx), date); err != nil {
			return none, err
		}
	}
	return result, err
}

// checkWindow replaces the result of a submission if it says that a dated key is free, but the ledger may have forgotten
// the key. checked has the result of each date's check, so that a batch asks once.
func (c *Client) checkWindow(ctx context.Context, t *Transaction, result Result, checked map[string]error) Result {
	refusal := result.Refusal
	if err := refusal.outsideWindow(); err != nil {
		return Result{Error: err}
	}
	isUsed := refusal != nil && (refusal.Code == codeKeyRepeated || refusal.Code == codeKeyConflict)
	saysFree := result.State == Refused && !isUsed || result.State == Expired || result.State == "" && isFinal(result.Error)
	if t.keyDate == "" || !saysFree {
		return result
	}
	if _, ok := checked[t.keyDate]; !ok {
		checked[t.keyDate] = c.checkKeyDate(ctx, t.keyDate)
	}
	if err := checked[t.keyDate]; err != nil {
		return Result{Error: err}
	}
	return result
}
