"""Compares the chain id and the founding validators of random genesis files with those of the `syndic` command."""

import json
import random
import re
from pathlib import Path
from typing import Any

import pytest
from support import DATA, syndic_command

from syndic import AccountId, Key
from syndic.proofs import ProofError, Verifier

CODES = ("AA", "AAA", "AB", "CD", "EF", "GH", "IJ", "KL", "ZZZZZZZZ")


def random_genesis(generator: random.Random, election: str, protocol: int) -> dict[str, Any]:
    def key() -> str:
        return str(Key(generator.randbytes(32)).public_key)

    def keys() -> dict[str, Any]:
        return {"threshold": 1, "keys": [{"key": key(), "weight": 1}]}

    candidates = generator.sample(CODES, 7)
    largest, unit = generator.choice([(3, 1), (40, 1), (40, 6), (10**6, 1), (2**60, 1)])
    institutions = []
    for code in CODES:
        approvals = sorted(generator.sample(candidates, generator.randint(1, 4)))
        stake = str(unit * generator.randint(0, largest))
        institution = {"code": code, "name": code, "operator": keys(), "stake": stake, "approvals": approvals}
        if code in candidates:
            candidate = {"vote_key": key(), "reveal_anchor": generator.randbytes(32).hex(), "reveal_links": 1 << 22}
            institution |= {"node_key": key(), "candidate": candidate}
        institutions.append(institution)

    genesis: dict[str, Any] = json.loads((DATA / "genesis.json").read_text())
    genesis["parameters"] |= {"election": election, "protocol": protocol, "validators_max": generator.randint(4, 7)}
    asset = {"asset": "CZK", "issuer": "AB", "kind": "currency", "decimals": 2, "name": "Koruna česká"}
    account = {"account": str(AccountId("AB", 10**19)), "keys": keys(), "label": "Žofie"}
    return genesis | {
        "institutions": institutions,
        "assets": [asset | {"supply_max": "900", "can_freeze": True}],
        "accounts": [account | {"holdings": [{"asset": "CZK", "amount": "500"}]}],
    }


@pytest.mark.parametrize("election", ["top", "proportional"])
@pytest.mark.parametrize("protocol", [2, 3])
def test_the_founding_validators_are_those_of_the_node(election: str, protocol: int, tmp_path: Path) -> None:
    path, compared = tmp_path / "genesis.json", 0
    for seed in range(15):
        path.write_text(json.dumps(random_genesis(random.Random(f"{election} {protocol} {seed}"), election, protocol)))
        shown = syndic_command("genesis", "show", path)
        if shown.returncode != 0:
            with pytest.raises(ProofError, match="at least 4 are required"):
                Verifier.from_genesis(path)
            continue
        verifier = Verifier.from_genesis(path)
        rows = re.findall(r"^ ([A-Z]+) +\1 +\S+ +([1-9]\S*) ", shown.stdout, re.MULTILINE)
        weights = {code: int(weight.replace(",", "")) for code, weight in rows}
        assert {each.institution: each.weight for each in verifier.validators.validators} == weights
        assert f"chain {verifier.chain}" in shown.stdout
        compared += 1
    assert compared >= 10
