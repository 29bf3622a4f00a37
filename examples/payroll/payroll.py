"""Writes an employer's salary file with sepaxml, as a payroll program would.

Usage: payroll.py DIRECTORY EXECUTION_DATE

It writes salaries.xml (pain.001.001.03), and accounts.csv with the accounts that the banks have to open. All names,
BICs and IBANs are made up.
"""

import csv
import random
import sys
from dataclasses import dataclass
from datetime import date
from decimal import Decimal
from pathlib import Path

from sepaxml import SepaTransfer  # type: ignore[import-not-found]

from demokit.accounts import account_id, check_digits, from_minor_units

# More than the 63 lines that fit into one transaction of a payout.
EMPLOYEES = 80
BANK_CODES = {"AB": "99900001", "CD": "99900002", "EF": "99900003", "GH": "99900004"}


@dataclass(frozen=True)
class Account:
    bank: str
    number: int

    @property
    def id(self) -> str:
        return account_id(self.bank, self.number)

    @property
    def iban(self) -> str:
        domestic = f"{BANK_CODES[self.bank]}{self.number:010}"
        return f"DE{check_digits(domestic + 'DE')}{domestic}"

    @property
    def bic(self) -> str:
        """A 0 in the eighth position marks a test BIC."""
        return f"BK{self.bank}DEF0"


@dataclass(frozen=True)
class Salary:
    end_to_end_id: str
    account: Account
    cents: int

    @property
    def amount(self) -> Decimal:
        return from_minor_units(self.cents)


EMPLOYER = Account("AB", 1000)


def salaries() -> list[Salary]:
    """The same salaries on every call."""
    generator = random.Random(1)
    return [
        Salary(
            f"SALARY-{number:04}",
            Account(generator.choice(list(BANK_CODES)), 5000 + number),
            generator.randrange(2200_00, 6000_00),
        )
        for number in range(1, EMPLOYEES + 1)
    ]


def pain_001(requested: date) -> bytes:
    employer = {"name": "Example Employer", "IBAN": EMPLOYER.iban, "BIC": EMPLOYER.bic}
    message = SepaTransfer({**employer, "batch": True, "currency": "EUR"}, schema="pain.001.001.03")
    for number, salary in enumerate(salaries(), 1):
        message.add_payment(
            {
                "name": f"Employee {number}",
                "IBAN": salary.account.iban,
                "BIC": salary.account.bic,
                "amount": salary.cents,
                "execution_date": requested,
                "description": f"Salary {requested:%Y-%m}",
                "endtoend_id": salary.end_to_end_id,
            }
        )
    return bytes(message.export(validate=True, pretty_print=True))


def main(directory: Path, requested: date) -> None:
    (directory / "salaries.xml").write_bytes(pain_001(requested))
    with (directory / "accounts.csv").open("w", newline="") as file:
        writer = csv.writer(file, lineterminator="\n")
        writer.writerow(["bank", "bic", "account", "iban"])
        for account in [EMPLOYER, *(salary.account for salary in salaries())]:
            writer.writerow([account.bank, account.bic, account.id, account.iban])


if __name__ == "__main__":
    main(Path(sys.argv[1]), date.fromisoformat(sys.argv[2]))
