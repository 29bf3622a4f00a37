package syndic

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"syndic.local/sdk/wire"
)

// searchIndex is the instance of the problem of a node that is still building its search index.
const searchIndex = "search-index"

// reviewMode says when the node reviews the transaction of a task.
type reviewMode int

const (
	reviewNever reviewMode = iota
	// reviewRefusal reviews only to explain a refusal.
	reviewRefusal
	// reviewFirst signs nothing if a finding stops, for a transaction that could pay the wrong party.
	reviewFirst
	// reviewFirstToBank is reviewFirst with [OverrideToBank].
	reviewFirstToBank
)

func reviewOfPayment(toBank bool) reviewMode {
	if toBank {
		return reviewFirstToBank
	}
	return reviewFirst
}

func (m reviewMode) request(signers []Signer) ReviewRequest {
	var r ReviewRequest
	for _, signer := range signers {
		r.Signers = append(r.Signers, signer.PublicKey())
	}
	if m == reviewFirstToBank {
		r.Overrides = []string{OverrideToBank}
	}
	return r
}

// findings returns none for an older node.
func (c *Client) findings(ctx context.Context, r ReviewRequest) ([]Finding, error) {
	review, err := awaitSearchIndex(ctx, func() (*Review, error) { return c.Review(ctx, r) })
	if review == nil {
		return nil, err
	}
	return review.Findings, nil
}

// awaitSearchIndex repeats a read while the node builds its search index.
func awaitSearchIndex[T any](ctx context.Context, ask func() (T, error)) (T, error) {
	waiting, cancel := withTaskTimeout(ctx)
	defer cancel()
	for {
		answer, err := ask()
		problem := asProblem(err)
		if problem == nil || problem.Code != ProblemNotReady || problem.Instance != searchIndex {
			return answer, err
		}
		if !pause(waiting) {
			return answer, withContextError(waiting, err)
		}
	}
}

// submitReviewed signs and submits the instructions of a task, with the review that the mode asks for.
func (c *Client) submitReviewed(
	ctx context.Context, t task, at ledgerTime, instructions []wire.Instruction, mode reviewMode,
) (TaskResult, Outcome, error) {
	review := mode.request(t.signers)
	review.Instructions = instructions
	var findings []Finding
	if mode == reviewFirst || mode == reviewFirstToBank {
		var err error
		if findings, err = c.findings(ctx, review); err != nil {
			return TaskResult{}, Outcome{}, err
		}
		if stopped := stoppedBy(findings); stopped.Outcome != "" {
			return stopped, Outcome{}, nil
		}
	}
	result, outcome, err := c.submitTask(ctx, t, at, instructions)
	if mode == reviewRefusal && result.Outcome == TaskRefused {
		// The refusal stands whether or not the node can explain it.
		findings, _ = c.findings(ctx, review)
	}
	result.Findings = findings
	return result, outcome, err
}

// stoppedBy returns the result of a task that a finding stops. Its Outcome is empty if none does.
func stoppedBy(findings []Finding) TaskResult {
	i := slices.IndexFunc(findings, Finding.Stops)
	if i < 0 {
		return TaskResult{}
	}
	stop := findings[i]
	result := refusedFor(cmp.Or(stop.Refusal, stop.Code), stop)
	if stop.Override == OverrideToBank {
		result.Message += "; or, if it is intended, set ToBank"
	}
	result.Findings = findings
	return result
}

func (f Finding) withAdvice() string {
	if f.Advice == "" {
		return f.Message
	}
	return f.Message + "; " + f.Advice
}

func refusedFor(code string, finding Finding) TaskResult {
	result := refused(code, finding.Message)
	if finding.Advice != "" {
		result.Message += "; " + finding.Advice
	}
	return result
}

// reviewLines gives a result to each line that a finding stops, and returns the findings of every line.
func (c *Client) reviewLines(ctx context.Context, r PayOutRequest, items []payoutItem) ([][]Finding, error) {
	if len(items) == 0 {
		return nil, nil
	}
	review := reviewOfPayment(r.ToBank).request(r.Signers)
	for _, item := range items {
		review.Payments = append(review.Payments, PlannedPayment{Payer: r.Payer, Payee: item.line.Payee, Asset: r.Asset})
	}
	findings, err := c.findings(ctx, review)
	if err != nil {
		return nil, err
	}
	byLine := make([][]Finding, len(items))
	for _, finding := range findings {
		index := finding.Payment
		if index == nil {
			return nil, errors.New("the review has a finding that is about no line: " + finding.Message)
		}
		finding.Payment = nil
		byLine[*index] = append(byLine[*index], finding)
	}
	for i, item := range items {
		*item.result = stoppedBy(byLine[i])
	}
	return byLine, nil
}
