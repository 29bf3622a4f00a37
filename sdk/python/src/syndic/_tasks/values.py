"""Checks the arguments of tasks, and converts between their values and the ledger's."""

import re
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta
from decimal import Decimal

from syndic import codec, wire
from syndic._crypto import digest
from syndic._identifiers import AccountId
from syndic.amounts import from_minor_units, to_minor_units
from syndic.keys import Key, Signer
from syndic.models import Booking, UnsealedLine
from syndic.tasks import Entry

Account = AccountId | str
Amount = str | Decimal
Signers = Signer | Sequence[Signer]

KEY_BYTES_MAX = 64
#: The longest run label of an order key.
RUN_BYTES_MAX = 35
_EPOCH = datetime(1970, 1, 1, tzinfo=UTC)
_MILLISECOND = timedelta(milliseconds=1)
_LATEST = (datetime.max.replace(tzinfo=UTC) - _EPOCH) // _MILLISECOND
_TEXT = codec.Text(KEY_BYTES_MAX)


def units(name: str, amount: str | Decimal, decimals: int) -> int:
    # An integer is refused because the released calls read it in the asset's smallest unit.
    if not isinstance(amount, str | Decimal):
        raise TypeError(f'{name} must be a str or Decimal such as "12.50", not {type(amount).__name__}')
    try:
        value = to_minor_units(amount, decimals)
    except ValueError as error:
        raise ValueError(f"{name}: {error}") from None
    if value == 0:
        raise ValueError(f"{name} must be more than zero")
    return value


def milliseconds(name: str, duration: timedelta) -> int:
    if not isinstance(duration, timedelta):
        raise TypeError(f"{name} must be a timedelta, not {type(duration).__name__}")
    if duration < _MILLISECOND:
        raise ValueError(f"{name} must be at least 1 ms, not {duration}")
    return duration // _MILLISECOND


def timestamp(name: str, time: datetime) -> int:
    """Rounds up, so that a bound selects the same bookings as an exact comparison would."""
    if not isinstance(time, datetime):
        raise TypeError(f"{name} must be a datetime, not {type(time).__name__}")
    if time.utcoffset() is None:
        raise ValueError(f"{name} has no time zone: pass one, such as tzinfo=timezone.utc")
    return max(-((_EPOCH - time) // _MILLISECOND), 0)


def time_of(milliseconds: int) -> datetime:
    return _EPOCH + milliseconds * _MILLISECOND


def deadline_of(milliseconds: int) -> datetime:
    """The ledger takes deadlines beyond the year 9999, which `datetime` does not."""
    return time_of(min(milliseconds, _LATEST))


def identifier(name: str, text: str, limit: int) -> str:
    try:
        codec.Text(limit).encode(text)
    except codec.EncodeError as error:
        raise codec.EncodeError(f"{name}: {error}") from None
    if not text:
        raise ValueError(f"{name} is empty: use an id from your own records, such as an invoice number")
    return text


def signer_list(signers: Signer | Sequence[Signer]) -> list[Signer]:
    listed = list(signers) if isinstance(signers, Sequence) else [signers]
    if not listed or not all(hasattr(each, "public_key") and hasattr(each, "sign") for each in listed):
        raise TypeError("signers must be a signer, such as Key.load(path), or a list of at least one")
    return listed


def code_key(code: str) -> Key:
    if not isinstance(code, str) or not re.fullmatch("[0-9a-fA-F]{64}", code):
        raise ValueError("a voucher code has 64 hexadecimal digits: make one with new_voucher_code()")
    return Key(bytes.fromhex(code))


def name_digest(label: str, data: bytes) -> bytes:
    return digest("name", _TEXT.encode(label) + data)


def short_key(key: str) -> str:
    """The idempotency key as a part of an order key."""
    return key if len(key.encode()) <= RUN_BYTES_MAX else name_digest("task key", _TEXT.encode(key)).hex()[:32]


def fingerprint(instructions: Sequence[wire.Instruction]) -> str:
    return name_digest("task", codec.List(250, wire.INSTRUCTION).encode(instructions)).hex()


def signed_units(booking: Booking) -> int:
    return -booking.amount if booking.direction == "debit" else booking.amount


def entry(booking: Booking, decimals: int, lines: Sequence[UnsealedLine] = ()) -> Entry:
    return Entry(
        payment=booking.payment,
        transaction=booking.transaction,
        time=time_of(booking.time),
        asset=booking.asset,
        amount=from_minor_units(signed_units(booking), decimals),
        balance=from_minor_units(booking.balance, decimals),
        kind=booking.kind,
        counterparty=booking.counterparty,
        end_to_end_id=booking.end_to_end_id,
        remittance=booking.remittance,
        returns=booking.returns,
        unsealed=next((line for line in lines if line.payment == booking.payment), booking.unsealed),
    )
