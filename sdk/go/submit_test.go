package syndic

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"testing"
	"time"
)

var shortJSON = problemJSON(422, ProblemRefusedDryRun, `{"code":"short"}`)

func TestSubmit(t *testing.T) {
	short := answer(422, shortJSON)
	paidByAnother := answer(422, problemJSON(422, ProblemRefusedDryRun,
		fmt.Sprintf(`{"code":"order_repeated","payment_transaction":"%s","differs":[]}`, newPayment().ID())))
	foreign, payment := answer(200, outcomeJSON(newPayment(), Applied)), newPayment()
	reports := func(state State) http.HandlerFunc { return answer(200, outcomeJSON(payment, state)) }
	type answers = []http.HandlerFunc
	for name, c := range map[string]struct {
		answers answers
		want    State
		err     error
	}{
		"refused by the ledger":       {answers{reports(Refused)}, Refused, ErrRefused},
		"refused by the dry run":      {answers{short}, Refused, ErrRefused},
		"dry run after a rate limit":  {answers{problem(429, ProblemTryLater), short}, Refused, ErrRefused},
		"dry run after a lost answer": {answers{dropConnection, short, reports(Applied)}, Applied, nil},
		"dry run after a proxy error": {answers{answer(502, "<html>"), short, reports(Applied)}, Applied, nil},
		"dry run after a failure":     {answers{problem(500, ProblemFailed), short, reports(Applied)}, Applied, nil},
		"dry run until it expires": {
			answers{reports(Unknown), short, reports(Unknown), problem(410, ProblemExpired), reports(Expired)},
			Expired, ErrExpired,
		},
		"expired on another chain": {
			answers{dropConnection, problem(400, ProblemMalformed), reports(Expired), reports(Applied)},
			Applied, nil,
		},
		"paid by another":   {answers{dropConnection, paidByAnother}, Refused, ErrRefused},
		"duplicate":         {answers{problem(409, ProblemDuplicate), reports(Applied)}, Applied, nil},
		"old, but executed": {answers{problem(410, ProblemExpired), reports(Applied)}, Applied, nil},
		"foreign outcome":   {answers{foreign, reports(Expired)}, Expired, ErrExpired},
		"401 on a repeat":   {answers{dropConnection, problem(401, ProblemNotAllowed), reports(Applied)}, Applied, nil},
	} {
		t.Run(name, func(t *testing.T) {
			payment.queued.Store(0)
			outcome, err := clientOf(stopped(), scripted(t, c.answers...)).Submit(t.Context(), payment)
			if outcome.State != c.want || !errors.Is(err, c.err) {
				t.Errorf("got %q, %v", outcome.State, err)
			}
		})
	}
}

func TestAnUnknownOutcomeIsRemembered(t *testing.T) {
	payment := newPayment()
	ctx, cancel := context.WithCancel(t.Context())
	hang := func(_ http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		cancel()
		<-r.Context().Done()
	}
	outcome, err := clientOf(scripted(t, hang)).Submit(ctx, payment)
	if outcome.State != Unknown || !errors.Is(err, ErrUnknown) || !errors.Is(err, context.Canceled) {
		t.Errorf("got %q, %v", outcome.State, err)
	}
	for _, again := range []*Transaction{payment, must(ParseTransaction(payment.Bytes()))} {
		client := clientOf(scripted(t, answer(422, shortJSON), answer(200, outcomeJSON(payment, Applied))))
		if _, err := client.Submit(t.Context(), again); err != nil {
			t.Error(err)
		}
	}
}

func TestWhatWasNeverQueuedHasNoOutcome(t *testing.T) {
	ctx, cancel := context.WithTimeout(t.Context(), 100*time.Millisecond)
	defer cancel()
	if outcome, err := clientOf(stopped()).Submit(ctx, newPayment()); outcome.State != "" || err == nil {
		t.Errorf("unreachable: got %q, %v", outcome.State, err)
	}
	outcome, err := clientOf(scripted(t, problem(403, ProblemNotAllowed))).Submit(t.Context(), newPayment())
	if problem := asProblem(err); outcome.State != "" || problem == nil || problem.Status != 403 {
		t.Errorf("not allowed: got %q, %v", outcome.State, err)
	}
}

func TestReadsWaitForOwnWrites(t *testing.T) {
	payment := newPayment()
	client := clientOf(
		scripted(t, answer(200, outcomeJSON(payment, Applied)), problem(503, ProblemNotReady)),
		scripted(t, expect(t, "Syndic-Min-Height", "5", answer(200, "{}"))))
	must(client.Submit(t.Context(), payment))
	must(client.Status(t.Context()))
}

func TestSubmitBatch(t *testing.T) {
	batch := []*Transaction{newPayment(), newPayment(), newPayment(), newPayment(), newPayment()}
	item := func(status int, code ProblemCode) string {
		return `{"problem":` + problemJSON(status, code, "null") + "}"
	}
	outcomes := func(t *Transaction) http.HandlerFunc {
		return answer(200, `{"transactions":[`+outcomeJSON(t, Applied)+"]}")
	}
	short := `{"problem":` + shortJSON + "}"
	client := clientOf(scripted(t,
		answer(200, fmt.Sprintf(`{"items":[{},%s,%s,%s,%s]}`,
			short, item(410, ProblemExpired), item(400, ProblemMalformed), item(429, ProblemTryLater))),
		outcomes(batch[0]),
		// Only the last one is sent again. Its answer is lost, so the refusal after that is not final.
		dropConnection, answer(200, `{"items":[`+short+"]}"), outcomes(batch[4])))
	results := client.SubmitBatch(t.Context(), batch)
	for i, want := range []State{Applied, Refused, Expired, "", Applied} {
		if results[i].State != want || (results[i].Error == nil) != (want == Applied) {
			t.Errorf("transaction %d: got %q, %v", i, results[i].State, results[i].Error)
		}
	}
}

func TestBatchesFitIntoOneRequest(t *testing.T) {
	for size, want := range map[int]int{200: maxBatchCount, maxTransactionSize: 127} {
		item := &batchItem{Transaction: &Transaction{encoded: make([]byte, size)}}
		var pending []*batchItem
		for range 1500 {
			pending = append(pending, item)
		}
		if got := batchLength(pending); got != want {
			t.Errorf("transactions of %d bytes: got %d", size, got)
		}
	}
}
