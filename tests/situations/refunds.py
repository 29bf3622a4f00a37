"""The table of refunds: every way to pay an order, against every outcome of a refund, through every entrance."""

import json
import threading
import traceback
from collections.abc import Callable, Iterator
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial

from banks import FUNDS, public_key
from banks import run as run_command
from demokit.steps import StepError, concurrently, polling
from network import Json
from plain_http import PlainHttp
from refund_entrances import ENTRANCES, Answer, Entrance, Refund
from refund_orders import DIRECT_CREDIT, PRICE, PROXY_ACCOUNT, WAYS, Shop, Way

import syndic

#: In DEM. It is less than a gift card pays, and takes no part of a voucher.
PART = 7
#: A case mostly waits for blocks.
THREADS = 32
WORDS = "Insulin pen for Erika Example"
#: A restricted key that may refund, but cannot seal.
ONLINE_KEY = "online-shop.key"
CONFLICT = ("key_conflict", "idempotency_key_conflict")
TOO_MUCH = ("refused", "return_exceeds_payment")
CAME_BACK = ("returned", "RR04")
DONE, REPEATED, PENDING = ("done", None), ("already_done", None), ("pending", None)

type Ending = tuple[str, str | None]


@dataclass
class Stage:
    http: PlainHttp
    #: The payees to whom the gateway of AB sends nothing.
    blocked: set[str]
    #: By node.
    clients: dict[str, syndic.Client]


def _entrances(way: Way) -> list[Entrance]:
    return [each for each in ENTRANCES if each.takes_captures or not way.is_hold]


class Sale:
    """A paid order, with what the buyer must have got back of each part, in DEM."""

    def __init__(self, stage: Stage, shop: Shop, entrance: Entrance) -> None:
        self.stage, self.shop, self.entrance = stage, shop, entrance
        self.client = stage.clients[shop.account.node]
        self.buyer, state = shop.sell(self.client)
        self.all = Refund(shop.account, self.client, str(self.buyer), str(state.request), str(state.payment), "", None)
        self.paid = {"card": shop.way.card, "money": PRICE - shop.way.card - shop.way.voucher}
        self.paid["voucher"] = shop.way.voucher
        self.back = dict.fromkeys(self.paid, 0)
        self.failures: list[str] = []
        self.expect_state("before a refund")

    def refund(self, key: str, amount: int | None) -> Refund:
        return replace(self.all, key=f"{self.buyer}-{key}", amount=amount, sequence=2 if self.back["money"] else 1)

    def rest(self, key: str) -> Refund:
        return self.refund(key, self.paid["money"] - self.back["money"] if self.entrance.needs_amount else None)

    def expect(self, subject: str, asked: Refund, ending: Ending, by: Entrance | None = None) -> Answer:
        entrance = by or self.entrance
        answer = entrance.refund(self.stage.http, asked)
        if (answer.outcome, answer.code) != ending:
            self.failures.append(f"{subject}, by {entrance.name}: expected {ending}, got {answer}")
        return answer

    def expect_everywhere(self, subject: str, asked: Refund, ending: Ending, first: Answer) -> None:
        for entrance in _entrances(self.shop.way):
            if asked.amount is not None or not entrance.needs_amount:
                answer = self.expect(f"{subject} repeated", asked, ending, entrance)
                if (answer.outcome, answer.code) == ending and answer.transaction != first.transaction:
                    self.failures.append(f"{subject} repeated by {entrance.name} names another transaction: {answer}")

    def give_back(self, amount: int | None, by: Entrance | None = None) -> None:
        """Notes a refund that has arrived: first to the gift card, then as money, and last the voucher."""
        rest = PRICE if amount is None else amount
        for part in self.paid if (by or self.entrance).has_all_parts else ["money"]:
            share = min(rest, self.paid[part] - self.back[part])
            self.back[part] += share
            rest -= share

    def expect_state(self, subject: str, pending: int = 0, returned: int = 0) -> None:
        refunded = sum(self.back.values())
        expected: Json = {
            "status": "refunded" if refunded == PRICE else "paid",
            "paid": PRICE,
            "refunded": refunded,
            "refundable": PRICE - refunded - pending,
            "refund_pending": pending,
            "refund_returned": returned,
        }
        state = self.client.get_order(payee=str(self.shop.account), order=str(self.buyer))
        if (actual := {name: getattr(state, name) for name in expected}) != expected:
            self.failures.append(f"the order {subject}: expected {expected}, got {json.dumps(actual, default=str)}")
        units = {
            "DEM": (FUNDS - self.paid["money"] + self.back["money"]) * 100,
            self.shop.asset("CARD"): self.back["card"] * 100,
            self.shop.asset("TEA"): int(self.back["voucher"] > 0),
        }
        # A private ledger credits its customer after the shared ledger has the refund.
        for _ in polling(f"the buyer {subject} to have {units}", pause=0.5):
            balances = self.buyer.get(f"accounts/{self.buyer}/balances")["balances"]
            held = dict.fromkeys(units, 0) | {own["asset"]: int(own["available"]) for own in balances}
            held = {asset: amount for asset, amount in held.items() if amount or asset in units}
            if held == units:
                return
            if self.shop.way is not DIRECT_CREDIT or state.refunded != refunded:
                raise StepError(f"the buyer {subject}: expected {units}, got {held}")

    @contextmanager
    def buyer_blocked(self) -> Iterator[None]:
        self.stage.blocked.add(str(self.buyer))
        yield
        self.stage.blocked.remove(str(self.buyer))


