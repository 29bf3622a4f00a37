package syndic

import (
	"bytes"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"syndic.local/sdk/wire"
)

// DefaultValidity is how long a transaction stays valid unless its [Draft] says otherwise.
const DefaultValidity = 5 * time.Minute

const maxTransactionSize = 64 << 10

// Draft describes a transaction before it is signed.
type Draft struct {
	// Instructions are executed together or not at all. There must be 1 to 64.
	Instructions []wire.Instruction
	// ValidUntil is at most an hour ahead. The default is [DefaultValidity] from now.
	ValidUntil time.Time
	// Reference tells otherwise equal transactions apart. The default is random.
	Reference [16]byte
}

// Transaction is a signed transaction. Submitting it any number of times, to any nodes, executes it at most once.
// Store its [Transaction.Bytes] before submitting it, so that [ParseTransaction] can restore it after a crash.
type Transaction struct {
	id         wire.TransactionID
	validUntil wire.Timestamp
	encoded    []byte
	// keyDate is the oldest date of its dated keys, or empty.
	keyDate string
	// queued counts the submissions that are in progress or that a node may have queued.
	queued atomic.Int64
}

// Transfer returns an instruction that pays an exact amount, in the asset's smallest unit. Set Order on it to make
// the payment idempotent, and Remittance for a text to the payee. [Client.Pay] is simpler for a single payment.
func Transfer(from, to wire.AccountID, asset wire.Asset, amount wire.Amount) wire.InstructionTransfer {
	return wire.InstructionTransfer{From: from, To: to, Asset: asset, Amount: wire.TransferAmountExact(amount)}
}

// IdempotencyKey returns an instruction that keeps a transaction from being applied twice, even if it is signed again.
// The account must sign. See [Refusal.AlreadyApplied].
func IdempotencyKey(owner wire.AccountID, key string) wire.Instruction {
	return wire.InstructionIdempotency{Value: wire.IdempotencyInstructionClaim{By: wire.ActorAccount(owner), Key: key}}
}

// DatedKey is like [IdempotencyKey], for a key that the ledger takes and remembers only while its date (YYYY-MM-DD) is
// in the [KeyWindow]. The date is part of the key: store both, and never read the clock for a retry. It needs protocol 7.
func DatedKey(owner wire.AccountID, date, key string) (wire.Instruction, error) {
	days, err := parseKeyDate(date)
	if err != nil {
		return nil, err
	}
	return datedClaim(wire.ActorAccount(owner), days, key), nil
}

// Sign builds a transaction for the client's chain, and signs it locally. The default validity counts from the time
// of a node, so a wrong local clock does no harm, except with [WithChain].
func (c *Client) Sign(ctx context.Context, draft Draft, signers ...Signer) (*Transaction, error) {
	if draft.ValidUntil.IsZero() {
		now, err := c.signingTime(ctx)
		if err != nil {
			return nil, err
		}
		draft.ValidUntil = now.Add(DefaultValidity)
	}
	chain, err := c.Chain(ctx)
	if err != nil {
		return nil, err
	}
	return Sign(ctx, chain, draft, signers...)
}

// Sign builds a transaction and signs it with each signer. It needs no node, and so uses the local clock.
func Sign(ctx context.Context, chain wire.ChainID, draft Draft, signers ...Signer) (*Transaction, error) {
	if len(draft.Instructions) == 0 || len(signers) == 0 {
		return nil, errors.New("a transaction needs at least one instruction and one signer")
	}
	if draft.ValidUntil.IsZero() {
		draft.ValidUntil = time.Now().Add(DefaultValidity)
	}
	if draft.Reference == [16]byte{} {
		rand.Read(draft.Reference[:])
	}
	content := wire.Transaction{
		Chain:        chain,
		ValidUntil:   wire.TimestampOf(draft.ValidUntil),
		Reference:    draft.Reference,
		Instructions: draft.Instructions,
	}
	byKey := map[wire.PublicKey]Signer{}
	for i, signer := range signers {
		if signer == nil {
			return nil, fmt.Errorf("signer %d is nil", i+1)
		}
		key := signer.PublicKey()
		if byKey[key] == nil {
			byKey[key] = signer
			content.Signers = append(content.Signers, key)
		}
	}
	slices.SortFunc(content.Signers, func(a, b wire.PublicKey) int { return bytes.Compare(a[:], b[:]) })
	signed := wire.SignedTransaction{Content: content}
	var entries []wire.Signature
	for _, public := range content.Signers {
		key, err := fullKeyOf(byKey[public])
		if err != nil {
			return nil, err
		}
		message, err := content.Message(key.Scheme())
		if err != nil {
			return nil, err
		}
		signature, err := byKey[public].Sign(ctx, wire.TransactionID(message))
		if err != nil {
			return nil, fmt.Errorf("cannot sign with %s: %w", key, err)
		}
		signed.Signatures = append(signed.Signatures, signature)
		if key.Scheme() != wire.KeySchemeEd25519 {
			entries = append(entries, key.KeyEntry())
		}
	}
	signed.Signatures = append(signed.Signatures, entries...)
	return newTransaction(signed)
}

// ParseTransaction restores a transaction from its [Transaction.Bytes], and verifies its signatures. The result counts
// as submitted before, so a node's rejection of it is not final.
func ParseTransaction(encoded []byte) (*Transaction, error) {
	signed, err := wire.Decode[wire.SignedTransaction](encoded)
	if err != nil {
		return nil, err
	}
	transaction, err := newTransaction(signed)
	if err != nil {
		return nil, err
	}
	transaction.queued.Store(1)
	return transaction, nil
}

func newTransaction(signed wire.SignedTransaction) (*Transaction, error) {
	id, err := signed.Content.ID()
	if err != nil {
		return nil, err
	}
	if err := signed.VerifySignatures(); err != nil {
		return nil, err
	}
	encoded, err := wire.Encode(signed)
	if err != nil {
		return nil, err
	}
	if len(encoded) > maxTransactionSize {
		return nil, fmt.Errorf("the transaction has %d bytes, but the limit is %d", len(encoded), maxTransactionSize)
	}
	keyDate := oldestKeyDate(signed.Content.Instructions)
	return &Transaction{id: id, validUntil: signed.Content.ValidUntil, encoded: encoded, keyDate: keyDate}, nil
}

// ID returns the transaction id.
func (t *Transaction) ID() wire.TransactionID { return t.id }

// ValidUntil returns the time at which the transaction expires.
func (t *Transaction) ValidUntil() wire.Timestamp { return t.validUntil }

// Bytes returns the encoded transaction, which is also what the gRPC API takes.
func (t *Transaction) Bytes() []byte { return bytes.Clone(t.encoded) }
