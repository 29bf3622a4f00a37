"""The customers and staff of `scripts/demo failover`, which starts this program in the network's directory.

In each round a new customer arrives, and every earlier one takes one step, so an outage meets a customer at each step.
Every decision is opposed by a conflicting one through the other replica. Once the file `stop` exists, the remaining
customers finish, and each replica's records are compared with this program's own list.
"""

import argparse
import json
import secrets
import ssl
import time
from collections import Counter
from collections.abc import Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass, field
from functools import partial
from pathlib import Path
from typing import Any

import httpx
from blake3 import blake3
from syndic import (
    AccountId,
    ApiError,
    Applied,
    Client,
    Key,
    Outcome,
    Refused,
    Unknown,
    build_transaction,
    codec,
    idempotency_key,
    sign_transaction,
    transaction_id,
    wire,
)

from demokit import steps

BANK, ASSET, DEPOSIT = "AB", "EUR", 10_000
TIMEOUT_SECONDS = 120
polling = partial(steps.polling, seconds=TIMEOUT_SECONDS, pause=0.3)
CATCHING_UP = "the node is still reading older blocks"


def expect(what: str, expected: object, actual: object) -> None:
    if expected != actual:
        raise SystemExit(f"{what}: expected {expected}, but got {actual}")


def now() -> int:
    return time.time_ns() // 1_000_000


class Bank:
    """Customers reach the bank through nginx, and staff at the API of either replica."""

    def __init__(self, public_url: str, ca: str, replicas: Sequence[str]) -> None:
        self.public_url, self.replicas = public_url, replicas
        self.http = httpx.Client(verify=ssl.create_default_context(cafile=ca), trust_env=False, timeout=60)
        self.clients = [Client(url) for url in replicas]
        self.chain = self.clients[0].chain()
        self.cash = AccountId.parse(self.clients[0].get("/v1/bank")["cash_account"])
        self.operator, self.teller = Key.load("ab.key"), Key.load("teller.key")
        self.officers = [Key.load(f"officer-{number}.key") for number in (1, 2)]

    def call(self, urls: Sequence[str], path: str, body: object = None) -> Any:
        """Retries only while the bank is unavailable. Any other error, such as a lost request's 404, ends the run."""
        attempts = polling(path)
        while True:
            next(attempts)
            for url in urls:
                with suppress(httpx.TransportError):
                    response = self.http.request("POST" if body else "GET", url + path, json=body)
                    if response.status_code not in (502, 503, 504):
                        expect(f"the status of {path} ({response.text})", 200, response.status_code)
                        return response.json()

    def listed(self, urls: Sequence[str], path: str, name: str, **query: str) -> Iterator[Any]:
        """Accepts only complete pages. After an outage, the database first has to get the blocks that it has missed."""
        while True:
            for _ in polling(f"the database to catch up for {path}"):
                page = self.call(urls, f"{path}?{httpx.QueryParams(query)}")
                if page.get("partial") != CATCHING_UP:
                    break
            expect(f"`partial` of {path}", None, page.get("partial"))
            yield from page[name]
            if not page.get("next"):
                return
            query["after"] = page["next"]

    def has_block(self, replica: int, height: int) -> bool | None:
        """Returns None if the replica is down."""
        with suppress(httpx.TransportError):
            response = self.http.get(f"{self.replicas[replica]}/v1/status")
            return response.is_success and int(response.json()["height"]) >= height
        return None

    def sign(self, key: Key, *instructions: wire.Instruction) -> wire.SignedTransaction:
        return sign_transaction(build_transaction(self.chain, instructions, [key.public_key]), [key])


