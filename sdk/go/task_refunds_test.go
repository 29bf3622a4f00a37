package syndic

import (
	"encoding/hex"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

var refunded = wire.PaymentID{Transaction: earlier, Instruction: 1}

func returnOf(id wire.PaymentID, payee wire.AccountID, action wire.PaymentReturnAction) wire.Instruction {
	original := wire.PaymentReturnOriginal{ID: id, Payer: alice, Payee: payee, Asset: "DEM", Amount: 900}
	return wire.InstructionPaymentReturn{Original: original, Action: action}
}

func encodedList(instructions ...wire.Instruction) string {
	encoded := []byte{byte(len(instructions))}
	for _, instruction := range instructions {
		encoded = append(encoded, must(wire.Encode(instruction))...)
	}
	return hex.EncodeToString(encoded)
}

func planned(status, more string) http.HandlerFunc {
	return answer(200, fmt.Sprintf(`{"status":%q,"payment":"%s","asset":"DEM","decimals":2%s}`, status, PaymentID(refunded), more))
}

// readyToReturn plans a return of 1.00 DEM.
func readyToReturn(sequence uint32, more string) http.HandlerFunc {
	money := returnOf(refunded, bob, wire.PaymentReturnActionReturnPart{Part: 2, Amount: 100, Sequence: sequence})
	encoded := encodedList(claim(wire.ActorAccount(bob), "k"), claim(wire.ActorAccount(bob), "fingerprint"), money)
	return planned("ready", `,"encoded":"`+encoded+`"`+more)
}

func returnRequest() ReturnPaymentRequest {
	return ReturnPaymentRequest{Payee: bob, Payment: earlier.String(), Amount: "1", IdempotencyKey: "k", Signers: []Signer{testKey}}
}

func TestAPlanMustOnlyRefundThePaymentAndNoMoreThanWasAsked(t *testing.T) {
	some, back := wire.PaymentReturnActionReturn{Amount: 300, Sequence: 1}, wire.PaymentID{Instruction: 4}
	money, name := returnOf(refunded, bob, some), PaymentID(refunded).String()
	part := returnOf(refunded, bob, wire.PaymentReturnActionReturnPart{Part: 2, Amount: 300, Sequence: 1})
	reversal := wire.InstructionVoucherReverse{Code: testKey.PublicKey()}
	for _, each := range []struct {
		name, payment string
		planned       []wire.Instruction
		isValid       bool
	}{
		{"an order", "", []wire.Instruction{money, reversal}, true},
		{"a transaction", earlier.String(), only(money), true},
		{"a part", name + ".2", only(part), true},
		{"what came back", name, only(returnOf(back, bob, some)), true},
		{"too much", "", []wire.Instruction{money, part}, false},
		{"another payment", "", only(returnOf(wire.PaymentID{Instruction: 3}, bob, some)), false},
		{"not the named payment", name + "2", only(money), false},
		{"another part", name + ".1", only(part), false},
		{"another payee", "", only(returnOf(refunded, settlement, some)), false},
		{"more than the payment", name, []wire.Instruction{money, reversal}, false},
		{"a transfer", "", []wire.Instruction{money, Transfer(bob, alice, "DEM", 1)}, false},
	} {
		plan := refundPlan{Payment: name, Resends: PaymentID(back).String(), Encoded: encodedList(each.planned...)}
		_, err := plan.instructions(refundRequest{RefundOrderRequest{Payee: bob}, each.payment != "", each.payment}, 599)
		if (err == nil) != each.isValid {
			t.Errorf("%s: got %v", each.name, err)
		}
	}
}

func TestAnOvertakenReturnFollowsTheNextPlan(t *testing.T) {
	var first, second wire.Transaction
	client := clientOf(scripted(t, expect(t, "only_payment", "true", planned("too-much", "")),
		readyToReturn(1, ""), statusAt(testNow), receipt(&first, `"state":"refused","refusal":{"code":"return_repeated"}`),
		expect(t, "amount", "100", readyToReturn(2, "")), statusAt(testNow), receipt(&second, appliedFields)))
	must(client.ReturnPayment(t.Context(), returnRequest()))
	action := second.Instructions[2].(wire.InstructionPaymentReturn).Action
	if first.Instructions[1] != second.Instructions[1] || action != (wire.PaymentReturnActionReturnPart{Part: 2, Amount: 100, Sequence: 2}) {
		t.Errorf("got %v after %v", second.Instructions, first.Instructions)
	}
}

func TestAReturnNeedsOnePaymentAndItsHistory(t *testing.T) {
	ambiguous := answer(400, `{"status":400,"code":"malformed","field":"payment","detail":"name one of these payments: a:1.2, a:12"}`)
	client := clientOf(scripted(t, ambiguous, problem(409, ProblemMalformed)))
	if _, err := client.ReturnPayment(t.Context(), returnRequest()); !strings.Contains(fmt.Sprint(err), ":12") || asProblem(err) != nil {
		t.Errorf("an ambiguous payment: got error %v", err)
	}
	if _, err := client.ReturnPayment(t.Context(), returnRequest()); !errors.Is(err, ErrHistoryMissing) {
		t.Errorf("a pruned payment: got error %v", err)
	}
}

func TestTheNodeSeesAReasonOnlyIfItIsPublic(t *testing.T) {
	request := returnRequest()
	request.Reason = "damaged"
	hidden := func(next http.HandlerFunc) http.HandlerFunc {
		return expect(t, "reason", "", expect(t, "has_reason", "true", expect(t, "signers", testKey.PublicKey().String(), next)))
	}
	for more, want := range map[string]string{
		`true`: "done/ 3",
		`false,"readers":["09` + strings.Repeat("00", 31) + `"]`: "done/ 4",
		`false,"findings":[{"code":"words_left_out"}]`:           "done/ words_left_out 3",
	} {
		plan := readyToReturn(1, `,"is_reason_public":`+more)
		second := hidden(plan)
		if more == "true" {
			second = expect(t, "reason", "damaged", plan)
		}
		var sent wire.Transaction
		client := clientOf(scripted(t, hidden(plan), second, statusAt(testNow), receipt(&sent, appliedFields)))
		result := must(client.ReturnPayment(t.Context(), request))
		_, isReturn := sent.Instructions[2].(wire.InstructionPaymentReturn)
		if got := fmt.Sprint(describeResult(result), " ", len(sent.Instructions)); got != want || !isReturn {
			t.Errorf("%s: got %s with %v", more, got, sent.Instructions)
		}
	}
}

func TestARefundThatCameBackIsNotDone(t *testing.T) {
	done := planned("done", fmt.Sprintf(`,"transaction":"%s","remote_payee":"%s"`, earlier, alice))
	back := fmt.Sprintf(`{"payments":[{"payment":"%s:2.0","payee":"%s","state":"returned","reason_code":"AC04"}]}`, earlier, alice)
	client := clientOf(scripted(t, planned("too-much", ""), done, answer(200, "{}"), answer(200, back)))
	result, err := client.RefundOrder(t.Context(), RefundOrderRequest{Payee: bob, Order: "7", IdempotencyKey: "k", Signers: []Signer{testKey}})
	if !errors.Is(err, ErrReturned) || describeResult(result) != "returned/AC04" {
		t.Errorf("got %v, %v", result, err)
	}
}
