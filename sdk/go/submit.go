package syndic

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"strconv"
	"time"

	"syndic.local/sdk/wire"
)

const (
	// maxWait is the longest that one request waits for an outcome.
	maxWait = 10 * time.Second
	// waitGrace is how much longer than that a node may take to answer.
	waitGrace = 2 * time.Second
)

// Execute signs a transaction with one signer and submits it; see [Client.Submit]. After [ErrUnknown] the transaction
// is gone, so call Execute again only if the instructions have an order key or an [IdempotencyKey].
func (c *Client) Execute(ctx context.Context, signer Signer, instructions ...wire.Instruction) (Outcome, error) {
	transaction, err := c.Sign(ctx, Draft{Instructions: instructions}, signer)
	if err != nil {
		return Outcome{}, err
	}
	return c.Submit(ctx, transaction)
}

// Submit sends a transaction until its outcome is final or the context ends. It sends the same bytes each time, so it
// is always safe to call again.
//
// The error is nil only if the transaction was applied. It wraps [ErrRefused], [ErrExpired] or [ErrUnknown] if the
// outcome has that State. After any other error the State is empty, and no node has queued the transaction. If
// every node lacks the blocks that may contain it, Submit stops early with ErrUnknown and [ErrHistoryMissing].
//
// A transaction with a [DatedKey] is reported as refused or expired only while the ledger remembers the key's date.
// Otherwise the State is empty, and the error is a [*KeyOutsideWindowError], or says why the date cannot be checked.
func (c *Client) Submit(ctx context.Context, t *Transaction) (Outcome, error) {
	outcome, err := c.submit(ctx, t)
	result := c.checkWindow(ctx, t, Result{outcome, err}, map[string]error{})
	return result.Outcome, result.Error
}

func (c *Client) submit(ctx context.Context, t *Transaction) (Outcome, error) {
	ctx, cancel := withDefaultTimeout(ctx, DefaultTimeout)
	defer cancel()
	retry, lackHistory := retrier{client: c}, map[*node]bool{}
	for {
		n := c.node()
		outcome, err := c.submitOnce(ctx, n, t)
		if errors.Is(err, ErrHistoryMissing) {
			lackHistory[n] = true
		}
		switch {
		case outcome.settles(t):
			c.RequireHeight(outcome.Height)
			if outcome.State == Expired {
				// The node's clock may have jumped.
				c.clock.Store(nil)
			}
			return outcome, outcome.Err()
		case isFinal(err) && t.queued.Load() == 0:
			return Outcome{}, err
		case len(lackHistory) == len(c.nodes) || !retry.after(ctx, n, err):
			return t.unsettled(withContextError(ctx, err))
		}
	}
}

// submitOnce returns a final outcome, or else the reason why there is none.
func (c *Client) submitOnce(ctx context.Context, n *node, t *Transaction) (Outcome, error) {
	wait := waitFor(ctx)
	query := url.Values{"wait": {milliseconds(wait)}}
	submission := request{path: "/v1/transactions", query: query, body: t.encoded, contentType: "application/octet-stream"}
	t.queued.Add(1)
	outcome, err := call[Outcome](ctx, c, n, submission, wait+waitGrace)
	t.answered(err)
	if err == nil {
		if outcome.settles(t) {
			return outcome, nil
		}
		if err := checkSubject("transaction", outcome.ID, t.id); err != nil {
			return Outcome{}, fmt.Errorf("%s: invalid answer: %w", n.url, err)
		}
		return Outcome{}, cmp.Or(outcome.missingHistory(n), errQueued)
	}
	if !isFinal(err) {
		return Outcome{}, err
	}
	problem := asProblem(err)
	if outcome, ok := t.refusedByDryRun(problem); ok {
		return outcome, nil
	}
	// An earlier attempt may be on its way into a block, and may even be the cause of this rejection.
	if t.queued.Load() > 0 {
		wait := waitFor(ctx)
		query := url.Values{"wait": {milliseconds(wait)}, "valid_until": {t.validUntil.String()}}
		lookup := request{path: "/v1/transactions/" + t.id.String(), query: query}
		outcome, _ := call[Outcome](ctx, c, n, lookup, wait+waitGrace)
		// A node of another chain calls the transaction malformed, and has never executed it.
		if outcome.settles(t) && (outcome.State != Expired || problem.Code != ProblemMalformed) {
			return outcome, nil
		}
		if outcome.ID == t.id {
			err = cmp.Or(outcome.missingHistory(n), err)
		}
	}
	return Outcome{}, err
}

// missingHistory returns an error if the node that reported o can never know the outcome.
func (o Outcome) missingHistory(n *node) error {
	if o.MissingThrough == 0 {
		return nil
	}
	return fmt.Errorf("%s: %w: %s", n.url, ErrHistoryMissing, o.Hint)
}

var errQueued = errors.New("it is queued, but not yet in a block")

// answered ends an attempt that t.queued counts. The attempt stays counted unless it certainly queued nothing, and
// the node has no outcome that a lookup would find.
func (t *Transaction) answered(err error) {
	if problem := asProblem(err); problem != nil {
		if problem.Code != ProblemFailed && problem.Code != ProblemDuplicate && problem.Code != ProblemExpired {
			t.queued.Add(-1)
		}
	} else if errors.As(err, new(unsentError)) {
		t.queued.Add(-1)
	}
}

// refusedByDryRun turns a dry-run refusal into an outcome, if no other attempt can still apply the transaction.
func (t *Transaction) refusedByDryRun(problem *Problem) (Outcome, bool) {
	refusal := problem.Refusal
	if problem.Code != ProblemRefusedDryRun || refusal == nil {
		return Outcome{}, false
	}
	isUsedKey := refusal.Code == codeOrderRepeated || refusal.Code == codeKeyRepeated || refusal.Code == codeKeyConflict
	paidByAnother := isUsedKey && refusal.First != nil && *refusal.First != t.id
	return Outcome{ID: t.id, State: Refused, Refusal: refusal, DryRun: true}, paidByAnother || t.queued.Load() == 0
}

// unsettled is the result of a submission that gave up.
func (t *Transaction) unsettled(reason error) (Outcome, error) {
	if t.queued.Load() == 0 {
		return Outcome{}, fmt.Errorf("the transaction was not submitted: %w", reason)
	}
	return Outcome{ID: t.id, State: Unknown}, fmt.Errorf("%w: %w", ErrUnknown, reason)
}

// waitFor returns how long a node should wait for an outcome. Half of the remaining time is kept for other nodes.
func waitFor(ctx context.Context) time.Duration {
	deadline, _ := ctx.Deadline()
	return max(min(time.Until(deadline)/2, maxWait), 0)
}

func milliseconds(duration time.Duration) string {
	return strconv.FormatInt(duration.Milliseconds(), 10)
}
