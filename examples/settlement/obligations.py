"""The obligations between the banks, and their net positions, computed without the ledger."""

import csv
import re
from collections import Counter
from decimal import Decimal
from pathlib import Path
from typing import NamedTuple

from demokit.accounts import from_minor_units, to_minor_units
from demokit.steps import StepError

PAYING_BANK = "CB"
OTHER_BANKS = ["AB", "CD", "EF", "GH", "IJ", "KL", "MN", "OP", "QR", "ST", "UV", "WX", "YZ"]
BANKS = [PAYING_BANK, *OTHER_BANKS]
AMOUNT = re.compile(r"[0-9]+(\.[0-9]{1,2})?")


class Obligation(NamedTuple):
    debtor: str
    creditor: str
    # In minor units.
    amount: int
    reference: str


def read_orders(path: Path) -> list[Obligation]:
    """One obligation of the paying bank for each order."""
    orders = []
    with path.open(newline="", encoding="utf-8-sig", errors="replace") as file:
        rows = csv.DictReader(file, delimiter=";", restval="")
        for row in rows:
            amount, bank = row.get("amount", ""), row.get("bank_to", "")
            if not AMOUNT.fullmatch(amount) or not Decimal(amount) or bank not in OTHER_BANKS or "order_id" not in row:
                raise StepError(f"{path}, line {rows.line_num}: not an order; see examples/berka/README.md")
            orders.append(Obligation(PAYING_BANK, bank, to_minor_units(Decimal(amount)), row["order_id"]))
    if missing := set(OTHER_BANKS) - {order.creditor for order in orders}:
        raise StepError(f"{path} has no order to {', '.join(sorted(missing))}")
    return orders


def return_flows(orders: list[Obligation]) -> list[Obligation]:
    """Made-up obligations of the other banks: shares of what each receives, to the paying bank and to the next bank."""
    debits = net_debits(orders)
    return [
        Obligation(bank, creditor, -debits[bank] * percent // 100, f"return-{percent}")
        for bank, next_bank in zip(OTHER_BANKS, [*OTHER_BANKS[1:], OTHER_BANKS[0]], strict=True)
        for creditor, percent in ((PAYING_BANK, 70), (next_bank, 10), (PAYING_BANK, 32))
    ]


def net_debits(obligations: list[Obligation]) -> Counter[str]:
    """What each bank pays minus what it receives, if all these obligations settle."""
    debits: Counter[str] = Counter()
    for each in obligations:
        debits[each.debtor] += each.amount
        debits[each.creditor] -= each.amount
    return debits


def payable_gross(obligations: list[Obligation], liquidity: dict[str, int]) -> list[str]:
    """The banks that could pay the first obligation of their queue on its own. Without any, there is a gridlock."""
    first = {each.debtor: each.amount for each in reversed(obligations)}
    return [bank for bank, amount in first.items() if amount <= liquidity[bank]]


def write_csv(path: Path, obligations: list[Obligation], *, in_minor_units: bool) -> Path:
    with path.open("w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(Obligation._fields)
        for debtor, creditor, amount, reference in obligations:
            writer.writerow([debtor, creditor, amount if in_minor_units else from_minor_units(amount), reference])
    return path
