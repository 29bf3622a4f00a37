"""Runs jobs on a new `syndic-node dev`, and returns them with their results."""

import json
import shlex
from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from string import Template

from gate import dev
from gate.api import Api
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.clock import HOUR_MILLISECONDS, Clock
from gate.expect import Json
from gate.jobs import files, ledger
from gate.jobs.placeholders import Placeholders
from gate.network import API_PORT_OFFSET


class StoppedError(Exception):
    """A step lacks something that an earlier one should have produced."""


def play(binaries: Binaries, base_port: int, jobs: Sequence[Json], folder: str) -> list[Json]:
    """The binaries' clock starts just before the first job, so today's date has no effect."""
    workdir = binaries.workdir / folder
    workdir.mkdir()
    clock = Clock(workdir)
    clock.set(milliseconds(jobs[0]["start"]) - HOUR_MILLISECONDS)
    variables = {**clock.variables, "TZ": "UTC", "SYNDIC_NODE": Api(base_port + API_PORT_OFFSET).url}
    binaries = replace(binaries, workdir=workdir).with_variables(variables)
    with dev.running(binaries, base_port, "dev") as api:
        return [Player(binaries, api, job).play() for job in jobs]


def milliseconds(time: str) -> int:
    return int(datetime.fromisoformat(f"{time}+00:00").timestamp()) * 1000


class Player:
    """One job, with a directory, accounts and keys of its own."""

    def __init__(self, binaries: Binaries, api: Api, job: Json) -> None:
        self.api, self.job, self.directory = api, job, binaries.workdir / job["job"]
        self.directory.mkdir()
        self.binaries = replace(binaries, workdir=self.directory)
        self.saved: dict[str, str] = {}
        self.advance(job["start"])
        public_keys = ledger.write_keys(job, binaries.workdir / "dev" / "keys", self.directory)
        self.placeholders = Placeholders(self.directory, public_keys)
        # A link has the address of the node that answers.
        self.placeholders.known[api.url] = Api(RECORDED_BASE_PORT + API_PORT_OFFSET).url
        self.since = int(api.get("/dev/clock")["now"])
        ledger.open_accounts(api, job, public_keys, self.directory)
        self.snapshot = ledger.snapshot(api, job, self.since)

    def play(self) -> Json:
        steps: list[Json] = []
        try:
            for step in self.job["steps"]:
                steps.append(self.step(step))
        except StoppedError as error:
            return {**self.job, "steps": steps, "stopped": str(error)}
        return {**self.job, "steps": steps}

    def step(self, step: Json) -> Json:
        if "command" in step:
            return self.command(step)
        if "clock" in step:
            self.advance(step["clock"])
            return {"step": step["step"], "clock": step["clock"], **self.changes()}
        if "answers" in step:
            self.answer(step)
            return step
        if "saved_by" in step:
            step = self.saved_layout(step)
        files.write(self.directory / step["write"], step["lines"])
        return step

    def advance(self, time: str) -> None:
        clock = self.api.get("/dev/clock")
        if (gap := milliseconds(time) - int(clock["now"])) > 0:
            clock = self.api.post("/dev/clock/advance", {"milliseconds": gap})
        self.binaries = self.binaries.with_variables({"SYNDIC_CHAIN_TIME": clock["chain_time"]})

    def changes(self) -> dict[str, Json]:
        earlier, self.snapshot = self.snapshot, ledger.snapshot(self.api, self.job, self.since)
        changes = self.snapshot.changes_since(earlier)
        return {**changes, "payments": [self.placeholders.text(payment) for payment in changes["payments"]]}

    def command(self, step: Json) -> Json:
        try:
            words = shlex.split(Template(step["command"]).substitute(self.saved))
        except KeyError as missing:
            raise StoppedError(f"{step['step']} needs {missing} from an earlier command") from None
        before = files.stamps(self.directory)
        done = self.binaries.attempt(words)
        written = sorted(name for name, stamp in files.stamps(self.directory).items() if stamp != before.get(name))
        try:
            output = json.loads(done.stdout)
        except ValueError:
            output = done.stdout
        for name, path in step.get("save", {}).items():
            if (value := _at(output, path)) is not None:
                self.saved[name] = str(value)
        return {
            **{name: step[name] for name in ("step", "command", "save") if name in step},
            "status": done.returncode,
            "output": self.placeholders.value(output),
            "files": {name: self.placeholders.file(name, files.read(self.directory / name)) for name in written},
            **self.changes(),
            "overwritten": [name for name in written if name in before],
            "said": " ".join(str(_at(output, "error") or done.stderr).split())[-300:],
        }

    def answer(self, step: Json) -> None:
        """Fills in the first column of a file of questions, as a person would."""
        path = self.directory / step["questions"]
        lines = files.read(path) if path.exists() else []
        if len(lines) != len(step["answers"]) + 1:
            raise StoppedError(f"{path.name} does not have {len(step['answers'])} questions")
        answered = [f"{answer}{line}" for answer, line in zip(["", *step["answers"]], lines, strict=True)]
        files.write(self.directory / step["write"], answered)

    def saved_layout(self, step: Json) -> Json:
        """The release saves the layout once. The recording has its text, as a customer would."""
        self.binaries.run(*shlex.split(step["saved_by"]))
        saved = (self.directory / step["write"]).read_text(encoding="utf-8")
        return {"write": step["write"], "lines": [*step["settings"], *saved.splitlines()]}


def _at(value: Json, path: str) -> Json:
    """The value at a path such as `payments.0.payment`, if there is one."""
    try:
        for name in path.split("."):
            value = value[int(name) if name.isdigit() else name]
    except KeyError, IndexError, TypeError:
        return None
    return value
