package syndic

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"math/big"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/emmansun/gmsm/sm2"

	"syndic.local/sdk/wire"
)

type keyVector struct {
	Secret    string
	FullKey   wire.FullKey   `json:"full_key"`
	PublicKey wire.PublicKey `json:"public_key"`
	KeyEntry  string         `json:"key_entry"`
}

func (v keyVector) signer() Signer {
	const format = "syndic key 1\npublic: %s\nprotection: none\nsecret: %s%064d\n"
	return must(ParseKey(fmt.Appendf(nil, format, v.FullKey, v.Secret, 7), ""))
}

// keyVectors were made with OpenSSL.
var keyVectors = func() (vectors struct {
	Keys         []keyVector
	Transactions []struct {
		Content, Signed string
		ID              wire.TransactionID
		Signatures      []struct {
			Key            wire.FullKey
			Message        wire.Digest
			DER, Signature string
		}
	}
}) {
	must(0, json.Unmarshal(must(os.ReadFile("../key-vectors.json")), &vectors))
	must(vectors.Keys[5], nil)
	must(vectors.Transactions[2], nil)
	return vectors
}()

func unhex(text string) []byte { return must(hex.DecodeString(text)) }

func TestKeysMatchOpenSSL(t *testing.T) {
	for _, vector := range keyVectors.Keys {
		key := vector.signer().(FullKeySigner).FullKey()
		var parsed wire.PublicKey
		must(0, parsed.UnmarshalText([]byte(key.String())))
		entry := key.KeyEntry()
		if key != vector.FullKey || key.PublicKey() != vector.PublicKey || parsed != vector.PublicKey ||
			parsed.Scheme() != key.Scheme() || !bytes.Equal(entry[:], unhex(vector.KeyEntry)) {
			t.Errorf("%s: got %s with the fingerprint %s", vector.FullKey, key, key.PublicKey())
		}
	}
	for _, text := range []string{
		"p256:02" + strings.Repeat("ff", 32), "sm2:" + strings.Repeat("00", 33), "sm2:02", keyVectors.Keys[0].PublicKey.String(),
	} {
		if _, err := wire.ParseFullKey(text); err == nil {
			t.Errorf("%s was accepted", text)
		}
	}
	if _, err := NewSigner(must(ecdsa.GenerateKey(elliptic.P384(), rand.Reader))); err == nil {
		t.Error("a P-384 key was accepted")
	}
}

func TestKeysOnAnotherImplementationOfTheCurve(t *testing.T) {
	tooLarge := must(ecdsa.GenerateKey(elliptic.P384(), rand.Reader)).PublicKey
	for _, key := range []ecdsa.PublicKey{
		must(ecdsa.GenerateKey(elliptic.P256(), rand.Reader)).PublicKey, must(sm2.GenerateKey(rand.Reader)).PublicKey,
	} {
		want := must(wire.FullKeyOf(&key))
		key.Curve = new(*key.Params())
		if got, err := wire.FullKeyOf(&key); got != want {
			t.Errorf("got %s and %v, want %s", got, err, want)
		}
		tooLarge.Curve = key.Curve
		if _, err := wire.FullKeyOf(&tooLarge); err == nil {
			t.Errorf("a point that is not on %s was accepted", want.Scheme())
		}
	}
}

func TestSignaturesOfOpenSSLAreValid(t *testing.T) {
	for _, vector := range keyVectors.Transactions {
		if id := must(ParseTransaction(unhex(vector.Signed))).ID(); id != vector.ID {
			t.Errorf("got the id %s, want %s", id, vector.ID)
		}
		content := must(wire.Decode[wire.Transaction](unhex(vector.Content)))
		for _, each := range vector.Signatures {
			if each.DER == "" {
				continue
			}
			signature := must(ParseDERSignature(unhex(each.DER)))
			if must(content.Message(each.Key.Scheme())) != each.Message || !each.Key.Verify(each.Message, signature) ||
				each.Key.Verify(wire.Digest{1}, signature) || each.Key.Verify(each.Message, wire.Signature{}) {
				t.Errorf("%s: wrong message or verification", each.Key)
			}
			if each.Key.Scheme() == wire.KeySchemeP256 {
				new(big.Int).Sub(elliptic.P256().Params().N, new(big.Int).SetBytes(signature[32:])).FillBytes(signature[32:])
				if !each.Key.Verify(each.Message, signature) {
					t.Errorf("%s: n - s was refused", each.Key)
				}
			}
		}
	}
	for _, der := range []string{"", "3006020100020101", "30060201ff020101", "300602010102010100"} {
		if _, err := ParseDERSignature(unhex(der)); err == nil {
			t.Errorf("the signature %q was accepted", der)
		}
	}
}

func TestSigningWithAllSchemes(t *testing.T) {
	p256, sm2 := keyVectors.Keys[0].signer(), keyVectors.Keys[5].signer()
	draft := Draft{Instructions: []wire.Instruction{Transfer(alice, bob, "DEM", 1)}}
	signed := must(wire.Decode[wire.SignedTransaction](must(Sign(t.Context(), testChain, draft, sm2, testKey, p256)).Bytes()))
	good := signed.Signatures
	padded := good[4]
	padded[63] = 1
	for name, signatures := range map[string][]wire.Signature{
		"no key entries":  good[:3],
		"swapped entries": {good[0], good[1], good[2], good[4], good[3]},
		"an extra entry":  append(slices.Clone(good), good[4]),
		"padding":         append(slices.Clone(good[:4]), padded),
		"another key":     {good[0], good[1], good[2], keyVectors.Keys[1].FullKey.KeyEntry(), good[4]},
	} {
		signed.Signatures = signatures
		if _, err := ParseTransaction(must(wire.Encode(signed))); err == nil {
			t.Errorf("%s: the transaction was accepted", name)
		}
	}
	if _, err := Sign(t.Context(), testChain, draft, struct{ Signer }{p256}); !strings.Contains(fmt.Sprint(err), "FullKeySigner") {
		t.Errorf("a signer without its full key: got error %v", err)
	}
}
