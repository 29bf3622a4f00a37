"""The bank's standing orders (examples/berka), their customers, and what each payee's bank will do."""

import csv
from collections.abc import Iterable
from dataclasses import dataclass
from decimal import Decimal
from enum import Enum
from pathlib import Path

from demokit.accounts import account_id, to_minor_units

PAYER_BANK, PRIVATE_BANK, CORE_BANK, THIRD_BANK, SECOND_CORE_BANK = "AB", "CD", "EF", "GH", "IJ"
#: The test network's currency stands in for the file's crowns.
CURRENCY = "DEM"
#: Account numbers of nine digits are long enough to search for, and differ from those of the shared ledger.
FIRST_PAYER, FIRST_PAYEE = 500_000_000, 600_000_000
NAMES = ("Jana Nováková", "Petr Dvořák", "Svoboda & syn <s.r.o.>", "O'Brien Trading", "李小龙")
#: A text that must stay text on its way through XML, SQL and JSON.
AWKWARD_TEXT = "'); DROP TABLE inbox; -- </Ustrd> &amp; ]]> $1 十二月房租"


class Fate(Enum):
    """What happens to the payments to a payee, unless an outage makes them expire first."""

    OPEN = "open"
    CLOSED = "closed"
    SCREENED_BY_SENDER = "screened_by_sender"
    SCREENED_BY_RECEIVER = "screened_by_receiver"
    #: The core system has not reported the closure yet, so it returns the credit with a pacs.004.
    CLOSED_LATE = "closed_late"

    @property
    def reason(self) -> str | None:
        if self is Fate.OPEN:
            return None
        return "AC04" if self in (Fate.CLOSED, Fate.CLOSED_LATE) else "RR04"


#: Of every 20 payees of a bank, those at these places cannot be paid.
FATES = {3: Fate.CLOSED, 8: Fate.SCREENED_BY_SENDER, 13: Fate.SCREENED_BY_RECEIVER, 18: Fate.CLOSED_LATE}


@dataclass(frozen=True)
class Customer:
    bank: str
    number: int
    fate: Fate = Fate.OPEN

    @property
    def account(self) -> str:
        return account_id(self.bank, self.number)

    @property
    def is_shared(self) -> bool:
        """Whether the test network keeps this number for the shared ledger."""
        return self.number in range(4000, 5000)

    @property
    def name(self) -> str:
        return f"{NAMES[self.number % len(NAMES)]} {self.number}"


@dataclass(frozen=True)
class Order:
    #: Its order id, which is also its end-to-end id.
    id: str
    payer: Customer
    payee: Customer
    cents: int
    remittance: str


def read_orders(path: Path, limit: int | None) -> list[Order]:
    """The payees of the file's banks AB to KL become customers of CD, and the others of EF."""
    payees: dict[str, dict[int, Customer]] = {PRIVATE_BANK: {}, CORE_BANK: {}}
    with path.open(newline="", encoding="utf-8-sig") as file:
        rows = list(csv.DictReader(file, delimiter=";"))[:limit]
    orders = []
    for place, row in enumerate(rows):
        bank, number = PRIVATE_BANK if row["bank_to"] < "M" else CORE_BANK, FIRST_PAYEE + int(row["account_to"])
        fate = FATES.get(len(payees[bank]) % 20, Fate.OPEN)
        if fate is Fate.CLOSED_LATE and bank != CORE_BANK:
            fate = Fate.OPEN
        payee = payees[bank].setdefault(number, Customer(bank, number, fate))
        payer = Customer(PAYER_BANK, FIRST_PAYER + int(row["account_id"]))
        purpose = AWKWARD_TEXT if place % 7 == 0 else row["k_symbol"].strip()
        remittance = f"Standing order {row['order_id']} {purpose}".strip()
        orders.append(
            Order(f"order-{row['order_id']}", payer, payee, to_minor_units(Decimal(row["amount"])), remittance)
        )
    return orders


def customers_of(bank: str, orders: Iterable[Order]) -> list[Customer]:
    return list(dict.fromkeys(each for order in orders for each in (order.payer, order.payee) if each.bank == bank))
