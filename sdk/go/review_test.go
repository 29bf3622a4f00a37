package syndic

import (
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

const (
	stopFinding = `{"code":"of_a_later_release","severity":"stop","message":"why","advice":"how","override":"to_bank"%s}`
	noteFinding = `{"code":"remark","severity":"note"%s}`
)

var settlement = wire.MustParseAccount("CD11-6001")

// finding fills further fields into one of the formats above.
func finding(format, more string) string { return fmt.Sprintf(format, more) }

func reviewed(findings ...string) http.HandlerFunc {
	return answer(200, `{"is_complete":true,"findings":[`+strings.Join(findings, ",")+`]}`)
}

func location(payee wire.AccountID, route PayeeRoute, more string) string {
	return fmt.Sprintf(`{"payee":"%s","account":"%[1]s","route":%q%s}`, payee, route, more)
}

func located(locations ...string) http.HandlerFunc {
	return answer(200, `{"payees":[`+strings.Join(locations, ",")+`]}`)
}

var bobIsLocal = located(location(bob, RouteLocal, ""))

// containing checks the body of a request before it is answered.
func containing(t *testing.T, part string, next http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		if body := string(must(io.ReadAll(r.Body))); !strings.Contains(body, part) {
			t.Errorf("the request %s lacks %s", body, part)
		}
		next(w, r)
	}
}

func describeResult(result TaskResult) string {
	text := fmt.Sprintf("%s/%s", result.Outcome, result.Code)
	for _, each := range result.Findings {
		text += " " + each.Code
	}
	return text
}

func TestAStopSignsNothing(t *testing.T) {
	for more, want := range map[string]string{
		"":                        "refused/of_a_later_release remark of_a_later_release",
		`,"refusal":"no_account"`: "refused/no_account remark of_a_later_release",
	} {
		client := reviewing(t, dem, bobIsLocal, statusAt(testNow), reviewed(finding(noteFinding, ""), finding(stopFinding, more)))
		result, err := client.Pay(t.Context(), payRequest())
		if got := describeResult(result); got != want || !errors.Is(err, ErrRefused) || result.Transaction != nil {
			t.Errorf("got %s, %v", got, err)
		}
		if !strings.HasSuffix(result.Message, "how; or, if it is intended, set ToBank") {
			t.Errorf("got the message %q", result.Message)
		}
	}
}

