"""Compares the ledger with the orders, and PostgreSQL, the Kafka topic and the webhooks with the ledger."""

import json
from collections import Counter, defaultdict
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from bridge import WEBHOOK_INSTITUTION, Bridge
from common import CHECKOUT
from demokit.steps import Json, require, say
from network import INSTITUTIONS, Consortium
from orders import AWKWARD_TEXT, CURRENCY, Order, decimal
from receiver import Receiver
from services import Broker, Database

#: Amounts by account and asset, without zeros.
Sums = dict[tuple[str, str], int]


class Posting(NamedTuple):
    account: str
    asset: str
    #: Negative for a debit.
    amount: int
    balance: int
    payment: str
    remittance: str | None

    @classmethod
    def of(cls, booking: Json) -> Posting:
        amount = int(booking["amount"]) * {"credit": 1, "debit": -1}[booking["direction"]]
        balance, remittance = int(booking["balance"]), booking.get("remittance")
        return cls(booking["account"], booking["asset"], amount, balance, booking["payment"], remittance)


@dataclass(frozen=True)
class Ledger:
    postings: list[Posting]
    balances: Sums
    accounts: set[str]

    @classmethod
    def read(cls, network: Consortium) -> Ledger:
        with network.connect() as connection:
            postings = [
                Posting.of(booking)
                for code in INSTITUTIONS
                for booking in network.pages(connection, "/v1/bookings", institution=code, limit=10000)
            ]
            accounts = {each["account"] for each in network.pages(connection, "/v1/accounts", limit=1000)}
            balances = add_up(
                (account, balance["asset"], int(balance["available"]) + int(balance["held"]))
                for account in accounts
                for balance in network.pages(connection, f"/v1/accounts/{account}/balances")
            )
        return cls(postings, balances, accounts)

    def of_institution(self, code: str) -> Ledger:
        accounts = {account for account in self.accounts if account.partition("-")[0][:-2] == code}
        balances = {key: amount for key, amount in self.balances.items() if key[0] in accounts}
        return Ledger([each for each in self.postings if each.account in accounts], balances, accounts)

    def require_equal(self, where: str, postings: list[Posting]) -> None:
        """Requires the same sum for each account, and the same postings in the same order."""
        require_same(f"the sums in {where}", add_up(each[:3] for each in postings), self.balances)
        require_same(f"the postings in {where}", by_account(postings), by_account(self.postings))


def add_up(amounts: Iterable[tuple[str, str, int]]) -> Sums:
    sums: Counter[tuple[str, str]] = Counter()
    for account, asset, amount in amounts:
        sums[account, asset] += amount
    return {key: amount for key, amount in sums.items() if amount}


def by_account(postings: Iterable[Posting]) -> dict[str, list[Posting]]:
    grouped = defaultdict(list)
    for posting in postings:
        grouped[posting.account].append(posting)
    return grouped


def require_same[Key](what: str, found: Mapping[Key, object], expected: Mapping[Key, object]) -> None:
    wrong = [key for key in {**expected, **found} if found.get(key) != expected.get(key)]
    examples = "".join(f"\n  {key}: {found.get(key)}, expected {expected.get(key)}"[:1000] for key in wrong[:3])
    require(not wrong, f"{what} differ in {len(wrong)} places, such as:{examples}")


def deduplicate(where: str, bodies: Iterable[bytes]) -> dict[str, Json]:
    """The events by id, in the order of their first delivery. A repeated id must have the same content."""
    events: dict[str, Json] = {}
    for body in bodies:
        event = json.loads(body)
        require(events.setdefault(event["id"], event) == event, f"{where} has two events with the id {event['id']}")
    return events


def postings_of(events: Iterable[Json]) -> list[Posting]:
    postings = []
    for event in events:
        if event["type"].startswith("org.syndic.booking."):
            booking = event["data"]
            envelope = (f"org.syndic.booking.{booking['direction']}", booking["account"])
            require((event["type"], event["subject"]) == envelope, f"the event does not match its booking: {event}")
            postings.append(Posting.of(booking))
    return postings


def check_ledger(ledger: Ledger, orders: list[Order]) -> Json:
    """Each payer got exactly what it had to pay, so the payees must have it all."""
    held = {key: amount for key, amount in ledger.balances.items() if key[1] == CURRENCY}
    require_same("the ledger's balances", held, add_up((order.payee, CURRENCY, order.amount) for order in orders))
    # The other checks compare every remittance with the ledger's, so they cover this text too.
    texts = [posting.remittance for posting in ledger.of_institution(WEBHOOK_INSTITUTION).postings]
    require(AWKWARD_TEXT in texts, f"the ledger does not have the remittance {AWKWARD_TEXT}")
    total = decimal(sum(held.values()))
    say(f"  ledger      {len(ledger.postings)} postings of {len(ledger.accounts)} accounts; payees have {total} CZK")
    return {"postings": len(ledger.postings), "accounts": len(ledger.accounts), "paid_czk": total}


