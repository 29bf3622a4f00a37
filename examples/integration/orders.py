"""The bank's standing orders (examples/berka), and how `syndic pay-file` pays them in portions."""

import csv
import json
import subprocess
from collections import Counter
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path

from common import PATIENCE_SECONDS
from demokit.accounts import account_id
from demokit.commands import finish, started
from demokit.steps import require
from network import ALICE, BOB, INSTITUTIONS, Consortium

PAYER_BANK, CURRENCY = "CB", "CZK"
TREASURY = account_id(PAYER_BANK, "9" * 20)
#: A remittance that must stay data on its way through SQL, JSON and HTTP.
AWKWARD_TEXT = '\'); DROP TABLE syndic.postings; -- "$1" \\N %s 十二月房租'
LAYOUT = f"""\
payer.account_column = "payer"
payee.account_column = "payee"
amount = {{ column = "amount", asset = "{CURRENCY}" }}
order.column = "order"
remittance.column = "remittance"
"""


@dataclass(frozen=True)
class Order:
    id: str
    payer: str
    payee: str
    #: In minor units.
    amount: int
    remittance: str = ""


def decimal(amount: int) -> str:
    return f"{amount // 100}.{amount % 100:02d}"


def read_orders(path: Path) -> list[Order]:
    with path.open(newline="", encoding="utf-8-sig") as file:
        return [
            Order(
                id=row["order_id"],
                payer=account_id(PAYER_BANK, row["account_id"]),
                payee=account_id(row["bank_to"], row["account_to"]),
                amount=int(Decimal(row["amount"]) * 100),
                remittance=row["k_symbol"].strip(),
            )
            for row in csv.DictReader(file, delimiter=";")
        ]


class Payer:
    """Pays the orders in a given number of portions."""

    def __init__(self, network: Consortium, orders: list[Order], portions: int) -> None:
        require(len(orders) >= portions, f"the demonstration needs at least {portions} orders")
        self.network = network
        self.orders = orders
        self.portions = [orders[first::portions] for first in range(portions)]
        self.directory = network.directory / "orders"
        self.directory.mkdir()
        self.layout = self.directory / "layout.toml"
        self.layout.write_text(LAYOUT)
        #: The block of each paid order.
        self.heights: list[int] = []

    def fund(self) -> None:
        """Creates the currency, and gives each payer exactly what its orders need."""
        needs: Counter[str] = Counter()
        for order in self.orders:
            needs[order.payer] += order.amount
        holder = self.network.key(PAYER_BANK).with_suffix(".public").read_text().strip()
        for command in (
            ("asset", "create", CURRENCY, "--issuer", PAYER_BANK, "--name", "Czech koruna"),
            ("account", "open", TREASURY, "--holder", holder, "--label", "Treasury"),
            ("asset", "mint", CURRENCY, decimal(needs.total()), "--to", TREASURY),
        ):
            self.network.send(*command, signer=PAYER_BANK)
        funding = [Order(payer, TREASURY, payer, amount) for payer, amount in needs.items()]
        with self._paying("funding", "funding", funding):
            pass
        self.heights.clear()

    @contextmanager
    def paying_portion(self) -> Iterator[subprocess.Popen[str]]:
        """Pays the next portion while the block runs. Few orders are in flight at a time, so it takes many blocks."""
        name = f"portion-{len(self.portions)}"
        with self._paying(name, "orders", self.portions.pop(), "--in-flight", 20) as process:
            yield process

    def pay_portion(self) -> None:
        with self._paying(f"portion-{len(self.portions)}", "orders", self.portions.pop()):
            pass

    def pay_awkward_text(self) -> None:
        accounts = ("--from", ALICE, "--to", BOB)
        self.network.send("transfer", "0.01", "DEM", *accounts, f"--remittance={AWKWARD_TEXT}", signer="alice")

    @contextmanager
    def _paying(self, name: str, run: str, orders: list[Order], *options: object) -> Iterator[subprocess.Popen[str]]:
        path, result = self.directory / f"{name}.csv", self.directory / f"{name}.result.csv"
        with path.open("w", newline="", encoding="utf-8") as file:
            writer = csv.writer(file)
            writer.writerow(("order", "payer", "payee", "amount", "remittance"))
            writer.writerows(
                (each.id, each.payer, each.payee, decimal(each.amount), each.remittance) for each in orders
            )
        operators = [f"--operator-key={code}={self.network.key(code)}" for code in INSTITUTIONS]
        files = ("--layout", self.layout, "--result", result, "--payer-key", self.network.key(PAYER_BANK))
        options = ("--run", run, "--open-accounts", *operators, "--timeout", PATIENCE_SECONDS, *options)
        with started(*self.network.command("pay-file", path, *files, *options)) as process:
            yield process
            summary = json.loads(finish(process, seconds=2 * PATIENCE_SECONDS))
        require(summary["paid"] == len(orders), f"not all {len(orders)} orders of {path} were paid: {summary}")
        with result.open(newline="", encoding="utf-8-sig") as file:
            self.heights += [int(row["block"]) for row in csv.DictReader(file)]
        self.network.written_height = max(self.network.written_height, *self.heights)
