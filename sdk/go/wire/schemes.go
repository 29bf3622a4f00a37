package wire

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"crypto/sha256"
	"encoding/asn1"
	"errors"
	"fmt"
	"math/big"
	"slices"
	"strings"

	"github.com/emmansun/gmsm/sm2"
	"github.com/emmansun/gmsm/sm3"
)

// KeyScheme is a signature algorithm. P-256 and SM2 need protocol 4.
type KeyScheme uint8

// The values of KeyScheme.
const (
	KeySchemeEd25519 KeyScheme = 0
	KeySchemeP256    KeyScheme = 1
	KeySchemeSM2     KeyScheme = 2
)

const (
	transactionContext = "syndic 2026 transaction id v1"
	fingerprintContext = "syndic 2026 key fingerprint v1\x00"
	sm2UserID          = "1234567812345678"
)

// curveScheme describes a scheme whose keys appear on the ledger as fingerprints.
type curveScheme struct {
	name, marker string
	curve        func() elliptic.Curve
	hash         func([]byte) [32]byte
}

var curveSchemes = map[KeyScheme]curveScheme{
	KeySchemeP256: {"p256", "p256", elliptic.P256, sha256.Sum256},
	KeySchemeSM2:  {"sm2", "sm2\x00", sm2.P256, sm3.Sum},
}

// String returns "ed25519", "p256" or "sm2".
func (v KeyScheme) String() string {
	if v == KeySchemeEd25519 {
		return "ed25519"
	}
	return curveSchemes[v].name
}

// FullKey is a public key of any scheme. Its text form is the scheme, a colon, and the key in hexadecimal: 32 bytes
// for Ed25519, and a compressed point of 33 bytes for P-256 and SM2.
type FullKey struct {
	scheme KeyScheme
	data   [33]byte
	public PublicKey
}

// ParseFullKey parses the text form.
func ParseFullKey(text string) (FullKey, error) {
	for scheme, described := range curveSchemes {
		if prefix := described.name + ":"; strings.HasPrefix(text, prefix) {
			var data [33]byte
			if err := parseHex(prefix, data[:], []byte(text)); err != nil {
				return FullKey{}, err
			}
			return newCurveKey(scheme, data)
		}
	}
	var public PublicKey
	if err := parseHex(ed25519Prefix, public[:], []byte(text)); err != nil {
		return FullKey{}, err
	}
	return public.FullKey()
}

// FullKeyOf converts an [ed25519.PublicKey], or an [*ecdsa.PublicKey] on the curve P-256 or SM2.
func FullKeyOf(key crypto.PublicKey) (FullKey, error) {
	switch key := key.(type) {
	case ed25519.PublicKey:
		if len(key) == ed25519.PublicKeySize {
			return PublicKey(key).FullKey()
		}
	case *ecdsa.PublicKey:
		for scheme, described := range curveSchemes {
			if curve := described.curve(); key.Curve.Params().N.Cmp(curve.Params().N) == 0 {
				// Another library may have its own implementation of the same curve.
				same := *key
				same.Curve = curve
				point, err := uncompressedPoint(scheme, &same)
				if err != nil {
					return FullKey{}, fmt.Errorf("invalid %s public key: %w", scheme, err)
				}
				data := [33]byte{2 + point[64]&1}
				copy(data[1:], point[1:33])
				return newCurveKey(scheme, data)
			}
		}
	}
	return FullKey{}, fmt.Errorf("the public key (%T) is not an Ed25519, P-256 or SM2 key", key)
}

// uncompressedPoint returns the byte 4 and the key's two coordinates, of 32 bytes each.
func uncompressedPoint(scheme KeyScheme, key *ecdsa.PublicKey) ([]byte, error) {
	if scheme != KeySchemeSM2 {
		return key.Bytes()
	}
	converted, err := sm2.PublicKeyToECDH(key)
	if err != nil {
		return nil, err
	}
	return converted.Bytes(), nil
}

func newCurveKey(scheme KeyScheme, data [33]byte) (FullKey, error) {
	described, ok := curveSchemes[scheme]
	if !ok {
		return FullKey{}, fmt.Errorf("there is no key scheme %d in this version of the SDK", scheme)
	}
	key := FullKey{scheme: scheme, data: data}
	if x, _ := elliptic.UnmarshalCompressed(described.curve(), data[:]); x == nil {
		return FullKey{}, fmt.Errorf("%s is not a point of the curve", key)
	}
	digest := described.hash(slices.Concat([]byte(fingerprintContext), []byte{byte(scheme)}, data[:]))
	copy(key.public[:], described.marker)
	copy(key.public[4:31], digest[:])
	// The last byte counts up until the fingerprint cannot be an Ed25519 key.
	for ; key.public[31] < 128; key.public[31]++ {
		if !key.public.isEd25519Point() {
			return key, nil
		}
	}
	return FullKey{}, fmt.Errorf("%s has no fingerprint: generate another key", key)
}

// Scheme returns the signature algorithm.
func (v FullKey) Scheme() KeyScheme { return v.scheme }

// PublicKey returns the form that the ledger stores: an Ed25519 key itself, or the fingerprint of any other key.
func (v FullKey) PublicKey() PublicKey { return v.public }

