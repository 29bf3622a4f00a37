"""The `jobs` check: back-office jobs give the results, and move the money, that they did in a release."""

from collections.abc import Sequence

from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.expect import Json, expect_no_faults
from gate.jobs import compare, player, recording, table
from gate.release import Context

FILE = "jobs.json"


def record(binaries: Binaries, base_port: int = RECORDED_BASE_PORT) -> dict[str, Json]:
    """The table is recorded only if the release gives each of its statuses, and the same results in a second run."""
    planned = table.jobs()
    jobs = player.play(binaries, base_port, planned, "first")
    expect_no_faults(faults(jobs, planned))
    expect_no_faults(faults(player.play(binaries, base_port, jobs, "second"), jobs))
    return {FILE: recording.text(jobs).encode()}


def check(context: Context) -> str:
    jobs = context.release.load_answers(FILE)
    expect_no_faults(faults(player.play(context.binaries, context.base_port, jobs, "jobs"), jobs))
    commands = sum("command" in step for job in jobs for step in job["steps"])
    return f"{len(jobs)} jobs with {commands} commands"


def faults(played: Sequence[Json], recorded: Sequence[Json]) -> list[str]:
    """One entry for each job that differs, so that no job is cut from a long list."""
    found = ((wanted["job"], compare.differences(job, wanted)) for job, wanted in zip(played, recorded, strict=True))
    return ["\n    ".join([f"changed: job {name}", *lines]) for name, lines in found if lines]
