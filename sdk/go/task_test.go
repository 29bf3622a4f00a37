package syndic

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"syndic.local/sdk/wire"
)

// These tests cover answers that a real node cannot be made to give. Package syndictest has those against a node.

const testNow wire.Timestamp = 1_000_000

var (
	dem     = answer(200, `{"asset":"DEM","decimals":2}`)
	earlier = wire.TransactionID{0xea}
)

func payRequest() PayRequest {
	return PayRequest{Payer: alice, Payee: bob, Asset: "DEM", Amount: "12.50", IdempotencyKey: "k", Signers: []Signer{testKey}}
}

// receipt answers a submission with a status that has these further fields, and stores the transaction in seen.
func receipt(seen *wire.Transaction, fields string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		content := must(wire.Decode[wire.SignedTransaction](must(io.ReadAll(r.Body)))).Content
		if seen != nil {
			*seen = content
		}
		answer(200, fmt.Sprintf(`{"id":"%s","height":"5",%s}`, must(content.ID()), fields))(w, r)
	}
}

const appliedFields = `"state":"applied"`

func dryRun(code, more string) http.HandlerFunc {
	refusal := fmt.Sprintf(`{"code":%q,"payment_transaction":"%s"%s}`, code, earlier, more)
	return answer(422, problemJSON(422, ProblemRefusedDryRun, refusal))
}

func TestTheVectorsOfTheTaskSpecification(t *testing.T) {
	if got := shortKey("123e4567-e89b-12d3-a456-426614174000"); got != "9c2815b3ccba36daaacfcd2c0a1d5e7f" {
		t.Errorf("got the short key %s", got)
	}
	var seen wire.Transaction
	client := clientOf(scripted(t, dem, statusAt(testNow), receipt(&seen, appliedFields)))
	must(client.Hold(t.Context(), HoldRequest{
		Payer: alice, Payee: bob, Reference: "R-7", Asset: "DEM", Amount: "9.00", IdempotencyKey: "order-7", Signers: []Signer{testKey},
	}))
	if seen.Instructions[1] != IdempotencyKey(alice, "e544eec3e6767e0f0474fb0f8fb64ee531e17ec2ee8d91086690214acf2a3af7") {
		t.Errorf("got the fingerprint %v", seen.Instructions[1])
	}
	expires := seen.Instructions[2].(wire.InstructionHold).Action.(wire.HoldActionReserve).Terms.Expires
	if seen.ValidUntil != testNow+300_000 || expires != testNow+7*86_400_000 {
		t.Errorf("the times %d and %d do not count from the node's", seen.ValidUntil, expires)
	}
}

