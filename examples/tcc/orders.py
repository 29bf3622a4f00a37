"""The orders that the coordinator settles, and their file."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path
from typing import Literal

ASSET = "EUR"


@dataclass(frozen=True)
class Order:
    """One purchase. Amounts are in cents."""

    reference: str
    payer: str
    payee: str
    amount: int
    hold_seconds: int
    # These two stand in for the shop's own systems: what the customer does at the checkout, and the final price.
    customer: Literal["buys", "cancels", "leaves"]
    final_amount: int

    def hold(self) -> dict[str, str]:
        """The three fields that identify the order's hold, in instructions and in queries."""
        return {"payer": self.payer, "payee": self.payee, "reference": self.reference}


def read_orders(path: Path) -> list[Order]:
    return [Order(**json.loads(line)) for line in path.read_text().splitlines()]


def write_orders(path: Path, orders: list[Order]) -> None:
    path.write_text("".join(json.dumps(asdict(order)) + "\n" for order in orders))


def money(cents: int) -> str:
    """Formats 1250 as `12.50 EUR`."""
    whole, fraction = divmod(abs(cents), 100)
    return f"{'-' if cents < 0 else ''}{whole}.{fraction:02} {ASSET}"
