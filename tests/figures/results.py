"""The raw results: a directory with one JSON file for each part that succeeded, and one that describes the run.

Reading is strict. A figure that is missing or not a finite number is an error that names its place.
"""

import json
import math
from dataclasses import dataclass
from pathlib import Path

from . import plan

RUN = "run"


class FiguresError(Exception):
    """A measurement failed or is missing, or the page has no place for it."""


@dataclass(frozen=True)
class Value:
    """A piece of a result, and where it is."""

    content: object
    place: str

    def at(self, *keys: str) -> Value:
        value = self
        for key in keys:
            if not isinstance(value.content, dict) or key not in value.content:
                raise FiguresError(f"{value.place} has no {key!r}")
            value = Value(value.content[key], f"{value.place}: {key}")
        return value

    def number(self, *keys: str, may_be_zero: bool = False) -> float:
        """The benchmarks report 0 for the quantile of no samples, so 0 is an error by default."""
        value = self.at(*keys)
        number = value.content
        if not isinstance(number, int | float) or not 0 <= number < math.inf or (number == 0 and not may_be_zero):
            raise FiguresError(f"{value.place} is {number!r}, which is not a measurement")
        return number

    def text(self, *keys: str) -> str:
        value = self.at(*keys)
        if not isinstance(value.content, str) or not value.content:
            raise FiguresError(f"{value.place} has no text")
        return value.content

    def items(self, *keys: str) -> list[Value]:
        value = self.at(*keys)
        if not isinstance(value.content, list) or not value.content:
            raise FiguresError(f"{value.place} has no list of results")
        return [Value(item, f"{value.place}[{index}]") for index, item in enumerate(value.content)]


@dataclass(frozen=True)
class Results:
    directory: Path

    def path(self, name: str) -> Path:
        return self.directory / f"{name}.json"

    def clear(self) -> None:
        """Removes the results of an earlier run, and no other file."""
        self.directory.mkdir(parents=True, exist_ok=True)
        for name in (RUN, *(part.name for part in plan.PARTS)):
            self.path(name).unlink(missing_ok=True)

    def save(self, name: str, result: dict[str, object]) -> None:
        self.path(name).write_text(json.dumps(result, indent=2) + "\n", encoding="utf-8")

    def has(self, name: str) -> bool:
        return self.path(name).exists()

    def file(self, name: str) -> Value:
        if not self.has(name):
            raise FiguresError(f"{self.path(name)} is missing: measure with scripts/figures")
        return parse(self.path(name).read_text(encoding="utf-8"), str(self.path(name)))

    @property
    def has_peer(self) -> bool:
        return self.file(RUN).at("setup", "has_peer").content is True

    def others_shares(self) -> dict[str, float]:
        """The share of the machine that other programs used, for each part in which it is known."""
        parts = (part for part in plan.parts(has_peer=self.has_peer) if not part.detaches_processes)
        return {part.name: self.file(part.name).number("others_share", may_be_zero=True) for part in parts}

    def lines(self, part: str) -> list[str]:
        return self.file(part).text("output").splitlines()

    def of(self, part: str) -> Value:
        """The output of a part that prints one JSON object."""
        return parse(self.file(part).text("output"), str(self.path(part)))

    def stages(self) -> Value:
        """The CPU time in µs, by payment, number of accounts and stage."""
        place = str(self.path("stages"))
        times: dict[str, dict[str, dict[str, object]]] = {}
        for row in (parse(line, place) for line in self.lines("stages")):
            stages = times.setdefault(row.text("payment"), {}).setdefault(str(row.number("accounts")), {})
            stages[row.text("stage")] = row.at("cpu_us").content
        return Value(times, place)

    def traffic(self) -> list[Value]:
        """The rows of `simulate --traffic`, whose columns are separated by at least two spaces."""
        place = str(self.path("traffic"))
        heading, *rows = ([cell.strip() for cell in line.split("  ") if cell.strip()] for line in self.lines("traffic"))
        return Value([numbers(heading, row, place) for row in rows], place).items()

    def ages(self) -> dict[int, Value]:
        """The Markdown table of `age`: for each day, the figures by the names of their rows."""
        place = str(self.path("age"))
        table = [[cell.strip() for cell in line.split("|")[1:-1]] for line in self.lines("age")]
        try:
            [_, _, *names], *columns, _ratios = zip(*table, strict=True)
            days = {int(heading.removeprefix("Day ")): cells for heading, _, *cells in columns}
        except ValueError as error:
            raise FiguresError(f"{place} has no table of ages: {error}") from error
        return {day: Value(numbers(names, cells, place), f"{place}: day {day}") for day, cells in days.items()}


def parse(text: str, place: str) -> Value:
    try:
        return Value(json.loads(text), place)
    except ValueError as error:
        raise FiguresError(f"{place} has invalid JSON: {error}") from error


def numbers(names: list[str], cells: list[str], place: str) -> dict[str, float]:
    try:
        return dict(zip(names, map(float, cells), strict=True))
    except ValueError as error:
        raise FiguresError(f"{place} has an invalid table: {error}") from error
