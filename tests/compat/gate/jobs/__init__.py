"""The `jobs` check: back-office jobs give the results, and move the money, that they did in a release."""

import json
from collections.abc import Sequence

from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.expect import Json, expect_no_faults
from gate.jobs import compare, player, recording, table
from gate.release import Context, Release

FILE = "jobs.json"
# The fields of a step that playing it produces. All others are its inputs.
RESULTS = ("status", "output", "files", "moved", "payments")


def record(binaries: Binaries, base_port: int = RECORDED_BASE_PORT) -> dict[str, Json]:
    """The table is recorded only if the release gives each of its statuses, and the same results in a second run."""
    planned = table.jobs()
    jobs = player.play(binaries, base_port, planned, "first")
    expect_no_faults(faults(jobs, planned))
    expect_no_faults(faults(player.play(binaries, base_port, jobs, "second"), jobs))
    return {FILE: recording.text(jobs).encode()}


def check(context: Context, releases: Sequence[Release]) -> str:
    """A job that has the same inputs in several releases is played once, and compared with the results of each."""
    played: dict[str, Json] = {}
    found: list[str] = []
    summaries: list[str] = []
    for release in releases:
        jobs = release.load_answers(FILE)
        if new := [job for job in jobs if inputs(job) not in played]:
            results = player.play(context.binaries, context.base_port, new, release.version)
            played.update(zip(map(inputs, new), results, strict=True))
        found += [f"{release.version}: {fault}" for fault in faults([played[inputs(job)] for job in jobs], jobs)]
        commands = sum("command" in step for job in jobs for step in job["steps"])
        summaries.append(f"{len(jobs)} jobs with {commands} commands")
    expect_no_faults(found)
    return "; ".join(summaries)


def inputs(job: Json) -> str:
    steps = [{name: value for name, value in step.items() if name not in RESULTS} for step in job["steps"]]
    return json.dumps({**job, "steps": steps}, sort_keys=True)


def faults(played: Sequence[Json], recorded: Sequence[Json]) -> list[str]:
    """One entry for each job that differs, so that no job is cut from a long list."""
    found = ((wanted["job"], compare.differences(job, wanted)) for job, wanted in zip(played, recorded, strict=True))
    return ["\n    ".join([f"changed: job {name}", *lines]) for name, lines in found if lines]
