"""The vocabulary in which the table describes a job."""

import re
from collections.abc import Sequence
from datetime import date, timedelta

from gate.expect import Json
from gate.jobs.placeholders import WORKING_HOUR
from gate.transactions import account_id

START_TIME = f"{WORKING_HOUR:02}:00"


class Job:
    """A firm at AB with 1000.00 DEM, and three customers of CD with 100.00 DEM each. Day 0 is a Monday."""

    def __init__(self, name: str, number: int, monday: date) -> None:
        self.name, self.number, self.monday, self.today = name, number, monday, 0
        self.accounts: list[Json] = []
        self.steps: list[Json] = []
        self.firm = self.account("firm", "AB", 1000)
        self.anna, self.ben, self.cleo = (self.account(name, "CD", 100) for name in ("anna", "ben", "cleo"))

    def account(self, name: str, institution: str, funds: int, keys: Sequence[str] = ()) -> str:
        """Adds an account with so many DEM. It has the key `name`, or else needs all of `keys`."""
        account = account_id(institution, 10_000 + 100 * self.number + len(self.accounts))
        self.accounts.append({"name": name, "account": account, "keys": list(keys or [name]), "funds": funds * 100})
        return account

    def day(self, number: int) -> str:
        return (self.monday + timedelta(number)).isoformat()

    def write(self, name: str, *lines: str) -> None:
        self.steps.append({"write": name, "lines": list(lines)})

    def save_layout(self, file: str, flags: str | None = None, settings: Sequence[str] = ()) -> None:
        """Has the release infer `layout.toml` from a file, and puts `settings` before its text."""
        flags = f"--payer {self.firm} --asset DEM" if flags is None else flags
        command = f"syndic file inspect {file} {flags} --save-layout layout.toml"
        self.steps.append({"write": "layout.toml", "saved_by": command, "settings": list(settings)})

    def run(self, command: str, status: int = 0, **save: str) -> None:
        """Runs `syndic` with `--json`. `@name` is a key, and `$name` a field that an earlier command has saved."""
        command = re.sub(r"@(\w+)", r"--key \1.key", command)
        self._add({"command": f"syndic {command} --json", **({"save": save} if save else {}), "status": status})

    def pay_file(self, file: str, run: str, flags: str = "@firm", status: int = 0, **save: str) -> None:
        self.run(f"pay-file {file} --layout layout.toml --run {run} {flags}", status, **save)

    def pay(self, amount: str, payee: str, flags: str = "", status: int = 0, **save: str) -> None:
        """A transfer from the firm."""
        self.run(f"transfer {amount} DEM --from {self.firm} --to {payee} @firm {flags}".strip(), status, **save)

    def answer(self, questions: str, *answers: str) -> None:
        self.steps.append({"write": "answers.csv", "questions": questions, "answers": list(answers)})

    def wait_until(self, day: int) -> None:
        self.today = day
        self._add({"clock": f"{self.day(day)}T{START_TIME}"})

    def next_monday(self) -> date:
        return self.monday + timedelta(self.today + -self.today % 7)

    def as_json(self) -> Json:
        start = f"{self.day(0)}T{START_TIME}"
        return {"job": self.name, "start": start, "accounts": self.accounts, "steps": self.steps}

    def _add(self, step: Json) -> None:
        """A step that has results gets a name, by which a difference or a correction refers to it."""
        self.steps.append({"step": f"{self.name}/{1 + sum('step' in each for each in self.steps)}", **step})
