"""The shop of examples/checkout continues with the databases that its earlier releases wrote."""

import importlib
import sqlite3
import sys
from collections.abc import Iterator
from contextlib import closing
from dataclasses import replace
from datetime import timedelta
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any

import pytest
from test_orders import Shop

from syndic import RequestResult
from syndic.testing import TestNetwork

EXAMPLE = Path(__file__).resolve().parents[3] / "examples/checkout"
TEXT = "TEXT NOT NULL DEFAULT ''"
#: The columns of `orders` in which the releases differ.
COLUMNS = {"0.4.0": f"request {TEXT}, link {TEXT}, payer {TEXT}", "0.5.0": "version INTEGER NOT NULL DEFAULT 0"}
WEEK = timedelta(days=7)


class Upgrade(Shop):
    """A shop's account, its database as a release wrote it, and the example's present modules."""

    def __init__(self, network: TestNetwork, release: str, directory: Path, patch: pytest.MonkeyPatch) -> None:
        super().__init__(network)
        self.release, self.database = release, directory / "shop.sqlite"
        self.sql(
            "CREATE TABLE orders (id TEXT PRIMARY KEY, customer TEXT NOT NULL, name TEXT NOT NULL,"
            " amount TEXT NOT NULL, is_weekly INTEGER NOT NULL, status TEXT NOT NULL DEFAULT 'new',"
            f" {COLUMNS[release]}, shipped INTEGER NOT NULL DEFAULT 0, due INTEGER NOT NULL DEFAULT 0)"
        )
        self.sql("CREATE TABLE shipments (id INTEGER PRIMARY KEY, order_id TEXT NOT NULL, payment TEXT NOT NULL)")
        settings = {"DATABASE": self.database, "ACCOUNT": self.own.id, "KEY": self.own.key_file}
        for name, value in (settings | {"SUBSCRIPTION_KEY": self.own.key_file}).items():
            patch.setenv(f"SHOP_{name}", str(value))
        patch.setenv("SYNDIC_NODE", network.url)
        patch.syspath_prepend(EXAMPLE)
        patch.setattr(sys, "dont_write_bytecode", True)
        self.payments: Any = importlib.import_module("payments")
        self.orders: Any = sys.modules.pop("orders")
        del sys.modules["payments"]
        # The network's own client follows its clock.
        vars(self.payments)["client"].close()
        vars(self.payments)["client"] = self.client

    def sql(self, statement: str, *values: object) -> list[Any]:
        with closing(sqlite3.connect(self.database)) as database, database:
            return database.execute(statement, values).fetchall()

    def place(self, order: str, is_weekly: bool = False) -> RequestResult:
        """Makes an order's link, and stores it as the release did."""
        task = partial(self.client.request_mandate, period="week") if is_weekly else self.client.request_payment
        terms: dict[str, Any] = self.terms | {"reference": order, "idempotency_key": f"order-{order}"}
        result = task(**terms, order=None if self.release == "0.4.0" else order).require_done()
        names = "id, customer, name, amount, is_weekly, status"
        self.sql(f"INSERT INTO orders ({names}) VALUES (?, 'c', 'Tea', '10', ?, 'open')", order, is_weekly)
        if self.release == "0.4.0":
            self.sql("UPDATE orders SET request = ?, link = ? WHERE id = ?", result.request, result.link, order)
        return result

    def subscribe(self, order: str) -> None:
        """A subscription whose first box has been shipped."""
        self.complete("accept", self.place(order, is_weekly=True))
        terms = {name: self.terms[name] for name in ("asset", "amount", "signers")}
        terms |= {"payer": self.customer.id, "creditor": self.own.id, "reference": order}
        first = self.client.collect(**terms, end_to_end_id=f"{order}-1", idempotency_key=f"box-{order}-1")
        self.sql("INSERT INTO shipments (order_id, payment) VALUES (?, ?)", order, first.require_done().transaction)
        due = round((self.network.now() + WEEK).timestamp() * 1000)
        self.sql("UPDATE orders SET status = 'subscribed', shipped = 1, due = ? WHERE id = ?", due, order)
        if self.release == "0.4.0":
            self.sql("UPDATE orders SET payer = ? WHERE id = ?", str(self.customer.id), order)

    def sweep(self) -> dict[str, tuple[str, int]]:
        """Returns each order's status and its number of shipments."""
        self.orders.create_tables()
        self.payments.sweep()
        rows = self.sql("SELECT id, status, (SELECT count(*) FROM shipments WHERE order_id = orders.id) FROM orders")
        return {order: (status, shipments) for order, status, shipments in rows}

    def state(self, order: str) -> Any:
        return self.payments.state_of(self.orders.find(order))


