"""An SDK, through its conformance runner."""

import itertools
from collections.abc import Sequence
from pathlib import Path

from network import PATIENCE_SECONDS, Json
from rows import Call
from runner import Runner

#: The runners keep their files by name, and several clients' rows use the Rust runner at once.
RUNS = itertools.count(1)


def step_of(call: Call) -> Json:
    client = {"nodes": [call.node]} | ({"token": call.token, "ca": call.ca} if call.token else {})
    step = {"name": call.name, "op": "task", "client": client, "task": call.action}
    # No SDK has a task that closes an account, but each can have the closure reviewed.
    if call.action == "close":
        return step | {
            "task": "review",
            "args": {"close": call.args["account"], "overrides": call.args.get("overrides", [])},
        }
    if call.action in ("review", "locate_payees"):
        return step | {"args": call.args}
    return step | {"args": call.args | {"timeout": PATIENCE_SECONDS * 1000}, "key_files": [call.key_file]}


def answer_of(observed: Json) -> Json:
    if "error" in observed:
        return observed | {"outcome": "error"}
    if observed.get("stops"):
        return observed | {"outcome": "refused", "code": next(iter(observed["findings"]), None)}
    if "lines" in observed:
        code = next((line["code"] for line in observed["lines"] if line.get("code")), None)
        findings = [finding for line in observed["lines"] for finding in line.get("findings") or []]
        return observed | {"code": code, "findings": findings}
    return {"outcome": "done"} | observed


class Sdk:
    def __init__(self, language: str, binaries: Path) -> None:
        self.language = language
        self.binaries = binaries

    def _runner(self) -> Runner:
        return Runner(self.language, self.binaries, Path.cwd())

    def build(self) -> None:
        """Cargo builds the Rust runner with the programs."""
        if self.language != "rust":
            self._runner().run("--build", "build")

    def perform(self, calls: Sequence[Call]) -> list[Json]:
        observed = self._runner().observe([step_of(call) for call in calls], f"rows-{next(RUNS)}")
        return [answer_of(observed.get(call.name, {"error": "the runner skipped it"})) for call in calls]
