"""Dated keys: a task never says that a key is free unless the ledger still remembers its date."""

from collections.abc import Callable, Coroutine
from functools import wraps
from typing import Any

from syndic import _deadline, _key_dates
from syndic._tasks import values
from syndic._tasks.call import NOT_CHANGED, TIMEOUT, timed
from syndic.errors import ApiError, IncompleteHistoryError, KeyOutsideWindowError
from syndic.tasks import TaskOutcome, TaskResult


def keyed[**P, R: TaskResult](task: Callable[P, Coroutine[Any, Any, R]]) -> Callable[P, Coroutine[Any, Any, R]]:
    """Like `timed`. If the task ends in a way that says that its dated key is free, checks the key's date."""
    limited = timed(task)

    @wraps(task)
    async def run(*arguments: P.args, **options: P.kwargs) -> R:
        session: Any = arguments[0]
        given: dict[str, Any] = options
        if given.get("key_date") is None:
            return await limited(*arguments, **options)
        if given.get("idempotency_key") is None:
            raise TypeError("key_date needs an idempotency_key")
        key_date = _key_dates.parse(given["key_date"])
        seconds = values.milliseconds("timeout", given.get("timeout", TIMEOUT)) / 1000

        async def check() -> None:
            with _deadline.within(seconds, each_step=False):
                await session._check_key_date(key_date)

        try:
            result = await limited(*arguments, **options)
        except TypeError, ValueError, ApiError, IncompleteHistoryError:
            await check()
            raise
        if result.code and result.code in _key_dates.OUTSIDE_WINDOW:
            raise KeyOutsideWindowError(result.code, result.message.removesuffix(NOT_CHANGED))
        if result.outcome in (TaskOutcome.REFUSED, TaskOutcome.EXPIRED):
            await check()
        return result

    return run


def keyed_without_order[**P, R: TaskResult](
    task: Callable[P, Coroutine[Any, Any, R]],
) -> Callable[P, Coroutine[Any, Any, R]]:
    """Like `keyed`, for a request. The link of an `order` uses neither the caller's key nor its date."""
    checked = keyed(task)

    @wraps(task)
    async def run(*arguments: P.args, **options: P.kwargs) -> R:
        if options.get("order") is not None:
            options.pop("key_date", None)
        return await checked(*arguments, **options)

    return run


def check_undated(key_date: object) -> None:
    """Refuses a date for a task whose key becomes an order key."""
    if key_date is not None:
        raise ValueError("key_date: this task makes order keys, which have no date: use a key without one")
