"""Proof files and checkpoint files, and the verifier that reads them."""

import json
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path
from typing import Any

from syndic import _json, ledger
from syndic._identifiers import AccountId
from syndic._io import FilePath
from syndic.client import Client
from syndic.errors import ProofError
from syndic.models import Posting
from syndic.proofs._election import founding_validators
from syndic.proofs._genesis import read_genesis
from syndic.proofs._statements import Proven, ProvenBalance, ProvenReceipt, check_statement
from syndic.proofs._validators import ValidatorSet, signers

PROOF_BYTES_MAX = 1024 * 1024
PROOF_FORMATS = ("syndic proof 1", "syndic proof 2")
CHECKPOINT_FORMAT = "syndic checkpoint 1"


@contextmanager
def _reading(what: str) -> Iterator[None]:
    """Turns the errors of malformed JSON and bytes into `ProofError`."""
    try:
        yield
    except KeyError as error:
        raise ProofError(f"invalid {what}: {error} is missing or unknown") from error
    except (ValueError, TypeError, AttributeError, RecursionError) as error:
        raise ProofError(f"invalid {what}: {error}") from error


def _load(text: str | bytes) -> Any:
    def without_repeats(pairs: list[tuple[str, Any]]) -> dict[str, Any]:
        if len(fields := dict(pairs)) != len(pairs):
            raise ValueError("a field is repeated")
        return fields

    return json.loads(text.removeprefix("\ufeff") if isinstance(text, str) else text, object_pairs_hook=without_repeats)


def _require_same(document: Mapping[str, Any], expected: Mapping[str, object]) -> None:
    for name in sorted(document.keys() | expected.keys()):
        if document.get(name) != expected.get(name):
            raise ProofError(f"the field {name!r} does not match the encoded bytes: the file was changed")


def _readable_fields(certificate: ledger.AttestationCertificate, proven: Proven) -> dict[str, object]:
    attestation = certificate.attestation
    fields: dict[str, object] = {
        "subject": "state",
        "chain": attestation.chain.hex(),
        "epoch": str(attestation.epoch),
        "height": str(attestation.height),
        "block": attestation.block.hex(),
        "state_root": attestation.state_root.hex(),
        "receipts_root": attestation.receipts_root.hex(),
        "attested_by": signers(certificate),
    }
    if isinstance(proven, ProvenBalance):
        frozen = proven.frozen.name.lower().replace("_", "-") if proven.frozen else None
        fields |= {"subject": "balance", "account": str(proven.account), "asset": proven.asset, "frozen": frozen}
        fields |= {"available": str(proven.available), "held": str(proven.held)}
    elif isinstance(proven, ProvenReceipt):
        fields |= {"subject": "receipt", "transaction": proven.transaction, "position": proven.position}
        fields |= {"state": proven.state, "postings": proven.postings if proven.state == "applied" else None}
    else:
        value = [] if proven.value is None else [ledger.STATE_VALUE.encode(proven.value).hex()]
        fields["entry"] = [ledger.STATE_KEY.encode(proven.key).hex(), *value]
    return fields


def _check_readable_fields(document: Mapping[str, Any], proof: ledger.Proof, proven: Proven) -> None:
    """Compares the JSON with the bytes, except for the wording of refusals and events, which only a node knows."""
    found = {name: value for name, value in document.items() if name not in ("format", "proof")}
    if isinstance(proven, ProvenReceipt):
        if isinstance(proven.receipt, ledger.ReceiptVersion2):
            found.pop("events", None)
        if proven.state == "refused":
            found.pop("refusal", None)
        else:
            found["postings"] = tuple(_json.parse(Posting, each) for each in found["postings"])
    _require_same(found, _readable_fields(proof.attested, proven))


