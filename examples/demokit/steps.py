"""Running the steps of a demonstration: progress messages, errors, waiting and concurrency."""

import json
import sys
import time
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from typing import Any, TypeVar

Json = dict[str, Any]
Item = TypeVar("Item")
Result = TypeVar("Result")

PATIENCE_SECONDS = 120


class StepError(Exception):
    """A step failed, and the demonstration cannot continue."""


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def print_json(report: Json) -> None:
    print(json.dumps(report, separators=(",", ":"), default=str))


def require(condition: bool, problem: str) -> None:
    if not condition:
        raise StepError(problem)


def wait_until(condition: Callable[[], bool], what: str, seconds: int = PATIENCE_SECONDS, pause: float = 0.2) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        require(time.monotonic() < deadline, f"timed out after {seconds} s waiting until {what}")
        time.sleep(pause)


def concurrently(action: Callable[[Item], Result], items: Iterable[Item], threads: int = 16) -> list[Result]:
    with ThreadPoolExecutor(threads) as pool:
        return list(pool.map(action, items))
