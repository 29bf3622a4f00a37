"""Searches everything that the third member GH has for the other banks' customers.

GH also gets a customer on the shared ledger, and the same search must find that one.
"""

import json
import re
from collections import defaultdict
from collections.abc import Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from demokit.accounts import account_id, from_minor_units
from demokit.steps import Json, require, say
from ledgers import SETTLEMENT_NUMBER, Ledger
from orders import CURRENCY, THIRD_BANK, Customer, Order

#: GH's node, which also answers the reads of `Ledger`.
NODE = 4
VISIBLE = Customer(THIRD_BANK, 700_000_001)
VISIBLE_ORDER = Order("order-in-public", VISIBLE, VISIBLE, 100, "Standing order that every member can read")
KINDS = {"account", "name", "remittance", "end-to-end id"}
#: The search of the API must come across these instructions, which have sealed content.
SEALED = ("interbank-send", "direct-credit", "direct-deposit", "direct-message")
#: A string of the API that may be bytes in hexadecimal, such as a bundle's body.
HEXADECIMAL = re.compile(r'"((?:[0-9a-f]{2}){8,})"')


def identity_of(customer: Customer) -> dict[bytes, str]:
    # docs/reference/wire-format.md: the code with its length, then 252 and a number of 32 bits.
    code = customer.bank.encode()
    encoded = bytes([len(code)]) + code + bytes([252]) + customer.number.to_bytes(4, "little")
    return {customer.account.encode(): "account", encoded: "account", customer.name.encode(): "name"}


def secrets_of(orders: Iterable[Order]) -> dict[bytes, str]:
    """The byte strings that would reveal these orders, each with its kind."""
    secrets: dict[bytes, str] = {}
    for order in orders:
        secrets |= {order.remittance.encode(): "remittance", order.id.encode(): "end-to-end id"}
        secrets |= identity_of(order.payer) | identity_of(order.payee)
    return secrets


def search(contents: Iterable[bytes], secrets: Iterable[bytes]) -> tuple[set[bytes], int]:
    """The secrets that occur, and the number of bytes searched. It relies on the secrets having few beginnings."""
    wanted, lengths = set(secrets), defaultdict(set)
    for secret in wanted:
        lengths[secret[:2]].add(len(secret))
    found, size = set(), 0
    for content in contents:
        size += len(content)
        for beginning, candidates in lengths.items():
            place = content.find(beginning)
            while place >= 0:
                found |= wanted.intersection(content[place : place + length] for length in candidates)
                place = content.find(beginning, place + 1)
    return found, size


def files_of(directory: Path) -> Iterator[bytes]:
    for path in directory.rglob("*"):
        # The running node may delete a file.
        with suppress(FileNotFoundError):
            if path.is_file():
                yield path.read_bytes()


def answers_of(shared: Ledger) -> Iterator[Json]:
    """Every block and every transaction with its content and events, and the lists that could name a customer."""
    for path in ("/v1/accounts", "/v1/payments", "/v1/interbank/channels"):
        yield from shared.items(path)
    unseen = set(SEALED)
    for height in range(1, int(shared.get("/v1/status")["height"]) + 1):
        query: Json = {}
        while True:
            page = shared.get(f"/v1/blocks/{height}", **query)
            yield page
            for summary in page["transactions"]:
                transaction = shared.get(f"/v1/transactions/{summary['id']}")
                require(bool(transaction.get("content")), f"{THIRD_BANK} does not show the content of {summary['id']}")
                yield transaction
                text = json.dumps(transaction["content"])
                kinds = {kind for kind in SEALED if f'"{kind}"' in text}
                unseen -= kinds
                if transaction["state"] == "applied" and any(kind.startswith("direct-") for kind in kinds):
                    yield shared.get(f"/v1/direct/{summary['id']}")
            if page.get("next") is None:
                break
            query = {"from": page["next"]}
    require(not unseen, f"the search has met no instruction of the kinds {sorted(unseen)}")


def bytes_of(answers: Iterable[Json]) -> Iterator[bytes]:
    for answer in answers:
        text = json.dumps(answer, ensure_ascii=False)
        yield text.encode() + b"".join(bytes.fromhex(digits) for digits in HEXADECIMAL.findall(text))


def pay_in_public(shared: Ledger) -> None:
    cli, order = shared.cli, VISIBLE_ORDER
    shared.open_account(VISIBLE)
    accounts = ("--from", account_id(THIRD_BANK, SETTLEMENT_NUMBER), "--to", VISIBLE.account)
    texts = ("--remittance", order.remittance, "--end-to-end-id", order.id)
    key = cli.key(f"{THIRD_BANK}-settlement")
    cli.run("transfer", from_minor_units(order.cents), CURRENCY, *accounts, *texts, "--key", key)


def check(shared: Ledger, hidden: dict[bytes, str]) -> Json:
    pay_in_public(shared)
    visible = secrets_of([VISIBLE_ORDER])
    places = {"data_directory": files_of(shared.directory / f"node-{NODE}"), "api": bytes_of(answers_of(shared))}
    report: Json = {"searched_for": len(hidden)}
    for place, contents in places.items():
        found, size = search(contents, hidden | visible)
        leaks, control = found & hidden.keys(), {visible[secret] for secret in found & visible.keys()}
        where = f"{THIRD_BANK}'s {place.replace('_', ' ').replace('api', 'API')}"
        require(not leaks, f"{where} reveals {len(leaks)} private details, such as {sorted(leaks)[:3]}")
        require(control == KINDS, f"the search of {where} misses the {sorted(KINDS - control)} of a public payment")
        say(f"  {where}: none of {len(hidden)} private details in {size} bytes; a public payment's are found")
        report[place] = {"bytes": size, "found": len(leaks), "found_of_public_payment": sorted(control)}
    return report
