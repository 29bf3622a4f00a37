package wire

import (
	"bytes"

	"github.com/hdevalence/ed25519consensus"
)

const (
	ed25519Tag    uint32 = 0
	ed25519Prefix        = "ed25519:"
)

// PublicKey is an Ed25519 public key, or the fingerprint of a P-256 or SM2 key (see [FullKey]). The text form of both
// is "ed25519:" and 64 hexadecimal digits.
type PublicKey [32]byte

// Signature is an Ed25519 signature, or r and s of a P-256 or SM2 signature.
// Its text form is "ed25519:" and 128 hexadecimal digits.
type Signature [64]byte

// Verify reports whether signature is valid for digest by the ledger's rule for Ed25519, ZIP 215. For the other
// schemes, use [FullKey.Verify].
func (v PublicKey) Verify(digest Digest, signature Signature) bool {
	return ed25519consensus.Verify(v[:], digest[:], signature[:])
}

// String returns the text form.
func (v PublicKey) String() string { return formatHex(ed25519Prefix, v[:]) }

// MarshalText returns the text form.
func (v PublicKey) MarshalText() ([]byte, error) { return textOf(v) }

// UnmarshalText parses the text form, or that of a [FullKey].
func (v *PublicKey) UnmarshalText(text []byte) error {
	if bytes.HasPrefix(text, []byte(ed25519Prefix)) {
		return parseHex(ed25519Prefix, v[:], text)
	}
	key, err := ParseFullKey(string(text))
	if err == nil {
		*v = key.public
	}
	return err
}

// String returns the text form.
func (v Signature) String() string { return formatHex(ed25519Prefix, v[:]) }

// MarshalText returns the text form.
func (v Signature) MarshalText() ([]byte, error) { return textOf(v) }

// UnmarshalText parses the text form.
func (v *Signature) UnmarshalText(text []byte) error { return parseHex(ed25519Prefix, v[:], text) }

func (v PublicKey) encode(e *encoder) {
	putUint(ed25519Tag, e)
	putArray32(v, e)
}

func decodePublicKey(d *decoder) PublicKey {
	d.fail(checkTag("PublicKey", getUint[uint32](d), ed25519Tag))
	return getArray32(d)
}

func (v Signature) encode(e *encoder) {
	putUint(ed25519Tag, e)
	putArray64(v, e)
}

func decodeSignature(d *decoder) Signature {
	d.fail(checkTag("Signature", getUint[uint32](d), ed25519Tag))
	return getArray64(d)
}
