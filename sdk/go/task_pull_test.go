package syndic

import (
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"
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
	noCheckout := problem(404, ProblemNotFound)
	asked := slices.Concat(applied, one(open), applied)
	askedBefore := slices.Concat(claimed, one(open), claimed)
	cancelled := func(reason string) answers { return slices.Concat(one(pullDeclined(reason)), applied, one(over)) }
	for name, c := range map[string]struct {
		answers answers
		want    string
	}{
		"paid":               {slices.Concat(asked, one(unanswered, open, unanswered, paid, noCheckout)), "done/"},
		"paid before":        {append(claimed, paid, noCheckout), "already_done/"},
		"declined":           {slices.Concat(asked, cancelled("AM04")), "refused/AM04"},
		"by other signers":   {slices.Concat(asked, cancelled("AM05")), "key_conflict/AM05"},
		"expired":            {slices.Concat(asked, one(unanswered, over)), "refused/TM01"},
		"after a refusal":    {slices.Concat(claimed, one(over), asked, one(unanswered, paid, noCheckout)), "done/"},
		"own timeout":        {slices.Concat(asked, cancelled("AB05")), "refused/AB05"},
		"an earlier timeout": {slices.Concat(askedBefore, cancelled("AB05"), asked, one(unanswered, paid, noCheckout)), "done/"},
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

func TestAPullNamesTheTransactionThatPaid(t *testing.T) {
	type answers = []http.HandlerFunc
	now, applied, paid := statusAt(testNow), receipt(nil, appliedFields), requestIs(requestPaid)
	payer := located(location(bob, RouteDeposit, depositFields+`,"takes_pulls":true`))
	start := answers{dem, checks("new"), payer, now, applied, now, dryRun(codeKeyConflict, "")}
	requested, paying := PaymentID{Transaction: earlier, Instruction: 1}, wire.TransactionID{0xaa}
	checkout := func(more string) http.HandlerFunc {
		return answer(200, fmt.Sprintf(`{"request":"%s","status":"done"%s}`, requested, more))
	}
	for outcome, c := range map[TaskOutcome]struct {
		answers answers
		message string
	}{
		TaskDone:        {answers{requestIs("open"), now, applied, answer(200, "{}"), paid}, fmt.Sprintf("collected as payment %s:2", paying)},
		TaskAlreadyDone: {answers{paid}, alreadyDone(nil, true).Message},
	} {
		collect := func(last http.HandlerFunc) TaskResult {
			return must(reviewing(t, slices.Concat(start, c.answers, answers{last})...).Collect(t.Context(), collectRequest()))
		}
		result := collect(checkout(fmt.Sprintf(`,"payment":"%s:2"`, paying)))
		if result.Outcome != outcome || result.Transaction == nil || *result.Transaction != paying || result.Message != c.message {
			t.Errorf("%s: got %+v", outcome, result)
		}
		unnamed := fmt.Sprintf("collected as request %s; the node does not name its payment", requested)
		for _, last := range (answers{checkout(""), problem(403, ProblemNotAllowed)}) {
			if result := collect(last); result.Outcome != outcome || result.Transaction != nil || result.Message != unnamed {
				t.Errorf("%s without a payment: got %+v", outcome, result)
			}
		}
	}
}

func TestAConflictOfASealedPullAllowsANewKeyAfterADecline(t *testing.T) {
	for route, fields := range map[PayeeRoute]string{RouteDeposit: depositFields, RouteProxy: ""} {
		payer := located(location(bob, route, fields+`,"takes_pulls":true`))
		client := reviewing(t, dem, checks("new"), payer, statusAt(testNow), dryRun(codeKeyConflict, ""))
		result, _ := client.Collect(t.Context(), collectRequest())
		allows := strings.HasSuffix(result.Message, "use a new key only if that collection was declined")
		if result.Outcome != TaskKeyConflict || allows != (route == RouteDeposit) {
			t.Errorf("%s: got %s: %s", route, result.Outcome, result.Message)
		}
	}
}

func TestAMandateAtThePayersBankIsNotSaidToBeMissing(t *testing.T) {
	get := func(review http.HandlerFunc) (*MandateInfo, error) {
		client := reviewing(t, answer(200, `{"mandates":[]}`), review)
		return client.GetMandate(t.Context(), GetMandateRequest{Payer: bob, Creditor: alice, Reference: "M"})
	}
	note := finding(noteFinding, "")
	surrender := hex.EncodeToString(must(wire.Encode(onMandate(bob, alice, "M", wire.MandateActionSurrender{})[0])))
	_, err := get(containing(t, `["`+surrender+`"]`, reviewed(note, finding(stopFinding, ""))))
	if want := fmt.Sprintf("invalid Payer %s: why; how", bob); fmt.Sprint(err) != want {
		t.Errorf("got error %v", err)
	}
	for i, review := range []http.HandlerFunc{
		reviewed(note), problem(404, ProblemNotFound), problem(401, ProblemNotAllowed), problem(403, ProblemNotAllowed),
	} {
		if mandate, err := get(review); mandate != nil || err != nil {
			t.Errorf("%d: got %v, %v", i, mandate, err)
		}
	}
	if _, err := get(problem(400, ProblemMalformed)); asProblem(err) == nil {
		t.Errorf("got error %v", err)
	}
}