// String returns the text form.
func (v FullKey) String() string {
	if v.scheme == KeySchemeEd25519 {
		return v.public.String()
	}
	return formatHex(v.scheme.String()+":", v.data[:])
}

// MarshalText returns the text form.
func (v FullKey) MarshalText() ([]byte, error) { return textOf(v) }

// UnmarshalText parses the text form.
func (v *FullKey) UnmarshalText(text []byte) (err error) {
	*v, err = ParseFullKey(string(text))
	return err
}

// Verify reports whether signature is valid for a message. A P-256 or SM2 signature is r and s, of 32 bytes each.
func (v FullKey) Verify(message Digest, signature Signature) bool {
	described, ok := curveSchemes[v.scheme]
	if !ok {
		return v.public.Verify(message, signature)
	}
	x, y := elliptic.UnmarshalCompressed(described.curve(), v.data[:])
	point := [65]byte{4}
	x.FillBytes(point[1:33])
	y.FillBytes(point[33:])
	r, s := new(big.Int).SetBytes(signature[:32]), new(big.Int).SetBytes(signature[32:])
	der, err := asn1.Marshal(struct{ R, S *big.Int }{r, s})
	if err != nil {
		return false
	}
	if v.scheme == KeySchemeSM2 {
		key, err := sm2.ParseUncompressedPublicKey(point[:])
		return err == nil && sm2.VerifyASN1WithSM2(key, []byte(sm2UserID), message[:], der)
	}
	key, err := ecdsa.ParseUncompressedPublicKey(described.curve(), point[:])
	digest := sha256.Sum256(message[:])
	return err == nil && ecdsa.VerifyASN1(key, digest[:], der)
}

// KeyEntry returns the value that carries a P-256 or SM2 key after the signatures of a [SignedTransaction].
func (v FullKey) KeyEntry() Signature {
	entry := Signature{byte(v.scheme)}
	copy(entry[1:], v.data[:])
	return entry
}

// Scheme returns the algorithm of the key that v is, or that it is the fingerprint of.
func (v PublicKey) Scheme() KeyScheme {
	for scheme, described := range curveSchemes {
		if bytes.HasPrefix(v[:], []byte(described.marker)) && !v.isEd25519Point() {
			return scheme
		}
	}
	return KeySchemeEd25519
}

// FullKey converts an Ed25519 key. It fails for a fingerprint, from which the key cannot be recovered.
func (v PublicKey) FullKey() (FullKey, error) {
	if scheme := v.Scheme(); scheme != KeySchemeEd25519 {
		return FullKey{}, fmt.Errorf("%s is only a fingerprint: the full key, %s:HEX, is required", v, scheme)
	}
	return FullKey{public: v}, nil
}

// isEd25519Point reports whether some x belongs to the encoded y, that is, whether (y² - 1)(dy² + 1) is a square.
func (v PublicKey) isEd25519Point() bool {
	one := big.NewInt(1)
	p := new(big.Int).Sub(new(big.Int).Lsh(one, 255), big.NewInt(19))
	d, _ := new(big.Int).SetString("52036cee2b6ffe738cc740797779e89800700a4d4141d8ab75eb4dca135978a3", 16)
	v[31] &= 0x7f
	slices.Reverse(v[:])
	square := new(big.Int).SetBytes(v[:])
	square.Mul(square, square)
	product := new(big.Int).Mul(new(big.Int).Sub(square, one), d.Add(d.Mul(d, square), one))
	return big.Jacobi(product.Mod(product, p), p) >= 0
}

// Message returns the 32 bytes that a key of this scheme signs. Except for SM2, they are the transaction id.
func (v Transaction) Message(scheme KeyScheme) (Digest, error) {
	content, err := Encode(v)
	if err != nil {
		return Digest{}, err
	}
	if scheme == KeySchemeSM2 {
		return sm3.Sum(append([]byte(transactionContext+"\x00"), content...)), nil
	}
	return Hash(transactionContext, content), nil
}

// VerifySignatures checks that there is a valid signature for each signer, followed by a key entry for each signer
// that is a fingerprint, and nothing else.
func (v SignedTransaction) VerifySignatures() error {
	signers := v.Content.Signers
	miscounted := fmt.Errorf("the transaction has %d signers, but %d signatures", len(signers), len(v.Signatures))
	if len(v.Signatures) < len(signers) {
		return miscounted
	}
	entries := v.Signatures[len(signers):]
	for i, signer := range signers {
		key := FullKey{public: signer}
		if scheme := signer.Scheme(); scheme != KeySchemeEd25519 {
			err := errors.New("it is missing")
			if len(entries) > 0 {
				key, err = newCurveKey(scheme, [33]byte(entries[0][1:34]))
			}
			if err == nil && (key.public != signer || key.KeyEntry() != entries[0]) {
				err = errors.New("it does not match the fingerprint")
			}
			if err != nil {
				return fmt.Errorf("the key entry of %s is invalid: %w", signer, err)
			}
			entries = entries[1:]
		}
		message, err := v.Content.Message(key.scheme)
		if err != nil {
			return err
		}
		if !key.Verify(message, v.Signatures[i]) {
			return fmt.Errorf("the signature of %s is invalid", key)
		}
	}
	if len(entries) > 0 {
		return miscounted
	}
	return nil
}
