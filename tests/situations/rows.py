"""The rows of table.json, and what a client is asked to do for each."""

import json
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any, Protocol

from demokit.steps import StepError
from network import Json

SDKS = ("python", "typescript", "go", "java", "rust")
CLIENTS = ("cli", "http", *SDKS)
#: web/e2e runs its rows.
PAGES = "pages"
#: What a row takes from the row that it repeats.
INHERITED = ("action", "ledger", "signer", "token")


@dataclass(frozen=True)
class Row:
    """README.md describes the fields."""

    id: str
    situation: str
    clients: list[str]
    action: str
    args: Json
    outcome: str
    code: str | None
    findings: list[str]
    repeats: str | None = None
    by: str | None = None
    ledger: str = "shared"
    signer: str = "$key"
    token: str | None = None
    values: Json = field(default_factory=dict)
    same: list[str] = field(default_factory=list)
    gains: dict[str, str] = field(default_factory=dict)
    released: dict[str, Json] = field(default_factory=dict)

    def expected(self, client: str) -> Json:
        answer = {"outcome": self.outcome, "code": self.code, "findings": self.findings}
        return answer | self.values | self.released.get(client, {})


@dataclass(frozen=True)
class Call:
    """A row with one client's accounts."""

    name: str
    action: str
    args: Json
    node: str
    key_file: str
    token: str | None = None
    ca: str | None = None
    #: The ledger's time, if its clock was advanced.
    chain_time: str | None = None


class Client(Protocol):
    def perform(self, calls: Sequence[Call]) -> list[Json]:
        """The answer to each call, with at least `outcome`, `code` and `findings`."""


def load() -> list[Row]:
    rows: dict[str, Row] = {}
    for fields in json.loads(Path(__file__).with_name("table.json").read_text(encoding="utf-8")):
        inherited: Json = {"args": {"idempotency_key": fields["id"]}}
        if "repeats" in fields:
            inherited = {name: getattr(rows[fields["repeats"]], name) for name in (*INHERITED, "args")}
        row = Row(**inherited | fields | {"args": inherited["args"] | fields.get("args", {})})
        if row.id in rows or not {*row.clients, *row.released} <= {*CLIENTS, PAGES}:
            raise StepError(f"the row {row.id} has the id of another row, or an unknown client")
        rows[row.id] = row
    return list(rows.values())


def filled(value: Any, names: Mapping[str, object]) -> Any:
    """Replaces each `$name`."""
    if isinstance(value, dict):
        return {key: filled(each, names) for key, each in value.items()}
    if isinstance(value, list):
        return [filled(each, names) for each in value]
    if isinstance(value, str) and value.startswith("$"):
        return str(names[value[1:]])
    return value


def codes(findings: list[Json]) -> list[str]:
    return [finding["code"] for finding in findings]


def work_list(exceptions: list[Json]) -> Json:
    return {"outcome": "done", "exceptions": exceptions, "kinds": sorted(each["kind"] for each in exceptions)}


def references(bookings: list[Json]) -> Json:
    return {"outcome": "done", "end_to_end_ids": [booking.get("end_to_end_id") or None for booking in bookings]}
