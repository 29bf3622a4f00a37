"""Builds a bank's books from its orders, without asking the ledger, and plants breaks in a copy of them.

It writes books.csv, books-with-breaks.csv, and expected.json with the result that each of them must give.
"""

import argparse
import csv
import json
import random
import sys
from collections import Counter, defaultdict
from dataclasses import dataclass, replace
from datetime import date, timedelta
from decimal import Decimal
from itertools import combinations
from pathlib import Path

# Correct records that need more than a comparison of references.
WITHOUT_REFERENCE = 20
SPLIT = 5
COLLECTIVE = 3
# Breaks.
ONLY_IN_BOOKS = 6
ONLY_ON_LEDGER = 7
DIFFERENT_AMOUNT = 5
DUPLICATE = 4

# The most bookings that `syndic reconcile` adds up to match a record without a reference.
PARTS_MAX = 4
ATTEMPTS_MAX = 1000


@dataclass(frozen=True)
class Order:
    id: str
    customer: str
    amount: Decimal


@dataclass(frozen=True)
class Record:
    """A row of the books. The amount is negative for a debit."""

    day: date
    reference: str
    text: str
    amount: Decimal


@dataclass(frozen=True)
class Plan:
    """The orders that are not booked as one correct record with a reference."""

    without_reference: list[Order]
    split: list[Order]
    collective: list[list[Order]]
    omitted: list[Order]
    mistyped: list[Order]
    duplicated: list[Order]

    def is_unambiguous(self) -> bool:
        """Whether the amount of each record without a reference identifies its orders."""
        summable = self.omitted + [order for group in self.collective for order in group]
        singles = Counter(order.amount for order in self.without_reference + summable)
        sums = Counter(total(parts) for size in range(2, PARTS_MAX + 1) for parts in combinations(summable, size))
        return max(singles.values()) == 1 and all(
            sums[total(group)] == 1 and total(group) not in singles for group in self.collective
        )


def total(orders: list[Order] | tuple[Order, ...]) -> Decimal:
    return sum((order.amount for order in orders), Decimal(0))


def read_orders(path: Path) -> list[Order]:
    with path.open(newline="", encoding="utf-8-sig") as file:
        rows = csv.DictReader(file, delimiter=";")
        return [Order(row["order_id"], row["account_id"], Decimal(row["amount"])) for row in rows]


def choose_plan(orders: list[Order], generator: random.Random) -> Plan:
    by_customer = defaultdict(list)
    for order in orders:
        by_customer[order.customer].append(order)
    groups = [group for group in by_customer.values() if 2 <= len(group) <= PARTS_MAX]
    singles = [group[0] for group in by_customer.values() if len(group) == 1]
    counts = [WITHOUT_REFERENCE, SPLIT, ONLY_ON_LEDGER, DIFFERENT_AMOUNT, DUPLICATE]
    if len(groups) >= COLLECTIVE and len(singles) >= sum(counts):
        for _ in range(ATTEMPTS_MAX):
            chosen = generator.sample(singles, sum(counts))
            unnamed, split, omitted, mistyped, duplicated = ([chosen.pop() for _ in range(count)] for count in counts)
            plan = Plan(unnamed, split, generator.sample(groups, COLLECTIVE), omitted, mistyped, duplicated)
            if plan.is_unambiguous():
                return plan
    sys.exit("error: the file has too few different orders to plant the breaks")


def correct_books(orders: list[Order], plan: Plan, day: date, generator: random.Random) -> list[Record]:
    records = [Record(day, "", "Funding of the settlement account", total(orders))]
    collected = {order for group in plan.collective for order in group}
    unnamed, split = set(plan.without_reference), set(plan.split)
    for order in orders:
        record = Record(day, order.id, f"Standing order of customer {order.customer}", -order.amount)
        if order in unnamed:
            # Booked up to two days before the payment, which is within the default tolerance of three days.
            records.append(replace(record, reference="", day=day - timedelta(days=generator.randrange(3))))
        elif order in split:
            part = round(record.amount / 3, 2)
            records += [replace(record, amount=part), replace(record, amount=record.amount - part)]
        elif order not in collected:
            records.append(record)
    for group in plan.collective:
        records.append(Record(day, "", f"{len(group)} standing orders of customer {group[0].customer}", -total(group)))
    return records


def plant_breaks(
    correct: list[Record], plan: Plan, day: date, generator: random.Random
) -> tuple[list[Record], list[tuple[str, str, str]]]:
    """Returns the books with breaks, and for each break its kind, its reference, and the books minus the ledger."""
    records = list(correct)
    breaks = []

    def take(order: Order) -> Record:
        return records.pop(next(index for index, record in enumerate(records) if record.reference == order.id))

    for order in plan.omitted:
        breaks.append(("only_on_ledger", order.id, -take(order).amount))
    for order, error in zip(plan.mistyped, ["0.01", "-0.10", "9.00", "90.00", "1000.00"], strict=True):
        record = take(order)
        records.append(replace(record, amount=record.amount - Decimal(error)))
        breaks.append(("different_amount", order.id, -Decimal(error)))
    for order in plan.duplicated:
        records += [take(order)] * 2
        breaks.append(("duplicate", order.id, -order.amount))
    for number in range(ONLY_IN_BOOKS):
        # The first has the amount of an omitted order: a match by amount alone would hide both breaks.
        amount = plan.omitted[0].amount if number == 0 else Decimal(generator.randrange(100_00, 9000_00)).scaleb(-2)
        reference = str(9_000_001 + number)
        records.append(Record(day, reference, "Standing order that was never sent", -amount))
        breaks.append(("only_in_books", reference, -amount))
    generator.shuffle(records)
    return records, [(kind, reference, f"{difference:.2f}") for kind, reference, difference in breaks]


def write_books(path: Path, records: list[Record]) -> None:
    with path.open("w", newline="") as file:
        writer = csv.writer(file)
        writer.writerow(["Booking date", "Reference", "Text", "Debit", "Credit", "Currency"])
        for record in records:
            amount = f"{abs(record.amount):.2f}"
            debit, credit = (amount, "") if record.amount < 0 else ("", amount)
            writer.writerow([record.day, record.reference, record.text, debit, credit, "CZK"])


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("orders", type=Path, help="file with the columns that examples/berka/README.md describes")
    parser.add_argument("directory", type=Path)
    parser.add_argument("--day", type=date.fromisoformat, required=True, help="day on which the orders are paid")
    parser.add_argument("--seed", type=int, default=1)
    options = parser.parse_args()
    generator = random.Random(options.seed)
    orders = read_orders(options.orders)
    plan = choose_plan(orders, generator)
    correct = correct_books(orders, plan, options.day, generator)
    faulty, breaks = plant_breaks(correct, plan, options.day, generator)
    write_books(options.directory / "books.csv", correct)
    write_books(options.directory / "books-with-breaks.csv", faulty)

    # A split order or a collective record is one match, and so is the original of a duplicate.
    matches = len(correct) - len(plan.split)
    expected = {
        "orders": len(orders),
        "total": f"{total(orders):.2f}",
        "without_reference": len(plan.without_reference),
        "one_to_many": len(plan.split) + len(plan.collective),
        "books": {"book_records": len(correct), "matched": matches, "breaks": []},
        "books-with-breaks": {
            "book_records": len(faulty),
            "matched": matches - len(plan.omitted) - len(plan.mistyped),
            "breaks": breaks,
        },
    }
    (options.directory / "expected.json").write_text(json.dumps(expected, separators=(",", ":")))


if __name__ == "__main__":
    main()
