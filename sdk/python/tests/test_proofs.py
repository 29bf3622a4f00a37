import dataclasses
import json
from pathlib import Path
from typing import Any

import pytest
from support import DATA

from syndic import AccountId, ledger
from syndic.proofs import ProofError, ProvenBalance, ProvenReceipt, Verifier

FOUNDERS = Verifier.from_genesis(DATA / "genesis.json")
CURRENT = Verifier.from_checkpoint(DATA / "checkpoint.json")
BALANCE = json.loads((DATA / "balance.json").read_text())
RECEIPT = json.loads((DATA / "receipt.json").read_text())


@pytest.mark.parametrize("verifier", [FOUNDERS, CURRENT])
def test_recorded_proofs_verify(verifier: Verifier) -> None:
    balance, receipt = verifier.verify(BALANCE), verifier.verify(RECEIPT)
    assert isinstance(balance, ProvenBalance)
    assert (balance.account, balance.available, balance.held) == (AccountId("AB", 1001), 94_300, 700)
    assert isinstance(receipt, ProvenReceipt)
    assert (receipt.transaction, receipt.state, receipt.position) == (RECEIPT["transaction"], "applied", 2)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16"])
def test_an_editor_may_change_the_encoding(encoding: str) -> None:
    assert CURRENT.verify(json.dumps(BALANCE, sort_keys=True).encode(encoding)) == CURRENT.verify(BALANCE)


@pytest.mark.parametrize("document", [BALANCE, RECEIPT], ids=["balance", "receipt"])
def test_a_changed_byte_is_noticed_anywhere(document: dict[str, Any]) -> None:
    data = bytes.fromhex(document["proof"])
    # Every digest, key and signature is longer than this stride.
    for position in range(0, len(data), 13):
        changed = data[:position] + bytes([data[position] ^ 1]) + data[position + 1 :]
        with pytest.raises(ProofError):
            FOUNDERS.verify(document | {"proof": changed.hex()})


def test_new_validators_cannot_vouch_for_themselves() -> None:
    proof = ledger.PROOF.decode(bytes.fromhex(BALANCE["proof"]))
    assert proof.steps[0].proof.attestation.epoch == 0, "the recording must start with a handover"
    jump = ledger.EpochStep(validators=CURRENT.validators, besides=bytes(32), proof=proof.attested)
    for steps, message in (((jump,), "too few trusted validators"), ((), "validators of epoch 0")):
        forged = ledger.PROOF.encode(dataclasses.replace(proof, steps=steps))
        with pytest.raises(ProofError, match=message):
            FOUNDERS.verify(BALANCE | {"proof": forged.hex()})


@pytest.mark.parametrize(
    "text",
    [
        json.dumps(BALANCE | {"held": "0"}),
        json.dumps(BALANCE | {"note": "paid in full"}),
        json.dumps(BALANCE).replace("{", '{"held": "0", ', 1),
        json.dumps(RECEIPT | {"state": "refused"}),
        json.dumps(RECEIPT | {"postings": [{"instruction": 0, "asset": "DEM"}]}),
        json.dumps(BALANCE | {"proof": 7}),
        "[]",
        "[" * 100_000,
        "",
    ],
    ids=range(9),
)
def test_changed_or_malformed_json_is_refused(text: str) -> None:
    with pytest.raises(ProofError):
        CURRENT.verify(text)


def test_a_checkpoint_is_written_as_the_command_line_writes_it() -> None:
    assert CURRENT.checkpoint() == (DATA / "checkpoint.json").read_text()


def test_an_edited_checkpoint_is_refused(tmp_path: Path) -> None:
    (tmp_path / "edited.json").write_text(CURRENT.checkpoint().replace(CURRENT.fingerprint, "00" * 32))
    with pytest.raises(ProofError, match="fingerprint"):
        Verifier.from_checkpoint(tmp_path / "edited.json")


def test_a_proof_that_is_older_than_the_anchor_is_undecided_and_a_changed_one_is_not() -> None:
    validators = ledger.VALIDATOR_SET_CONTENT.decode(bytes.fromhex(json.loads(CURRENT.checkpoint())["set"]))
    with pytest.raises(ProofError, match="cannot tell") as older:
        Verifier(dataclasses.replace(validators, epoch=1 << 40)).verify(RECEIPT)
    with pytest.raises(ProofError) as changed:
        CURRENT.verify({**RECEIPT, "height": "0"})
    assert (older.value.is_undecided, changed.value.is_undecided) == (True, False)
