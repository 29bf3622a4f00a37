package proof

import (
	"bytes"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"slices"

	"syndic.local/sdk/wire"
)

var byteOrderMark = []byte("\ufeff")

// summary has the readable fields of a proof file that are compared with the proof's bytes.
type summary struct {
	Chain        wire.ChainID       `json:"chain"`
	Epoch        wire.Epoch         `json:"epoch"`
	Height       wire.Height        `json:"height"`
	Block        wire.Digest        `json:"block"`
	StateRoot    wire.Digest        `json:"state_root"`
	ReceiptsRoot wire.Digest        `json:"receipts_root"`
	Account      wire.AccountID     `json:"account"`
	Asset        wire.Asset         `json:"asset"`
	Available    wire.Amount        `json:"available"`
	Held         wire.Amount        `json:"held"`
	Transaction  wire.TransactionID `json:"transaction"`
	Position     uint32             `json:"position"`
	State        string             `json:"state"`
}

// Verify verifies a proof file, as `syndic proof` writes it and the HTTP API returns it.
//
// The result comes from the bytes in the file's field "proof". The block, balance and outcome in the JSON around them
// must agree with it. Other JSON fields, such as postings and messages, are not checked: read those from the result.
func Verify(file []byte, trusted *ValidatorSet) (*Proven, error) {
	var document struct {
		summary
		Proof string `json:"proof"`
	}
	if err := json.Unmarshal(bytes.TrimPrefix(file, byteOrderMark), &document); err != nil {
		return nil, fmt.Errorf("%w: not a proof file: %w", ErrInvalid, err)
	}
	encoded, err := hex.DecodeString(document.Proof)
	if err != nil {
		return nil, fmt.Errorf("%w: the field proof: %w", ErrInvalid, err)
	}
	proven, err := VerifyBytes(encoded, trusted)
	if err != nil {
		return nil, err
	}
	if document.summary != proven.summary() {
		return nil, fmt.Errorf("%w: the readable fields of the file differ from what its bytes prove", ErrInvalid)
	}
	return proven, nil
}

func (p *Proven) summary() summary {
	a := p.Attestation
	s := summary{
		Chain: a.Chain, Epoch: a.Epoch, Height: a.Height,
		Block: a.Block, StateRoot: a.StateRoot, ReceiptsRoot: a.ReceiptsRoot,
	}
	if b := p.Balance; b != nil {
		s.Account, s.Asset, s.Available, s.Held = b.Account, b.Asset, b.Available, b.Held
	}
	if r := p.Receipt; r != nil {
		s.Transaction, s.Position, s.State = r.Transaction, r.Position, "refused"
		if r.Applied() {
			s.State = "applied"
		}
	}
	return s
}

type checkpointValidator struct {
	Institution wire.Institution `json:"institution"`
	VoteKey     wire.PublicKey   `json:"vote_key"`
	Weight      wire.Weight      `json:"weight"`
}

// LoadCheckpoint returns the validators of a file that `syndic checkpoint` wrote.
func LoadCheckpoint(path string) (*ValidatorSet, error) {
	return load(path, ParseCheckpoint)
}

// ParseCheckpoint is like [LoadCheckpoint], for the content of the file.
func ParseCheckpoint(data []byte) (*ValidatorSet, error) {
	var file struct {
		Format      string                `json:"format"`
		Chain       wire.ChainID          `json:"chain"`
		Epoch       wire.Epoch            `json:"epoch"`
		Fingerprint wire.Digest           `json:"fingerprint"`
		Validators  []checkpointValidator `json:"validators"`
		Set         string                `json:"set"`
	}
	if err := unmarshalStrictly(data, &file); err != nil {
		return nil, fmt.Errorf("not a checkpoint: %w", err)
	}
	if file.Format != "syndic checkpoint 1" {
		return nil, fmt.Errorf("not a checkpoint: unsupported format %q", file.Format)
	}
	encoded, err := hex.DecodeString(file.Set)
	if err != nil {
		return nil, fmt.Errorf("the field set: %w", err)
	}
	content, err := wire.Decode[wire.ValidatorSetContent](encoded)
	if err != nil {
		return nil, fmt.Errorf("the field set: %w", err)
	}
	set, err := newValidatorSet(content)
	if err != nil {
		return nil, err
	}
	same := func(listed checkpointValidator, v wire.Validator) bool {
		return listed == checkpointValidator{v.Institution, v.VoteKey, v.Weight}
	}
	if file.Chain != set.Chain() || file.Epoch != set.Epoch() || file.Fingerprint != set.Fingerprint() ||
		!slices.EqualFunc(file.Validators, content.Validators, same) {
		return nil, errors.New("the readable fields of the checkpoint differ from its bytes")
	}
	return set, nil
}

func load(path string, parse func([]byte) (*ValidatorSet, error)) (*ValidatorSet, error) {
	data, err := os.ReadFile(path)
	if err != nil {
		return nil, err
	}
	set, err := parse(data)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", path, err)
	}
	return set, nil
}

func unmarshalStrictly(data []byte, target any) error {
	decoder := json.NewDecoder(bytes.NewReader(bytes.TrimPrefix(data, byteOrderMark)))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(target); err != nil {
		return err
	}
	if _, err := decoder.Token(); err != io.EOF {
		return errors.New("more data follows the JSON object")
	}
	return nil
}
