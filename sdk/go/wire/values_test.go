package wire

import (
	"math"
	"strings"
	"testing"
)

func TestAccounts(t *testing.T) {
	for _, text := range []string{"AB11-1001", "CD23-2002"} {
		if account, err := ParseAccount(text); err != nil || account.String() != text {
			t.Errorf("%s: got %s, %v", text, account, err)
		}
	}
	for _, text := range []string{"", "AB12-1001", "AB-1001", "ab11-1001", "AB11-01001", "AB11-1001\n", "AB11-1010"} {
		if _, err := ParseAccount(text); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
	largest := must(NewAccount("ABCDEFGH", AccountNumber(strings.Repeat("9", 20))))
	if must(Decode[AccountID](must(Encode(largest)))) != largest || must(ParseAccount(largest.String())) != largest {
		t.Errorf("%s does not round-trip", largest)
	}
}

func TestAmountsAreExact(t *testing.T) {
	for _, c := range []struct {
		text     string
		decimals uint8
		units    Amount
	}{{"12.50", 2, 1250}, {"0.05", 2, 5}, {"7", 0, 7}, {"184467440737095516.15", 2, math.MaxUint64}} {
		if got, err := ParseAmount(c.text, c.decimals); got != c.units || got.Decimal(c.decimals) != c.text {
			t.Errorf("%s: got %d, %v", c.text, got, err)
		}
	}
	if got := must(ParseAmount("12.5", 2)); got != 1250 {
		t.Errorf("12.5: got %d", got)
	}
	for _, text := range []string{"", "1.234", "-1", "+1", "1.", ".5", "01", "1e3", "1,5", "184467440737095516.16"} {
		if _, err := ParseAmount(text, 2); err == nil {
			t.Errorf("%q was accepted", text)
		}
	}
}

func TestSignedIntegersUseZigzag(t *testing.T) {
	for value, want := range map[int16]uint16{0: 0, -1: 1, 60: 120, math.MaxInt16: 65534, math.MinInt16: 65535} {
		var e encoder
		putInt16(value, &e)
		if getUint[uint16](&decoder{rest: e.bytes}) != want || getInt16(&decoder{rest: e.bytes}) != value {
			t.Errorf("%d encodes to %x", value, e.bytes)
		}
	}
}

func TestEncodingNamesTheInvalidField(t *testing.T) {
	account := MustParseAccount("AB11-1001")
	for want, spoil := range map[string]func(*InstructionTransfer){
		"From: Institution:":            func(v *InstructionTransfer) { v.From = AccountID{} },
		"To: Number:":                   func(v *InstructionTransfer) { v.To.Number = "007" },
		"Asset:":                        func(v *InstructionTransfer) { v.Asset = "eur" },
		"Amount: a value is required":   func(v *InstructionTransfer) { v.Amount = nil },
		"Order: ID: the length is 37":   func(v *InstructionTransfer) { v.Order.ID = strings.Repeat("x", 37) },
		"Remittance: the text has 141":  func(v *InstructionTransfer) { *v.Remittance = strings.Repeat("x", 141) },
		"Remittance: the text contains": func(v *InstructionTransfer) { *v.Remittance = "a\nb" },
		"Remittance: the text is not":   func(v *InstructionTransfer) { *v.Remittance = "\xff" },
	} {
		transfer := InstructionTransfer{
			From: account, To: account, Asset: "EUR", Amount: TransferAmountExact(1),
			Order: &Order{}, Remittance: new(strings.Repeat("账", 140)),
		}
		must(Encode(transfer))
		spoil(&transfer)
		if _, err := Encode(transfer); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
	for _, value := range []Value{AssetKind(99), ReceiptVersion2{Outcome: OutcomeApplied{}}, nil} {
		if _, err := Encode(value); err == nil {
			t.Errorf("%#v was encoded", value)
		}
	}
}
