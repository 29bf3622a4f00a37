"""What a command did with the last file of a pair."""

import csv
import json
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from subprocess import CompletedProcess

from gate.expect import Json
from gate.verdicts.pair import File, amount_text

# The outcomes of the rows of a stopped file. Other rows have the outcome of the result file.
ASKED, BAD, UNPAID = "asked", "bad", "unpaid"
PAID, CALLED_PAID = "paid", ("paid before", "paid otherwise")
STOPPED_STATUS = 2
# In place of a code, if the last file was not reached.
EARLIER_FILE_UNPAID = "an earlier file was not paid"
# Every file with a past date gets this warning, so it must not pass for one about a row.
LATE = "which has passed"
# The advice to upgrade a layout.
UPGRADE = re.compile(r"version = \d+")


@dataclass(frozen=True)
class Verdict:
    status: int
    # The change of the firm's balance, without its sign, in minor units.
    moved: int
    rows: tuple[str, ...]
    code: str = ""
    # Whether `--json` has warnings, and the indexes of the rows that have one in the result file.
    warns: bool = False
    warned: tuple[int, ...] = ()
    # The advice to upgrade, such as `version = 1`, in the same two places.
    advice: str = ""
    advised: tuple[int, ...] = ()
    # Only for reports. Wording is not recorded.
    said: str = ""

    @property
    def stops(self) -> bool:
        return self.status == STOPPED_STATUS

    def places(self, *outcomes: str) -> set[int]:
        return {place for place, outcome in enumerate(self.rows) if outcome in outcomes}

    def __str__(self) -> str:
        rows = ", ".join(outcome + " (warning)" * (place in self.warned) for place, outcome in enumerate(self.rows))
        notes = [self.code, f"moved {amount_text(self.moved)}", "warns" * self.warns, self.advice]
        return f"status {self.status}, {', '.join(filter(None, notes))}: {rows}"

    def as_json(self) -> Json:
        """Empty fields are left out."""
        return {name: value for name, value in vars(self).items() if name != "said" and (value or name == "status")}

    @staticmethod
    def of_json(fields: Mapping[str, Json]) -> Verdict:
        values: dict[str, Json] = {
            name: tuple(each) if isinstance(each, list) else each for name, each in fields.items()
        }
        return Verdict(**{"moved": 0, **values})


def read(directory: Path, file: File, count: int, done: CompletedProcess[str], moved: int) -> Verdict:
    """From the command's `--json` output, and the result file or the questions that it wrote into `directory`."""
    try:
        answer = json.loads(done.stdout)
    except ValueError:
        answer = {"error": done.stdout}
    warnings = [warning for warning in answer.get("warnings", []) if LATE not in warning]
    # Only standard error names the bad rows.
    faults = [line for line in done.stderr.splitlines() if not re.match("note|warning", line)]
    error = " ".join([answer.get("error", ""), *faults]) if done.returncode else ""
    results, questions = (_rows(directory, file, kind) for kind in ("result", "questions"))
    named = {int(line) - file.first_line for line in re.findall(r"\bline (\d+)", error)}

    def outcome(place: int) -> str:
        if place in results:
            return results[place]["outcome"]
        return ASKED if place in questions else BAD if place in named and not questions else UNPAID

    details = {place: row["detail"].partition("warning:")[2] for place, row in sorted(results.items())}
    advice = UPGRADE.search(" ".join(warnings))
    return Verdict(
        done.returncode,
        moved,
        tuple(outcome(place) for place in range(count)),
        answer.get("code", ""),
        bool(warnings),
        tuple(place for place, detail in details.items() if detail),
        advice[0] if advice else "",
        tuple(place for place, detail in details.items() if UPGRADE.search(detail)),
        " ".join(" ".join([error, *warnings]).split()),
    )


def _rows(directory: Path, file: File, kind: str) -> dict[int, Mapping[str, str]]:
    """The rows of a file that the command wrote, by the index of the order."""
    lines: Sequence[str] = []
    for path in directory.glob(f"{file.name}.*.{kind}.csv"):
        lines = path.read_text(encoding="utf-8-sig").splitlines()
    return {int(row["line"]) - file.first_line: row for row in csv.DictReader(lines)}
