"""A steady flow of payments through every node, and the proof that each was made exactly once."""

import json
import threading
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from itertools import cycle

from gate import transactions
from gate.api import Api, UnavailableError
from gate.expect import FatalError, Json, eventually, expect, require
from gate.network import Network, Node
from gate.transactions import Key

ASSET = "GATE"
RUN = "upgrade"
OPENING_BALANCE = 10**12
PAUSE_SECONDS = 0.05
PAGE_SIZE = 500


@dataclass(frozen=True)
class Payment:
    """A payment that a node acknowledged as applied. Its amount in minor units equals its order id."""

    order: int
    transaction: str
    height: int
    node: str


class Payer:
    """Pays one order after another through its own node, and fails over to the others while that node is down."""

    def __init__(self, nodes: Sequence[Node], index: int) -> None:
        self.nodes = [*nodes[index:], *nodes[:index]]
        self.key = Key.generate()
        self.account = transactions.account_id(self.nodes[0].institution, 1)
        self.payee = transactions.account_id(self.nodes[1].institution, 1)
        self.payments: list[Payment] = []
        self.error: Exception | None = None

    def instruction(self, order: int) -> Json:
        return transactions.transfer(self.account, self.payee, ASSET, order, RUN, order)

    def pay_until(self, stop: threading.Event) -> None:
        try:
            while not stop.is_set():
                self.payments.append(self._pay(len(self.payments) + 1))
                time.sleep(PAUSE_SECONDS)
        except Exception as error:
            self.error = error

    def _pay(self, order: int) -> Payment:
        request = transactions.prepare_request(self.key, [self.instruction(order)])
        signed = transactions.sign_prepared(self.key, self._post(transactions.PREPARE_PATH, request)[1])
        node, outcome = self._post(transactions.SUBMIT_PATH, signed.body)
        expect(f"order {order} of {self.account}", outcome, {"id": signed.id, "state": "applied"})
        return Payment(order, signed.id, int(outcome["height"]), node.name)

    def _post(self, path: str, body: Json) -> tuple[Node, Json]:
        """Sends the same request to one node after another until one has a final answer."""
        nodes = cycle(self.nodes)

        def attempt() -> tuple[Node, Json]:
            node = next(nodes)
            status, text = node.api.request(path, body)
            if status == 202:
                raise UnavailableError(f"{node.name} does not know the outcome yet: {text[:300]}")
            if status != 200:
                raise FatalError(f"{node.name}{path}: status {status}: {text[:500]}")
            return node, json.loads(text)

        return eventually(attempt)


class Load:
    """One payer per institution, each paying the next one."""

    def __init__(self, network: Network) -> None:
        self.network = network
        self.payers = [Payer(network.nodes, index) for index in range(len(network.nodes))]

    def open_accounts(self) -> None:
        nodes = self.network.nodes
        operators = [transactions.read_key(self.network.workdir / "keys" / f"{node.institution}.key") for node in nodes]
        for payer, operator in zip(self.payers, operators, strict=True):
            transactions.apply(nodes[0].api, operator, transactions.open_account(payer.account, payer.key))
        currency = transactions.create_currency(ASSET, nodes[0].institution)
        mints = [transactions.mint(ASSET, payer.account, OPENING_BALANCE) for payer in self.payers]
        funded = transactions.apply(nodes[0].api, operators[0], currency, *mints)
        self.network.expect_agreement(int(funded["height"]))

    @contextmanager
    def flowing(self) -> Iterator[None]:
        """Pays in the background. At the end every payer finishes its current payment."""
        stop = threading.Event()
        threads = [threading.Thread(target=payer.pay_until, args=(stop,), daemon=True) for payer in self.payers]
        for thread in threads:
            thread.start()
        try:
            yield
        finally:
            stop.set()
        for thread in threads:
            thread.join()
        self._raise_payer_error()

    def payments(self) -> list[Payment]:
        self._raise_payer_error()
        return [payment for payer in self.payers for payment in payer.payments]

    def wait_for_payments(self, nodes: Sequence[Node], count: int) -> None:
        """Waits until each of `nodes` has acknowledged `count` more payments."""
        before = Counter(payment.node for payment in self.payments())

        def acknowledged() -> None:
            more = Counter(payment.node for payment in self.payments()) - before
            for node in nodes:
                require(more[node.name] >= count, f"{node.name} acknowledged {more[node.name]} of {count} payments")

        self.network.eventually(acknowledged)

    def expect_paid_exactly_once(self, api: Api) -> None:
        """Compares one node's histories, idempotency keys and balances with the acknowledged payments."""
        for payer in self.payers:
            history = api.history(payer.account, PAGE_SIZE)
            expect(f"debits of {payer.account} on {api.url}", debit_faults(payer.account, payer.payments, history), [])
            for start in range(0, len(payer.payments), PAGE_SIZE):
                payments = payer.payments[start : start + PAGE_SIZE]
                keys = [{"payer": payer.account, "run": RUN, "id": str(payment.order)} for payment in payments]
                wanted = [{"is_paid": True, "transaction": payment.transaction} for payment in payments]
                expect(f"orders of {payer.account}", api.post("/v1/orders/query", {"orders": keys})["orders"], wanted)
            repeated = transactions.refusal(api, payer.key, payer.instruction(1))
            expect("an order from before the upgrade, signed again", repeated, {"code": "order_repeated"})
            sent = sum(payment.order for payment in payer.payments)
            received = sum(
                each.order for other in self.payers if other.payee == payer.account for each in other.payments
            )
            balance = api.available(payer.account, ASSET)
            expect(f"balance of {payer.account} on {api.url}", balance, OPENING_BALANCE - sent + received)

    def _raise_payer_error(self) -> None:
        for payer in self.payers:
            if payer.error is not None:
                raise FatalError(f"payer {payer.account} failed: {payer.error!r}")


def debit_faults(account: str, payments: Sequence[Payment], history: Sequence[Json]) -> list[str]:
    """The differences between the acknowledged payments of an account and the debits in its history."""
    acknowledged = Counter((payment.transaction, payment.order) for payment in payments)
    debited = Counter(
        (entry["transaction"], int(posting["amount"]))
        for entry in history
        for posting in entry["postings"]
        if posting.get("account") == account and posting["direction"] == "debit"
    )
    lost = [f"lost: order {order}, transaction {each}" for each, order in acknowledged - debited]
    return lost + [f"extra debit: {amount} minor units, transaction {each}" for each, amount in debited - acknowledged]
