"""The time limit of a task, which every read inside it observes."""

import math
import time
from collections.abc import Iterator
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

#: How much longer than it was asked to wait a node may take to respond, in seconds.
GRACE = 2.0


@dataclass
class _Limit:
    seconds: float
    #: `None` if each step has the whole time.
    started: float | None


_limit: ContextVar[_Limit | None] = ContextVar("syndic_limit", default=None)


@contextmanager
def within(seconds: float, *, each_step: bool) -> Iterator[None]:
    token = _limit.set(_Limit(seconds, None if each_step else time.monotonic()))
    try:
        yield
    finally:
        _limit.reset(token)


@contextmanager
def stopped() -> Iterator[None]:
    """For time that does not count: a signer may wait for a person."""
    started = time.monotonic()
    yield
    if (limit := _limit.get()) and limit.started is not None:
        limit.seconds += time.monotonic() - started


def left(grace: float = 0) -> float:
    """The seconds that the next step may take; infinite outside a task."""
    if (limit := _limit.get()) is None:
        return math.inf
    return max(limit.seconds + grace - (0 if limit.started is None else time.monotonic() - limit.started), 0)