@dataclass
class Customer:
    """A customer's way through the bank, and what the bank must know about it afterwards."""

    bank: Bank
    number: int
    key: Key = field(default_factory=lambda: Key(secrets.token_bytes(32)))
    account: AccountId | None = None
    #: The status of each acknowledged request, by its id.
    requests: dict[str, str] = field(default_factory=dict)
    #: The amount of each pay-out that was handed over, by its case.
    paid: dict[str, int] = field(default_factory=dict)
    #: The conflicting decisions that lost.
    losers: list[str] = field(default_factory=list)
    #: The block of the last step. The next one goes to a replica that has it.
    height: int = 0

    @property
    def name(self) -> str:
        return f"Customer {self.number}"

    def steps(self) -> Iterator[bool]:
        bank = self.bank
        request = self.request(kind="account")
        yield True
        account = AccountId.parse(request["account"])
        keys = wire.KeySet(threshold=1, keys=[wire.WeightedKey(key=self.key.public_key, weight=1)])
        opening = wire.InstructionAccountOpen(account=account, keys=keys, label="")
        approval = bank.sign(bank.teller, claim(request), opening)
        # Only some sign-ups are a race, so that most customers get an account.
        if self.number % 4 != 1:
            self.apply(approval)
        is_approved = self.race(approval, bank.sign(bank.teller, claim(request), claim(request, ":identity")))
        self.requests[request["id"]] = "approved" if is_approved else "declined"
        if is_approved:
            self.account = account
            self.apply(bank.sign(bank.operator, wire.InstructionAssetMint(asset=ASSET, to=account, amount=DEPOSIT)))
            yield True
            yield from self.pay_out(account, 100 + self.number)

    def pay_out(self, account: AccountId, amount: int) -> Iterator[bool]:
        bank, expires = self.bank, now() + 3_600_000
        request = self.request(kind="pay-out", account=str(account), asset=ASSET, amount=str(amount))

        def hold(action: wire.HoldAction) -> wire.Instruction:
            name = wire.HoldId(payer=account, payee=bank.cash, reference=request["reference"])
            return wire.InstructionHold(wire.HoldInstruction(hold=name, action=action))

        options = {"multiple_captures": False, "allow_increase": False, "payer_may_release": False}
        reserved = wire.HoldTerms(asset=ASSET, expires=expires, remittance="", **options)
        self.apply(bank.sign(self.key, hold(wire.HoldActionReserve(amount=amount, terms=reserved))))
        yield True
        capture = hold(wire.HoldActionCapture(sequence=1, amount=amount, is_final=True))
        burn = wire.InstructionAssetBurn(asset=ASSET, from_=bank.cash, amount=amount)
        terms = wire.ApprovalsTerms(
            owner=wire.ActorAccount(bank.cash),
            reference=request["reference"],
            note="",
            instructions=codec.List(63, wire.INSTRUCTION).encode([claim(request), capture, burn]),
            expires=expires,
        )
        first, second = bank.officers
        submit = wire.InstructionApprovals(wire.ApprovalsInstructionSubmit(terms=terms, by=first.public_key))
        self.apply(bank.sign(first, submit, approve(terms, first)))
        yield True
        release = hold(wire.HoldActionRelease(by=wire.HoldParty.PAYEE))
        decline = bank.sign(first, claim(request), claim(request, ":other"), release)
        # Some pay-outs are declined just before the second officer approves, and the others too late.
        is_declined = self.number % 4 == 3
        self.requests[request["id"]] = "declined" if is_declined else "approved"
        if is_declined:
            self.apply(decline)
        self.apply(bank.sign(second, approve(terms, second)), side=1)
        if not is_declined:
            yield True
            yield from self.hand_over(amount, decline)

    def hand_over(self, amount: int, decline: wire.SignedTransaction) -> Iterator[bool]:
        bank = self.bank
        for _ in polling(f"the pay-out of {self.name} to be in the work list"):
            work = bank.listed(bank.replicas, "/v1/bank/cases", "cases", open="true")
            if cases := [case["id"] for case in work if case["account"] == str(self.account)]:
                break
        expect(f"the open cases of {self.name}", 1, len(cases))
        claimed, closed, returned = (idempotency_key(BANK, cases[0] + step) for step in ("", ":closed", ":return"))
        self.race(*(bank.sign(officer, claimed) for officer in bank.officers))
        self.lose(self.submit(decline, 0))
        yield True
        self.apply(bank.sign(bank.officers[0], closed))
        self.lose(self.submit(bank.sign(bank.officers[1], closed, returned), 1))
        self.paid[cases[0]] = amount

    def request(self, **fields: str) -> Any:
        bank, key = self.bank, str(self.key.public_key)
        header = {"bank": BANK, "created": str(now()), "nonce": secrets.token_hex(16), "name": self.name}
        content = json.dumps(header | fields)
        text = "\n".join(["POST", "/v1/bank-requests", bank.chain, key, content])
        digest = blake3(text.encode(), derive_key_context="syndic 2026 signed read v1").digest()
        signed = {"content": content, "key": key, "signature": f"ed25519:{self.key.sign(digest).hex()}"}
        # A current replica can be a block behind, and would not know an account that was opened just now.
        for _ in polling(f"the running replicas to have block {self.height}"):
            if all(bank.has_block(replica, self.height) is not False for replica in (0, 1)):
                break
        request = bank.call([bank.public_url], "/v1/bank-requests", signed)
        expect(f"a new request of {self.name}", (digest.hex(), "pending"), (request["id"], request["status"]))
        return request

    def submit(self, signed: wire.SignedTransaction, side: int) -> Outcome:
        """Sides 0 and 1 are different replicas, unless one is down or behind."""
        preferred = (self.number + side) % 2
        for attempt, _ in enumerate(polling("a replica")):
            replica = preferred if attempt % 3 < 2 else 1 - preferred
            if self.bank.has_block(replica, self.height):
                break
        try:
            outcome = self.bank.clients[replica].submit(signed, timeout=5)
        except ApiError as error:
            expect(f"the status of a failed submission ({error})", 503, error.problem.status)
            return Unknown(transaction=transaction_id(signed), reason=str(error))
        if isinstance(outcome, Applied):
            self.height = max(self.height, outcome.height)
        return outcome

    def apply(self, signed: wire.SignedTransaction, side: int = 0) -> None:
        for _ in polling(f"a transaction for {self.name}"):
            if not isinstance(outcome := self.submit(signed, side), Unknown):
                break
        expect(f"a transaction for {self.name} ({outcome})", "applied", outcome.state)

    def race(self, *decisions: wire.SignedTransaction) -> bool:
        """Sends two conflicting decisions at once, and returns whether the first won."""
        with ThreadPoolExecutor() as pool:
            for _ in polling(f"a decision for {self.name}"):
                first, second = pool.map(self.submit, decisions, (0, 1))
                if "applied" in (first.state, second.state):
                    break
        self.lose(second if isinstance(first, Applied) else first)
        return isinstance(first, Applied)

    def lose(self, outcome: Outcome) -> None:
        """An outage can leave the outcome unknown, so `compare` asks again."""
        is_refused = isinstance(outcome, Refused) and outcome.code.startswith("idempotency_key")
        if not is_refused and not isinstance(outcome, Unknown):
            raise SystemExit(f"a second decision for {self.name} was not refused as such: {outcome}")
        self.losers.append(outcome.transaction)


