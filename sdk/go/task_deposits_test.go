package syndic

import (
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"os"
	"reflect"
	"strings"
	"testing"

	"github.com/emmansun/gmsm/sm2"

	"syndic.local/sdk/wire"
)

// depositFields is the address of bob's bank. Its reader is the base point of X25519.
var depositFields = fmt.Sprintf(`,"deposit":{"account":"%s","readers":["09%062d"]}`, settlement, 0)

type hexBytes []byte

func (b *hexBytes) UnmarshalText(text []byte) (err error) {
	*b, err = hex.DecodeString(string(text))
	return err
}

type recordedNote struct {
	Commitment wire.Digest
	Envelopes  []struct {
		Reader     SealingKey
		Ciphertext hexBytes
	}
}

func (n recordedNote) note() wire.SealedNote {
	note := wire.SealedNote{Commitment: n.Commitment}
	for _, each := range n.Envelopes {
		note.Envelopes = append(note.Envelopes, wire.SealedEnvelope{Reader: each.Reader, Ciphertext: each.Ciphertext})
	}
	return note
}

// recordedInstruction has the fields of every kind in testdata/sealed.json.
type recordedInstruction struct {
	From, To, Payer, Payee           wire.AccountID
	Asset, Currency                  wire.Asset
	Amount                           wire.Amount
	Lasts                            uint64 `json:",string"`
	Key, Run, Order, Reference, Kind string
	Remittance                       *string
	EndToEndID                       *string `json:"end_to_end_id"`
	Note                             recordedNote
	Line                             struct {
		Note recordedNote
		Body hexBytes
	}
}

func (r recordedInstruction) instruction() wire.Instruction {
	line := wire.DirectSealedLine{Note: r.Line.Note.note(), Body: r.Line.Body}
	switch r.Kind {
	case "direct-deposit":
		return wire.InstructionDirect{Value: wire.DirectInstructionDeposit{Payer: r.Payer, Payee: r.Payee, Lasts: r.Lasts, Line: line}}
	case "direct-message":
		return wire.InstructionDirect{Value: wire.DirectInstructionMessage{
			Payer: r.Payer, Payee: r.Payee, Currency: r.Currency, Reference: r.Reference, Lasts: r.Lasts, Line: line,
		}}
	case "sealed-attach":
		return wire.InstructionSealed{Value: wire.SealedInstructionAttach{Payer: r.Payer, Payee: r.Payee, Note: r.Note.note()}}
	}
	transfer := Transfer(r.From, r.To, r.Asset, r.Amount)
	transfer.EndToEndID, transfer.Remittance = r.EndToEndID, r.Remittance
	if r.Run != "" {
		transfer.Order = &wire.Order{Run: r.Run, ID: r.Order}
	}
	return transfer
}

