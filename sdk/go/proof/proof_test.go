package proof

import (
	"bytes"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"syndic.local/sdk/wire"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func read(name string) []byte { return must(os.ReadFile("../testdata/" + name + ".json")) }

var (
	genesis     = must(ParseGenesis(read("genesis")))
	lineGenesis = must(ParseGenesis(read("line-genesis")))
	checkpoint  = must(ParseCheckpoint(read("checkpoint")))
	later       = must(ParseCheckpoint(read("later-checkpoint")))
)

func TestBalanceAcrossKeyRotations(t *testing.T) {
	want := Balance{wire.MustParseAccount("CD23-2002"), "DEM", wire.HoldingState{Available: 2750}}
	for _, trusted := range []*ValidatorSet{genesis, checkpoint, later} {
		proven := must(Verify(read("balance"), trusted))
		if *proven.Balance != want || proven.Validators.Fingerprint() != later.Fingerprint() {
			t.Errorf("from epoch %d: got %+v", trusted.Epoch(), proven.Balance)
		}
	}
	if got := must(Verify(read("no-balance"), later)).Balance; got.Asset != "NONE" || got.Available != 0 {
		t.Errorf("got %+v", got)
	}
}

func TestReceiptsAndPayoutLines(t *testing.T) {
	if got := must(Verify(read("receipt"), genesis)).Receipt; !got.Applied() || len(got.Events) != 1 {
		t.Errorf("got %+v", got)
	}
	if got := must(Verify(read("deep-receipt"), later)).Receipt; !got.Applied() || got.Position != 74 {
		t.Errorf("got %+v", got)
	}
	if got := must(Verify(read("line"), lineGenesis)).Line; !got.Paid || got.Order.ID != "A-3" || got.Amount != 300 {
		t.Errorf("got %+v", got)
	}
}

func TestNoByteOfAProofCanChange(t *testing.T) {
	for name, trusted := range map[string]*ValidatorSet{
		"balance": genesis, "line": lineGenesis, "receipt": genesis, "no-balance": later, "deep-receipt": later,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			encoded := must(Verify(read(name), trusted)).Bytes
			// Every third byte reaches every hash, key and signature.
			for i := 0; i < len(encoded); i += 3 {
				changed := bytes.Clone(encoded)
				changed[i] ^= 1
				if _, err := VerifyBytes(changed, trusted); !errors.Is(err, ErrInvalid) {
					t.Fatalf("byte %d: got error %v", i, err)
				}
			}
		})
	}
}

func TestIncompleteProofsAreRefused(t *testing.T) {
	for want, spoil := range map[string]func(*wire.Proof){
		"validators are those of epoch 0": func(p *wire.Proof) { p.Steps = nil },
		"the step to epoch":               func(p *wire.Proof) { p.Steps = p.Steps[len(p.Steps)-1:] },
		"weight of 2 out of 4": func(p *wire.Proof) {
			signatures := &p.Attested.Signatures
			signatures.Signers[0] &= signatures.Signers[0] - 1
			signatures.Signatures = signatures.Signatures[1:]
		},
		"not the one in the state": func(p *wire.Proof) {
			state := p.Statement.(wire.StatementState)
			state.Value = nil
			p.Statement = state
		},
	} {
		proof := must(wire.Decode[wire.Proof](must(Verify(read("balance"), genesis)).Bytes))
		spoil(&proof)
		_, err := VerifyBytes(must(wire.Encode(proof)), genesis)
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("want %q, got %v", want, err)
		}
	}
}

// The later set signs for itself with a full quorum, but most of its keys are new.
func TestUntrustedSignersCannotSkipEpochs(t *testing.T) {
	proof := must(wire.Decode[wire.Proof](must(Verify(read("no-balance"), later)).Bytes))
	proof.Steps = []wire.EpochStep{{Validators: later.content, Proof: proof.Attested}}
	_, err := VerifyBytes(must(wire.Encode(proof)), genesis)
	if err == nil || !strings.Contains(err.Error(), "out of 4 in epoch 0") {
		t.Errorf("got %v", err)
	}
}

func TestQuorumIsMoreThanTwoThirds(t *testing.T) {
	const third = 1<<64/3 - 1
	content := wire.ValidatorSetContent{Validators: slices.Clone(later.content.Validators[:2])}
	for extra, want := range []bool{false, true} {
		content.Validators[0].Weight, content.Validators[1].Weight = 2*third+wire.Weight(extra), third
		err := must(newValidatorSet(content)).checkQuorum([]wire.PublicKey{content.Validators[0].VoteKey})
		if (err == nil) != want {
			t.Errorf("two thirds and %d: got error %v", extra, err)
		}
	}
}

func TestEditedFilesAreRefused(t *testing.T) {
	edit := func(name, from, to string) []byte { return bytes.Replace(read(name), []byte(from), []byte(to), 1) }
	if _, err := Verify(edit("balance", `"2750"`, `"9750"`), genesis); !errors.Is(err, ErrInvalid) {
		t.Errorf("an edited balance: got error %v", err)
	}
	if _, err := ParseCheckpoint(edit("checkpoint", `"GH"`, `"XY"`)); err == nil {
		t.Error("an edited checkpoint was accepted")
	}
	other := must(ParseGenesis(edit("genesis", "Bank AB", "Bank XY")))
	if _, err := Verify(read("balance"), other); !errors.Is(err, ErrInvalid) {
		t.Errorf("another chain: got error %v", err)
	}
}

func TestChainIDCoversAssetsAndAccounts(t *testing.T) {
	const want = "0594bc8e50fab8fe2de3c3fde6ae806102135285bea9a9c07c271a6c330ce0b6"
	if got := must(ParseGenesis(read("genesis-with-accounts"))).Chain(); got.String() != want {
		t.Errorf("got %s", got)
	}
}

func TestOlderProofIsUndecided(t *testing.T) {
	if _, err := Verify(read("receipt"), later); !errors.Is(err, ErrUndecided) || !errors.Is(err, ErrInvalid) {
		t.Errorf("an older proof: got %v", err)
	}
	if _, err := VerifyBytes([]byte{0}, later); err == nil || errors.Is(err, ErrUndecided) {
		t.Errorf("a damaged proof: got %v", err)
	}
}
