"""Validator sets, their quorum certificates, and the steps from one set to a later one."""

from collections.abc import Iterable
from itertools import pairwise

from syndic import ledger
from syndic._crypto import digest, is_valid_signature
from syndic._identifiers import PublicKey
from syndic.errors import ProofError


class ValidatorSet:
    """The validators of one epoch."""

    def __init__(self, content: ledger.ValidatorSetContent) -> None:
        validators = content.validators
        self.content = content
        self.epoch = content.epoch
        self.encoded = ledger.VALIDATOR_SET_CONTENT.encode(content)
        self.digest = digest("validator set", self.encoded)
        self._weights = {validator.vote_key: validator.weight for validator in validators}
        self._total = sum(self._weights.values())
        if (
            not 0 < self._total < 1 << 64
            or 0 in self._weights.values()
            or len(self._weights) != len(validators)
            or any(left.institution >= right.institution for left, right in pairwise(validators))
        ):
            raise ProofError(f"the validators of epoch {self.epoch} are not a valid set")

    def _is_quorum(self, keys: Iterable[PublicKey]) -> bool:
        return 3 * sum(self._weights.get(key, 0) for key in set(keys)) > 2 * self._total

    def check(self, certificate: ledger.AttestationCertificate) -> list[PublicKey]:
        """Requires the signatures of a quorum of this set, and returns their keys."""
        attestation, validators = certificate.attestation, self.content.validators
        if attestation.chain != self.content.chain:
            raise ProofError("the attestation is of another chain")
        if attestation.epoch != self.epoch:
            raise _undecided(f"the attestation is of epoch {attestation.epoch}, the validators of epoch {self.epoch}")
        indices, signatures = signers(certificate), certificate.signatures.signatures
        if (
            len(certificate.signatures.signers) != (len(validators) + 7) // 8
            or len(indices) != len(signatures)
            or any(index >= len(validators) for index in indices)
        ):
            raise ProofError("the attestation's list of signers does not fit the validators")
        keys = [validators[index].vote_key for index in indices]
        if not self._is_quorum(keys):
            raise ProofError("the attestation's signers do not have more than two thirds of the weight")
        message = digest("attestation", self.digest + ledger.ATTESTATION.encode(attestation))
        if not all(is_valid_signature(key, message, each.value) for key, each in zip(keys, signatures, strict=True)):
            raise ProofError("a signature of the attestation is invalid")
        return keys

    def follow(self, step: ledger.EpochStep) -> ValidatorSet:
        """Returns the later set, if this one vouches for it."""
        later = ValidatorSet(step.validators)
        if later.content.chain != self.content.chain or later.epoch <= self.epoch:
            raise ProofError(f"the validators of epoch {later.epoch} do not follow those of epoch {self.epoch}")
        if step.proof.attestation.epoch == self.epoch:
            # A handover: the last block of this epoch names the next set.
            self.check(step.proof)
            if step.proof.attestation.next_terms != digest("epoch terms", later.digest + step.besides):
                raise ProofError(f"the validators of epoch {later.epoch} are not those that their predecessors named")
            return later
        # A jump: the later set signed a block, and its signers include a quorum of this set.
        if _is_edited_checksum(step.besides, digest("document", later.encoded)):
            raise ProofError(f"the step to epoch {later.epoch} was changed")
        if not self._is_quorum(later.check(step.proof)):
            raise _undecided(f"too few trusted validators signed for epoch {later.epoch}")
        return later


def _undecided(reason: str) -> ProofError:
    error = ProofError(f"cannot tell with this trust anchor: {reason}")
    error.is_undecided = True
    return error


def signers(certificate: ledger.AttestationCertificate) -> list[int]:
    """The indices of the validators in the certificate's bitmap."""
    bitmap = certificate.signatures.signers
    return [index for index in range(8 * len(bitmap)) if bitmap[index // 8] >> index % 8 & 1]


def _is_edited_checksum(found: bytes, checksum: bytes) -> bool:
    """Release 0.1.0 wrote an unrelated digest here, so only a value that resembles the checksum counts as edited."""
    return found != checksum and sum(left == right for left, right in zip(found, checksum, strict=True)) >= 8
