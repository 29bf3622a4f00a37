package syndic

import (
	"bytes"
	"context"
	"crypto/ed25519"
	"errors"
	"fmt"
	"slices"
	"time"

	"syndic.local/sdk/internal/sealing"
	"syndic.local/sdk/wire"
)

// depositLasts is how long a deposit stays open: longer than a review by the payee's bank.
const depositLasts = 6 * day

// otherSigner replaces the usual advice, because the ledger compares a deposit by a hash that depends on the signer.
const otherSigner = "the idempotency key was used for another request, or for this one with other signers: " +
	"repeat the first call with its signers; a new key would make a second payment"

// depositConflict is the advice for a line of a list, for the same reason.
const depositConflict = "this line was paid with other details, or with these details by other signers, " +
	"so that a new line id would pay it twice. Do not send the list under a new key: " +
	"repeat the first call with its signers, or remove this line and call again with the same key"

// secretChallenge is what a key signs to give its secret. No transaction has this hash.
var secretChallenge = wire.TransactionID(nameDigest("payer secret"))

// sealer seals what an account sends to a bank's own books. Its secret follows from a key, so a repeat with that key
// gives the same instructions.
type sealer struct {
	chain  wire.ChainID
	secret sealing.Key
}

func (c *Client) newSealer(ctx context.Context, signers []Signer) (sealer, error) {
	chain, err := c.Chain(ctx)
	if err != nil {
		return sealer{}, err
	}
	ctx, done := whileSigning(ctx)
	defer done()
	secret, err := secretOf(ctx, signers)
	return sealer{chain, secret}, err
}

// secretOf takes the lowest Ed25519 key, or else the lowest of the others, so that the signers' order does not matter.
func secretOf(ctx context.Context, signers []Signer) (sealing.Key, error) {
	rank := func(signer Signer) []byte {
		public := signer.PublicKey()
		if isEd25519(signer) {
			return append([]byte{0}, public[:]...)
		}
		return append([]byte{1}, public[:]...)
	}
	signer := slices.MinFunc(signers, func(a, b Signer) int { return bytes.Compare(rank(a), rank(b)) })
	signature, err := signChallenge(ctx, signer)
	if err != nil {
		return sealing.Key{}, fmt.Errorf("cannot seal with %s: %w", signer.PublicKey(), err)
	}
	return wire.Hash("syndic 2026 payer secret v1", signature[:]), nil
}

// signChallenge returns a signature that is the same in every call, and for a key file the same as that of `syndic`.
func signChallenge(ctx context.Context, signer Signer) (wire.Signature, error) {
	if deriving, ok := signer.(derivingSigner); ok {
		seed, err := deriving.derivation()
		if err != nil {
			return wire.Signature{}, fmt.Errorf("its derivation secret: %w", err)
		}
		return wire.Signature(ed25519.Sign(ed25519.NewKeyFromSeed(seed), secretChallenge[:])), nil
	}
	signature, err := signer.Sign(ctx, secretChallenge)
	if err != nil || isEd25519(signer) {
		return signature, err
	}
	again, err := signer.Sign(ctx, secretChallenge)
	if err == nil && again != signature {
		err = errors.New("a sealed payment needs a key file, or a key with deterministic signatures such as Ed25519's")
	}
	return signature, err
}

func isEd25519(signer Signer) bool {
	key, err := fullKeyOf(signer)
	return err == nil && key.Scheme() == wire.KeySchemeEd25519
}

// deposit returns the transfer to the settlement account, and the deposit that names the payee.
func (s sealer) deposit(address DepositAddress, transfer wire.InstructionTransfer, names partyNames) ([]wire.Instruction, error) {
	encoded, err := wire.Encode(wire.Transfer(transfer))
	if err != nil {
		return nil, err
	}
	reference := transfer.EndToEndID
	if reference == nil && transfer.Order != nil {
		reference = &transfer.Order.ID
	}
	payer := sealing.Party{Account: transfer.From, Name: names.payer}
	payee := sealing.Party{Account: transfer.To, Name: names.payee}
	amount := wire.Amount(transfer.Amount.(wire.TransferAmountExact))
	line, err := sealing.Payment(payer, payee, amount, textOf(reference), textOf(transfer.Remittance))
	if err != nil {
		return nil, err
	}
	seed := sealing.Hash(s.secret, shortText("line"), s.chain[:], encoded, sealing.Blob(line))
	sealed, err := s.seal(address, transfer.From, line, seed)
	if err != nil {
		return nil, fmt.Errorf("a payment to %s cannot be sealed: %w", transfer.To, err)
	}
	tag, err := s.tag(transfer)
	transfer.To, transfer.Remittance = address.Account, &tag
	deposit := wire.DirectInstructionDeposit{Payer: transfer.From, Payee: address.Account, Lasts: lasting(depositLasts), Line: sealed}
	return []wire.Instruction{transfer, wire.InstructionDirect{Value: deposit}}, err
}

