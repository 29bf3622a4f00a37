// Package proof verifies proofs of balances, receipts and other ledger entries offline, against a genesis file or a
// checkpoint.
package proof

import (
	"errors"
	"fmt"

	"syndic.local/sdk/wire"
)

// maxProofSize is the size of the largest encoded proof.
const maxProofSize = 1 << 20

// ErrInvalid is returned for a proof that does not verify.
var ErrInvalid = errors.New("unverified proof")

// ErrUndecided comes with [ErrInvalid] if the proof may be genuine, but the trusted set does not lead to its
// validators: it is older than the checkpoint, or a disaster recovery lies between them. Use another trust anchor.
var ErrUndecided = errors.New("cannot tell with this trust anchor")

var errKind = errors.New("the value does not belong to the key")

// Proven is what a valid proof states. Exactly one of Balance, Receipt, Line and Entry is set.
type Proven struct {
	// Attestation names the block for which the statement holds.
	Attestation wire.Attestation
	// Validators is the set that attested the block. It can be trusted for later proofs.
	Validators *ValidatorSet
	// Bytes is the encoded proof, which [VerifyBytes] accepts.
	Bytes []byte

	Balance *Balance
	Receipt *Receipt
	Line    *Line
	Entry   *Entry
}

// Balance is an account's balance of one asset. It is zero if the account does not hold the asset.
type Balance struct {
	Account wire.AccountID
	Asset   wire.Asset
	wire.HoldingState
}

// Receipt is the outcome of an executed transaction.
type Receipt struct {
	Transaction wire.TransactionID
	// Position is the transaction's index in its block.
	Position uint32
	Outcome  wire.Outcome
	Events   []wire.Event
}

// Applied reports whether the ledger applied the transaction. A refused transaction has a valid proof too.
func (r *Receipt) Applied() bool {
	_, applied := r.Outcome.(wire.OutcomeApplied)
	return applied
}

// Line is one line of a payout whose chunk was executed.
type Line struct {
	wire.PayoutLine
	// Transaction executed the chunk.
	Transaction wire.TransactionID
	// Paid is false if the ledger refused the line.
	Paid bool
}

// Entry is any other entry of the state. Value is nil if the entry does not exist.
type Entry struct {
	Key   wire.StateKey
	Value wire.StateValue
}

// VerifyBytes verifies an encoded proof. Use [Verify] for a proof file.
func VerifyBytes(encoded []byte, trusted *ValidatorSet) (*Proven, error) {
	proven, err := verify(encoded, trusted)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrInvalid, err)
	}
	return proven, nil
}

func verify(encoded []byte, trusted *ValidatorSet) (*Proven, error) {
	if len(encoded) > maxProofSize {
		return nil, fmt.Errorf("it has %d bytes, but at most %d are accepted", len(encoded), maxProofSize)
	}
	proof, err := wire.Decode[wire.Proof](encoded)
	if err != nil {
		return nil, err
	}
	attestation, set := proof.Attested.Attestation, trusted
	if attestation.Chain != trusted.Chain() {
		return nil, fmt.Errorf("it is for chain %s, but the trusted chain is %s", attestation.Chain, trusted.Chain())
	}
	for _, step := range proof.Steps {
		if step.Validators.Epoch <= trusted.Epoch() {
			continue
		}
		if set, err = set.follow(step); err != nil {
			return nil, fmt.Errorf("the step to epoch %d: %w", step.Validators.Epoch, err)
		}
	}
	if _, err := set.checkCertificate(proof.Attested); err != nil {
		return nil, err
	}

	proven := &Proven{Attestation: attestation, Validators: set, Bytes: encoded}
	switch statement := proof.Statement.(type) {
	case wire.StatementState:
		err = proven.addState(wire.StateProof(statement))
	case wire.StatementReceipt:
		err = proven.addReceipt(statement)
	case wire.StatementLine:
		err = proven.addLine(wire.LineProof(statement))
	default:
		err = fmt.Errorf("this SDK cannot verify a %T", statement)
	}
	return proven, err
}

func (p *Proven) addState(proof wire.StateProof) error {
	value, err := checkState(proof, p.Attestation.StateRoot)
	if err != nil {
		return err
	}
	key, isBalance := proof.Key.(wire.StateKeyHolding)
	if !isBalance {
		p.Entry = &Entry{Key: proof.Key, Value: value}
		return nil
	}
	holding, ok := value.(wire.StateValueHolding)
	if !ok && value != nil {
		return errKind
	}
	p.Balance = &Balance{Account: key.Account, Asset: key.Asset, HoldingState: wire.HoldingState(holding)}
	return nil
}

func (p *Proven) addReceipt(statement wire.StatementReceipt) error {
	p.Receipt = &Receipt{Position: statement.Path.Position}
	switch receipt := statement.Receipt.(type) {
	case wire.ReceiptVersion1:
		p.Receipt.Transaction, p.Receipt.Outcome = receipt.Transaction, receipt.Outcome
	case wire.ReceiptVersion2:
		p.Receipt.Transaction, p.Receipt.Outcome = receipt.Transaction, receipt.Outcome
		p.Receipt.Events = receipt.Events
	default:
		return fmt.Errorf("this SDK cannot verify a %T", receipt)
	}
	if p.Receipt.Transaction != statement.Transaction {
		return errors.New("the receipt belongs to another transaction")
	}
	leaf, err := wire.HashOf("syndic 2026 receipt v1", statement.Receipt)
	if err != nil {
		return err
	}
	return checkLeaf(leaf, statement.Path, p.Attestation.ReceiptsRoot)
}

func (p *Proven) addLine(proof wire.LineProof) error {
	value, err := checkState(proof.Chunk, p.Attestation.StateRoot)
	if err != nil {
		return err
	}
	payout, _ := value.(wire.StateValuePayout)
	done, ok := payout.Value.(wire.PayoutStateDone)
	if !ok {
		return errKind
	}
	line, err := wire.Encode(proof.Line)
	if err != nil {
		return err
	}
	const name = "payout line"
	leaf := wire.Hash("syndic 2026 name v1", []byte{byte(len(name))}, []byte(name), proof.Salt[:], line)
	p.Line = &Line{PayoutLine: proof.Line, Transaction: done.Transaction, Paid: done.Paid>>proof.Path.Position&1 == 1}
	return checkLeaf(leaf, proof.Path, done.Root)
}