def check_database(ledger: Ledger, database: Database) -> Json:
    columns = "account, asset, amount, balance, transaction || ':' || instruction AS payment, remittance"
    rows = database.rows(f"SELECT {columns} FROM syndic.postings ORDER BY height, position, line")
    ledger.require_equal("PostgreSQL", [Posting(**row) for row in rows])
    balances = database.rows("SELECT account, asset, balance FROM syndic.balances")
    mirrored = add_up((row["account"], row["asset"], row["balance"]) for row in balances)
    require_same("the balances in PostgreSQL", mirrored, ledger.balances)
    accounts = Counter(row["account"] for row in database.rows("SELECT account FROM syndic.accounts"))
    require_same("the accounts in PostgreSQL", accounts, Counter(ledger.accounts))
    transactions = Counter(row["id"] for row in database.rows("SELECT id FROM syndic.transactions"))
    require(set(transactions.values()) == {1}, "PostgreSQL has a transaction twice")
    paying = {posting.payment.partition(":")[0] for posting in ledger.postings}
    require(paying <= transactions.keys(), "PostgreSQL lacks a transaction that has postings")
    say(f"  PostgreSQL  {len(rows)} postings, each exactly once; sums and balances equal the ledger's")
    return {"postings": len(rows), "transactions": len(transactions)}


def run_reports(ledger: Ledger, database: Database) -> str:
    """Runs the example reports. The first one lists what each institution's customers hold."""
    output = database.psql("--quiet", "--file", CHECKOUT / "bridge" / "reports.sql")
    table = [[cell.strip() for cell in line.split("|")] for line in output.partition("\n\n")[0].splitlines()]
    reported = {row[0]: row[-1] for row in table if CURRENCY in row}
    totals = {
        code: sum(amount for (_, asset), amount in ledger.of_institution(code).balances.items() if asset == CURRENCY)
        for code in INSTITUTIONS
    }
    require_same(
        "the totals in the report", reported, {code: decimal(total) for code, total in totals.items() if total}
    )
    return output


def check_topic(ledger: Ledger, broker: Broker) -> Json:
    records = list(broker.records())
    partitions: dict[str, int] = {}
    for record in records:
        require(record.key == json.loads(record.value)["subject"], f"the key is not the event's account: {record}")
        first = partitions.setdefault(record.key, record.partition)
        require(first == record.partition, f"the records of {record.key} are in several partitions")
    events = deduplicate("the topic", (record.value for record in records))
    postings = postings_of(events.values())
    ledger.require_equal("the Kafka topic", postings)
    repeats = len(records) - len(events)
    say(f"  Kafka       {len(postings)} postings, in order for each account; {repeats} repeated records")
    return {"postings": len(postings), "repeats": repeats, "partitions": len(set(partitions.values()))}


def check_webhooks(ledger: Ledger, receiver: Receiver) -> Json:
    require(not receiver.invalid, f"{len(receiver.invalid)} webhooks are invalid, such as {receiver.invalid[:1]}")
    own, events = ledger.of_institution(WEBHOOK_INSTITUTION), deduplicate("the webhook", receiver.accepted)
    foreign = {event["subject"] for event in events.values()} - own.accounts
    require(not foreign, f"the webhook got events of other institutions: {foreign}")
    postings = postings_of(events.values())
    own.require_equal("the webhooks", postings)
    repeats = len(receiver.accepted) - len(events)
    say(f"  webhooks    {len(postings)} postings of {WEBHOOK_INSTITUTION}, all verified; {repeats} repeated requests")
    return {"postings": len(postings), "repeats": repeats}


def check_replay(network: Consortium, bridge: Bridge, receiver: Receiver) -> int:
    """Replays the second half of the webhooks. Exactly those events must arrive again, unchanged."""

    def place(event: Json) -> list[int]:
        return [int(number) for number in event["cursor"].split(":")]

    bridge.stop()
    events, earlier = deduplicate("the webhook", receiver.accepted), len(receiver.accepted)
    middle = sorted(events.values(), key=place)[len(events) // 2]
    bridge.replay("webhook", middle["cursor"])
    bridge.start()
    bridge.await_height(network.mark())
    replayed = deduplicate("the replay", receiver.accepted[earlier:])
    expected = {name: event for name, event in events.items() if place(event) > place(middle)}
    require_same("the replayed events", replayed, expected)
    require(bool(replayed) and not receiver.invalid, f"the replay is empty or invalid: {receiver.invalid[:1]}")
    say(f"  replay      {len(replayed)} events after the cursor {middle['cursor']} arrived again, with the same ids")
    return len(replayed)
