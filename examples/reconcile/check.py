"""Compares the results of `syndic reconcile` with expected.json, and prints a summary as JSON.

The exit status is 1 if anything differs.
"""

import argparse
import json
import sys
from collections import Counter
from collections.abc import Iterator
from pathlib import Path
from typing import Any

KINDS = ["only_in_books", "only_on_ledger", "different_amount", "duplicate"]


def differences(result: Any, status: int, expected: Any, bookings: int) -> Iterator[str]:
    planted = Counter(tuple(each) for each in expected["breaks"])
    found = Counter((each["kind"], each["reference"], each["difference"]) for each in result["breaks"])
    for problem, breaks in [("was not found", planted - found), ("was not planted", found - planted)]:
        for kind, reference, difference in breaks:
            yield f"the break {kind} with reference {reference!r} and difference {difference} CZK {problem}"
    counts = {
        "book_records": expected["book_records"],
        "ledger_bookings": bookings,
        "matched": expected["matched"],
        **{kind: sum(each[0] == kind for each in expected["breaks"]) for kind in KINDS},
    }
    for name, count in counts.items():
        if result[name] != count:
            yield f"{name} is {result[name]}, expected {count}"
    if status != (1 if planted else 0):
        yield f"syndic reconcile exited with status {status} for {planted.total()} planted breaks"


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    parser.add_argument("clean_status", type=int, help="exit status of syndic reconcile for books.csv")
    parser.add_argument("status", type=int, help="exit status of syndic reconcile for books-with-breaks.csv")
    parser.add_argument("--generated", action="store_true", help="report that the orders are generated")
    options = parser.parse_args()
    expected, payment, clean, faulty = (
        json.loads((options.directory / f"{name}.json").read_bytes())
        for name in ["expected", "payment", "books", "books-with-breaks"]
    )
    # The ledger has the funding and one booking for each order.
    bookings = expected["orders"] + 1
    results = [("books", clean, options.clean_status), ("books-with-breaks", faulty, options.status)]
    errors = [
        f"error: {name}.csv: {difference}"
        for name, result, status in results
        for difference in differences(result, status, expected[name], bookings)
    ]
    if errors:
        sys.exit("\n".join(errors))
    planted = Counter(kind for kind, _, _ in expected["books-with-breaks"]["breaks"])
    summary = {
        "orders": expected["orders"],
        "paid": payment["paid"],
        "currency": "CZK",
        "total": expected["total"],
        "without_reference": expected["without_reference"],
        "one_to_many": expected["one_to_many"],
        "planted": {kind: planted[kind] for kind in KINDS},
        "found": {kind: faulty[kind] for kind in KINDS},
        "matched": faulty["matched"],
        "exit_status": options.status,
        "clean": {"matched": clean["matched"], "breaks": len(clean["breaks"]), "exit_status": options.clean_status},
        "generated": options.generated,
    }
    print(json.dumps(summary, separators=(",", ":")))


if __name__ == "__main__":
    main()
