"""Assertions and polling. Every failed check raises `GateError`."""

import json
import time
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from typing import Any

type Json = Any

# The limit for every wait. It only ends a run that hangs: the gate asserts nothing about latency.
DEADLINE_SECONDS = 300
FAULTS_SHOWN_MAX = 100
PAUSE_SECONDS_MIN, PAUSE_SECONDS_MAX = 0.03, 0.25
THREADS = 4


class GateError(Exception):
    """A check failed."""


class FatalError(GateError):
    """A check failed in a way that waiting cannot cure, so `eventually` does not retry it."""


def difference(found: Json, wanted: Json, path: str = "") -> str | None:
    """The first place where `found` lacks or changes something of `wanted`. Added fields are not differences."""
    if isinstance(wanted, dict) and isinstance(found, dict):
        parts = (
            difference(found[name], value, f"{path}.{name}") if name in found else f"{path}.{name} is missing"
            for name, value in wanted.items()
        )
    elif isinstance(wanted, list) and isinstance(found, list) and len(wanted) == len(found):
        parts = (difference(found[index], value, f"{path}[{index}]") for index, value in enumerate(wanted))
    elif found == wanted and type(found) is type(wanted):
        return None
    else:
        return f"{path or 'the value'} is {json.dumps(found)[:300]}, expected {json.dumps(wanted)[:300]}"
    return next(filter(None, parts), None)


def expect(subject: str, found: Json, wanted: Json) -> None:
    """Fails unless `found` contains everything in `wanted`."""
    if fault := difference(found, wanted):
        raise GateError(f"{subject}: {fault}")


def require(condition: bool, fault: str) -> None:
    if not condition:
        raise GateError(fault)


def expect_no_faults(faults: Sequence[str]) -> None:
    listed = "".join(f"\n  {fault}" for fault in faults[:FAULTS_SHOWN_MAX])
    require(not faults, f"incompatible changes: {len(faults)}{listed}")


def eventually[T](attempt: Callable[[], T], seconds: float = DEADLINE_SECONDS) -> T:
    """Repeats `attempt` until it raises no `GateError`, and returns its result."""
    deadline, pause = time.monotonic() + seconds, PAUSE_SECONDS_MIN
    while True:
        try:
            return attempt()
        except FatalError:
            raise
        except GateError as error:
            if time.monotonic() > deadline:
                raise FatalError(f"still failing after {seconds:.0f} s: {error}") from None
        time.sleep(pause)
        pause = min(2 * pause, PAUSE_SECONDS_MAX)


def concurrently[Item, T](work: Callable[[Item], T], items: Sequence[Item]) -> list[T]:
    """For independent work that mostly waits. Raises the error of the first item that fails."""
    with ThreadPoolExecutor(THREADS) as pool:
        return list(pool.map(work, items))
