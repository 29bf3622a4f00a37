// Package sealing encrypts the line of a deposit for the payee's bank. Equal arguments give the same bytes as in every
// other client, which is how the ledger recognises a repeat. docs/reference/interbank-formats.md has the formats.
package sealing

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"github.com/zeebo/blake3"
	"golang.org/x/crypto/chacha20poly1305"

	"syndic.local/sdk/wire"
)

const (
	// minBodySize is the shortest body, whose length says nothing about most names and texts.
	minBodySize = 512
	lengthSize  = 2
	// wordsSize is the longest reason of a return.
	wordsSize = 140
)

// Key is a public X25519 key, or a symmetric secret.
type Key = [32]byte

// Hash is keyed BLAKE3 of the concatenated parts.
func Hash(key Key, parts ...[]byte) Key {
	hasher := must(blake3.NewKeyed(key[:]))
	for _, part := range parts {
		hasher.Write(part)
	}
	return Key(hasher.Sum(nil))
}

// Seal encrypts an encoded line that an account sends. Only the sender may know the seed.
func Seal(chain wire.ChainID, sender wire.AccountID, line []byte, readers []Key, seed Key) (wire.DirectSealedLine, error) {
	if len(readers) == 0 {
		return wire.DirectSealedLine{}, errors.New("the bank has published no sealing key")
	}
	account, err := wire.Encode(sender)
	if err != nil {
		return wire.DirectSealedLine{}, err
	}
	context := slices.Concat(Blob("direct deposit"), chain[:], account)
	// The nonce is fixed, so the key must depend on everything that it encrypts.
	key := Hash(seed, Blob(context), Blob(line))
	body, err := encrypt(nil, key[:], make([]byte, chacha20poly1305.NonceSize), context, pad(line))
	if err != nil {
		return wire.DirectSealedLine{}, err
	}
	note, err := sealNote(context, key, nil, readers)
	return wire.DirectSealedLine{Note: note, Body: body}, err
}

// Words returns the note that follows a return, with its reason for the customer's bank. The key must be random.
func Words(chain wire.ChainID, author wire.AccountID, words string, readers []Key, key Key) (wire.Instruction, error) {
	if len(words) > wordsSize {
		return nil, fmt.Errorf("the reason is longer than %d bytes", wordsSize)
	}
	account, err := wire.Encode(author)
	if err != nil {
		return nil, err
	}
	payload := make([]byte, lengthSize+wordsSize)
	binary.LittleEndian.PutUint16(payload, uint16(len(words)))
	copy(payload[lengthSize:], words)
	note, err := sealNote(slices.Concat(Blob("direct words"), chain[:], account), key, payload, readers)
	return wire.InstructionSealed{Value: wire.SealedInstructionAttach{Payer: author, Payee: author, Note: note}}, err
}

// sealNote seals a key and a payload for each reader.
func sealNote(context []byte, key Key, payload []byte, readers []Key) (wire.SealedNote, error) {
	plaintext := slices.Concat(key[:], payload)
	note := wire.SealedNote{Commitment: wire.Hash("syndic 2026 interbank note v1", plaintext)}
	sorted := slices.SortedFunc(slices.Values(readers), func(a, b Key) int { return bytes.Compare(a[:], b[:]) })
	for _, reader := range slices.Compact(sorted) {
		ciphertext, err := sealTo(reader, Hash(key, reader[:], Blob(context), plaintext), context, plaintext)
		if err != nil {
			return wire.SealedNote{}, fmt.Errorf("cannot seal to the key %x: %w", reader, err)
		}
		note.Envelopes = append(note.Envelopes, wire.SealedEnvelope{Reader: reader, Ciphertext: ciphertext})
	}
	return note, nil
}

// pad returns the content's length, the content and zeros, so that the size of the ciphertext is a power of two.
func pad(content []byte) []byte {
	size := max(1<<bits.Len(uint(lengthSize+len(content)+chacha20poly1305.Overhead-1)), minBodySize)
	padded := make([]byte, size-chacha20poly1305.Overhead)
	binary.LittleEndian.PutUint16(padded, uint16(len(content)))
	copy(padded[lengthSize:], content)
	return padded
}
