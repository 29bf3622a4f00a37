"""Every text of a cell is a unique marker. It must reach the other customer, and no bank that is not a party.

Left out, because the manual says that they are public: the order ids and end-to-end ids that a shared account gives,
and the texts of its requests and gifts.
"""

import itertools
import re
import time
from collections.abc import Iterator
from dataclasses import dataclass

from banks import BANKS, CORE, CORES, HTTP, KEY, PRIVATE, SHARED, Account, url
from demokit.steps import PATIENCE_SECONDS, concurrently, require

#: The most transactions of one request for evidence.
EVIDENCE_MAX = 100
NUMBERS = itertools.count(1000)


@dataclass(frozen=True)
class Marker:
    text: str
    author: Account
    #: The other customer.
    reader: Account
    #: False for a text that stays with its author's bank.
    is_sent: bool = True

    @property
    def is_public(self) -> bool:
        return self.author.kind == self.reader.kind == SHARED

    def belongs_at(self, bank: str) -> bool:
        """Whether a bank's own books may have it."""
        return any(own.bank == bank and own.kind != SHARED for own in (self.author, self.reader))


PLANTED: list[Marker] = []
ARRIVED: set[str] = set()


def keep(text: str, author: Account, reader: Account, is_sent: bool = True) -> str:
    """Treats a given text as a marker."""
    PLANTED.append(Marker(text, author, reader, is_sent))
    return text


def plant(field: str, author: Account, reader: Account, is_sent: bool = True) -> str:
    return keep(f"Zq{next(NUMBERS)}{field}", author, reader, is_sent)


def view_of(text: str) -> str:
    """Where a customer on a ledger finds a marker. A statement does not repeat its holder's own name and address."""
    views = {"messages": "recall|refusal", "csv": "reporting", "details": r"\d(payee|shop|Cd(street|no|zip|town))"}
    return next((view for view, fields in views.items() if re.search(fields, text)), "camt.053")


def read(account: Account, view: str) -> str:
    """What a customer is shown, with no key but its own."""
    if account.kind == CORE:
        return "".join(account.core.outbox())
    if view not in ("messages", "details"):
        return account.statement(view)
    if account.kind == SHARED:
        lines = (account.ask(f"interbank direct {own} --sealing-key {KEY} --json") for own in credits_of(account))
        return "".join(lines) + str(account.get(f"exceptions?account={account}"))
    if view == "messages":
        return str(account.get(f"notices?account={account}"))
    ids = [own["id"].split(".")[0] for own in account.get(f"payments?account={account}")["payments"]]
    return HTTP.post(f"{account.node}/v1/payment-details", json={"payments": ids}).raise_for_status().text


def credits_of(account: Account) -> Iterator[str]:
    """The ids of the direct credits to a shared account, which include recalls and refusals."""
    for entry in account.get(f"accounts/{account}/history")["entries"]:
        content = account.get(f"transactions/{entry['transaction']}")["content"]
        for index, own in enumerate(content.get("instructions_v5", [])):
            if (own["kind"], own.get("payee")) == ("direct-credit", str(account)):
                yield f"{entry['transaction']}:{index}"


def await_arrival(reader: Account) -> None:
    missing = {own.text for own in PLANTED if own.reader == reader and own.is_sent} - ARRIVED
    deadline = time.monotonic() + PATIENCE_SECONDS
    while True:
        for view in {view_of(text) for text in missing}:
            ARRIVED.update(found_in(read(reader, view).encode(), {own for own in missing if view_of(own) == view}))
        if not (missing := missing - ARRIVED):
            return
        require(time.monotonic() < deadline, f"{sorted(missing)} did not reach {reader}")
        time.sleep(1)


def pages(node: str, route: str, cursor: str, **query: object) -> Iterator[dict[str, list[dict[str, str]]]]:
    while True:
        page = HTTP.get(f"{node}/v1/{route}", params={name: str(own) for name, own in query.items()})
        yield page.raise_for_status().json()
        if (after := page.json().get("next")) is None:
            return
        query[cursor] = after


def stored_bytes(node: str) -> bytes:
    """Every transaction of every block as it was signed, with its receipt. The node's files are compressed."""
    blocks = [own for page in pages(node, "blocks", "before", limit=1000) for own in page["blocks"]]

    def listed(height: str) -> list[str]:
        return [own["id"] for page in pages(node, f"blocks/{height}", "from") for own in page["transactions"]]

    def decoded(ids: list[str]) -> bytes:
        answer = HTTP.post(f"{node}/v1/proofs/transactions", json={"transactions": ids, "heights": []})
        evidence = answer.raise_for_status().json()["transactions"]
        require(len(evidence) == len(ids), f"{node} left out transactions")
        return b"".join(bytes.fromhex(own[part]) for own in evidence for part in ("content", "proof", "block"))

    heights = [own["height"] for own in reversed(blocks) if own["transactions"]]
    ids = [own for found in concurrently(listed, heights, threads=2) for own in found]
    return b"".join(decoded(ids[at : at + EVIDENCE_MAX]) for at in range(0, len(ids), EVIDENCE_MAX))


def answers(node: str) -> bytes:
    """What a node's API makes of them."""
    return str([page for route in ("payments", "bookings") for page in pages(node, route, "after")]).encode()


def found_in(data: bytes, texts: set[str]) -> set[str]:
    return {text for text in texts if text.encode() in data}


def check_third_members() -> None:
    """No gateway and no customer talks to the node of IJ, and each bank with books is a stranger to some cells."""
    control = {own.text for own in PLANTED if own.is_public and own.is_sent}
    secret = [own for own in PLANTED if not own.is_public]
    customers = {own for marker in secret for own in (marker.author, marker.reader) if own.kind != SHARED}
    identities = {text for own in customers for text in (str(own), own.iban, own.name)}
    for source in (stored_bytes, answers):
        data = source(url(100 + BANKS.index("IJ")))
        require(not control or bool(found_in(data, control)), f"{source.__name__} lack even public texts")
        leaked = found_in(data, {own.text for own in secret} | identities)
        require(not leaked, f"every member has {sorted(leaked)} in its {source.__name__}")
    books = {bank: "".join(core.outbox()).encode() for bank, core in CORES.items()}
    books |= {bank: stored_bytes(Account(PRIVATE, bank, 1).node) for bank in ("AB", "CD")}
    for bank, data in books.items():
        leaked = found_in(data, {own.text for own in secret if not own.belongs_at(bank)})
        require(not leaked, f"{bank} has {sorted(leaked)} of other banks' customers")
