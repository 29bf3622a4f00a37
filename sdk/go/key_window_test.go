package syndic

import (
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

const testDate = "2027-01-05"

var inWindow = answer(200, `{"days":7,"oldest":"2026-12-29","newest":"2027-01-06"}`)

func outsideCode(err error) string {
	if outside := new(KeyOutsideWindowError); errors.As(err, &outside) {
		return outside.Code
	}
	return ""
}

func TestAKeyDateHasOneSpelling(t *testing.T) {
	for text, days := range map[string]wire.KeyDate{"1970-01-01": 0, testDate: 20_823, "2149-06-06": 65_535} {
		if got := must(parseKeyDate(text)); got != days || oldestKeyDate(only(must(DatedKey(alice, text, "k")))) != text {
			t.Errorf("%s: got %d", text, got)
		}
	}
	for _, text := range []string{"", "2027-1-5", "20270105", "2027-02-29", "2027-01-05T00:00Z", "1969-12-31", "2149-06-07"} {
		if _, err := DatedKey(alice, text, "k"); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}

func TestADateIsRefusedWithoutAKeyAndForOrderKeys(t *testing.T) {
	client := clientOf(scripted(t))
	_, withoutKey := client.Pay(t.Context(), PayRequest{KeyDate: testDate})
	_, payout := client.PayOut(t.Context(), PayOutRequest{IdempotencyKey: "k", KeyDate: testDate})
	_, collection := client.Collect(t.Context(), CollectRequest{IdempotencyKey: "k", KeyDate: testDate})
	for _, err := range []error{withoutKey, payout, collection} {
		if !strings.Contains(fmt.Sprint(err), "KeyDate") {
			t.Errorf("got %v", err)
		}
	}
}

func TestTheFingerprintOfADatedKeyCoversAndHasItsDate(t *testing.T) {
	var seen wire.Transaction
	client := clientOf(scripted(t, dem, statusAt(testNow), receipt(&seen, appliedFields)))
	must(client.Hold(t.Context(), HoldRequest{
		Payer: alice, Payee: bob, Reference: "R-7", Asset: "DEM", Amount: "9.00",
		IdempotencyKey: "order-7", KeyDate: testDate, Signers: []Signer{testKey},
	}))
	for i, key := range []string{"order-7", "4cc6df494de05c79dcd81289ff4524cf84a24cdb7826e69052b1e8e126e539ea"} {
		if seen.Instructions[i] != must(DatedKey(alice, testDate, key)) {
			t.Errorf("got the claim %v", seen.Instructions[i])
		}
	}
}

func TestADatedKeyIsFreeOnlyInsideTheWindow(t *testing.T) {
	type answers = []http.HandlerFunc
	short, expired, tooOld := dryRun("short", ""), receipt(nil, `"state":"expired"`), dryRun(codeKeyTooOld, "")
	for name, c := range map[string]struct {
		answers answers
		// state is that of a submission, and outcome that of a task.
		state      State
		outcome    TaskOutcome
		code, text string
	}{
		"applied":          {answers{receipt(nil, appliedFields)}, Applied, TaskDone, "", ""},
		"repeated":         {answers{dryRun(codeKeyRepeated, "")}, Refused, TaskAlreadyDone, "", ""},
		"too old":          {answers{tooOld}, "", "", codeKeyTooOld, ""},
		"too new":          {answers{dryRun(codeKeyTooNew, "")}, "", "", codeKeyTooNew, ""},
		"refused inside":   {answers{short, expect(t, "date", testDate, inWindow)}, Refused, TaskRefused, "", ""},
		"refused outside":  {answers{short, tooOld}, "", "", codeKeyTooOld, ""},
		"expired inside":   {answers{expired, inWindow}, Expired, TaskExpired, "", ""},
		"expired outside":  {answers{expired, tooOld}, "", "", codeKeyTooOld, ""},
		"rejected outside": {answers{problem(403, ProblemNotAllowed), tooOld}, "", "", codeKeyTooOld, ""},
		"protocol 6":       {answers{short, dryRun("protocol_not_active", "")}, "", "", "", "protocol 7"},
		"older node":       {answers{problem(400, ProblemMalformed), problem(404, ProblemNotFound)}, "", "", "", "protocol 7"},
		"no check":         {answers{short, problem(403, ProblemNotAllowed)}, "", "", "", "cannot check"},
	} {
		check := func(isRight bool, got any, err error) {
			saysFree := errors.Is(err, ErrRefused) || errors.Is(err, ErrExpired)
			if !isRight || outsideCode(err) != c.code || !strings.Contains(fmt.Sprint(err), c.text) || c.state == "" && saysFree {
				t.Errorf("%s: got %q, %v", name, got, err)
			}
		}
		request := payRequest()
		request.KeyDate = testDate
		result, err := clientOf(scripted(t, append(answers{dem, statusAt(testNow)}, c.answers...)...)).Pay(t.Context(), request)
		check(result.Outcome == c.outcome, result.Outcome, err)
		outcome, err := clientOf(scripted(t, c.answers...)).Execute(t.Context(), testKey, must(DatedKey(alice, testDate, "k")))
		check(outcome.State == c.state, outcome.State, err)
	}
}

func TestABatchChecksEachDateOnce(t *testing.T) {
	dated := func() *Transaction {
		return must(Sign(t.Context(), testChain, Draft{Instructions: only(must(DatedKey(alice, testDate, "k")))}, testKey))
	}
	item := `{"problem":` + problemJSON(422, ProblemRefusedDryRun, `{"code":"short"}`) + `}`
	items := answer(200, fmt.Sprintf(`{"items":[%[1]s,%[1]s,%[1]s]}`, item))
	client := clientOf(scripted(t, items, dryRun(codeKeyTooOld, "")))
	got := client.SubmitBatch(t.Context(), []*Transaction{dated(), newPayment(), dated()})
	if outsideCode(got[0].Error) != codeKeyTooOld || got[1].State != Refused || outsideCode(got[2].Error) != codeKeyTooOld {
		t.Errorf("got %+v", got)
	}
}
