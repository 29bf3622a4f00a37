package wire

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"os"
	"regexp"
	"testing"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func decodeAs[T Value](data []byte) (Value, error) { return Decode[T](data) }

var decoders = map[string]func([]byte) (Value, error){
	"Genesis":           decodeAs[Genesis],
	"Instruction":       decodeAs[Instruction],
	"Proof":             decodeAs[Proof],
	"Receipt":           decodeAs[Receipt],
	"SignedTransaction": decodeAs[SignedTransaction],
	"StateKey":          decodeAs[StateKey],
	"StateValue":        decodeAs[StateValue],
}

type vector struct{ Type, Bytes string }

func readVectors(t *testing.T) (valid, invalid []vector) {
	var file struct{ Vectors, Invalid []vector }
	if err := json.Unmarshal(must(os.ReadFile("../../vectors.json")), &file); err != nil {
		t.Fatal(err)
	}
	if len(file.Vectors) == 0 || len(file.Invalid) == 0 {
		t.Fatal("vectors.json has no vectors")
	}
	return file.Vectors, file.Invalid
}

func TestValidVectorsRoundTrip(t *testing.T) {
	valid, _ := readVectors(t)
	for _, v := range valid {
		data := must(hex.DecodeString(v.Bytes))
		value, err := decoders[v.Type](data)
		if err != nil {
			t.Errorf("%v: %v", v, err)
		} else if encoded, err := Encode(value); !bytes.Equal(encoded, data) {
			t.Errorf("%v encodes to %x (error: %v)", v, encoded, err)
		}
	}
}

func TestInvalidVectorsAreRefused(t *testing.T) {
	_, invalid := readVectors(t)
	for _, v := range invalid {
		if _, err := decoders[v.Type](must(hex.DecodeString(v.Bytes))); !errors.Is(err, ErrMalformed) {
			t.Errorf("%v: got error %v", v, err)
		}
	}
}

// No value has a second encoding, and no prefix of an encoding is a value.
func TestOnlyCanonicalEncodingsDecode(t *testing.T) {
	valid, _ := readVectors(t)
	for _, v := range valid {
		data, decode := must(hex.DecodeString(v.Bytes)), decoders[v.Type]
		for i := range min(len(data), 100) {
			if _, err := decode(data[:i]); err == nil {
				t.Fatalf("the first %d bytes of %v decode", i, v)
			}
			for _, replacement := range []byte{0, 2, marker16, marker128} {
				changed := bytes.Clone(data)
				changed[i] = replacement
				if value, err := decode(changed); err == nil && !bytes.Equal(must(Encode(value)), changed) {
					t.Fatalf("%s %x decodes, but is not canonical", v.Type, changed)
				}
			}
		}
	}
}

func TestVectorsOfTheWireFormatReference(t *testing.T) {
	page := must(os.ReadFile("../../../docs/reference/wire-format.md"))
	table := map[string][]byte{}
	for _, row := range regexp.MustCompile("(?m)^\\| ([a-z ]+) \\| `([0-9a-f]+)` \\|$").FindAllSubmatch(page, -1) {
		table[string(row[1])] = must(hex.DecodeString(string(row[2])))
	}
	for name, decode := range map[string]func([]byte) (Value, error){
		"attestation certificate":         decodeAs[AttestationCertificate],
		"block":                           decodeAs[Block],
		"receipt applied":                 decodeAs[Receipt],
		"receipt refused":                 decodeAs[Receipt],
		"state key of a holding":          decodeAs[StateKey],
		"state value of a holding":        decodeAs[StateValue],
		"transaction of two instructions": decodeAs[SignedTransaction],
	} {
		if value, err := decode(table[name]); err != nil || !bytes.Equal(must(Encode(value)), table[name]) {
			t.Errorf("%s does not round-trip (error: %v)", name, err)
		}
	}

	signed := must(Decode[SignedTransaction](table["transaction"]))
	built := signed.Content
	built.Chain, built.Instructions = ChainID(table["chain id"]), []Instruction{InstructionTransfer{
		From: AccountID{"YZ", "1"}, To: AccountID{"YZ", "2"}, Asset: "CZK", Amount: TransferAmountExact(245200),
		Order: &Order{Run: "2026-11", ID: "29401"}, EndToEndID: new("E2E-29401"), Remittance: new("SIPO"),
	}}
	id := must(built.ID())
	if id != TransactionID(table["transaction id"]) {
		t.Errorf("the transaction id is %s", id)
	}
	for i, key := range built.Signers {
		if !key.Verify(Digest(id), signed.Signatures[i]) || key.Verify(Digest(built.Chain), signed.Signatures[i]) {
			t.Errorf("signature %d is not valid for exactly the transaction id", i)
		}
	}
}
