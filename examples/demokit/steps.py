"""Running the steps of a demonstration: progress messages, errors, waiting and concurrency."""

import json
import sys
import time
from collections.abc import Callable, Iterable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any

Json = dict[str, Any]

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


def polling(what: str, seconds: float = PATIENCE_SECONDS, pause: float = 0.2) -> Iterator[None]:
    """Paces a loop that ends with `break` or `return`, and fails if that takes too long."""
    deadline = time.monotonic() + seconds
    while True:
        yield
        if time.monotonic() >= deadline:
            raise StepError(f"timed out after {seconds} s waiting for: {what}")
        time.sleep(pause)


def wait_until[Result](
    find: Callable[[], Result | None], what: str, seconds: float = PATIENCE_SECONDS, pause: float = 0.2
) -> Result:
    """Returns the first result of `find` that is true."""
    attempts = polling(what, seconds, pause)
    while True:
        next(attempts)
        if found := find():
            return found


def concurrently[Item, Result](
    action: Callable[[Item], Result], items: Iterable[Item], threads: int = 16
) -> list[Result]:
    with ThreadPoolExecutor(threads) as pool:
        return list(pool.map(action, items))