@pytest.fixture(scope="module", params=[("0.4.0", 5), ("0.5.0", 6)], ids=lambda each: each[0])
def release(request: pytest.FixtureRequest) -> Iterator[tuple[TestNetwork, str]]:
    name, protocol = request.param
    with TestNetwork(protocol=protocol) as network:
        yield network, name


@pytest.fixture
def shop(release: tuple[TestNetwork, str], tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Upgrade:
    return Upgrade(*release, tmp_path, monkeypatch)


def test_a_running_subscription_gets_one_box_a_week(shop: Upgrade) -> None:
    shop.subscribe("box")
    assert shop.sweep() == {"box": ("subscribed", 1)}
    for boxes in (2, 3):
        shop.network.advance(WEEK + timedelta(minutes=1))
        assert shop.sweep() == shop.sweep() == {"box": ("subscribed", boxes)}
    assert shop.orders.find("box").payer == str(shop.customer.id)


def test_open_links_are_paid_accepted_or_renewed(shop: Upgrade) -> None:
    tea, box, late = shop.place("tea"), shop.place("box", is_weekly=True), shop.place("late")
    assert set(shop.sweep().values()) == {("open", 0)}
    assert shop.state("tea").link == tea.link
    shop.complete("pay", tea)
    shop.complete("accept", box)
    shop.network.advance(timedelta(minutes=31))
    assert shop.sweep() == shop.sweep() == {"tea": ("paid", 1), "box": ("subscribed", 1), "late": ("expired", 0)}

    [(payment,)] = shop.sql("SELECT payment FROM shipments WHERE order_id = 'tea'")
    shop.payments.refund(payment, "2.50", "1")
    assert shop.state("tea").refunded == Decimal("2.50")

    shop.orders.change(shop.orders.find("late"), status="new")
    assert shop.sweep()["late"] == ("open", 0)
    assert shop.state("late").link not in (None, late.link)


@pytest.mark.parametrize("field", ["refund_pending", "refund_returned"])
def test_an_order_is_not_shipped_while_its_refund_has_not_arrived(
    shop: Upgrade, monkeypatch: pytest.MonkeyPatch, field: str
) -> None:
    shop.complete("pay", shop.place("tea"))
    state_of = shop.payments.state_of
    with monkeypatch.context() as patch:
        # Only a refund to another bank takes time, and this network has one ledger.
        patch.setattr(shop.payments, "state_of", lambda order: replace(state_of(order), **{field: Decimal(10)}))
        assert shop.sweep() == {"tea": ("open", 0)}
    assert shop.sweep() == {"tea": ("paid", 1)}


def test_a_migration_that_fails_changes_nothing(shop: Upgrade, monkeypatch: pytest.MonkeyPatch) -> None:
    shop.place("tea")
    before = shop.sql("SELECT * FROM orders")
    with monkeypatch.context() as patch:
        patch.setitem(shop.orders.ADDED_COLUMNS, "last", "is no definition")
        with pytest.raises(sqlite3.OperationalError):
            shop.orders.create_tables()
    assert (shop.sql("SELECT * FROM orders"), shop.sql("PRAGMA user_version")) == (before, [(0,)])
    assert shop.sweep() == {"tea": ("open", 0)}


def test_a_migrated_database_has_the_columns_of_a_new_one_and_a_later_one_is_refused(shop: Upgrade) -> None:
    def columns() -> set[Any]:
        shop.orders.create_tables()
        return {column[1:] for column in shop.sql("PRAGMA table_info(orders)")}

    migrated = columns()
    shop.database.unlink()
    assert columns() == migrated
    shop.sql(f"PRAGMA user_version = {shop.orders.SCHEMA_VERSION + 1}")
    with pytest.raises(SystemExit, match="this shop reads only"):
        shop.orders.create_tables()