def in_parts(sale: Sale) -> None:
    part = sale.refund("part", PART)
    first = sale.expect("a part", part, DONE)
    sale.give_back(PART)
    sale.expect_state("after a part")
    sale.expect_everywhere("a part", part, REPEATED, first)
    sale.expect("another amount under its key", replace(part, amount=PART + 1), CONFLICT)
    sale.expect("too much", sale.refund("more", PRICE - PART + 1), TOO_MUCH)
    sale.expect_state("after repeats and refusals")
    sale.expect("the rest", sale.rest("rest"), DONE)
    sale.give_back(None)
    sale.expect_state("after the rest")


def in_full(sale: Sale) -> None:
    whole = sale.rest("all")
    first = sale.expect("all", whole, DONE)
    sale.give_back(None)
    sale.expect_state("after all")
    if sale.back != sale.paid:
        # A return of all the money is no full refund, so its key must not hide that the vouchers are left.
        order = ENTRANCES[0]
        if whole.amount is None:
            sale.expect("all parts under the key of the money", whole, CONFLICT, order)
        sale.expect("the other parts", sale.refund("vouchers", None), DONE, order)
        sale.give_back(None, order)
    sale.expect_everywhere("all", whole, REPEATED, first)
    sale.expect_state("after repeats")


def that_comes_back(sale: Sale) -> None:
    for name, amount in (("a part", PART), ("the rest", PRICE - PART)):
        asked = sale.refund("part", PART) if amount == PART else sale.rest("rest")
        with sale.buyer_blocked():
            first = sale.expect(f"{name} to a blocked buyer", asked, CAME_BACK)
        sale.expect_everywhere(f"{name} that came back", asked, CAME_BACK, first)
        sale.expect_state(f"after {name} came back", returned=amount)
        again = replace(asked, key=f"{asked.key}-again")
        second = sale.expect(f"{name} under a new key", again, DONE)
        sale.give_back(amount)
        sale.expect_everywhere(f"{name} that was sent again", again, REPEATED, second)
        sale.expect(f"{name} under its first key", asked, CAME_BACK)
        sale.expect_state(f"after {name} was sent again")


