"""The `digests` check: the released effect digests and wire format vectors are still in the documentation.

Rust tests compare the code with the tables in `docs/`. Those tables can be recorded again, and this check catches that.
"""

import re
from collections import Counter
from collections.abc import Iterable, Sequence
from typing import TypedDict

from gate.expect import expect_no_faults
from gate.release import PROJECT, Context

# A table row with a name in the first cell and nothing but hexadecimal bytes in the last.
ROW = re.compile(r"^\| *([^|\n]+?) *\|(?:.*\|)? *`((?:[0-9a-f]{2}){8,})` *\| *$", re.MULTILINE)


class Row(TypedDict):
    """One entry of `digests.json`."""

    name: str
    value: str


def check(context: Context) -> str:
    released = context.release.load("digests.json")
    pages = (page.read_text(encoding="utf-8") for page in sorted((PROJECT / "docs").rglob("*.md")))
    expect_no_faults(faults(released, rows(pages)))
    return f"{len(released)} effect digests and vectors"


def rows(pages: Iterable[str]) -> list[Row]:
    return [{"name": name, "value": value} for page in pages for name, value in ROW.findall(page)]


def faults(old: Sequence[Row], new: Sequence[Row]) -> list[str]:
    """Rows are matched by value, so a row may be renamed or move to another page."""
    missing = Counter(row["value"] for row in old) - Counter(row["value"] for row in new)
    return [
        f"changed or removed in docs/: {row['name']}, released as {row['value'][:64]}"
        for row in old
        if row["value"] in missing
    ]
