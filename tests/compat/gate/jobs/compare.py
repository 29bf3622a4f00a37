"""Compares a job's results with the recorded ones. JSON fields, last CSV columns, messages and files may be new."""

import json
import re
from collections.abc import Iterator, Sequence
from difflib import ndiff

from gate.expect import Json
from gate.jobs import files
from gate.jobs.placeholders import MESSAGE

HASH_NUMBER = re.compile(r"(?<=hash )(\d+)(?=>)")
CHARACTERS_SHOWN = 200


def differences(played: Json, recorded: Json) -> list[str]:
    comparison = _Comparison()
    # A job that has stopped lacks its last steps.
    steps = zip(played["steps"], recorded["steps"], strict=False)
    found = [f"{wanted['step']}: {fault}" for step, wanted in steps for fault in comparison.step(step, wanted)]
    return [*found, f"stopped: {played['stopped']}"] if "stopped" in played else found


def _shown(value: Json) -> str:
    return json.dumps(value, ensure_ascii=False)[:CHARACTERS_SHOWN]


class _Comparison:
    def __init__(self) -> None:
        # A new field with a hash shifts the numbers of later hashes, so they need only correspond one to one.
        self.found_numbers: dict[str, str] = {}
        self.recorded_numbers: dict[str, str] = {}

    def step(self, found: Json, wanted: Json) -> Iterator[str]:
        if "status" in wanted and found["status"] != wanted["status"]:
            yield f"{wanted['command']} exits with {found['status']}, not {wanted['status']}: {found.get('said', '')}"
        if "moved" in wanted:
            for name in sorted({*found["moved"], *wanted["moved"]}):
                amount, recorded = found["moved"].get(name, 0), wanted["moved"].get(name, 0)
                if amount != recorded:
                    yield f"{name} changes by {amount} minor units, not {recorded}"
            yield from self.lines("payments", found["payments"], wanted["payments"])
        if "output" in wanted:
            yield from self.value("output", found["output"], wanted["output"])
            yield from (f"{name} is overwritten" for name in found["overwritten"] if name not in wanted["files"])
            for name, content in wanted["files"].items():
                yield from self.file(name, found["files"].get(name), content)

    def file(self, name: str, found: Json, wanted: Json) -> Iterator[str]:
        if found is None:
            yield f"{name} is not written"
        elif name.endswith(".json"):
            yield from self.value(name, found, wanted)
        elif name.endswith(".csv") and len(found) == len(wanted):
            yield from self.table(name, found, wanted)
        else:
            yield from self.lines(name, found, wanted)

    def value(self, path: str, found: Json, wanted: Json) -> Iterator[str]:
        if isinstance(found, dict) and isinstance(wanted, dict):
            for name, item in wanted.items():
                if name in found:
                    yield from self.value(f"{path}.{name}", found[name], item)
                else:
                    yield f"{path}.{name} is missing"
        elif isinstance(found, list) and isinstance(wanted, list) and len(found) == len(wanted):
            for index, item in enumerate(wanted):
                yield from self.value(f"{path}[{index}]", found[index], item)
        elif not self.agrees(found, wanted):
            yield f"{path} is {_shown(found)}, not {_shown(wanted)}"

    def table(self, name: str, found: Sequence[str], wanted: Sequence[str]) -> Iterator[str]:
        headings, width = files.cells(wanted[0]), len(files.cells(found[0]))
        if files.cells(found[0])[: len(headings)] != headings or found[0].endswith("\r") != wanted[0].endswith("\r"):
            yield f"{name} has the header {_shown(found[0])}, not {_shown(wanted[0])}"
            return
        for number, (line, recorded) in enumerate(zip(found[1:], wanted[1:], strict=True), 2):
            cells = files.cells(line)
            if len(cells) != width:
                yield f"{name} line {number} has {len(cells)} cells under {width} headings"
            for heading, cell, recorded_cell in zip(headings, cells, files.cells(recorded), strict=False):
                yield from self.value(f"{name} line {number}, {heading}", cell, recorded_cell)

    def lines(self, name: str, found: Sequence[str], wanted: Sequence[str]) -> Iterator[str]:
        if len(found) == len(wanted):
            for number, (line, recorded) in enumerate(zip(found, wanted, strict=True), 1):
                yield from self.value(f"{name} line {number}", line, recorded)
            return
        old, new = ([HASH_NUMBER.sub("N", line) for line in each] for each in (wanted, found))
        for line in ndiff(old, new):
            if line[0] in "+-":
                yield f"{name} {'gains' if line[0] == '+' else 'lacks'} the line {_shown(line[2:])}"

    def agrees(self, found: Json, wanted: Json) -> bool:
        if (found, wanted) in ((MESSAGE, ""), ([MESSAGE], [])):
            return True
        if not (isinstance(found, str) and isinstance(wanted, str)):
            return bool(found == wanted) and type(found) is type(wanted)
        parts, recorded_parts = HASH_NUMBER.split(found), HASH_NUMBER.split(wanted)
        return parts[::2] == recorded_parts[::2] and all(
            self.found_numbers.setdefault(recorded, number) == number
            and self.recorded_numbers.setdefault(number, recorded) == recorded
            for number, recorded in zip(parts[1::2], recorded_parts[1::2], strict=True)
        )
