"""Builds, signs and submits transactions through the HTTP API of release 0.1.0, without Syndic's own client."""

import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass
from pathlib import Path

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from gate.api import Api
from gate.expect import DEADLINE_SECONDS, GateError, Json, eventually, expect, require

Key = Ed25519PrivateKey
PREPARE_PATH = "/v1/transactions/prepare"
SUBMIT_PATH = "/v1/transactions?wait=10000"


@dataclass(frozen=True)
class Signed:
    id: str
    body: Json


def read_key(path: Path) -> Key:
    """Reads an unprotected key file."""
    secret = re.search(r"^secret: (\w+)", path.read_text(encoding="utf-8"), re.MULTILINE)
    if secret is None:
        raise GateError(f"{path.name} has no `secret:` line")
    return Key.from_private_bytes(bytes.fromhex(secret[1]))


def public_key(key: Key) -> str:
    return f"ed25519:{key.public_key().public_bytes_raw().hex()}"


def account_id(institution: str, number: int) -> str:
    """Adds the check digits, computed as in an IBAN (ISO 7064, mod 97-10)."""
    digits = "".join(str(int(character, 36)) for character in f"{number}{institution}00")
    return f"{institution}{98 - int(digits) % 97:02}-{number}"


def create_currency(asset: str, issuer: str) -> Json:
    fields = {"asset_kind": "currency", "decimals": 2, "name": "Gate", "can_freeze": False}
    return {"kind": "asset-create", "asset": asset, "issuer": issuer, **fields}


def open_account(account: str, key: Key) -> Json:
    keys = [{"key": public_key(key), "weight": 1}]
    return {"kind": "account-open", "account": account, "keys": keys, "threshold": 1, "label": "Gate"}


def mint(asset: str, account: str, amount: int) -> Json:
    return {"kind": "asset-mint", "asset": asset, "to": account, "amount": str(amount)}


def transfer(payer: str, payee: str, asset: str, amount: int, run: str, order: int) -> Json:
    """A transfer whose idempotency key is `run` and `order`."""
    idempotency_key = {"run": run, "order": str(order)}
    return {"kind": "transfer", "from": payer, "to": payee, "asset": asset, "amount": str(amount), **idempotency_key}


def prepare_request(key: Key, instructions: Sequence[Json]) -> Json:
    return {
        "instructions": instructions,
        "signers": [public_key(key)],
        "reference": secrets.token_hex(16),
        "valid_for_seconds": DEADLINE_SECONDS,
    }


def sign_prepared(key: Key, prepared: Json) -> Signed:
    expect("the bytes to sign are the transaction id", prepared["signing_bytes"], prepared["id"])
    signature = f"ed25519:{key.sign(bytes.fromhex(prepared['signing_bytes'])).hex()}"
    signatures = [{"key": public_key(key), "signature": signature}]
    return Signed(prepared["id"], {"content": prepared["content"], "signatures": signatures})


def sign(api: Api, key: Key, *instructions: Json) -> Signed:
    return sign_prepared(key, api.post(PREPARE_PATH, prepare_request(key, instructions)))


def submit(api: Api, signed: Signed) -> tuple[int, Json]:
    """Resubmits the same bytes until the outcome is known."""

    def attempt() -> tuple[int, Json]:
        status, answer = api.call(SUBMIT_PATH, signed.body)
        require(status != 202, f"the outcome of transaction {signed.id} is unknown")
        return status, answer

    return eventually(attempt)


def apply(api: Api, key: Key, *instructions: Json) -> Json:
    """Submits a transaction that must be applied, and returns its outcome."""
    status, answer = submit(api, sign(api, key, *instructions))
    expect(f"{instructions[0]['kind']} ({str(answer)[:300]})", [status, answer], [200, {"state": "applied"}])
    return answer


def refusal(api: Api, key: Key, instruction: Json) -> Json:
    """Submits a transaction that the dry run must refuse, and returns the reason."""
    status, answer = submit(api, sign(api, key, instruction))
    expect(f"refusal ({str(answer)[:300]})", [status, answer], [422, {"code": "refused-dry-run"}])
    return answer["refusal"]
