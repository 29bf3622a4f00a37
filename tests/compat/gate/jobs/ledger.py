"""Opens a job's accounts, and reads what a command did to the ledger. It uses the HTTP API, and never the CLI."""

import hashlib
import shutil
from collections.abc import Mapping
from dataclasses import dataclass
from pathlib import Path

from gate import transactions
from gate.api import Api
from gate.expect import Json, require
from gate.transactions import Key

ASSETS, ISSUER, OPERATORS = ("DEM", "PTS"), "AB", ("AB", "CD")
PAGE_MAX = 1000
PAYMENT_FIELDS = ("kind", "originator", "beneficiary", "amount", "asset")
REFERENCE_FIELDS = ("run", "order", "end_to_end_id", "remittance", "mandate", "reason_code")


def write_keys(job: Json, operator_keys: Path, directory: Path) -> dict[str, str]:
    """Writes `NAME.key` for each of the job's keys and each operator, and returns the public keys by name."""
    for code in OPERATORS:
        shutil.copy(operator_keys / f"{code}.key", directory)
    names = {name for account in job["accounts"] for name in account["keys"]}
    for name in names - set(OPERATORS):
        secret = hashlib.sha256(f"{job['job']}/{name}".encode()).digest()
        public, path = transactions.public_key(Key.from_private_bytes(secret)), directory / f"{name}.key"
        path.touch(0o600)
        path.write_text(f"syndic key 1\npublic: {public}\nprotection: none\nsecret: {secret.hex()}\n", encoding="utf-8")
    return {path.stem: transactions.public_key(transactions.read_key(path)) for path in directory.glob("*.key")}


def open_accounts(api: Api, job: Json, public_keys: Mapping[str, str], directory: Path) -> None:
    """An account needs all of its keys to sign. The issuer comes last, because it mints to the others' accounts."""
    for code in sorted(OPERATORS, key=lambda code: code == ISSUER):
        instructions = [_opening(each, public_keys) for each in job["accounts"] if each["account"].startswith(code)]
        if code == ISSUER:
            funded = (each for each in job["accounts"] if each["funds"])
            instructions += [transactions.mint(ASSETS[0], each["account"], each["funds"]) for each in funded]
        transactions.apply(api, transactions.read_key(directory / f"{code}.key"), *instructions)


def _opening(account: Json, public_keys: Mapping[str, str]) -> Json:
    keys = [{"key": key, "weight": 1} for key in sorted(public_keys[name] for name in account["keys"])]
    fields = {"account": account["account"], "label": account["name"].title()}
    return {"kind": "account-open", **fields, "keys": keys, "threshold": len(keys)}


@dataclass(frozen=True)
class Snapshot:
    # Minor units by names such as `AB11-1001 DEM` and `AB11-1001 DEM reserved`. A balance includes its reserved part.
    amounts: Mapping[str, int]
    # Descriptions by payment id.
    payments: Mapping[str, str]

    def changes_since(self, earlier: Snapshot) -> dict[str, Json]:
        """Payments are sorted, because the orders of a file are sent concurrently."""
        names = sorted({*self.amounts, *earlier.amounts})
        changes = {name: self.amounts.get(name, 0) - earlier.amounts.get(name, 0) for name in names}
        return {
            "moved": {name: change for name, change in changes.items() if change},
            "payments": sorted(text for payment, text in self.payments.items() if payment not in earlier.payments),
        }


def snapshot(api: Api, job: Json, since: int) -> Snapshot:
    """All balances and payments, and the reserved amounts of the job's accounts: it has no keys for the others."""
    amounts: dict[str, int] = {}
    for asset in ASSETS:
        page = api.get(f"/v1/assets/{asset}/holders", limit=PAGE_MAX)
        require(int(page["count"]) <= PAGE_MAX, f"{asset} has more holders than one page")
        amounts |= {f"{holder['account']} {asset}": int(holder["balance"]) for holder in page["holders"]}
    for account in (each["account"] for each in job["accounts"]):
        amounts |= {f"{account} {each['asset']} reserved": int(each["held"]) for each in api.balances(account)}
    page = api.get("/v1/payments", **{"from": since, "limit": PAGE_MAX})
    require(len(page["payments"]) < PAGE_MAX, "the job made more payments than one page has")
    return Snapshot(amounts, {payment["id"]: _description(payment) for payment in page["payments"]})


def _description(payment: Json) -> str:
    references = (f"{name}={payment[name]}" for name in REFERENCE_FIELDS if payment.get(name))
    return " | ".join([" ".join(payment.get(name) or "-" for name in PAYMENT_FIELDS), *references])