def claim(request: Any, suffix: str = "") -> wire.Instruction:
    return idempotency_key(request["decided_by"], request["reference"] + suffix)


def approve(terms: wire.ApprovalsTerms, officer: Key) -> wire.Instruction:
    return wire.InstructionApprovals(wire.ApprovalsInstructionApprove(terms=terms, keys=[officer.public_key]))


def serve(bank: Bank) -> list[Customer]:
    customers: list[Customer] = []
    active: list[Iterator[bool]] = []
    with ThreadPoolExecutor(8) as pool, Path("rounds.jsonl").open("a", buffering=1) as rounds:
        while (is_open := not Path("stop").exists()) or active:
            if is_open:
                customers.append(Customer(bank, len(customers)))
                active.append(customers[-1].steps())
            has_more = pool.map(lambda steps: next(steps, False), active)
            active = [steps for steps, more in zip(active, has_more, strict=True) if more]
            print(json.dumps({"paid_out": sum(len(customer.paid) for customer in customers)}), file=rounds)
    return customers


def compare(bank: Bank, replica: int, customers: Sequence[Customer]) -> dict[str, int]:
    """Compares one replica's requests, cases and balances with the customers' own, and counts what it lists."""
    urls, client = [bank.replicas[replica]], bank.clients[replica]
    for _ in polling(f"{urls} to have the last block, and an empty work list"):
        is_current = bank.has_block(replica, max(customer.height for customer in customers))
        if is_current and not list(bank.listed(urls, "/v1/bank/cases", "cases", open="true")):
            break
    requests = [(it["id"], it["status"], it["name"]) for it in bank.listed(urls, "/v1/bank-requests", "requests")]
    cases = [(it["id"], it["status"], it["amount"]) for it in bank.listed(urls, "/v1/bank/cases", "cases")]
    own = Counter((request, status, each.name) for each in customers for request, status in each.requests.items())
    own.update((case, "paid", str(amount)) for each in customers for case, amount in each.paid.items())
    listed = Counter(requests + cases)
    expect(f"the records at {urls} differ", list(own - listed), list(listed - own))
    for customer in customers:
        applied = [loser for loser in customer.losers if isinstance(client.outcome(loser), Applied)]
        expect(f"second decisions for {customer.name}", [], applied)
        if customer.account:
            available = client.balance(customer.account, ASSET).available
            expect(f"the balance of {customer.name}", DEPOSIT - sum(customer.paid.values()), available)
    return {"requests": len(requests), "paid_out": len(cases)}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--public-url", required=True)
    parser.add_argument("--ca", required=True)
    parser.add_argument("--replicas", nargs=2, required=True)
    options = parser.parse_args()
    bank = Bank(options.public_url, options.ca, options.replicas)
    customers = serve(bank)
    report = {
        "signed_up": sum(customer.account is not None for customer in customers),
        "requests": sum(len(customer.requests) for customer in customers),
        "paid_out": sum(len(customer.paid) for customer in customers),
        "conflicting_decisions": sum(len(customer.losers) for customer in customers),
        "at_replicas": [compare(bank, replica, customers) for replica in (0, 1)],
    }
    print(json.dumps(report))


if __name__ == "__main__":
    try:
        main()
    except steps.StepError as error:
        raise SystemExit(str(error)) from None
