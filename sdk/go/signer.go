package syndic

import (
	"bytes"
	"context"
	"crypto"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"regexp"
	"slices"

	"filippo.io/age"
	"golang.org/x/text/unicode/norm"

	"syndic.local/sdk/wire"
)

const maxKeyFileSize = 16 << 10

var keyFilePattern = regexp.MustCompile(
	`^syndic key 1\r?\npublic: (\S+)\s*\nprotection: (none|passphrase|pkcs11).*\nsecret: (\S+)\s*$`)

// ErrPassphrase is returned for an encrypted key file if the passphrase is missing or wrong.
var ErrPassphrase = errors.New("the passphrase is missing or wrong")

// Signer signs transactions with one Ed25519 key. Implement it for a signing service, or use [NewSigner].
type Signer interface {
	// PublicKey returns the public key.
	PublicKey() wire.PublicKey
	// Sign signs the 32 bytes of a transaction id with plain Ed25519, without hashing them first.
	Sign(ctx context.Context, id wire.TransactionID) (wire.Signature, error)
}

type cryptoSigner struct {
	public wire.PublicKey
	// The key is inside a closure, so that printing the signer cannot reveal it.
	sign func(message []byte) ([]byte, error)
}

// NewSigner adapts an [ed25519.PrivateKey], or the Ed25519 key of an HSM or KMS library.
func NewSigner(key crypto.Signer) (Signer, error) {
	public, ok := key.Public().(ed25519.PublicKey)
	if !ok || len(public) != ed25519.PublicKeySize {
		return nil, fmt.Errorf("an Ed25519 key is required, but the public key is a %T", key.Public())
	}
	sign := func(message []byte) ([]byte, error) { return key.Sign(rand.Reader, message, crypto.Hash(0)) }
	return cryptoSigner{wire.PublicKey(public), sign}, nil
}

func (s cryptoSigner) PublicKey() wire.PublicKey { return s.public }

func (s cryptoSigner) Sign(_ context.Context, id wire.TransactionID) (wire.Signature, error) {
	signature, err := s.sign(id[:])
	if err != nil {
		return wire.Signature{}, err
	}
	if len(signature) != ed25519.SignatureSize {
		return wire.Signature{}, fmt.Errorf("the signature has %d bytes", len(signature))
	}
	return wire.Signature(signature), nil
}

// LoadKey reads a key file that `syndic keys new` wrote. The passphrase is ignored if the file is not encrypted.
func LoadKey(path, passphrase string) (Signer, error) {
	file, err := os.Open(path)
	if err != nil {
		return nil, err
	}
	defer file.Close()
	data, err := io.ReadAll(io.LimitReader(file, maxKeyFileSize))
	if err != nil {
		return nil, err
	}
	signer, err := ParseKey(data, passphrase)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return signer, nil
}

// ParseKey is like [LoadKey], for the content of the file.
func ParseKey(data []byte, passphrase string) (Signer, error) {
	fields := keyFilePattern.FindStringSubmatch(string(data))
	if fields == nil {
		return nil, errors.New("not a Syndic key file")
	}
	public, protection := fields[1], fields[2]
	if protection == "pkcs11" {
		return nil, errors.New("the key is in a PKCS#11 token: open it with a PKCS#11 library, and use NewSigner")
	}
	seed, err := hex.DecodeString(fields[3])
	if err == nil && protection == "passphrase" {
		if seed, err = decrypt(seed, passphrase); err != nil {
			return nil, err
		}
	}
	if err != nil || len(seed) != ed25519.SeedSize {
		return nil, errors.New("the secret key is damaged")
	}
	signer, err := NewSigner(ed25519.NewKeyFromSeed(seed))
	if err != nil {
		return nil, err
	}
	if signer.PublicKey().String() != public {
		return nil, errors.New("the secret key does not match the public key")
	}
	return signer, nil
}

// decrypt tries the passphrase in NFKC, as `syndic` encrypts it, and then in the forms that older files may have.
func decrypt(sealed []byte, passphrase string) ([]byte, error) {
	if passphrase == "" {
		return nil, ErrPassphrase
	}
	forms := []string{
		norm.NFKC.String(passphrase), passphrase,
		norm.NFC.String(passphrase), norm.NFD.String(passphrase), norm.NFKD.String(passphrase),
	}
	for i, form := range forms {
		if slices.Contains(forms[:i], form) {
			continue
		}
		identity, err := age.NewScryptIdentity(form)
		if err != nil {
			return nil, err
		}
		plain, err := age.Decrypt(bytes.NewReader(sealed), identity)
		if errors.As(err, new(*age.NoIdentityMatchError)) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("the secret key is damaged: %w", err)
		}
		return io.ReadAll(plain)
	}
	return nil, ErrPassphrase
}
