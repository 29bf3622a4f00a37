"""The three ledgers of `syndic testnet up --private AB,CD`, and the processes around them."""

import csv
import json
import re
import threading
from collections import Counter
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection, HTTPException
from pathlib import Path
from urllib.parse import urlencode

from demokit.accounts import account_id
from demokit.network import Network
from demokit.steps import PATIENCE_SECONDS, Json, StepError, require, wait_until
from orders import CURRENCY, PAYER_BANK, PRIVATE_BANK, Customer, Fate, Order, customers_of

CHECKOUT = Path(__file__).resolve().parents[2]
SETTLEMENT_NUMBER, POSITION_NUMBER = 9000, 9_999_999_999_999_999_901
#: One key signs for all customers of a ledger.
CUSTOMERS_KEY = "customers"


def await_ready(config: Path) -> None:
    """Waits until the gateway with this configuration file is ready."""
    (address,) = re.findall(r'(?m)^metrics = "(.+)"$', config.read_text())

    def is_ready() -> bool:
        try:
            with closing(HTTPConnection(address, timeout=10)) as connection:
                connection.request("GET", "/health/ready")
                response = connection.getresponse()
                text = response.read().decode()
        except OSError, HTTPException:
            return False
        require(not text.startswith("stopped"), f"the gateway in {config.parent} has {text}")
        return response.status == 200

    wait_until(is_ready, f"the gateway in {config.parent} is ready; see its gateway.log")


class Ledger:
    """A network of four nodes. Reads go to the last node, which is never killed."""

    def __init__(self, program: Path, directory: Path) -> None:
        self.program, self.directory = program, directory
        members = [line.split() for line in (directory / "members").read_text().splitlines()]
        self.urls = [f"http://{api}" for number, _, _, api in members if number != "-"]
        self.cli = Network(program, self.urls[-1], directory)
        self.connection = HTTPConnection(self.urls[-1].removeprefix("http://"), timeout=PATIENCE_SECONDS)
        (directory / "files").mkdir(exist_ok=True)
        self.lock = threading.Lock()
        self.customers_key = self.make_key(CUSTOMERS_KEY)

    def ask(self, path: str) -> tuple[int, Json]:
        with self.lock:
            try:
                return self._ask(path)
            except OSError, HTTPException:
                # The node closes an idle connection.
                self.connection.close()
                return self._ask(path)

    def _ask(self, path: str) -> tuple[int, Json]:
        self.connection.request("GET", path)
        response = self.connection.getresponse()
        return response.status, json.load(response)

    def get(self, path: str, **query: object) -> Json:
        target, answer = f"{path}?{urlencode(query)}" if query else path, {}

        def is_answered() -> bool:
            status, body = self.ask(target)
            require(status in (200, 429, 503), f"GET {target} failed: {body}")
            answer["body"] = body
            return status == 200

        wait_until(is_answered, f"a node answers {target}")
        return dict(answer["body"])

    def items(self, path: str, **query: object) -> Iterator[Json]:
        """The items of all pages of a route. They are under the last element of its path."""
        while True:
            page = self.get(path, **query)
            yield from page[path.rpartition("/")[2]]
            if page.get("next") is None:
                return
            query["after"] = page["next"]

    def cents(self, account: str) -> int:
        """The available balance, which leaves out what an open bundle has reserved."""
        balances = self.get(f"/v1/accounts/{account}/balances")["balances"]
        return sum(int(balance["available"]) for balance in balances if balance["asset"] == CURRENCY)

    def make_key(self, name: str) -> str:
        return self.cli.text("keys", "new", "--unprotected", "--out", self.cli.key(name))

    def open_account(self, customer: Customer) -> None:
        holder = ("--holder", self.customers_key, "--label", customer.name)
        self.cli.run("account", "open", customer.account, *holder, "--key", self.cli.key(customer.bank))

    def open_customers(self, bank: str, orders: list[Order]) -> None:
        """Opens a bank's private accounts, closes some again, and gives each payer exactly what its orders need."""
        customers = [each for each in customers_of(bank, orders) if not each.is_shared]
        keys = [{"key": self.customers_key, "weight": 1}]
        needs: Counter[str] = Counter()
        for order in orders:
            if order.payer.bank == bank:
                needs[order.payer.account] += order.cents
        openings: list[Json] = [
            {"kind": "account-open", "account": each.account, "keys": keys, "threshold": 1, "label": each.name}
            for each in customers
        ]
        closings = [
            {"kind": "account-close", "account": each.account} for each in customers if each.fate is Fate.CLOSED
        ]
        mints = [
            {"kind": "asset-mint", "asset": CURRENCY, "to": to, "amount": str(cents)} for to, cents in needs.items()
        ]
        self.cli.execute("open", openings, bank)
        self.cli.execute("prepare", closings + mints, bank)
        with (self.directory / "customers.csv").open("a", newline="", encoding="utf-8") as file:
            rows = ((each.account, each.name, "Vinohradská", "112", "130 00", "Praha", "CZ") for each in customers)
            csv.writer(file, lineterminator="\n").writerows(rows)