def with_words_that_cannot_be_sealed(sale: Sale) -> None:
    asked = replace(sale.refund("words", PART), reason=WORDS, key_file=ONLINE_KEY)
    answer = sale.expect("a part with words", asked, DONE)
    sale.give_back(PART)
    sale.expect_state("after a part with words")
    if "words_left_out" not in answer.findings:
        sale.failures.append(f"the answer does not say that the words were left out: {answer}")
    if WORDS in json.dumps(sale.shop.account.get(f"transactions/{answer.transaction}")):
        sale.failures.append("the words are on the shared ledger")


class Outage:
    """Stops the gateway of AB once a sale for each entrance is paid, and starts it once each has seen that."""

    def __init__(self) -> None:
        self.stopped, self.started = (
            threading.Barrier(len(ENTRANCES), partial(self._gateway, action), timeout=300)
            for action in ("stop", "start")
        )

    @staticmethod
    def _gateway(action: str) -> None:
        run_command(f"syndic testnet gateway {action} AB")

    def on_its_way(self, sale: Sale) -> None:
        asked = sale.rest("all")
        self.stopped.wait()
        try:
            # As the guides say, a call that ends before its transaction has an outcome is repeated.
            for _ in polling("the refund to be applied"):
                first = sale.entrance.refund(sale.stage.http, replace(asked, waits=False))
                if first.outcome != "unknown":
                    break
            if (first.outcome, first.code) != PENDING:
                sale.failures.append(f"while the gateway is down: expected {PENDING}, got {first}")
            sale.expect_state("while the gateway is down", pending=PRICE)
        finally:
            self.started.wait()
        sale.expect("all, once the gateway is back", asked, REPEATED)
        sale.give_back(PRICE)
        sale.expect_state("once the gateway is back")


type Case = tuple[Way, Callable[[Sale], None], Entrance]


def _cases() -> list[Case]:
    """The slowest come first."""
    cases: list[Case] = [(PROXY_ACCOUNT, that_comes_back, each) for each in ENTRANCES]
    cases += [(way, outcome, each) for way in WAYS[::-1] for outcome in (in_parts, in_full) for each in _entrances(way)]
    return cases + [(DIRECT_CREDIT, with_words_that_cannot_be_sealed, each) for each in ENTRANCES if each.takes_reason]


def _shop_differences(shop: Shop) -> list[str]:
    """The shop's balance shows a second refund even while that is in transit."""
    lost = -sum((buyer.gain() for buyer in shop.buyers), Decimal())
    gain = shop.account.gain()
    return [] if gain == lost else [f"{shop.way.name}: the shop has gained {gain} DEM, and its buyers lost {lost} DEM"]


def run(http: PlainHttp, blocked: set[str]) -> list[str]:
    """Runs the cases concurrently, each with its own buyer and order, and returns what differs."""
    shops = dict(zip(WAYS, concurrently(Shop.open, WAYS), strict=True))
    online = shops[DIRECT_CREDIT].account
    terms = "--allow read,request,refund --daily-limit '500 DEM' --for 1d"
    online.sign(f"restricted-key grant {online} {public_key(ONLINE_KEY)} {terms}")

    def check(case: Case) -> list[str]:
        (way, outcome, entrance), failures = case, []
        try:
            sale = Sale(stage, shops[way], entrance)
            failures = sale.failures
            outcome(sale)
        except StepError as error:
            failures.append(str(error))
        except Exception:
            failures.append(traceback.format_exc())
        return [f"{way.name}, {outcome.__name__}, {entrance.name}: {failure}" for failure in failures]

    with ExitStack() as stack:
        nodes = {shop.account.node for shop in shops.values()}
        stage = Stage(http, blocked, {node: stack.enter_context(syndic.Client(node)) for node in nodes})
        found = concurrently(check, _cases(), THREADS)
        outage = Outage()
        found += concurrently(check, [(PROXY_ACCOUNT, outage.on_its_way, each) for each in ENTRANCES])
    return [failure for failures in (*found, *map(_shop_differences, shops.values())) for failure in failures]
