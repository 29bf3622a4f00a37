package syndic

import (
	"bytes"
	"context"
	"errors"
	"os"
	"testing"

	"syndic.local/sdk/wire"
)

func TestKeyFiles(t *testing.T) {
	// The file was encrypted with "Kennwort ä ﬁ 12345", which is the same in NFKC.
	key := must(LoadKey("testdata/encrypted.key", "Kennwort a\u0308 fi 12345"))
	if !bytes.Contains(must(os.ReadFile("testdata/encrypted.key")), []byte(key.PublicKey().String())) {
		t.Errorf("got the key %s", key.PublicKey())
	}
	for _, passphrase := range []string{"", "wrong"} {
		if _, err := LoadKey("testdata/encrypted.key", passphrase); !errors.Is(err, ErrPassphrase) {
			t.Errorf("passphrase %q: got error %v", passphrase, err)
		}
	}
	plain := must(os.ReadFile("testdata/plain.key"))
	for name, data := range map[string][]byte{
		"empty":       nil,
		"truncated":   plain[:len(plain)-3],
		"another key": bytes.Replace(plain, []byte(testKey.PublicKey().String()), []byte(key.PublicKey().String()), 1),
		"in a token":  bytes.Replace(plain, []byte("protection: none"), []byte("protection: pkcs11"), 1),
	} {
		if _, err := ParseKey(data, ""); err == nil {
			t.Errorf("%s: the file was accepted", name)
		}
	}
}

// brokenSigner claims a key that it cannot sign for.
type brokenSigner struct{ Signer }

func (brokenSigner) PublicKey() wire.PublicKey { return wire.PublicKey{9} }

func TestSigning(t *testing.T) {
	ctx, other := context.Background(), newKey()
	draft := Draft{Instructions: []wire.Instruction{Transfer(alice, bob, "DEM", 1)}}
	first, second := must(Sign(ctx, testChain, draft, testKey)), must(Sign(ctx, testChain, draft, testKey))
	if first.ID() == second.ID() {
		t.Error("two payments have the same id")
	}
	if must(ParseTransaction(first.Bytes())).ID() != first.ID() {
		t.Error("the stored transaction has another id")
	}

	draft.Reference, draft.ValidUntil = [16]byte{1}, first.ValidUntil().Time()
	first = must(Sign(ctx, testChain, draft, testKey, other))
	second = must(Sign(ctx, testChain, draft, other, testKey, other))
	if !bytes.Equal(first.Bytes(), second.Bytes()) {
		t.Error("the order of the signers changes the transaction")
	}
	if _, err := Sign(ctx, testChain, draft, brokenSigner{testKey}); err == nil {
		t.Error("an invalid signature was accepted")
	}
}
