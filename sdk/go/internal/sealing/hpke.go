package sealing

import (
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/sha256"
	"encoding/binary"
	"slices"

	"golang.org/x/crypto/chacha20poly1305"
)

// suite is a suite id of RFC 9180.
type suite string

const (
	kemSuite  suite = "KEM\x00\x20"
	hpkeSuite suite = "HPKE\x00\x20\x00\x01\x00\x03"
	hpkeInfo        = "syndic sealed 1"
	baseMode        = 0
)

// sealTo is single-shot HPKE (RFC 9180) in base mode, with X25519, HKDF-SHA256 and ChaCha20-Poly1305. It returns the
// encapsulated key, followed by the ciphertext. The ephemeral key follows from the seed, which crypto/hpke does not
// allow.
func sealTo(reader, seed Key, aad, plaintext []byte) ([]byte, error) {
	ephemeral := must(ecdh.X25519().NewPrivateKey(kemSuite.expand(kemSuite.extract(nil, "dkp_prk", seed[:]), "sk", nil, 32)))
	agreed, err := ephemeral.ECDH(must(ecdh.X25519().NewPublicKey(reader[:])))
	if err != nil {
		return nil, err
	}
	encapsulated := ephemeral.PublicKey().Bytes()
	shared := kemSuite.expand(kemSuite.extract(nil, "eae_prk", agreed), "shared_secret", slices.Concat(encapsulated, reader[:]), 32)

	schedule := slices.Concat(
		[]byte{baseMode}, hpkeSuite.extract(nil, "psk_id_hash", nil), hpkeSuite.extract(nil, "info_hash", []byte(hpkeInfo)),
	)
	secret := hpkeSuite.extract(shared, "secret", nil)
	key := hpkeSuite.expand(secret, "key", schedule, chacha20poly1305.KeySize)
	nonce := hpkeSuite.expand(secret, "base_nonce", schedule, chacha20poly1305.NonceSize)
	return encrypt(encapsulated, key, nonce, aad, plaintext)
}

// encrypt appends the ciphertext to a prefix.
func encrypt(prefix, key, nonce, aad, plaintext []byte) ([]byte, error) {
	cipher, err := chacha20poly1305.New(key)
	if err != nil {
		return nil, err
	}
	return cipher.Seal(prefix, nonce, plaintext, aad), nil
}

// extract is LabeledExtract.
func (s suite) extract(salt []byte, label string, material []byte) []byte {
	return must(hkdf.Extract(sha256.New, slices.Concat([]byte("HPKE-v1"+string(s)+label), material), salt))
}

// expand is LabeledExpand.
func (s suite) expand(key []byte, label string, info []byte, length uint16) []byte {
	labelled := string(binary.BigEndian.AppendUint16(nil, length)) + "HPKE-v1" + string(s) + label + string(info)
	return must(hkdf.Expand(sha256.New, key, labelled, int(length)))
}

// must is for calls that fail only on a wrong length, where the length is a constant.
func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}
