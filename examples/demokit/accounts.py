"""Account ids and amounts. Every asset of the demonstrations has two decimals."""

from dataclasses import dataclass
from decimal import Decimal

CENT = Decimal("0.01")


def check_digits(text: str) -> str:
    """ISO 7064 MOD 97-10, which both IBANs and Syndic's account ids use."""
    digits = "".join(str(int(character, 36)) for character in text + "00")
    return f"{98 - int(digits) % 97:02}"


def account_id(institution: str, number: int | str) -> str:
    return f"{institution}{check_digits(f'{number}{institution}')}-{int(number)}"


def to_minor_units(amount: Decimal) -> int:
    return int(amount.scaleb(2))


def from_minor_units(units: int | str) -> Decimal:
    return Decimal(units).scaleb(-2)


@dataclass(frozen=True)
class Account:
    institution: str
    number: int
    # The name of the holder's key file.
    holder: str

    def __str__(self) -> str:
        return account_id(self.institution, self.number)
