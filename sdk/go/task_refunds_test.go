package syndic

import (
	"encoding/hex"
	"testing"

	"syndic.local/sdk/wire"
)

func TestAPlanMustOnlyRefundThePaymentAndNoMoreThanWasAsked(t *testing.T) {
	payment := wire.PaymentID{Instruction: 4}
	money := func(id wire.PaymentID) wire.Instruction {
		return wire.InstructionPaymentReturn{
			Original: wire.PaymentReturnOriginal{ID: id, Payer: alice, Payee: bob, Asset: "DEM", Amount: 900},
			Action:   wire.PaymentReturnActionReturn{Amount: 300, Sequence: 1},
		}
	}
	for name, planned := range map[string][]wire.Instruction{
		"valid":           {money(payment)},
		"too much":        {money(payment), money(payment)},
		"another payment": {money(wire.PaymentID{Instruction: 3})},
		"a transfer":      {money(payment), Transfer(bob, alice, "DEM", 1)},
	} {
		encoded := []byte{byte(len(planned))}
		for _, instruction := range planned {
			encoded = append(encoded, must(wire.Encode(instruction))...)
		}
		_, err := refundPlan{Encoded: hex.EncodeToString(encoded)}.instructions(PaymentID(payment).String(), 599)
		if (err == nil) != (name == "valid") {
			t.Errorf("%s: got %v", name, err)
		}
	}
}