func TestToBankIsSentAsAnOverride(t *testing.T) {
	review := containing(t, `"overrides":["to_bank"]`, reviewed(finding(noteFinding, "")))
	client := reviewing(t, dem, statusAt(testNow), review, receipt(nil, appliedFields))
	result, err := client.Split(t.Context(), SplitRequest{
		Payer: alice, Asset: "DEM", Parts: []SplitPart{{bob, "1"}}, IdempotencyKey: "k", Signers: []Signer{testKey}, ToBank: true,
	})
	if got := describeResult(result); got != "done/ remark" {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestAPaymentWaitsForTheSearchIndex(t *testing.T) {
	building := answer(503, `{"status":503,"code":"not-ready","detail":"indexing","instance":"search-index"}`)
	answers := []http.HandlerFunc{dem, bobIsLocal, statusAt(testNow)}
	for range readRounds + 1 {
		answers = append(answers, building)
	}
	must(reviewing(t, append(answers, reviewed(), receipt(nil, appliedFields))...).Pay(t.Context(), payRequest()))

	result, err := reviewing(t, dem, bobIsLocal, statusAt(testNow), problem(403, ProblemNotAllowed)).Pay(t.Context(), payRequest())
	if result.Outcome != "" || asProblem(err) == nil {
		t.Errorf("without a review: got %q, %v", result.Outcome, err)
	}
}

func TestOtherTasksAreReviewedOnlyAfterARefusal(t *testing.T) {
	type answers = []http.HandlerFunc
	hold := HoldRequest{Payer: alice, Payee: bob, Reference: "R", Asset: "DEM", Amount: "9", IdempotencyKey: "k", Signers: []Signer{testKey}}
	for want, rest := range map[string]answers{
		"done/":                     {receipt(nil, appliedFields)},
		"refused/no_account remark": {dryRun(codeNoAccount, ""), reviewed(finding(noteFinding, ""))},
		"refused/short":             {dryRun("short", ""), problem(403, ProblemNotAllowed)},
	} {
		result, _ := reviewing(t, append(answers{dem, statusAt(testNow)}, rest...)...).Hold(t.Context(), hold)
		if got := describeResult(result); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestAStopRefusesOnlyItsLine(t *testing.T) {
	var opening wire.Transaction
	review := reviewed(finding(stopFinding, `,"payment":0`), finding(noteFinding, `,"payment":1`))
	client := reviewing(t, dem, bobIsLocal, checks("same", "new", "new"), checks("new", "new"), review,
		statusAt(testNow), receipt(&opening, appliedFields), statusAt(testNow), receipt(nil, appliedFields))
	result, _ := client.PayOut(t.Context(), payOutRequest(3))
	for i, want := range []string{"already_done/", "refused/of_a_later_release of_a_later_release", "done/ remark"} {
		if got := describeResult(result.Lines[i].TaskResult); got != want {
			t.Errorf("line %d: got %s", i, got)
		}
	}
	if header := opening.Instructions[0].(wire.InstructionPayout).Value.(wire.PayoutInstructionOpen); header.Count != 1 {
		t.Errorf("got the header %v", header)
	}
}

func TestALongListIsReviewedInParts(t *testing.T) {
	request := ReviewRequest{Payments: make([]PlannedPayment, maxPaymentsPerReview+2)}
	for i := range request.Payments {
		request.Payments[i] = PlannedPayment{Payer: alice, Payee: bob, Asset: "DEM"}
	}
	incomplete := answer(200, `{"is_complete":false,"findings":[]}`)
	review := must(reviewing(t, incomplete, reviewed(finding(stopFinding, `,"payment":1`))).Review(t.Context(), request))
	if review.IsComplete || !review.Stops() || *review.Findings[0].Payment != maxPaymentsPerReview+1 {
		t.Errorf("got %v", review)
	}
}

func TestAnOlderNodeGivesNoReviewAndNoLocations(t *testing.T) {
	client := reviewing(t, problem(404, ProblemNotFound), problem(405, ProblemMalformed))
	if review, err := client.Review(t.Context(), ReviewRequest{}); review != nil || err != nil {
		t.Errorf("got %v, %v", review, err)
	}
	if locations, err := client.LocatePayees(t.Context(), "DEM", []string{bob.String()}); locations != nil || err != nil {
		t.Errorf("got %v, %v", locations, err)
	}
}

func TestOnlyAnOlderNodeMayForbidLocations(t *testing.T) {
	forbidden := problem(403, ProblemNotAllowed)
	for isOlder, review := range map[bool]http.HandlerFunc{true: problem(404, ProblemNotFound), false: reviewed()} {
		if _, err := reviewing(t, forbidden, review).LocatePayees(t.Context(), "DEM", []string{bob.String()}); (err == nil) != isOlder {
			t.Errorf("older %t: got error %v", isOlder, err)
		}
	}
}

func TestALocationMustBeThatOfThePayee(t *testing.T) {
	at := func(account wire.AccountID) string { return fmt.Sprintf(`,"deposit":{"account":"%s"}`, account) }
	for text, isValid := range map[string]bool{
		location(bob, RouteDeposit, at(settlement)): true,
		location(bob, RouteDeposit, at(alice)):      false,
		location(bob, RouteDeposit, ""):             false,
		location(settlement, RouteLocal, ""):        false,
		"":                                          false,
		fmt.Sprintf(`{"payee":"%s","account":"%s","route":"local"}`, bob, settlement): false,
		fmt.Sprintf(`{"payee":"%s","route":"local"}`, bob):                            false,
	} {
		var locations []PayeeLocation
		if err := json.Unmarshal([]byte("["+text+"]"), &locations); err != nil {
			t.Fatal(err)
		}
		if err := checkLocations(locations, []string{bob.String()}); (err == nil) != isValid {
			t.Errorf("%s: got error %v", text, err)
		}
	}
}

func TestExceptionsAreThoseOfAnAccountOrAnInstitution(t *testing.T) {
	list := answer(200, `{"exceptions":[{"kind":"returned","reason_code":"AC04"}],"is_complete":true,"gaps":[]}`)
	client := reviewing(t, expect(t, "account", alice.String(), expect(t, "time_zone", "+08:00", list)))
	if got := must(client.Exceptions(t.Context(), ExceptionsRequest{Account: alice, TimeZone: "+08:00"})); got.Exceptions[0].ReasonCode != "AC04" {
		t.Errorf("got %v", got)
	}
	for _, request := range []ExceptionsRequest{{}, {Account: alice, Institution: "AB"}} {
		if _, err := client.Exceptions(t.Context(), request); err == nil {
			t.Errorf("%v was accepted", request)
		}
	}
}
