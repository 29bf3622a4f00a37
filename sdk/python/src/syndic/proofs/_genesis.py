"""Reads `genesis.json` into the wire type, whose digest is the chain id."""

import dataclasses
from typing import Any

from syndic import ledger, wire
from syndic._identifiers import AccountId, PublicKey
from syndic._json import whole_number
from syndic.errors import ProofError

FORMAT = "syndic genesis 1"


def _fields(entry: Any, *names: str) -> dict[str, Any]:
    """Refuses unknown fields: the chain id would not cover them."""
    if unknown := set(entry).difference(names):
        raise ProofError(f"the genesis file has the unknown field {min(unknown)!r}")
    return dict(entry)


def _keys(entry: Any) -> wire.KeySet:
    listed = [_fields(each, "key", "weight") for each in _fields(entry, "threshold", "keys")["keys"]]
    keys = [wire.WeightedKey(key=PublicKey.parse(each["key"]), weight=each["weight"]) for each in listed]
    return wire.KeySet(threshold=entry["threshold"], keys=keys)


def _candidate(entry: Any) -> wire.Candidate:
    _fields(entry, "vote_key", "reveal_anchor", "reveal_links", "reveal_epoch")
    anchor, epoch = bytes.fromhex(entry["reveal_anchor"]), whole_number(entry.get("reveal_epoch", 0))
    reveal = wire.RevealAnchor(anchor=anchor, links=entry["reveal_links"], epoch=epoch)
    return wire.Candidate(vote_key=PublicKey.parse(entry["vote_key"]), reveal=reveal)


def _institution(entry: Any) -> ledger.GenesisInstitution:
    _fields(entry, "code", "name", "operator", "node_key", "candidate", "stake", "approvals")
    return ledger.GenesisInstitution(
        code=entry["code"],
        name=entry["name"],
        operator=_keys(entry["operator"]),
        node_key=PublicKey.parse(entry["node_key"]) if entry.get("node_key") else None,
        candidate=_candidate(entry["candidate"]) if entry.get("candidate") else None,
        stake=whole_number(entry["stake"]),
        approvals=entry["approvals"],
    )


def _asset(entry: Any) -> ledger.GenesisAsset:
    _fields(entry, "asset", "issuer", "kind", "decimals", "name", "supply_max", "can_freeze")
    return ledger.GenesisAsset(
        asset=entry["asset"],
        issuer=entry["issuer"],
        kind=wire.AssetKind[entry["kind"].upper()],
        decimals=entry["decimals"],
        name=entry["name"],
        supply_max=None if entry.get("supply_max") is None else whole_number(entry["supply_max"]),
        powers=wire.Powers(wire.Power.NOW if entry["can_freeze"] else wire.Power.NEVER),
    )


def _account(entry: Any) -> ledger.GenesisAccount:
    listed = _fields(entry, "account", "keys", "label", "holdings")["holdings"]
    holdings = [(each["asset"], whole_number(_fields(each, "asset", "amount")["amount"])) for each in listed]
    account = AccountId.parse(entry["account"])
    return ledger.GenesisAccount(account=account, keys=_keys(entry["keys"]), label=entry["label"], holdings=holdings)


def _parameters(entry: Any) -> wire.Parameters:
    # Older files lack `protocol_from`.
    values = {"protocol_from": 0} | _fields(entry, *(field.name for field in dataclasses.fields(wire.Parameters)))
    election = wire.ElectionMethod[str(values.pop("election")).upper()]
    return wire.Parameters(election=election, **{name: whole_number(value) for name, value in values.items()})


def read_genesis(document: Any) -> ledger.Genesis:
    if document["format"] != FORMAT:
        raise ProofError(f"expected the format {FORMAT!r}, got {document['format']!r}")
    _fields(document, "format", "name", "created", "parameters", "institutions", "assets", "accounts")
    return ledger.Genesis(
        name=document["name"],
        created=whole_number(document["created"]),
        parameters=_parameters(document["parameters"]),
        institutions=[_institution(each) for each in document["institutions"]],
        assets=[_asset(each) for each in document["assets"]],
        accounts=[_account(each) for each in document["accounts"]],
    )
