package syndic

import (
	"context"
	"encoding/binary"
	"encoding/json"
	"fmt"
	"slices"

	"syndic.local/sdk/wire"
)

// The limits of one request to /v1/transactions/batch.
const (
	maxBatchCount = 1000
	maxBatchSize  = 8 << 20
)

// Result is what [Client.Submit] would return for one transaction of a batch.
type Result struct {
	Outcome
	// Error is nil only if the transaction was applied.
	Error error
}

// batchItem is a transaction that has no final result yet. Until then, result.Error holds the latest reason.
type batchItem struct {
	*Transaction
	result *Result
	done   bool
}

// SubmitBatch submits any number of transactions, up to 1,000 in a request, with the guarantees of [Client.Submit].
// They are independent: each has its own result, at the same index, and they may be executed in any order.
func (c *Client) SubmitBatch(ctx context.Context, transactions []*Transaction) []Result {
	results, checked := c.submitBatch(ctx, transactions), map[string]error{}
	for i, t := range transactions {
		results[i] = c.checkWindow(ctx, t, results[i], checked)
	}
	return results
}

func (c *Client) submitBatch(ctx context.Context, transactions []*Transaction) []Result {
	ctx, cancel := withDefaultTimeout(ctx, DefaultTimeout)
	defer cancel()
	results := make([]Result, len(transactions))
	var pending []*batchItem
	for i, t := range transactions {
		pending = append(pending, &batchItem{Transaction: t, result: &results[i]})
	}
	retry := retrier{client: c}
	for len(pending) > 0 {
		n, batch := c.node(), pending[:batchLength(pending)]
		if err := c.sendBatch(ctx, n, batch); err == nil || isFinal(err) {
			c.awaitBatch(ctx, n, batch)
		}
		open := slices.IndexFunc(batch, func(item *batchItem) bool { return !item.done })
		if open >= 0 {
			if reason := batch[open].result.Error; !retry.after(ctx, n, reason) {
				giveUp(pending, withContextError(ctx, reason))
			}
		} else {
			retry = retrier{client: c}
		}
		pending = slices.DeleteFunc(pending, func(item *batchItem) bool { return item.done })
	}
	return results
}

func batchLength(pending []*batchItem) int {
	size := 0
	for count, item := range pending {
		if size += 4 + len(item.encoded); size > maxBatchSize || count == maxBatchCount {
			return count
		}
	}
	return len(pending)
}

// sendBatch submits the items once, and settles those that the node rejects for good.
func (c *Client) sendBatch(ctx context.Context, n *node, batch []*batchItem) error {
	type answer struct {
		Items []struct {
			Problem *Problem `json:"problem"`
		} `json:"items"`
	}
	var body []byte
	for _, item := range batch {
		body = append(binary.LittleEndian.AppendUint32(body, uint32(len(item.encoded))), item.encoded...)
		item.queued.Add(1)
	}
	submission := request{path: "/v1/transactions/batch", body: body, contentType: "application/octet-stream"}
	accepted, err := call[answer](ctx, c, n, submission, answerTimeout)
	if err == nil && len(accepted.Items) != len(batch) {
		err = fmt.Errorf("%s: %d results for %d transactions", n.url, len(accepted.Items), len(batch))
	}
	for i, item := range batch {
		switch {
		case err != nil:
			item.note(err)
		case accepted.Items[i].Problem != nil:
			item.note(accepted.Items[i].Problem)
		default:
			item.note(errQueued)
		}
	}
	return err
}

// note records a node's answer to the submission of the item.
func (item *batchItem) note(reason error) {
	item.answered(reason)
	item.result.Error = reason
	if !isFinal(reason) {
		return
	}
	problem := asProblem(reason)
	if outcome, ok := item.refusedByDryRun(problem); ok {
		item.settle(outcome)
	} else if problem.Code == ProblemExpired {
		// In a batch, a node reports this only for a transaction that it knows was never executed.
		item.settle(Outcome{ID: item.id, State: Expired})
	} else if item.queued.Load() == 0 {
		item.done = true
	}
}

func (item *batchItem) settle(outcome Outcome) {
	*item.result, item.done = Result{outcome, outcome.Err()}, true
}

// awaitBatch waits once for the outcomes of the items that may be queued.
func (c *Client) awaitBatch(ctx context.Context, n *node, batch []*batchItem) {
	type answer struct {
		Transactions []Outcome `json:"transactions"`
	}
	var awaited []*batchItem
	var ids []wire.TransactionID
	for _, item := range batch {
		if !item.done && item.queued.Load() > 0 {
			awaited, ids = append(awaited, item), append(ids, item.id)
		}
	}
	if len(awaited) == 0 {
		return
	}
	wait := waitFor(ctx)
	body, err := json.Marshal(map[string]any{"ids": ids, "wait": wait.Milliseconds()})
	var outcomes answer
	if err == nil {
		lookup := request{path: "/v1/transactions/query", body: body, contentType: "application/json"}
		outcomes, err = call[answer](ctx, c, n, lookup, wait+answerTimeout)
	}
	if err == nil && len(outcomes.Transactions) != len(awaited) {
		err = fmt.Errorf("%s: %d outcomes for %d transactions", n.url, len(outcomes.Transactions), len(awaited))
	}
	for i, item := range awaited {
		if err != nil {
			item.result.Error = err
		} else if outcomes.Transactions[i].settles(item.Transaction) {
			item.settle(outcomes.Transactions[i])
			c.RequireHeight(item.result.Height)
		}
	}
}

func giveUp(pending []*batchItem, reason error) {
	for _, item := range pending {
		if !item.done {
			item.result.Outcome, item.result.Error = item.unsettled(reason)
			item.done = true
		}
	}
}