class Consortium:
    """The shared ledger, and the private ledgers with their gateways. AB runs two gateways at once, and CD one."""

    GATEWAYS = ((PAYER_BANK, 1), (PAYER_BANK, 2), (PRIVATE_BANK, 1))

    def __init__(self, program: Path, directory: Path) -> None:
        self.shared = Ledger(program, directory)
        self.private = {bank: Ledger(program, directory / f"private-{bank}") for bank in (PAYER_BANK, PRIVATE_BANK)}

    def admit(self, bank: str) -> None:
        """Gives a member without a node what a gateway needs on the shared ledger."""
        cli, account = self.shared.cli, account_id(bank, SETTLEMENT_NUMBER)
        operator, holder = ("--key", cli.key(bank)), f"{bank}-settlement"
        cli.run("account", "open", account, "--holder", self.shared.make_key(holder), *operator)
        cli.run("settlement", "join", CURRENCY, "--account", account, *operator, "--key", cli.key(holder))
        self.shared.make_key(f"{bank}-sealing")
        own, auditor = (cli.text("sealing-key", "show", cli.key(name)) for name in (f"{bank}-sealing", "auditor"))
        cli.run("sealing-key", "publish", own, "--institution", bank, "--auditor", auditor, *operator)

    def fund(self, bank: str, amount: int) -> None:
        cli, account = self.shared.cli, account_id(bank, SETTLEMENT_NUMBER)
        cli.run("asset", "mint", CURRENCY, amount, "--to", account, "--key", cli.key(PAYER_BANK))

    def gateway_config(self, bank: str, number: int) -> Path:
        return self.private[bank].directory / f"gateway-{number}" / "gateway.toml"

    def gateway(self, verb: str, bank: str, number: int = 1) -> None:
        self.shared.cli.testnet("gateway", verb, bank, number)

    def configure_gateways(self, tables: str) -> None:
        for bank, number in self.GATEWAYS:
            self.gateway("stop", bank, number)
            with self.gateway_config(bank, number).open("a") as file:
                file.write(tables)
            self.gateway("start", bank, number)

    def await_gateways(self) -> None:
        for bank, number in self.GATEWAYS:
            await_ready(self.gateway_config(bank, number))

    def open_bundles(self, to: str) -> set[int]:
        """The sequence numbers of AB's open bundles to a bank."""
        query = {"from": PAYER_BANK, "to": to}
        return {int(bundle["sequence"]) for bundle in self.shared.items("/v1/interbank/bundles", **query)}

    def payment_id(self, order_id: str) -> str:
        """The id of an order's payment on AB's private ledger."""
        for payment in self.private[PAYER_BANK].items("/v1/payments", end_to_end_id=order_id):
            return str(payment["id"])
        raise StepError(f"the private ledger of {PAYER_BANK} has no payment for {order_id}")

    def settlement_cents(self, bank: str) -> int:
        return self.shared.cents(account_id(bank, SETTLEMENT_NUMBER))

    def position_cents(self, bank: str) -> int:
        return self.private[bank].cents(account_id(bank, POSITION_NUMBER))
