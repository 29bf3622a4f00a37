// Package wire has the ledger's types and their canonical binary encoding. Most of it is generated from the schema
// that all SDKs share.
//
// An enum with data is an interface, and each of its variants is a type named after both: an [Instruction] is an
// [InstructionTransfer], an [InstructionHold], and so on. An optional value is a pointer (see [Some]), or an interface
// that may be nil. Version bytes have no field.
package wire

import (
	"errors"
	"fmt"

	"github.com/zeebo/blake3"
)

// maxEncodedSize is the size of the largest encoding that a node sends or accepts.
const maxEncodedSize = 16 << 20

// maxInstructions is the most that a transaction has.
const maxInstructions = 64

// ErrMalformed is returned for bytes that are not the canonical encoding of a value.
var ErrMalformed = errors.New("malformed encoding")

var errVariantType = errors.New("a variant is decoded through the interface of its enum")

// Value is implemented by every type of the wire format.
type Value interface {
	encode(*encoder)
}

// Pair is a tuple of two values.
type Pair[A, B any] struct {
	First  A
	Second B
}

// Some returns a pointer to v, for an optional field.
//
//go:fix inline
func Some[T any](v T) *T {
	return new(v)
}

// Encode returns the canonical encoding of v. It fails if a field is missing or outside its bounds.
func Encode(v Value) ([]byte, error) {
	var e encoder
	putVariant(v, &e)
	if e.err != nil {
		return nil, fmt.Errorf("cannot encode %T: %w", v, e.err)
	}
	return e.bytes, nil
}

// Decode returns the value that data encodes. It accepts only the canonical encoding, with nothing after it.
func Decode[T Value](data []byte) (T, error) {
	return decodeAll(data, func(d *decoder) (v T) {
		decodeInto(d, &v)
		return v
	})
}

// DecodeInstructions is like [Decode], for the list of a transaction's instructions.
func DecodeInstructions(data []byte) ([]Instruction, error) {
	return decodeAll(data, getList(maxInstructions, decodeInstruction))
}

func decodeAll[T any](data []byte, get getFunc[T]) (T, error) {
	var zero T
	if len(data) > maxEncodedSize {
		return zero, fmt.Errorf("%w: %d bytes, at most %d are accepted", ErrMalformed, len(data), maxEncodedSize)
	}
	d := decoder{rest: data}
	v := get(&d)
	if len(d.rest) > 0 {
		d.fail(fmt.Errorf("%d bytes follow the value", len(d.rest)))
	}
	if d.err != nil {
		return zero, fmt.Errorf("%w: %w", ErrMalformed, d.err)
	}
	return v, nil
}

// Hash hashes the concatenated parts with BLAKE3 in key derivation mode. The wire format reference lists the contexts.
func Hash(context string, parts ...[]byte) Digest {
	hasher := blake3.NewDeriveKey(context)
	for _, part := range parts {
		hasher.Write(part)
	}
	return Digest(hasher.Sum(nil))
}

// HashOf hashes the encoding of v.
func HashOf(context string, v Value) (Digest, error) {
	data, err := Encode(v)
	if err != nil {
		return Digest{}, err
	}
	return Hash(context, data), nil
}

// ID returns the transaction id. See [Transaction.Message] for the bytes that a signer signs.
func (v Transaction) ID() (TransactionID, error) {
	digest, err := HashOf(transactionContext, v)
	return TransactionID(digest), err
}

// Chain returns the id of the chain that the genesis starts.
func (v Genesis) Chain() (ChainID, error) {
	digest, err := HashOf("syndic 2026 genesis v1", v)
	return ChainID(digest), err
}
