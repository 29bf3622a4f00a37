"""Runs the parts. All results in a directory are of the same programs on the same machine."""

import hashlib
import os
import subprocess
import sys
import time
from datetime import UTC, datetime
from pathlib import Path

from . import machine, plan
from .results import RUN, FiguresError, Results

# The programs that `bench` starts.
PRODUCT = ("syndic", "syndic-node", "syndic-gateway")


def measure(checkout: Path, programs: Path, peer: Path | None, results: Results, *, resume: bool) -> None:
    setup = {**machine.describe(), "programs_sha256": digest_of(programs), "has_peer": peer is not None}
    if not resume:
        results.clear()
        date = datetime.now(UTC).date().isoformat()
        results.save(RUN, {"setup": setup, "version": version_of(programs), "date": date})
    elif results.file(RUN).at("setup").content != setup:
        raise FiguresError(f"{results.directory} has results of another build, machine or peer: omit --resume")

    parts = [part for part in plan.parts(has_peer=peer is not None) if not results.has(part.name)]
    began, failed = time.monotonic(), []
    for number, part in enumerate(parts, 1):
        minutes, seconds = divmod(round(time.monotonic() - began), 60)
        print(f"[{minutes:2}:{seconds:02}] part {number} of {len(parts)}: {part.name}", file=sys.stderr)
        program = peer if peer and part.program == plan.PEER else programs / part.program
        try:
            results.save(part.name, run(part, program, checkout, programs))
        except subprocess.CalledProcessError as error:
            print(f"{error.stdout}error: {part.name} failed with status {error.returncode}", file=sys.stderr)
            failed.append(part.name)
    if failed:
        raise FiguresError(f"no result of {', '.join(failed)}, so nothing was written: --resume repeats only that")


def run(part: plan.Part, program: Path, checkout: Path, programs: Path) -> dict[str, object]:
    """Runs a part, whose progress goes to standard error, and returns its raw result."""
    environment = {**os.environ, "SYNDIC_BIN": str(programs), **part.environment}
    # A disk that is still writing for the build or the previous part delays the votes' own writes.
    os.sync()
    began, others_before = time.monotonic(), machine.others_cpu_seconds()
    output = subprocess.check_output([program, *part.arguments], cwd=checkout, env=environment, text=True)
    seconds, others = time.monotonic() - began, machine.others_cpu_seconds() - others_before
    # The kernel counts in ticks, which are too coarse for a part that ends at once.
    others_share = max(0.0, others) / max(seconds, 1.0) / machine.cores()
    return {
        "command": [part.program, *part.arguments],
        "environment": part.environment,
        "seconds": round(seconds, 1),
        "others_share": None if part.detaches_processes else round(others_share, 3),
        "output": output,
    }


def digest_of(programs: Path) -> str:
    """Identifies the build, and finds a missing program before anything is measured."""
    digest = hashlib.sha256()
    for name in sorted({*PRODUCT, *(part.program for part in plan.parts(has_peer=False))}):
        if not (programs / name).is_file():
            raise FiguresError(f"{programs} has no {name}: build it, or unset SYNDIC_BIN")
        with (programs / name).open("rb") as file:
            digest.update(hashlib.file_digest(file, "sha256").digest())
    return digest.hexdigest()


def version_of(programs: Path) -> str:
    said = subprocess.run([programs / "syndic-node", "--version"], stdout=subprocess.PIPE, text=True, check=False)
    match said.stdout.split():
        case ["syndic-node", version, *_]:
            return version
        case _:
            raise FiguresError(f"{programs}/syndic-node --version printed no version")
