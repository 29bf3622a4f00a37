package syndic

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

func payOutRequest(count int) PayOutRequest {
	request := PayOutRequest{Payer: alice, Asset: "DEM", IdempotencyKey: "k", Signers: []Signer{testKey}}
	for i := range count {
		request.Lines = append(request.Lines, PayoutLine{ID: fmt.Sprint(i), Payee: bob, Amount: "1.00"})
	}
	return request
}

func checks(statuses ...string) http.HandlerFunc {
	return answer(200, `{"checks":[{"status":"`+strings.Join(statuses, `"},{"status":"`)+`"}]}`)
}

func describeLines(lines []PayoutLineResult) string {
	var texts []string
	for _, line := range lines {
		texts = append(texts, fmt.Sprintf("%s=%s/%s/%t", line.ID, line.Outcome, line.Code, line.DetailsKnown))
	}
	return strings.Join(texts, " ")
}

func TestAPayoutSendsOnlyUnpaidLines(t *testing.T) {
	failed := `{"instruction":%d,"detail":{"kind":"payout-line-refused","failure":{"code":%q}}}`
	events := fmt.Sprintf(`,"events":[`+failed+","+failed+","+failed+"]", 2, "short", 3, codeOrderRepeated, 4, codeOrderRepeated)
	var opening wire.Transaction
	client := clientOf(scripted(t, dem, checks("same", "new", "new", "new", "new", "details-unknown", "pending"),
		checks("new", "resembles", "new", "new"),
		statusAt(testNow), receipt(&opening, appliedFields), statusAt(testNow), receipt(nil, appliedFields+events),
		expect(t, "Syndic-Min-Height", "5", checks("same", "details-unknown"))))
	result, err := client.PayOut(t.Context(), payOutRequest(7))
	const want = "0=already_done//true 1=done//true 2=refused/short/true 3=already_done//true 4=already_done//false " +
		"5=already_done//false 6=unknown/order_pending/true"
	if got := describeLines(result.Lines); got != want || result.Outcome != TaskUnknown || !errors.Is(err, ErrUnknown) {
		t.Errorf("got %s, %v", got, err)
	}
	header := opening.Instructions[0].(wire.InstructionPayout).Value.(wire.PayoutInstructionOpen)
	if header.Count != 4 || header.Totals[0].Second != 400 {
		t.Errorf("got the header %v", header)
	}
}

func TestAChangedListSendsNothing(t *testing.T) {
	result, err := clientOf(scripted(t, dem, checks("new"), checks("new", "different"), checks("new", "key-conflict"))).PayOut(t.Context(), payOutRequest(2))
	if got := describeLines(result.Lines); got != "0=refused/not_sent/true 1=key_conflict/order_repeated/true" || err == nil {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestAnErrorHalfwayLeavesTheRestUnknown(t *testing.T) {
	applied := receipt(nil, appliedFields)
	// The 404s are those of a node without the routes for checks.
	client := clientOf(scripted(t, dem, problem(404, ProblemNotFound), problem(404, ProblemNotFound),
		statusAt(testNow), applied, statusAt(testNow), applied, problem(401, ProblemNotAllowed)))
	result, err := client.PayOut(t.Context(), payOutRequest(130))
	lines := result.Lines
	if lines[62].Outcome != TaskDone || lines[63].Outcome != TaskUnknown || lines[129].Outcome != TaskUnknown || err == nil {
		t.Errorf("got %s, %v", describeLines(lines), err)
	}
}

func TestABadLineStopsAPayoutBeforeItStarts(t *testing.T) {
	client := clientOf(scripted(t, dem))
	for _, line := range []PayoutLine{
		{ID: "0", Payee: bob, Amount: "1"},
		{Payee: bob, Amount: "1"},
		{ID: "x", Amount: "1"},
		{ID: "x", Payee: bob, Amount: "1", Remittance: "a\nb"},
		{ID: "x", Payee: bob, Amount: "184467440737095516.15"},
	} {
		request := payOutRequest(1)
		request.Lines = append(request.Lines, line)
		if _, err := client.PayOut(t.Context(), request); !strings.HasPrefix(fmt.Sprint(err), "line 2: ") {
			t.Errorf("%v: got error %v", line, err)
		}
	}
}
