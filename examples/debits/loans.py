"""The loans, and the collections that the demonstration makes under their mandates."""

import csv
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from pathlib import Path

from demokit.accounts import CENT, account_id

ASSET = "CZK"
BANK = "CB"
START = date(2024, 1, 2)
JANUARY, FEBRUARY, MARCH = MONTH_ENDS = date(2024, 1, 31), date(2024, 2, 29), date(2024, 3, 31)

# Expected outcomes: one of these two, or a refusal code.
PAID = "paid"
PAID_BEFORE = "paid before"


@dataclass(frozen=True)
class Loan:
    number: int
    borrower: str
    principal: Decimal
    months: int
    instalment: Decimal
    is_in_default: bool

    @property
    def mandate(self) -> str:
        return f"loan-{self.number}"

    # The last digit of the loan's number selects what goes wrong. examples/debits/demo relies on the same rule.

    @property
    def is_revoked(self) -> bool:
        return self.number % 10 == 0

    @property
    def is_overcharged(self) -> bool:
        return self.number % 10 == 1

    @property
    def is_charged_twice(self) -> bool:
        return self.number % 10 == 2


def read_loans(path: Path) -> list[Loan]:
    with path.open(newline="", encoding="utf-8-sig") as file:
        return [
            Loan(
                number=int(row["loan_id"]),
                borrower=account_id(BANK, row["account_id"]),
                principal=Decimal(row["amount"]),
                months=int(row["duration"]),
                instalment=Decimal(row["payments"]),
                is_in_default=row["status"] in ("B", "D"),
            )
            for row in csv.DictReader(file, delimiter=";")
        ]


@dataclass(frozen=True)
class Collection:
    order: str
    loan: Loan
    amount: Decimal
    expected: str


def instalment(loan: Loan, day: date) -> Collection:
    """The regular collection of a month. Everyone pays in January."""
    amount, expected = loan.instalment, PAID
    if day > JANUARY and loan.is_revoked:
        expected = "mandate_revoked"
    elif day == FEBRUARY and loan.is_overcharged:
        amount, expected = amount + CENT, "mandate_collection_limit"
    elif day > JANUARY and loan.is_in_default:
        expected = "short"
    return Collection(f"{loan.mandate}-{day:%b}", loan, amount, expected)


def second_instalment(loan: Loan) -> Collection:
    """Another collection in the same month. Its order id is new, so only the mandate's limit can stop it."""
    return Collection(f"{loan.mandate}-extra", loan, loan.instalment, "mandate_count_limit")
