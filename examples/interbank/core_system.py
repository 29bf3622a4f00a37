"""EF's core banking system: it books the outbox, returns what it cannot book, and makes payments of its own.

It books every message without looking for duplicates, so a credit that came twice would show in its books.
It sends each of its own messages twice, as after a lost answer.
"""

import json
import threading
import uuid
from collections import Counter, deque
from dataclasses import dataclass, field
from urllib.parse import urlencode

import messages
from core_gateway import CoreGateway
from demokit.steps import Json, StepError, require
from messages import Credit, Status
from orders import CORE_BANK, FIRST_PAYER, PAYER_BANK, Customer, Fate, Order, customers_of

ACCOUNTS_PER_REQUEST = 1000
#: The payee of every tenth credit pays this much back to its payer.
REBATE_CENTS = 100
#: Every third rebate goes to this account, which does not exist.
NOBODY = Customer(PAYER_BANK, FIRST_PAYER - 1)


@dataclass
class Sent:
    """A pacs.008 or pacs.004 of the core system, and the final statuses that the outbox had for it."""

    order: Order
    payee: Customer
    cents: int
    is_return: bool
    statuses: list[Status] = field(default_factory=list)

    @property
    def is_settled(self) -> bool:
        return any(status.code == "ACSC" for status in self.statuses)


class CoreSystem:
    def __init__(self, gateway: CoreGateway, orders: list[Order]) -> None:
        self.gateway, self.orders = gateway, {order.id: order for order in orders}
        #: Every message in both directions is saved here.
        self.archive = gateway.directory / "messages"
        self.archive.mkdir()
        #: Guards the books: the next three fields.
        self.lock = threading.Lock()
        self.balances: Counter[str] = Counter()
        self.credits: list[Credit] = []
        self.sent: dict[str, Sent] = {}
        self._unsent: deque[str] = deque()
        self._saved = 0
        self._cursor: str | None = None
        self._failure: Exception | None = None
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def start(self) -> None:
        records: list[Json] = [
            {"account": each.account, "status": "closed" if each.fate is Fate.CLOSED else "open", "names": [each.name]}
            for each in customers_of(CORE_BANK, self.orders.values())
        ]
        for first in range(0, len(records), ACCOUNTS_PER_REQUEST):
            self.gateway.report(records[first : first + ACCOUNTS_PER_REQUEST])
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        if self._thread.is_alive():
            self._thread.join(timeout=10)

    def check(self) -> None:
        if self._failure:
            raise StepError(f"the core system has failed: {self._failure!r}")

    @property
    def has_sent_everything(self) -> bool:
        return not self._unsent

    def _run(self) -> None:
        try:
            while not self._stopping.is_set():
                if not (self._send() and self._read_outbox()):
                    self._stopping.wait(0.2)
        except Exception as failure:
            self._failure = failure

    def _save(self, direction: str, document: str) -> None:
        self._saved += 1
        (self.archive / f"{self._saved:06}-{direction}.xml").write_text(document, encoding="utf-8")

    def _send(self) -> bool:
        while self._unsent:
            answer = self.gateway.request("POST", "/v1/core/inbox", self._unsent[0])
            if answer is None:
                return False
            self._save("answer", answer)
            # A repetition gets the current status and AM05. The books wait for the final status in the outbox.
            status = messages.read_status(answer)
            require(
                status.code == "ACTC" or status.reasons[-1:] == ["AM05"], f"the gateway refused a message: {answer}"
            )
            self._unsent.popleft()
        return True

    def _read_outbox(self) -> bool:
        query = {"wait": 500} | ({"after": self._cursor} if self._cursor else {})
        answer = self.gateway.request("GET", f"/v1/core/outbox?{urlencode(query)}")
        if answer is None:
            return False
        for message in json.loads(answer)["messages"]:
            name, document = message["message_name"], message["document"]
            self._save("outbox", document)
            with self.lock:
                if name == messages.TRANSFER:
                    self._book_credit(messages.read_credit(document))
                else:
                    require(name == messages.STATUS, f"no payment of EF should come back, but one did: {document}")
                    self._book_status(messages.read_status(document))
            self._cursor = message["cursor"]
        return True

    def _book_credit(self, credit: Credit) -> None:
        self.credits.append(credit)
        self.balances[credit.payee] += credit.cents
        order, message_id = self.orders[credit.end_to_end_id], f"core-{len(self.sent) + 1}"
        if order.payee.fate is Fate.CLOSED_LATE:
            sent = Sent(order, order.payer, credit.cents, is_return=True)
            document = messages.write_return(message_id, credit.uetr, credit.cents, "AC04")
        elif len(self.credits) % 10 == 0:
            payee = NOBODY if len(self.credits) % 30 == 0 else order.payer
            sent = Sent(order, payee, min(REBATE_CENTS, credit.cents), is_return=False)
            document = messages.write_transfer(message_id, str(uuid.uuid4()), sent.cents, order.payee, payee)
        else:
            return
        self.sent[message_id] = sent
        self.balances[credit.payee] -= sent.cents
        self._save("inbox", document)
        self._unsent.extend([document, document])

    def _book_status(self, status: Status) -> None:
        sent = self.sent[status.original_message_id]
        sent.statuses.append(status)
        if status.code == "RJCT":
            self.balances[sent.order.payee.account] += sent.cents
