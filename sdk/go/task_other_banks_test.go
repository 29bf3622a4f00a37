package syndic

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

var (
	withGateway = answer(200, `{"bank":"AB","other_banks":["CD"]}`)
	payeeOpened = answer(200, fmt.Sprintf(`{"payee":"%s","height":"8"}`, bob))
)

// outbound gives the requested payments these states, and checks the index of their instruction.
func outbound(t *testing.T, payee wire.AccountID, states ...string) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var asked struct{ Payments []string }
		if err := json.NewDecoder(r.Body).Decode(&asked); err != nil || !strings.HasSuffix(asked.Payments[0], ":1.0") {
			t.Errorf("got the request %v, %v", asked, err)
		}
		payments := []outboundPayment{}
		for i, state := range states {
			payments = append(payments, outboundPayment{asked.Payments[i], payee, state, "AC04", nil})
		}
		answer(200, string(must(json.Marshal(map[string]any{"payments": payments}))))(w, r)
	}
}

func TestAPaymentToAnotherBankIsDoneOnlyOnceItIsSettled(t *testing.T) {
	type answers = []http.HandlerFunc
	applied, denied := receipt(nil, appliedFields), problem(403, ProblemNotAllowed)
	for name, c := range map[string]struct {
		answers answers
		want    string
		err     error
	}{
		"settled":     {answers{applied, outbound(t, bob, "sent"), outbound(t, bob, "settled")}, "done ", nil},
		"new payee":   {answers{dryRun(codeNoAccount, ""), payeeOpened, statusAt(testNow), applied, outbound(t, bob, "settled")}, "done ", nil},
		"returned":    {answers{dryRun(codeKeyRepeated, ""), answer(200, "{}"), problem(503, ProblemNotReady), outbound(t, bob, "returned")}, "returned AC04", ErrReturned},
		"unreported":  {answers{applied, outbound(t, bob), denied}, "pending ", ErrPending},
		"other payee": {answers{applied, outbound(t, alice, "settled"), denied}, "pending ", ErrPending},
	} {
		client := clientOf(scriptedWith(t, withGateway, append(answers{dem, statusAt(testNow)}, c.answers...)...))
		result, err := client.Pay(t.Context(), payRequest())
		if got := fmt.Sprintf("%s %s", result.Outcome, result.Code); got != c.want || !errors.Is(err, c.err) {
			t.Errorf("%s: got %q, %v", name, got, err)
		}
	}
	if result, err := clientOf(scriptedWith(t, denied, dem)).Pay(t.Context(), payRequest()); err == nil || result.Outcome != "" {
		t.Errorf("without an answer about the gateway: got %q, %v", result.Outcome, err)
	}
}

func TestACancelledWaitIsPending(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	last := func(w http.ResponseWriter, r *http.Request) {
		outbound(t, bob, "sent")(w, r)
		cancel()
	}
	result, err := clientOf(scriptedWith(t, withGateway, dem, statusAt(testNow), receipt(nil, appliedFields), last)).Pay(ctx, payRequest())
	if result.Outcome != TaskPending || !errors.Is(err, context.Canceled) {
		t.Errorf("got %q, %v", result.Outcome, err)
	}
}

func TestEachLineHasTheOutcomeOfItsOwnPayment(t *testing.T) {
	failed := `{"instruction":%d,"detail":{"kind":"payout-line-refused","failure":{"code":%q}}}`
	events := fmt.Sprintf(`,"events":[`+failed+","+failed+"]", 1, codeNoAccount, 2, "short")
	order := `{"id":"%d","transaction":"%s","instruction":1}`
	orders := answer(200, fmt.Sprintf(`{"orders":[`+order+","+order+"]}", 0, earlier, 1, wire.TransactionID{1}))
	now, applied := statusAt(testNow), receipt(nil, appliedFields)
	client := clientOf(scriptedWith(t, withGateway, dem, checks("same", "new", "new"), checks("new", "new"),
		now, applied, now, receipt(nil, appliedFields+events), payeeOpened, now, applied, now, applied,
		expect(t, "Syndic-Min-Height", "8", orders), outbound(t, bob, "returned", "settled")))
	result, _ := client.PayOut(t.Context(), payOutRequest(3))
	if got := describeLines(result.Lines); got != "0=returned/AC04/true 1=done//true 2=refused/short/true" {
		t.Errorf("got %s", got)
	}
}

func TestAnEnquiryIsRepeatedUntilTheBankAnswers(t *testing.T) {
	answered := answer(200, fmt.Sprintf(`{"payee":"%s","height":"8","result":"not-available","reason_code":"AC01"}`, bob))
	check, err := clientOf(scripted(t, payeeOpened, answered)).ConfirmPayee(t.Context(), ConfirmPayeeRequest{alice, bob, "Bob"})
	if check != (PayeeCheck{NameNotAvailable, "AC01"}) || err != nil {
		t.Errorf("got %v, %v", check, err)
	}
}

func TestAPayeeInItsBanksBooksIsExplained(t *testing.T) {
	for _, isInBooks := range []bool{true, false} {
		location := answer(200, fmt.Sprintf(`{"is_in_books":%t}`, isInBooks))
		_, err := clientOf(scripted(t, dem, statusAt(testNow), dryRun(codeNoAccount, ""), location)).Pay(t.Context(), payRequest())
		if !errors.Is(err, ErrRefused) || strings.Contains(err.Error(), "syndic transfer") != isInBooks {
			t.Errorf("in the books %t: got %v", isInBooks, err)
		}
	}
}
