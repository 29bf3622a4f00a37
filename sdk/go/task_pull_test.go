package syndic

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"testing"

	"syndic.local/sdk/wire"
)

func collectRequest() CollectRequest {
	return CollectRequest{Payer: bob, Creditor: alice, Reference: "M", Asset: "DEM", Amount: "9", IdempotencyKey: "k", Signers: []Signer{testKey}}
}

func requestIs(status string) http.HandlerFunc {
	return answer(200, fmt.Sprintf(`{"status":%q}`, status))
}

func pullDeclined(reason string) http.HandlerFunc {
	return answer(200, fmt.Sprintf(`{"reason_code":%q}`, reason))
}

func TestTheOutcomesOfAPull(t *testing.T) {
	type answers = []http.HandlerFunc
	one := func(each ...http.HandlerFunc) answers { return each }
	applied := one(statusAt(testNow), receipt(nil, appliedFields))
	// A repeated request has a later deadline, so its key is in conflict.
	claimed := one(statusAt(testNow), dryRun(codeKeyConflict, ""))
	open, over, paid, unanswered := requestIs("open"), requestIs(requestOver), requestIs(requestPaid), answer(200, "{}")
	asked := slices.Concat(applied, one(open), applied)
	askedBefore := slices.Concat(claimed, one(open), claimed)
	cancelled := func(reason string) answers { return slices.Concat(one(pullDeclined(reason)), applied, one(over)) }
	for name, c := range map[string]struct {
		answers answers
		want    string
	}{
		"paid":               {slices.Concat(asked, one(unanswered, open, unanswered, paid)), "done/"},
		"paid before":        {append(claimed, paid), "already_done/"},
		"declined":           {slices.Concat(asked, cancelled("AM04")), "refused/AM04"},
		"by other signers":   {slices.Concat(asked, cancelled("AM05")), "key_conflict/AM05"},
		"expired":            {slices.Concat(asked, one(unanswered, over)), "refused/TM01"},
		"after a refusal":    {slices.Concat(claimed, one(over), asked, one(unanswered, paid)), "done/"},
		"own timeout":        {slices.Concat(asked, cancelled("AB05")), "refused/AB05"},
		"an earlier timeout": {slices.Concat(askedBefore, cancelled("AB05"), asked, one(unanswered, paid)), "done/"},
		"unreadable":         {slices.Concat(asked, one(problem(403, ProblemNotAllowed))), "pending/"},
		"not authorised":     {one(statusAt(testNow), answer(422, problemJSON(422, ProblemRefusedDryRun, `{"code":"denied"}`))), "refused/denied"},
		"lost request":       {append(applied, problem(403, ProblemNotAllowed)), "unknown/"},
	} {
		start := one(dem, checks("new"), located(location(bob, RouteDeposit, depositFields+`,"takes_pulls":true`)))
		result, err := reviewing(t, slices.Concat(start, applied, c.answers)...).Collect(t.Context(), collectRequest())
		if got := describeResult(result); got != c.want || (err == nil) != result.IsDone() {
			t.Errorf("%s: got %s, %v", name, got, err)
		}
	}
}

func TestAPullFromAPrivateLedgerIsNotSealed(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	last := func(w http.ResponseWriter, r *http.Request) {
		requestIs("open")(w, r)
		cancel()
	}
	var created, pulled wire.Transaction
	now := statusAt(testNow)
	client := reviewing(t, dem, checks("new"), located(location(bob, RouteProxy, `,"takes_pulls":true`)), now, receipt(nil, appliedFields),
		now, receipt(&created, appliedFields), requestIs("open"), payeeOpened, now, receipt(&pulled, appliedFields), answer(200, "{}"), last)
	_, err := client.Collect(ctx, collectRequest())
	want := wire.NoticeInstructionPullMandate{
		From: alice, To: bob, Asset: "DEM", Amount: 900, Mandate: "M", Run: "tasks", Order: "k",
		Request: wire.PaymentID{Transaction: must(created.ID()), Instruction: 1},
	}
	if pulled.Instructions[1] != (wire.InstructionNotice{Value: want}) || !errors.Is(err, ErrPending) {
		t.Errorf("got %v, %v", pulled.Instructions, err)
	}
}

func TestAPullThatCannotWorkSendsNothing(t *testing.T) {
	forOther := collectRequest()
	forOther.Payee = settlement
	for takesPulls, request := range map[bool]CollectRequest{false: collectRequest(), true: forOther} {
		payer := location(bob, RouteDeposit, fmt.Sprintf(`%s,"takes_pulls":%t`, depositFields, takesPulls))
		if result, err := reviewing(t, dem, checks("new"), located(payer)).Collect(t.Context(), request); err == nil || result.Outcome != "" {
			t.Errorf("got %q, %v", result.Outcome, err)
		}
	}
}

func TestAPublicRequestOmitsTheReferenceOfTheMandate(t *testing.T) {
	p := pull{mandate: wire.MandateID{Reference: "M"}, collect: wire.MandateActionCollect{Order: wire.Order{ID: "M"}}}
	for want, address := range map[string]*DepositAddress{"M": nil, "": {}} {
		p.address = address
		if got := p.paymentRequest(ledgerTime{}).(wire.InstructionRequestCreate).Reference; got != want {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}
