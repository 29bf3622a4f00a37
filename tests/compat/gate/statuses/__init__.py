"""The `statuses` check: commands exit with the status that they had in a release."""

import shlex
from collections.abc import Sequence
from dataclasses import replace

from gate import archive, dev
from gate.api import Api
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.expect import Json, expect_no_faults
from gate.network import API_PORT_OFFSET
from gate.release import Context, Release
from gate.statuses.table import STEPS

FILE = "exit-statuses.json"


def record(binaries: Binaries) -> dict[str, Json]:
    """The table is recorded only if the release gives each of its statuses."""
    play(binaries, RECORDED_BASE_PORT, STEPS)
    return {FILE: STEPS}


def check(context: Context, releases: Sequence[Release]) -> str:
    """A table that a later one contains, in order and with the same statuses, is played as a part of that one."""
    tables = [release.load_answers(FILE) for release in releases]
    for index, (release, steps) in enumerate(zip(releases, tables, strict=True)):
        if not any(contains(later, steps) for later in tables[index + 1 :]):
            workdir = context.binaries.workdir / release.version
            workdir.mkdir()
            play(replace(context.binaries, workdir=workdir), context.base_port, steps)
    return "; ".join(map(summary, tables))


def contains(table: Sequence[Json], steps: Sequence[Json]) -> bool:
    remaining = iter(table)
    return all(step in remaining for step in steps)


def summary(steps: Sequence[Json]) -> str:
    statuses = [step["status"] for step in steps if "command" in step]
    return f"{len(statuses)} commands with the exit statuses {sorted(set(statuses))}"


def play(binaries: Binaries, base_port: int, steps: Sequence[Json]) -> None:
    with dev.running(binaries, base_port, "dev"):
        found = faults(binaries, base_port, steps)
    expect_no_faults(found)


def faults(binaries: Binaries, base_port: int, steps: Sequence[Json]) -> list[str]:
    """A step writes a `file`, posts to a `control` route, or runs a `command` and may `save` its output."""
    found: list[str] = []
    for step in steps:
        if "file" in step:
            (binaries.workdir / step["file"]).write_text(archive.with_ports(step["text"], base_port), encoding="utf-8")
        elif "control" in step:
            Api(base_port + API_PORT_OFFSET).post(step["control"], step["body"])
        else:
            done = binaries.attempt(shlex.split(archive.with_ports(step["command"], base_port)))
            if "save" in step:
                (binaries.workdir / step["save"]).write_text(done.stdout, encoding="utf-8")
            if done.returncode != step["status"]:
                said = (done.stderr or done.stdout).strip()[-300:]
                found.append(f"changed: {step['command']} exits with {done.returncode}, not {step['status']}: {said}")
    return found
