"""Exact conversion between decimal amounts and the ledger's minor units."""

import re
from decimal import Decimal

AMOUNT_MAX = (1 << 64) - 1
DECIMALS_MAX = 12
_PLAIN_NUMBER = re.compile(r"[0-9]+(\.[0-9]+)?")


def _check_decimals(decimals: int) -> None:
    if not 0 <= decimals <= DECIMALS_MAX:
        raise ValueError(f"an asset has 0 to {DECIMALS_MAX} decimals, not {decimals}")


def to_minor_units(amount: Decimal | str | int, decimals: int) -> int:
    """Converts `"12.50"` with 2 decimals to 1250. Never rounds, and refuses floats."""
    _check_decimals(decimals)
    if isinstance(amount, bool) or not isinstance(amount, Decimal | str | int):
        raise TypeError(f"an amount must be a Decimal, str or int, not {type(amount).__name__}")
    if isinstance(amount, str) and not _PLAIN_NUMBER.fullmatch(amount):
        raise ValueError(f"{amount!r} is not an amount such as 12.50")
    value = Decimal(amount)
    if not value.is_finite() or not 0 <= value <= from_minor_units(AMOUNT_MAX, decimals):
        raise ValueError(f"{amount} is not between 0 and {from_minor_units(AMOUNT_MAX, decimals)}")
    # Decimal arithmetic would round to the precision of the caller's context, so only the exponent is changed.
    _, digits, exponent = value.as_tuple()
    scaled = Decimal((0, digits, int(exponent) + decimals))
    if (minor_units := int(scaled)) != scaled:
        raise ValueError(f"{amount} has more than {decimals} decimals")
    return minor_units


def from_minor_units(minor_units: int, decimals: int) -> Decimal:
    """Converts 1250 with 2 decimals to `Decimal("12.50")`."""
    _check_decimals(decimals)
    return Decimal(f"{minor_units:d}e-{decimals}")