func TestTaskOutcomes(t *testing.T) {
	type answers = []http.HandlerFunc
	for name, c := range map[string]struct {
		answers answers
		// want is the outcome, the code, whether the details are known, and the transaction.
		want string
		err  error
	}{
		"applied":         {answers{receipt(nil, appliedFields)}, "done  true own", nil},
		"repeated":        {answers{dryRun(codeKeyRepeated, "")}, "already_done  true earlier", nil},
		"after a loss":    {answers{dropConnection, dryRun(codeKeyRepeated, "")}, "already_done  true earlier", nil},
		"conflict":        {answers{dryRun(codeKeyConflict, `,"instruction":1`)}, "key_conflict idempotency_key_conflict true earlier", nil},
		"same order":      {answers{dryRun(codeOrderRepeated, `,"differs":[]`)}, "already_done  true earlier", nil},
		"old order":       {answers{dryRun(codeOrderRepeated, "")}, "already_done  false earlier", nil},
		"other order":     {answers{dryRun(codeOrderRepeated, `,"differs":["amount"]`)}, "key_conflict order_repeated true earlier", nil},
		"dry run":         {answers{dryRun("short", "")}, "refused short true none", ErrRefused},
		"refused receipt": {answers{receipt(nil, `"state":"refused","refusal":{"code":"short"}`)}, "refused short true own", ErrRefused},
		"malformed":       {answers{problem(400, ProblemMalformed)}, "refused malformed true none", ErrRefused},
		"expired":         {answers{receipt(nil, `"state":"expired"`)}, "expired  true own", ErrExpired},
	} {
		client := clientOf(scripted(t, append(answers{dem, statusAt(testNow)}, c.answers...)...))
		result, err := client.Pay(t.Context(), payRequest())
		transaction := "own"
		if result.Transaction == nil {
			transaction = "none"
		} else if *result.Transaction == earlier {
			transaction = "earlier"
		}
		got := fmt.Sprintf("%s %s %t %s", result.Outcome, result.Code, result.DetailsKnown, transaction)
		if got != c.want || errors.As(err, new(*TaskError)) == result.IsDone() || c.err != nil && !errors.Is(err, c.err) {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
	for instruction, want := range []TaskOutcome{TaskKeyConflict, TaskAlreadyDone} {
		if got := resultOfRefusal(&Refusal{Code: codeKeyConflict, Instruction: uint8(instruction)}, true); got.Outcome != want {
			t.Errorf("a conflict at instruction %d of a task with a fingerprint: got %s", instruction, got.Outcome)
		}
	}
}

func TestACancelledTaskIsUnknown(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	hang := func(_ http.ResponseWriter, r *http.Request) {
		io.Copy(io.Discard, r.Body)
		cancel()
		<-r.Context().Done()
	}
	result, err := clientOf(scripted(t, dem, statusAt(testNow), hang)).Pay(ctx, payRequest())
	if result.Outcome != TaskUnknown || !errors.Is(err, context.Canceled) || !errors.Is(err, ErrUnknown) {
		t.Errorf("got %q, %v", result.Outcome, err)
	}
}

func TestBadInputSendsNothing(t *testing.T) {
	client := clientOf(scripted(t, dem))
	for i, spoil := range []func(*PayRequest){
		func(r *PayRequest) { r.IdempotencyKey = "" },
		func(r *PayRequest) { r.IdempotencyKey = strings.Repeat("k", 65) },
		func(r *PayRequest) { r.IdempotencyKey = "a\nb" },
		func(r *PayRequest) { r.Signers = nil },
		func(r *PayRequest) { r.Payee = wire.AccountID{} },
		func(r *PayRequest) { r.Asset = "" },
		func(r *PayRequest) { r.Amount = "0.00" },
		func(r *PayRequest) { r.Amount = "-1" },
		func(r *PayRequest) { r.Amount = "1.005" },
		func(r *PayRequest) { r.Amount = "" },
	} {
		request := payRequest()
		spoil(&request)
		if result, err := client.Pay(t.Context(), request); err == nil || result.Outcome != "" {
			t.Errorf("case %d: got %q, %v", i, result.Outcome, err)
		}
	}
	if amount := must(client.amountOf(t.Context(), "Amount", "12.5000", "DEM")); amount != 1250 {
		t.Errorf("got %d for an amount with trailing zeros", amount)
	}
	_, err := client.Hold(t.Context(), HoldRequest{Payer: alice, Payee: bob, ValidFor: 3600})
	if !strings.Contains(fmt.Sprint(err), "ValidFor") {
		t.Errorf("a bare number as a duration: got error %v", err)
	}
	if _, err := client.Statement(t.Context(), StatementRequest{Asset: "DEM"}); err == nil {
		t.Error("a statement needs no account")
	}
}

func TestATaskUsesNoNodeOfAnotherChain(t *testing.T) {
	foreign := answer(200, fmt.Sprintf(`{"chain":"%s","node_time":"5"}`, wire.ChainID{8}))
	client := clientOf(scripted(t, dem, foreign), scripted(t, statusAt(testNow), receipt(nil, appliedFields)))
	must(client.Pay(t.Context(), payRequest()))
}

func TestAStatementWithoutEntriesHasTheEarlierBalance(t *testing.T) {
	empty, pruned := answer(200, `{"bookings":[]}`), answer(200, `{"bookings":[],"missing_through":"3"}`)
	last := answer(200, fmt.Sprintf(`{"bookings":[{"account":"%s","asset":"DEM","balance":"750"}],"missing_through":"3"}`, alice))
	client := clientOf(scripted(t, dem, empty, answer(200, `{"bookings":[],"next":"a"}`), last, empty, pruned))
	request := StatementRequest{Account: alice, Asset: "DEM", Since: time.UnixMilli(1000)}
	if got := must(client.Statement(t.Context(), request)); got.Opening != "7.50" || got.Closing != "7.50" {
		t.Errorf("got %v", got)
	}
	if _, err := client.Statement(t.Context(), request); !errors.Is(err, ErrHistoryMissing) {
		t.Errorf("got error %v", err)
	}
}

func TestARequestIsDoneOnlyWithItsLink(t *testing.T) {
	order := CheckoutRequest{Payee: bob, Reference: "O-1", Asset: "DEM", Amount: "9", IdempotencyKey: "k", Signers: []Signer{testKey}}
	client := clientOf(scripted(t, dem, statusAt(testNow), statusAt(testNow), receipt(nil, appliedFields), problem(404, ProblemNotFound)))
	if _, err := client.RequestHold(t.Context(), order, 0); !strings.Contains(fmt.Sprint(err), "needs protocol 5") {
		t.Errorf("a hold on protocol 4: got error %v", err)
	}
	result, err := client.RequestPayment(t.Context(), order)
	if !errors.Is(err, ErrUnknown) || result.Link != "" || !strings.Contains(result.Message, "0.3.0 or older") {
		t.Errorf("got %v, %v", result, err)
	}
}

func TestTheDefaultTimeoutEndsReadsAndKeepsTimeForEachNode(t *testing.T) {
	silent := func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() }
	ctx := startTask(t.Context())
	timerOf(ctx).end = time.Now()
	if _, err := clientOf(scripted(t, silent), scripted(t, silent)).decimalsOf(ctx, "DEM"); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("got error %v", err)
	}
}