func TestSealedInstructionsAreThoseOfTheCommandLine(t *testing.T) {
	var recorded struct {
		Seed                hexBytes
		Chain               wire.ChainID
		Address             DepositAddress
		Deposit, Line, Note []recordedInstruction
		Request             PaymentID
		Attempt             [][]recordedInstruction
	}
	if err := json.Unmarshal(must(os.ReadFile("testdata/sealed.json")), &recorded); err != nil {
		t.Fatal(err)
	}
	check := func(name string, got []wire.Instruction, want []recordedInstruction) {
		for i, each := range want {
			if len(got) != len(want) || !reflect.DeepEqual(got[i], each.instruction()) {
				t.Errorf("%s: instruction %d of %v differs", name, i, got)
			}
		}
	}
	const cafe = `Café "Süd" 😀`
	shop, customer, ctx := wire.MustParseAccount("CD11-6001"), alice, startTask(t.Context())
	signers := []Signer{must(NewSigner(ed25519.NewKeyFromSeed(recorded.Seed)))}
	client := must(NewClient([]string{stopped()}, WithChain(recorded.Chain)))
	routes := routes{located: map[wire.AccountID]PayeeLocation{
		customer: {Route: RouteDeposit, Deposit: &recorded.Address}, shop: {Route: RouteProxy, TakesDetails: true},
	}}

	transfer := Transfer(shop, customer, "DEM", 1250)
	transfer.Remittance, transfer.EndToEndID = optional("Invoice 117"), optional("E-117")
	check("deposit", must(client.routed(ctx, routes, transfer, partyNames{cafe, "Zoë Müller"}, signers)), recorded.Deposit)
	check("note", must(client.routed(ctx, routes, Transfer(customer, shop, "DEM", 200), partyNames{payee: cafe}, signers)), recorded.Note)

	line := wire.PayoutLine{Payer: shop, Payee: customer, Asset: "DEM", Amount: 300, Order: wire.Order{Run: "march", ID: "L1"}}
	items := []payoutItem{{line: line, payee: customer}}
	if err := client.sealLines(ctx, routes, signers, items); err != nil {
		t.Fatal(err)
	}
	check("line", items[0].deposit, recorded.Line)
	if public := items[0].line; public.Payee != recorded.Line[0].To || *public.Remittance != *recorded.Line[0].Remittance {
		t.Errorf("got the public line %v", public)
	}

	p := pull{
		mandate: wire.MandateID{Payer: customer, Creditor: shop, Reference: "GYM"},
		collect: wire.MandateActionCollect{Payee: shop, Asset: "DEM", Amount: 700, Order: wire.Order{Run: "tasks", ID: "april"}},
		address: &recorded.Address, sealer: must(client.newSealer(ctx, signers)),
	}
	if key := must(p.name()) + " 1"; key != recorded.Attempt[0][0].Key {
		t.Errorf("got the key %q", key)
	}
	check("pull", only(must(p.instruction(ctx, recorded.Request))), recorded.Attempt[1][1:])
}

func TestTheSecretNeedsDeterministicSignatures(t *testing.T) {
	p256 := must(NewSigner(must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader))))
	random, other := must(NewSigner(must(sm2.GenerateKey(rand.Reader)))), newKey()
	secret := func(signers ...Signer) [32]byte { return must(secretOf(t.Context(), signers)) }
	if secret(random, testKey, p256) != secret(testKey) || secret(testKey, other) != secret(other, testKey) {
		t.Error("the secret depends on the signers' order, or is not that of an Ed25519 key")
	}
	if _, err := secretOf(t.Context(), []Signer{p256}); err != nil {
		t.Errorf("P-256: got error %v", err)
	}
	if _, err := secretOf(t.Context(), []Signer{random}); !strings.Contains(fmt.Sprint(err), "deterministic") {
		t.Errorf("SM2: got error %v", err)
	}
}

func TestAKeyFileSealsWithItsDerivationSecret(t *testing.T) {
	private := must(sm2.GenerateKey(rand.Reader))
	public, seed := must(wire.FullKeyOf(private.Public())), must(hex.DecodeString(fmt.Sprintf("%064d", 7)))
	want := must(secretOf(t.Context(), []Signer{must(NewSigner(ed25519.NewKeyFromSeed(seed)))}))
	inMemory := fmt.Appendf(nil, "syndic key 1\npublic: %s\nprotection: none\nsecret: %064x%x\n", public, private.D, seed)
	for name, file := range map[string][]byte{"in memory": inMemory, "command": commandKeyFile(public, 1, "false")} {
		if got, err := secretOf(t.Context(), []Signer{must(parseKey(file, "", t.TempDir()))}); got != want {
			t.Errorf("%s: got %x, %v", name, got, err)
		}
	}
}

func TestADepositHasTheOutcomeThatItsBankGives(t *testing.T) {
	type answers = []http.HandlerFunc
	first := answer(200, fmt.Sprintf(`{"postings":[{"account":"%s","instruction":1}]}`, settlement))
	returned := answer(200, fmt.Sprintf(`{"payments":[{"payment":"%s:1.0","payee":"%s","state":"returned","reason_code":"AC01",`+
		`"findings":[{"code":"payment_returned","advice":"ask for the number"}]}]}`, earlier, settlement))
	for _, c := range []struct {
		answers       answers
		want, message string
	}{
		{answers{receipt(nil, appliedFields), outbound(t, settlement, "settled")}, "done/ ids_are_public", "applied"},
		{answers{dryRun(codeKeyRepeated, ""), first, returned}, "returned/AC01 ids_are_public payment_returned", "ask for the number"},
		{answers{dryRun(codeKeyConflict, "")}, "key_conflict/idempotency_key_conflict", "other signers"},
	} {
		warned := depositFields + `,"finding":{"code":"ids_are_public","severity":"warning"}`
		start := answers{dem, located(location(bob, RouteDeposit, warned)), statusAt(testNow), reviewed()}
		result, _ := reviewing(t, append(start, c.answers...)...).Pay(t.Context(), payRequest())
		if got := describeResult(result); got != c.want || !strings.Contains(result.Message, c.message) {
			t.Errorf("got %s: %s", got, result.Message)
		}
	}
}

