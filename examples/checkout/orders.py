"""The shop's products, and what it has to do for its orders. The ledger has their links, payments and refunds."""

import os
import sqlite3
from collections.abc import Iterator
from contextlib import closing, contextmanager
from dataclasses import dataclass
from pathlib import Path

#: Kept in the database's `user_version`. The shops of releases 0.4.0 and 0.5.0 left that at 0.
SCHEMA_VERSION = 1
#: The columns of `orders` that one of those two lacks.
ADDED_COLUMNS = {
    "version": "INTEGER NOT NULL DEFAULT 0",
    "payer": "TEXT NOT NULL DEFAULT ''",
    "request": "TEXT NOT NULL DEFAULT ''",
    "link": "TEXT NOT NULL DEFAULT ''",
}


@dataclass(frozen=True)
class Product:
    name: str
    description: str
    price: str
    is_weekly: bool = False


PRODUCTS = {
    "sencha": Product("Sencha", "100 g of steamed green tea, fresh and grassy.", "12.50"),
    "puer": Product("Aged pu'er", "A pressed cake of 357 g, stored for ten years.", "89.90"),
    "box": Product("Tasting box", "Three new teas. Cancel in your wallet at any time.", "9.00", is_weekly=True),
}


@dataclass(frozen=True)
class Order:
    """A row of `orders`; schema.sql explains the columns."""

    id: str
    customer: str
    name: str
    amount: str
    is_weekly: bool
    status: str
    version: int
    shipped: int
    due: int
    payer: str
    request: str
    link: str


@contextmanager
def transaction() -> Iterator[sqlite3.Connection]:
    with closing(sqlite3.connect(os.environ.get("SHOP_DATABASE", "shop.sqlite"), timeout=30)) as database, database:
        database.row_factory = sqlite3.Row
        yield database


def run(statement: str, *values: object) -> list[sqlite3.Row]:
    with transaction() as database:
        return database.execute(statement, values).fetchall()


def create_tables() -> None:
    """Creates the database or migrates it, in one transaction: after a crash it is either old or new."""
    with transaction() as database:
        database.execute("BEGIN IMMEDIATE")
        (found,) = database.execute("PRAGMA user_version").fetchone()
        if found > SCHEMA_VERSION:
            raise SystemExit(f"error: the database has version {found}, but this shop reads only {SCHEMA_VERSION}")
        if found == SCHEMA_VERSION:
            return
        # `executescript` would end the transaction.
        for statement in Path(__file__).with_name("schema.sql").read_text().split(";\n"):
            database.execute(statement)
        present = {column["name"] for column in database.execute("PRAGMA table_info(orders)")}
        for name, definition in ADDED_COLUMNS.items():
            if name not in present:
                database.execute(f"ALTER TABLE orders ADD COLUMN {name} {definition}")
        database.execute(f"PRAGMA user_version = {SCHEMA_VERSION}")


def place(order_id: str, customer: str, product: Product) -> None:
    statement = "INSERT OR IGNORE INTO orders (id, customer, name, amount, is_weekly) VALUES (?, ?, ?, ?, ?)"
    run(statement, order_id, customer, product.name, product.price, product.is_weekly)


def find(order_id: str) -> Order | None:
    return next((Order(**dict(row)) for row in run("SELECT * FROM orders WHERE id = ?", order_id)), None)


def change(order: Order, *, ship_for: str | None = None, **columns: object) -> None:
    """Does nothing if another thread or process has moved the order on, so each payment is shipped once."""
    columns |= {"version": order.version + 1, "shipped": order.shipped + (ship_for is not None)}
    assignments = ", ".join(f"{name} = ?" for name in columns)
    statement = f"UPDATE orders SET {assignments} WHERE id = ? AND version = ?"
    with transaction() as database:
        is_first = database.execute(statement, (*columns.values(), order.id, order.version)).rowcount
        if is_first and ship_for:
            database.execute("INSERT INTO shipments (order_id, payment) VALUES (?, ?)", (order.id, ship_for))