class Verifier:
    """Checks proofs against a trusted validator set. Every failure raises `ProofError`."""

    def __init__(self, validators: ledger.ValidatorSetContent) -> None:
        self._trusted = ValidatorSet(validators)

    @classmethod
    def from_genesis(cls, path: FilePath) -> Verifier:
        """Trusts the validators that a genesis file elects."""
        with _reading("genesis file"):
            return cls(founding_validators(read_genesis(_load(Path(path).read_bytes()))))

    @classmethod
    def from_checkpoint(cls, path: FilePath) -> Verifier:
        """Trusts the validators of a file that `syndic checkpoint` or `checkpoint()` wrote."""
        with _reading("checkpoint file"):
            document = _load(Path(path).read_bytes())
            verifier = cls(ledger.VALIDATOR_SET_CONTENT.decode(bytes.fromhex(document["set"])))
            _require_same(document, json.loads(verifier.checkpoint()))
            return verifier

    @property
    def validators(self) -> ledger.ValidatorSetContent:
        return self._trusted.content

    @property
    def chain(self) -> str:
        return self.validators.chain.hex()

    @property
    def epoch(self) -> int:
        return self.validators.epoch

    @property
    def fingerprint(self) -> str:
        """Identifies the validator set. Compare it with other members over another channel."""
        return self._trusted.digest.hex()

    def checkpoint(self) -> str:
        """The text of a checkpoint file for the trusted validators."""
        validators = [
            {"institution": each.institution, "vote_key": str(each.vote_key), "weight": str(each.weight)}
            for each in self.validators.validators
        ]
        document = {
            "format": CHECKPOINT_FORMAT,
            "chain": self.chain,
            "epoch": str(self.epoch),
            "fingerprint": self.fingerprint,
            "validators": validators,
            "set": self._trusted.encoded.hex(),
        }
        return json.dumps(document, indent=2) + "\n"

    def verify(self, proof: str | bytes | Mapping[str, Any]) -> Proven:
        """Verifies the content of a proof file, or its parsed JSON, offline. Returns what it proves."""
        with _reading("proof"):
            if isinstance(proof, str | bytes) and len(proof) > 4 * PROOF_BYTES_MAX:
                raise ProofError("the proof file is too long")
            document = _load(proof) if isinstance(proof, str | bytes) else proof
            if document["format"] not in PROOF_FORMATS:
                raise ProofError(f"unknown proof format {document['format']!r}")
            if len(data := bytes.fromhex(document["proof"])) > PROOF_BYTES_MAX:
                raise ProofError("the proof is too long")
            decoded = ledger.PROOF.decode(data)
            proven = self._check(decoded)
            _check_readable_fields(document, decoded, proven)
            return proven

    def _check(self, proof: ledger.Proof) -> Proven:
        attestation, validators = proof.attested.attestation, self._trusted
        if attestation.chain.hex() != self.chain:
            raise ProofError(f"the proof is of chain {attestation.chain.hex()}, not of chain {self.chain}")
        for step in proof.steps:
            if step.validators.epoch > self.epoch:
                validators = validators.follow(step)
        validators.check(proof.attested)
        return check_statement(proof.statement, attestation)

    def prove_balance(self, client: Client, account: AccountId | str, asset: str) -> ProvenBalance:
        """Fetches and verifies the proof of a balance. The node chooses the block, so check `height`."""
        account = AccountId.parse(account)
        proven = self.verify(client.get("/v1/proofs/balance", account=account, asset=asset, since=self.epoch))
        if not isinstance(proven, ProvenBalance) or (proven.account, proven.asset) != (account, asset):
            raise ProofError("the node proved something other than the requested balance")
        return proven

    def prove_receipt(self, client: Client, transaction: str) -> ProvenReceipt:
        """Fetches and verifies the proof of a transaction that was executed in the trusted epoch or later."""
        proven = self.verify(client.get("/v1/proofs/receipt", transaction=transaction, since=self.epoch))
        if not isinstance(proven, ProvenReceipt) or proven.transaction != transaction.lower():
            raise ProofError("the node proved something other than the requested receipt")
        return proven

    def advance(self, client: Client) -> Verifier:
        """Verifies the epoch changes since the trusted set, and returns a verifier that trusts the newest one."""
        validators = self._trusted
        while True:
            answer = client.get("/v1/proofs/steps", since=validators.epoch)
            with _reading("epoch change"):
                if not answer["steps"]:
                    return Verifier(validators.content)
                for step in answer["steps"]:
                    validators = validators.follow(ledger.EPOCH_STEP.decode(bytes.fromhex(step)))
