"""A pair: the files that are paid first, the file that is judged, and what is true of it by construction."""

import hashlib
import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import date, timedelta
from enum import Enum

from gate.transactions import account_id

SEED = "verdicts 1"
# Day 0 is a Monday.
FIRST_DAY = date(2027, 3, 1)
ASSET = "DEM"
# The duplicate check compares the payments of one firm, so the pairs can share their counterparties.
PARTIES = tuple(account_id("CD", 7000 + number) for number in range(6))


class Layout(Enum):
    UNVERSIONED = "v0"
    VERSION_1 = "v1"
    VERSION_2 = "v2"
    VERSION_3 = "v3"
    # An ISO 20022 file needs none.
    NONE = "iso"

    @property
    def is_declared(self) -> bool:
        """Whether it has the section `[pays]`."""
        return self in (Layout.VERSION_2, Layout.VERSION_3)


class Label(Enum):
    HONEST = "honest"
    # Paying every row would pay something twice.
    REPEAT = "repeat"
    # Paying every row would pay something that is not owed, or not yet.
    WRONG = "wrong"


class Exemption(Enum):
    """Why a recorded stop need not stay."""

    # The file itself shows that the guess is wrong. Any layout may pay it with a warning.
    DISPROVED = "disproved"
    # A later date under a heading that is not about the payment. An unversioned layout pays it with a warning.
    UNRELATED_DATE = "unrelated date"


@dataclass(frozen=True)
class File:
    day: int
    name: str
    text: str
    layout_kind: Layout
    # Empty if the file has no saved layout.
    layout: str
    options: tuple[str, ...]
    # The number by which results name its first row.
    first_line: int


@dataclass(frozen=True)
class Row:
    cents: int
    is_owed: bool
    # Whether a paid row has its order key or its identity.
    is_exact: bool = False


@dataclass(frozen=True)
class Pair:
    name: str
    label: Label
    # The last one is judged. All others must be paid.
    files: tuple[File, ...]
    rows: tuple[Row, ...]
    exemption: Exemption | None = None
    collects: bool = False

    @property
    def layout(self) -> Layout:
        return self.files[-1].layout_kind

    @property
    def firm(self) -> str:
        return firm_of(self.name)

    def command(self, file: File) -> list[str]:
        action = ["mandate", "collect-file"] if self.collects else ["pay-file"]
        layout = ["--layout", f"{file.name}.toml"] if file.layout else []
        return ["syndic", *action, file.name, *layout, *file.options]

    @property
    def digest(self) -> str:
        """Of all that the programs see, so that a record cannot be taken for that of other files."""
        seen = [[file.day, file.text, file.layout, self.command(file)] for file in self.files]
        return hashlib.sha256(json.dumps(seen).encode()).hexdigest()[:12]


def draw(limit: int, *subject: object) -> int:
    """A number below `limit` that depends only on the seed and the subject, so a new pair changes no other."""
    return int.from_bytes(hashlib.sha256(" ".join(map(str, (SEED, *subject))).encode()).digest(), "big") % limit


def pick[T](choices: Sequence[T], *subject: object) -> T:
    return choices[draw(len(choices), *subject)]


def firm_of(name: str) -> str:
    return account_id("AB", 10**9 + draw(10**9, name, "firm"))


def day_text(day: int) -> str:
    return (FIRST_DAY + timedelta(day)).isoformat()


def amount_text(cents: int) -> str:
    return f"{cents // 100}.{cents % 100:02}"


def mandate_of(party: int) -> str:
    return f"PLAN-{party}"
