package syndic

import (
	"context"
	"time"
)

// DefaultTaskTimeout limits a task whose context has no deadline. The time of its signers does not count. For
// [Client.PayOut] it limits each read and each transaction.
const DefaultTaskTimeout = 30 * time.Second

type timerKey struct{}

// taskTimer stands in for the deadline of a task's context. Unlike that, it can be postponed.
type taskTimer struct {
	end time.Time
	// isPerStep gives each step the whole timeout, as a list of any length needs.
	isPerStep bool
}

// startTask returns the context of a task that changes the ledger.
func startTask(ctx context.Context) context.Context {
	return context.WithValue(requireCurrent(ctx), timerKey{}, &taskTimer{end: time.Now().Add(DefaultTaskTimeout)})
}

// timerOf returns nil outside such a task.
func timerOf(ctx context.Context) *taskTimer {
	timer, _ := ctx.Value(timerKey{}).(*taskTimer)
	return timer
}

func (t *taskTimer) left() time.Duration {
	if t == nil || t.isPerStep {
		return DefaultTaskTimeout
	}
	return time.Until(t.end)
}

// withTaskTimeout limits a submission or a wait. A late one still has time for one request.
func withTaskTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	return withDefaultTimeout(ctx, max(timerOf(ctx).left(), waitGrace))
}

// withReadTimeout limits a read with its retries. A task still reads for a moment after its deadline.
func withReadTimeout(ctx context.Context) (context.Context, context.CancelFunc) {
	if timer := timerOf(ctx); timer != nil {
		return withDefaultTimeout(ctx, timer.left()+waitGrace)
	}
	return withDefaultTimeout(ctx, DefaultTimeout)
}

// shareOfNode returns the time for one attempt of a read. A task keeps half while another node is untried.
func shareOfNode(ctx context.Context, wait time.Duration, hasUntried bool) time.Duration {
	if deadline, ok := ctx.Deadline(); ok && hasUntried && timerOf(ctx) != nil {
		return min(answerTimeout, (time.Until(deadline)+wait)/2)
	}
	return answerTimeout
}

// whileSigning returns the context for a task's signers. done postpones the task's deadline by the time that they took.
func whileSigning(ctx context.Context) (signing context.Context, done func()) {
	timer, before := timerOf(ctx), time.Now()
	signing, cancel := withDefaultTimeout(ctx, DefaultTaskTimeout)
	return signing, func() {
		cancel()
		timer.end = timer.end.Add(time.Since(before))
	}
}