// tag returns the public text of a deposit: a keyed hash of its payee and text, by which order keys tell payees apart.
func (s sealer) tag(transfer wire.InstructionTransfer) (string, error) {
	parties, err := encodeAll(transfer.From, transfer.To)
	text := []byte{0}
	if transfer.Remittance != nil {
		text = append([]byte{1}, sealing.Blob(*transfer.Remittance)...)
	}
	mark := sealing.Hash(s.secret, shortText("mark"))
	// The last part is the id of a payment request, which no task pays.
	tag := sealing.Hash(s.secret, shortText("tag"), parties, text, shortText(""))
	return fmt.Sprintf("sealed %x %x", mark[:4], tag[:16]), err
}

// message returns the instruction that takes a pull to the payer's bank.
func (s sealer) message(address DepositAddress, pull wire.NoticeInstructionPullMandate) (wire.Instruction, error) {
	line, err := sealing.Pull(pull)
	if err != nil {
		return nil, err
	}
	sealed, err := s.seal(address, pull.From, line, sealing.Hash(s.secret, shortText("pull"), sealing.Blob(line)))
	if err != nil {
		return nil, fmt.Errorf("a message to %s cannot be sealed: %w", pull.To, err)
	}
	return wire.InstructionDirect{Value: wire.DirectInstructionMessage{
		Payer: pull.From, Payee: address.Account, Currency: pull.Asset, Lasts: lasting(pullLasts), Line: sealed,
		// With this reference, the ledger applies the limit of a key that may only collect.
		Reference: "collect:" + pull.Amount.String(),
	}}, nil
}

func (s sealer) seal(address DepositAddress, sender wire.AccountID, line []byte, seed sealing.Key) (wire.DirectSealedLine, error) {
	var readers []sealing.Key
	for _, reader := range address.Readers {
		readers = append(readers, reader)
	}
	return sealing.Seal(s.chain, sender, line, readers, seed)
}

func lasting(duration time.Duration) uint64 { return uint64(duration.Milliseconds()) }

func encodeAll(values ...wire.Value) ([]byte, error) {
	var all []byte
	for _, value := range values {
		encoded, err := wire.Encode(value)
		if err != nil {
			return nil, err
		}
		all = append(all, encoded...)
	}
	return all, nil
}

// sealLines gives each line that needs a deposit its instructions, and replaces it by the line that the ledger sees.
func (c *Client) sealLines(ctx context.Context, routes routes, signers []Signer, items []payoutItem) error {
	if !slices.ContainsFunc(items, func(item payoutItem) bool { return routes.deposit(item.payee) != nil }) {
		return nil
	}
	sealer, err := c.newSealer(ctx, signers)
	if err != nil {
		return err
	}
	for i := range items {
		item := &items[i]
		address, line := routes.deposit(item.payee), item.line
		if address == nil {
			continue
		}
		transfer := Transfer(line.Payer, line.Payee, line.Asset, line.Amount)
		transfer.Order, transfer.EndToEndID, transfer.Remittance = &line.Order, line.EndToEndID, line.Remittance
		if item.deposit, err = sealer.deposit(*address, transfer, partyNames{}); err != nil {
			return fmt.Errorf("line %d: %w", i+1, err)
		}
		item.line.Payee, item.line.Remittance = address.Account, item.deposit[0].(wire.InstructionTransfer).Remittance
	}
	return nil
}

// sendDeposits pays lines one by one, because a payout cannot carry a deposit. It stops at an unknown outcome.
func (c *Client) sendDeposits(ctx context.Context, r PayOutRequest, items []payoutItem) {
	for i, item := range items {
		build := func(ledgerTime) []wire.Instruction { return item.deposit }
		result, _, err := c.attempt(ctx, task{signers: r.Signers, key: r.IdempotencyKey, build: build}, reviewRefusal)
		if err != nil {
			// Other lines may have been paid.
			result = unknown("", err)
		} else if result.Outcome == TaskKeyConflict {
			result.Message = depositConflict
		}
		if *item.result = result; result.Outcome == TaskUnknown {
			settleAll(items[i+1:], unknown("", errors.New("the line was not sent after an earlier line's unknown outcome")))
			return
		}
	}
}
