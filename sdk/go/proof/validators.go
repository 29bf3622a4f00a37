package proof

import (
	"errors"
	"fmt"
	"math/bits"
	"slices"

	"syndic.local/sdk/wire"
)

// ValidatorSet is the validators of one epoch. Verification starts from a set that you trust, which [LoadGenesis] or
// [LoadCheckpoint] returns.
type ValidatorSet struct {
	content     wire.ValidatorSetContent
	fingerprint wire.Digest
	total       uint64
}

func newValidatorSet(content wire.ValidatorSetContent) (*ValidatorSet, error) {
	if len(content.Validators) == 0 {
		return nil, errors.New("the validator set is empty")
	}
	set := &ValidatorSet{content: content}
	keys := map[wire.PublicKey]bool{}
	for i, validator := range content.Validators {
		var carry uint64
		set.total, carry = bits.Add64(set.total, uint64(validator.Weight), 0)
		switch {
		case i > 0 && content.Validators[i-1].Institution >= validator.Institution:
			return nil, errors.New("the validators are not in ascending order")
		case validator.Weight == 0 || carry != 0:
			return nil, fmt.Errorf("validator %s has an invalid weight", validator.Institution)
		case keys[validator.VoteKey]:
			return nil, fmt.Errorf("validator %s shares its vote key with another", validator.Institution)
		}
		keys[validator.VoteKey] = true
	}
	var err error
	if set.fingerprint, err = wire.HashOf("syndic 2026 validator set v1", content); err != nil {
		return nil, err
	}
	return set, nil
}

// Chain returns the chain id.
func (s *ValidatorSet) Chain() wire.ChainID { return s.content.Chain }

// Epoch returns the epoch of the set.
func (s *ValidatorSet) Epoch() wire.Epoch { return s.content.Epoch }

// Fingerprint returns the digest of the set. Compare it with other members over another channel.
func (s *ValidatorSet) Fingerprint() wire.Digest { return s.fingerprint }

// Validators returns the validators in ascending order of their codes.
func (s *ValidatorSet) Validators() []wire.Validator { return slices.Clone(s.content.Validators) }

// checkQuorum requires the validators with these vote keys to have more than two thirds of the weight.
func (s *ValidatorSet) checkQuorum(keys []wire.PublicKey) error {
	var weight uint64
	for _, validator := range s.content.Validators {
		if slices.Contains(keys, validator.VoteKey) {
			weight += uint64(validator.Weight)
		}
	}
	// This is 3*weight > 2*total, in a form that cannot overflow.
	if absent := s.total - weight; weight <= absent || weight-absent <= absent {
		return fmt.Errorf("the signers have a weight of %d out of %d in epoch %d, but more than two thirds are needed",
			weight, s.total, s.Epoch())
	}
	return nil
}

// checkCertificate verifies that a quorum of the set signed an attestation, and returns the signers' keys.
func (s *ValidatorSet) checkCertificate(certificate wire.AttestationCertificate) ([]wire.PublicKey, error) {
	attestation, signatures := certificate.Attestation, certificate.Signatures.Signatures
	if attestation.Chain != s.Chain() {
		return nil, fmt.Errorf("the attestation is for chain %s, not %s", attestation.Chain, s.Chain())
	}
	if attestation.Epoch != s.Epoch() {
		return nil, fmt.Errorf("%w: the attestation is from epoch %d, but the validators are those of epoch %d",
			ErrUndecided, attestation.Epoch, s.Epoch())
	}
	validators, signers := s.content.Validators, signerIndices(certificate)
	if len(certificate.Signatures.Signers) != (len(validators)+7)/8 || len(signers) != len(signatures) ||
		slices.ContainsFunc(signers, func(index int) bool { return index >= len(validators) }) {
		return nil, errors.New("the list of signers does not match the validators or the signatures")
	}
	encoded, err := wire.Encode(attestation)
	if err != nil {
		return nil, err
	}
	digest := wire.Hash("syndic 2026 attestation v1", s.fingerprint[:], encoded)
	var keys []wire.PublicKey
	for i, index := range signers {
		if !validators[index].VoteKey.Verify(digest, signatures[i]) {
			return nil, fmt.Errorf("the signature of validator %s is invalid", validators[index].Institution)
		}
		keys = append(keys, validators[index].VoteKey)
	}
	return keys, s.checkQuorum(keys)
}

func signerIndices(certificate wire.AttestationCertificate) (indices []int) {
	bitmap := certificate.Signatures.Signers
	for index := range 8 * len(bitmap) {
		if bitmap[index/8]>>(index%8)&1 == 1 {
			indices = append(indices, index)
		}
	}
	return indices
}

// follow returns the later set of a step. Either a quorum of s named it at the end of their epoch, or a quorum of s is
// among the signers of a certificate of the later set.
func (s *ValidatorSet) follow(step wire.EpochStep) (*ValidatorSet, error) {
	next, err := newValidatorSet(step.Validators)
	if err != nil {
		return nil, err
	}
	if next.Chain() != s.Chain() || next.Epoch() <= s.Epoch() {
		return nil, fmt.Errorf("it does not follow epoch %d of this chain", s.Epoch())
	}
	if attestation := step.Proof.Attestation; attestation.Epoch == s.Epoch() {
		if _, err := s.checkCertificate(step.Proof); err != nil {
			return nil, err
		}
		terms := wire.Hash("syndic 2026 epoch terms v1", next.fingerprint[:], step.Besides[:])
		if attestation.NextTerms == nil || *attestation.NextTerms != terms {
			return nil, errors.New("the previous epoch named other validators")
		}
		return next, nil
	}
	if err := checkChecksum(step); err != nil {
		return nil, err
	}
	keys, err := next.checkCertificate(step.Proof)
	if err != nil {
		return nil, err
	}
	if err := s.checkQuorum(keys); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrUndecided, err)
	}
	return next, nil
}

// checkChecksum detects an edit of the one unsigned field, Besides in a step that skips epochs. Release 0.1.0 put an
// unrelated digest there, so only a value that is close to the checksum counts as an edit.
func checkChecksum(step wire.EpochStep) error {
	const closeBytes = 8
	checksum, err := wire.HashOf("syndic 2026 document v1", step.Validators)
	if err != nil {
		return err
	}
	equal := 0
	for i := range checksum {
		if checksum[i] == step.Besides[i] {
			equal++
		}
	}
	if equal >= closeBytes && equal < len(checksum) {
		return errors.New("its checksum does not match")
	}
	return nil
}
