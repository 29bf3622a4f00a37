package syndic

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ecdsa"
	"crypto/rand"
	"crypto/sha256"
	"encoding/asn1"
	"errors"
	"fmt"
	"math/big"

	"github.com/emmansun/gmsm/sm2"

	"syndic.local/sdk/wire"
)

// Signer signs transactions with one key. Implement it for a signing service, or use [NewSigner]. A signer with a
// P-256 or SM2 key must be a [FullKeySigner].
type Signer interface {
	// PublicKey returns the public key.
	PublicKey() wire.PublicKey
	// Sign signs the 32 bytes of a transaction id with plain Ed25519, without hashing them first.
	Sign(ctx context.Context, id wire.TransactionID) (wire.Signature, error)
}

// FullKeySigner is a [Signer] of any scheme. Its PublicKey is that of its FullKey.
//
// Its Sign receives the [wire.Transaction.Message] of the scheme. A P-256 key signs that message with ECDSA and SHA-256,
// and an SM2 key with SM3 and the user id 1234567812345678. [ParseDERSignature] converts the result.
type FullKeySigner interface {
	Signer
	// FullKey returns the public key together with its scheme.
	FullKey() wire.FullKey
}

func fullKeyOf(signer Signer) (wire.FullKey, error) {
	if full, ok := signer.(FullKeySigner); ok && full.FullKey().PublicKey() == signer.PublicKey() {
		return full.FullKey(), nil
	}
	key, err := signer.PublicKey().FullKey()
	if err != nil {
		return key, fmt.Errorf("the signer must be a FullKeySigner: %w", err)
	}
	return key, nil
}

type funcSigner struct {
	key wire.FullKey
	// The secret is inside a closure, so that printing the signer cannot reveal it. The signatures of P-256 and SM2
	// are in DER.
	sign func(ctx context.Context, message []byte) ([]byte, error)
}

// NewSigner adapts an Ed25519, P-256 or SM2 key of the standard library, of github.com/emmansun/gmsm, or of an HSM or
// KMS library. The result is a [FullKeySigner]. An SM2 key is given the message and [sm2.DefaultSM2SignerOpts].
func NewSigner(key crypto.Signer) (Signer, error) {
	public, err := wire.FullKeyOf(key.Public())
	if err != nil {
		return nil, err
	}
	return funcSigner{public, func(_ context.Context, message []byte) ([]byte, error) {
		switch public.Scheme() {
		case wire.KeySchemeP256:
			digest := sha256.Sum256(message)
			if local, ok := key.(*ecdsa.PrivateKey); ok && bytes.Equal(message, secretChallenge[:]) {
				// Without randomness, the signature is that of RFC 6979, and so gives the same secret each time.
				return local.Sign(nil, digest[:], crypto.SHA256)
			}
			return key.Sign(rand.Reader, digest[:], crypto.SHA256)
		case wire.KeySchemeSM2:
			return key.Sign(rand.Reader, message, sm2.DefaultSM2SignerOpts)
		}
		return key.Sign(rand.Reader, message, crypto.Hash(0))
	}}, nil
}

func (s funcSigner) PublicKey() wire.PublicKey { return s.key.PublicKey() }

func (s funcSigner) FullKey() wire.FullKey { return s.key }

func (s funcSigner) Sign(ctx context.Context, message wire.TransactionID) (wire.Signature, error) {
	signature, err := s.sign(ctx, message[:])
	switch {
	case err != nil:
		return wire.Signature{}, err
	case s.key.Scheme() != wire.KeySchemeEd25519:
		return ParseDERSignature(signature)
	case len(signature) != len(wire.Signature{}):
		return wire.Signature{}, fmt.Errorf("the signature has %d bytes", len(signature))
	}
	return wire.Signature(signature), nil
}

// ParseDERSignature converts a P-256 or SM2 signature from the form that OpenSSL and most key services return.
func ParseDERSignature(der []byte) (wire.Signature, error) {
	var signature wire.Signature
	var parts struct{ R, S *big.Int }
	rest, err := asn1.Unmarshal(der, &parts)
	if err != nil || len(rest) > 0 ||
		min(parts.R.Sign(), parts.S.Sign()) <= 0 || max(parts.R.BitLen(), parts.S.BitLen()) > 256 {
		return signature, errors.New("the signature is not a DER sequence of two positive integers of at most 256 bits")
	}
	parts.R.FillBytes(signature[:32])
	parts.S.FillBytes(signature[32:])
	return signature, nil
}
