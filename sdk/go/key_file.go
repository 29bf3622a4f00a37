package syndic

import (
	"bytes"
	"crypto"
	"crypto/ecdsa"
	"crypto/ed25519"
	"crypto/elliptic"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"

	"filippo.io/age"
	"github.com/emmansun/gmsm/sm2"
	"golang.org/x/text/unicode/norm"

	"syndic.local/sdk/wire"
)

const maxKeyFileSize = 16 << 10

var keyFilePattern = regexp.MustCompile(`^syndic key 1\r?\npublic: (\S+)\s*\n` +
	`protection: (none|passphrase|pkcs11|command).*\nsecret: (.*\S)\s*(?:\nderivation: (\S+)\s*)?$`)

// ErrPassphrase is returned for an encrypted key file if the passphrase is missing or wrong.
var ErrPassphrase = errors.New("the passphrase is missing or wrong")

var errDamagedKey = errors.New("the secret key is damaged")

// LoadKey reads a key file that `syndic keys new` wrote. The passphrase is ignored if the file is not encrypted.
//
// If the file names a signing command, the signer runs that program, so load only files that you trust.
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
	absolute, err := filepath.Abs(path)
	if err != nil {
		return nil, err
	}
	signer, err := parseKey(data, passphrase, filepath.Dir(absolute))
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return signer, nil
}

// ParseKey is like [LoadKey], for the content of the file. It refuses a file that names a signing command.
func ParseKey(data []byte, passphrase string) (Signer, error) {
	return parseKey(data, passphrase, "")
}

func parseKey(data []byte, passphrase, directory string) (Signer, error) {
	fields := keyFilePattern.FindStringSubmatch(string(data))
	if fields == nil {
		return nil, errors.New("not a Syndic key file")
	}
	public, err := wire.ParseFullKey(fields[1])
	if err != nil {
		return nil, fmt.Errorf("the public key is damaged: %w", err)
	}
	protection := fields[2]
	switch protection {
	case "command":
		if directory == "" {
			return nil, errors.New("the key has a signing command, which runs in the directory of its file: use LoadKey")
		}
		signer, err := newCommandSigner(public, fields[3], directory)
		if err != nil || fields[4] == "" {
			return signer, err
		}
		return derivingSigner{signer.(FullKeySigner), func() ([]byte, error) { return openDerivation(fields[4], passphrase) }}, nil
	case "pkcs11":
		return nil, errors.New("the key is in a PKCS#11 token: open it with a PKCS#11 library, and use NewSigner")
	}
	secret, err := hex.DecodeString(fields[3])
	if err != nil {
		return nil, errDamagedKey
	}
	if protection == "passphrase" {
		if secret, err = decrypt(secret, passphrase); err != nil {
			return nil, err
		}
	}
	key, err := secretKeyOf(public.Scheme(), secret)
	if err != nil {
		return nil, errDamagedKey
	}
	signer, err := NewSigner(key)
	if err != nil {
		return nil, err
	}
	if signer.PublicKey() != public.PublicKey() {
		return nil, errors.New("the secret key does not match the public key")
	}
	if public.Scheme() != wire.KeySchemeEd25519 {
		return derivingSigner{signer.(FullKeySigner), func() ([]byte, error) { return secret[32:], nil }}, nil
	}
	return signer, nil
}

// derivingSigner is a key whose file has a derivation secret: an Ed25519 seed that stands in for the key wherever a
// signature must be the same each time.
type derivingSigner struct {
	FullKeySigner
	// derivation is a closure, so that printing the signer cannot reveal the secret.
	derivation func() ([]byte, error)
}

// openDerivation reads the `derivation` line of a key file. An encrypted secret is longer than a seed.
func openDerivation(line, passphrase string) ([]byte, error) {
	secret, err := hex.DecodeString(line)
	if err == nil && len(secret) > ed25519.SeedSize {
		if secret, err = decrypt(secret, passphrase); err != nil {
			return nil, err
		}
	}
	if err != nil || len(secret) != ed25519.SeedSize {
		return nil, errDamagedKey
	}
	return secret, nil
}

// secretKeyOf reads an Ed25519 seed, or a scalar followed by a derivation secret.
func secretKeyOf(scheme wire.KeyScheme, secret []byte) (crypto.Signer, error) {
	switch {
	case scheme == wire.KeySchemeEd25519 && len(secret) == ed25519.SeedSize:
		return ed25519.NewKeyFromSeed(secret), nil
	case scheme == wire.KeySchemeP256 && len(secret) == 64:
		return ecdsa.ParseRawPrivateKey(elliptic.P256(), secret[:32])
	case scheme == wire.KeySchemeSM2 && len(secret) == 64:
		return sm2.NewPrivateKey(secret[:32])
	}
	return nil, errDamagedKey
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