func TestAPaymentThatCannotBeSealedSendsNothing(t *testing.T) {
	lowOrder := strings.Replace(depositFields, `"09`, `"00`, 1)
	noReaders := fmt.Sprintf(`,"deposit":{"account":"%s","readers":[]}`, settlement)
	for _, c := range [][3]string{
		{lowOrder, "", "cannot seal"},
		{noReaders, "", "no sealing key"},
		{depositFields, "a\nb", "PayeeName"},
		{depositFields, strings.Repeat("ü", maxNameLength+1), "PayeeName"},
	} {
		request := payRequest()
		request.PayeeName = c[1]
		result, err := reviewing(t, dem, located(location(bob, RouteDeposit, c[0]))).Pay(t.Context(), request)
		if result.Outcome != "" || !strings.Contains(fmt.Sprint(err), c[2]) {
			t.Errorf("got %q, %v", result.Outcome, err)
		}
	}
}

func TestDepositsOfAListStopAtAnUnknownOutcome(t *testing.T) {
	all, now := checks("new", "new", "new"), statusAt(testNow)
	client := reviewing(t, dem, located(location(bob, RouteDeposit, depositFields)), containing(t, settlement.String(), all), all,
		now, dryRun("short", ""), reviewed(), problem(401, ProblemNotAllowed))
	result, err := client.PayOut(t.Context(), payOutRequest(3))
	if got := describeLines(result.Lines); got != "0=refused/short/true 1=unknown//true 2=unknown//true" || !errors.Is(err, ErrUnknown) {
		t.Errorf("got %s, %v", got, err)
	}
}

func TestAConflictOfADepositedLineNamesTheSigners(t *testing.T) {
	deposit, unused := located(location(bob, RouteDeposit, depositFields)), checks("new")
	for name, answers := range map[string][]http.HandlerFunc{
		"checked": {dem, deposit, checks("different"), unused},
		"sent":    {dem, deposit, unused, unused, statusAt(testNow), dryRun(codeOrderRepeated, `,"differs":["remittance"]`)},
		"local":   {dem, bobIsLocal, checks("different"), unused},
	} {
		result, _ := reviewing(t, answers...).PayOut(t.Context(), payOutRequest(1))
		if line := result.Lines[0]; line.Outcome != TaskKeyConflict || strings.Contains(line.Message, "by other signers") == (name == "local") {
			t.Errorf("%s: got %s: %s", name, line.Outcome, line.Message)
		}
	}
}

func TestARenamedDepositMayBeForAnotherCustomer(t *testing.T) {
	request := payOutRequest(1)
	request.Lines[0].EndToEndID = "E"
	for _, c := range []struct {
		route        http.HandlerFunc
		counterparty wire.AccountID
		want         string
	}{
		{located(location(bob, RouteDeposit, depositFields)), settlement, "line old paid this amount and end-to-end id under this key to a customer"},
		{bobIsLocal, bob, "line old paid this payee"},
	} {
		run := answer(200, fmt.Sprintf(`{"orders":[{"run":"k","id":"old","counterparty":"%s","asset":"DEM","amount":"100",`+
			`"end_to_end_id":"E","payment":"%s:0"}]}`, c.counterparty, earlier))
		client := reviewing(t, dem, c.route, checks("new"), checks("new"), run, answer(200, `{"payments":[]}`))
		if result, err := client.PayOut(t.Context(), request); result.Outcome != TaskKeyConflict || !strings.HasPrefix(result.Lines[0].Message, c.want) {
			t.Errorf("got %s, %v", result.Outcome, err)
		}
	}
}
