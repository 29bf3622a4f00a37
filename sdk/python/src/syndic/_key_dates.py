"""The dates of dated keys. None of them ever comes from this machine's clock."""

import re
from collections.abc import Iterable
from contextlib import suppress
from datetime import date, datetime, timedelta

from syndic import wire

KeyDate = date | str

#: The refusals of a date that is outside the window. Unlike other refusals, they do not say that the key is free.
OUTSIDE_WINDOW = ("idempotency_key_too_old", "idempotency_key_too_new")
_FIRST = date(1970, 1, 1)
_LAST = _FIRST + timedelta(days=0xFFFF)


def parse(value: KeyDate) -> date:
    # The day of a `datetime` depends on a time zone.
    if isinstance(value, datetime) or not isinstance(value, date | str):
        raise TypeError(f'key_date must be a date or a str such as "2027-01-05", not {type(value).__name__}')
    if isinstance(value, str) and re.fullmatch("[0-9]{4}-[0-9]{2}-[0-9]{2}", value):
        with suppress(ValueError):
            value = date.fromisoformat(value)
    if isinstance(value, str) or not _FIRST <= value <= _LAST:
        raise ValueError(f"key_date: expected a date from {_FIRST} to {_LAST}, such as 2027-01-05, not {str(value)!r}")
    return value


def days(value: KeyDate) -> wire.KeyDate:
    return (parse(value) - _FIRST).days


def oldest(instructions: Iterable[wire.Instruction]) -> date | None:
    """The oldest date of their dated keys, if they have any."""
    claims = (each.value for each in instructions if isinstance(each, wire.InstructionIdempotency))
    dates = [each.date for each in claims if isinstance(each, wire.IdempotencyInstructionClaimDated)]
    return _FIRST + timedelta(days=min(dates)) if dates else None
