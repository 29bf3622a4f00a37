"""Orders, subscriptions and invoices, on `syndic-node dev`."""

import os
import subprocess
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta, timezone
from decimal import Decimal
from functools import partial
from pathlib import Path
from typing import Any

import pytest

from syndic import KeyOutsideWindowError, RequestResult, TaskResult
from syndic.testing import TestNetwork


class Shop:
    """A new account that sells to another new account."""

    def __init__(self, network: TestNetwork) -> None:
        self.network, self.client = network, network.client()
        self.own, self.customer = network.new_account(balances={}), network.new_account()
        self.terms: dict[str, Any] = {
            "payee": self.own.id,
            "reference": "ORDER-7",
            "asset": "DEM",
            "amount": "10",
            "return_url": "https://shop.example/orders/7",
            "signers": self.own.key,
            "idempotency_key": "order-7",
        }
        self.ask = partial(self.client.request_payment, **self.terms)
        self.order = partial(self.client.get_order, payee=self.own.id, order="7")

    def run(self, *arguments: str) -> None:
        command = [Path(os.environ["SYNDIC_BIN"], "syndic"), *arguments]
        time = self.network._control("GET", "clock")["chain_time"]
        environment = {"SYNDIC_NODE": self.network.url, **({"SYNDIC_CHAIN_TIME": time} if time else {})}
        subprocess.run(list(map(str, command)), env=environment, stdin=subprocess.DEVNULL, check=True)

    def complete(self, action: str, result: RequestResult, *options: str) -> None:
        """The customer's `syndic request pay` or `accept`."""
        payer = [f"--by={self.customer.id}", f"--key={self.customer.key_file}"]
        self.run("request", action, str(result.require_done().link), *payer, *options)

    def give(self, asset: str, worth: str, units: str) -> None:
        """Gives the customer a voucher or gift card of the shop."""
        issuer = f"--key={self.network.genesis_file.parent / 'keys/AB.key'}"
        terms = ["--issuer=AB", f"--name={asset}", "--for=90d", f"--redeemers={self.own.id}", f"--fund={self.own.id}"]
        self.run("voucher", "create", asset, worth, *terms, issuer, f"--key={self.own.key_file}")
        self.run("asset", "mint", asset, units, f"--to={self.customer.id}", issuer)

    def status(self, result: RequestResult) -> str:
        return self.client.request_outcome(request=str(result.request)).status


@pytest.fixture(scope="module")
def network() -> Iterator[TestNetwork]:
    with TestNetwork() as started:
        yield started


@pytest.fixture
def shop(network: TestNetwork) -> Shop:
    return Shop(network)


def ending(result: TaskResult) -> tuple[str, str | None]:
    return str(result.outcome), result.code


def test_a_changed_basket_replaces_the_link_of_its_order(shop: Shop) -> None:
    assert (shop.order().status, shop.order().link) == ("unpaid", None)
    first, again = shop.ask(order="7"), shop.ask(order="7")
    assert (first.outcome, again.outcome, again.link, again.status) == ("done", "already_done", first.link, "open")
    with ThreadPoolExecutor(3) as pool:
        changed = list(pool.map(lambda amount: shop.ask(order="7", amount=amount).require_done(), ["11", "12", "13"]))
    assert sorted(map(shop.status, [first, *changed])) == ["cancelled"] * 3 + ["open"]
    assert shop.order().link in [each.link for each in changed]


def test_only_an_order_needs_no_idempotency_key(shop: Shop) -> None:
    terms = {name: value for name, value in shop.terms.items() if name != "idempotency_key"}
    assert shop.client.request_payment(**terms, order="7").outcome == "done"
    with pytest.raises(TypeError, match="idempotency_key is required"):
        shop.client.request_payment(**terms)


def test_an_expired_link_is_renewed_for_an_order_and_otherwise_called_expired(shop: Shop) -> None:
    first, plain = shop.ask(order="7"), shop.ask()
    conflict = shop.ask(amount="15")
    assert (conflict.outcome, "cancel it first" in conflict.message) == ("key_conflict", True)
    shop.network.advance(timedelta(minutes=31))
    renewed, repeated = shop.ask(order="7"), shop.ask()
    assert (renewed.outcome, renewed.status, shop.status(first)) == ("done", "open", "expired")
    assert (repeated.outcome, repeated.link, repeated.status) == ("already_done", plain.link, "expired")


def test_a_paid_order_gets_no_link_and_says_what_is_left_to_refund(shop: Shop) -> None:
    shop.complete("pay", first := shop.ask(order="7"))
    again = shop.ask(order="7", amount="15")
    assert (ending(again), again.request, again.link) == (("refused", "order_paid"), first.request, None)
    own: dict[str, Any] = {"payee": shop.own.id, "signers": shop.own.key}
    assert shop.client.cancel_request(**own, request=str(first.request), idempotency_key="c").code == "request_paid"
    shop.client.return_payment(**own, payment=str(shop.order().payment), amount="4", idempotency_key="r").require_done()
    state = shop.order()
    assert (state.status, state.payer, state.link) == ("paid", shop.customer.id, None)
    assert [state.amount, state.paid, state.refunded, state.refundable] == list(map(Decimal, [10, 10, 4, 6]))


def test_an_order_is_paid_with_a_card_a_voucher_and_money_and_refunded_to_each(shop: Shop) -> None:
    shop.give("TEA", "--worth=5 DEM", "1")
    shop.give("CARD", "--balance=DEM", "30")
    refund = partial(shop.client.refund_order, payee=shop.own.id, order="7", signers=shop.own.key)
    ask = partial(shop.ask, order="7", amount="48", return_url=None, accept_vouchers=True)
    asked = ask()
    assert ask().request == asked.request
    assert ending(refund(idempotency_key="a")) == ("refused", "order_not_paid")
    shop.complete("pay", asked, "--voucher=CARD", "--voucher=TEA")
    assert (shop.order().paid, shop.client.balance(shop.own.id, "DEM").available) == (Decimal(48), 1300)

    first, again = refund(idempotency_key="a", amount="35"), refund(idempotency_key="a", amount="35")
    assert (first.outcome, again.outcome, again.transaction) == ("done", "already_done", first.transaction)
    assert ending(refund(idempotency_key="a", amount="1")) == ("key_conflict", "idempotency_key_conflict")
    assert ending(refund(idempotency_key="b", amount="10")) == ("refused", "refund_splits_voucher")
    assert ending(refund(idempotency_key="b", amount="14")) == ("refused", "return_exceeds_payment")
    assert [refund(idempotency_key="b").outcome for _ in range(2)] == ["done", "already_done"]
    assert (shop.order().status, shop.order().refunded) == ("refunded", Decimal(48))
    held = [shop.client.balance(shop.customer.id, asset).available for asset in ("DEM", "CARD", "TEA")]
    assert held == [100_000_000, 3000, 1]


def test_a_refund_takes_a_dated_key(shop: Shop) -> None:
    window = shop.client.key_window()
    too_old = window.oldest - timedelta(days=1)
    shop.complete("pay", shop.ask(order="7", key_date=too_old))
    own: dict[str, Any] = {"payee": shop.own.id, "signers": shop.own.key}
    refund = partial(shop.client.refund_order, **own, order="7", amount="4", idempotency_key="a")
    outcomes = [refund(key_date=each).outcome for each in (window.newest, window.newest, None)]
    assert outcomes == ["done", "already_done", "done"]
    # The 2.00 DEM that are left would make this a refusal.
    with pytest.raises(KeyOutsideWindowError):
        refund(key_date=too_old)


def test_refunds_of_an_order_in_money_that_run_at_once_are_each_made_once(shop: Shop) -> None:
    shop.complete("pay", shop.ask(order="7"))
    refund = partial(shop.client.refund_order, payee=shop.own.id, order="7", amount="3", signers=shop.own.key)
    with ThreadPoolExecutor(3) as pool:
        race = list(pool.map(lambda key: refund(idempotency_key=key), "aab"))
    assert sorted(str(each.outcome) for each in race) == ["already_done", "done", "done"]
    assert shop.order().refunded == Decimal(6)


def test_an_order_keeps_the_link_of_a_hold_and_says_what_is_held(shop: Shop) -> None:
    hold = partial(shop.client.request_hold, **shop.terms, order="7", note="Room 1 & 2")
    first = hold()
    assert hold().request == first.request
    shop.complete("accept", first)
    assert (shop.order().status, shop.order().held) == ("authorised", Decimal(10))


def test_a_captured_hold_is_refunded_once_through_either_task(shop: Shop) -> None:
    shop.complete("accept", shop.client.request_hold(**shop.terms, order="7"))
    own: dict[str, Any] = {"payee": shop.own.id, "signers": shop.own.key}
    note: dict[str, Any] = own | {"amount": "3", "reason_code": "CUST", "reason": "Cold & wet", "idempotency_key": "a"}
    assert ending(shop.client.refund_order(**note, order="7")) == ("refused", "order_not_paid")
    shop.client.capture(**own, payer=shop.customer.id, reference="ORDER-7", amount="8", idempotency_key="c")
    first = shop.client.refund_order(**note, order="7")
    again = shop.client.return_payment(**note, payment=str(shop.order().payment))
    assert (first.outcome, again.outcome, again.transaction) == ("done", "already_done", first.transaction)
    state = shop.order()
    assert [state.refunded, state.refundable, state.refund_pending, state.refund_returned] == [3, 5, 0, 0]
    assert "Cold & wet" in str(shop.client.get(f"/v1/payments?account={shop.customer.id}"))
    with pytest.raises(ValueError, match=r"^payment: "):
        shop.client.return_payment(**note, payment="ab" * 32)


@pytest.mark.parametrize(("order", "time_zone", "offset"), [("7", "Asia/Tokyo", 9), (None, "America/Panama", -5)])
def test_a_subscription_renews_on_its_day(shop: Shop, order: str | None, time_zone: str, offset: int) -> None:
    network, client, zone = shop.network, shop.client, timezone(timedelta(hours=offset))
    now = network.now()
    months = range(now.month, now.month + 3)
    start, renewal, end = (datetime(now.year + month // 12, month % 12 + 1, 15, tzinfo=zone) for month in months)
    network.advance(start + timedelta(hours=19) - now)
    subscribe = partial(client.request_mandate, **shop.terms, order=order, time_zone=time_zone, arrears=1)
    first = subscribe()
    assert subscribe().request == first.request
    shop.complete("accept", first)
    name: dict[str, Any] = {"payer": shop.customer.id, "creditor": shop.own.id, "reference": "ORDER-7"}
    collect = partial(client.collect, **name, asset="DEM", signers=shop.own.key)
    collect(amount="7", idempotency_key="first").require_done()
    network.advance(renewal + timedelta(hours=3) - network.now())
    mandate = client.get_mandate(**name)
    assert mandate
    assert (mandate.period_start, mandate.period_end) == (renewal, end)
    assert (mandate.period, mandate.left, mandate.arrears) == ("month", Decimal(10), Decimal(3))
    collect(amount="10", idempotency_key="second").require_done()


def test_an_invoice_is_paid_once_under_any_key(shop: Shop) -> None:
    client, payer, payee = shop.client, shop.customer, shop.own
    by_hand = partial(client.pay, payer=payer.id, payee=payee.id, asset="DEM", amount="5", signers=payer.key)
    pay = partial(by_hand, invoice="INV-1001")
    first = pay(idempotency_key="a").require_done()
    for again in (pay(idempotency_key="a"), pay(idempotency_key="b", invoice="inv 1001")):
        assert (again.outcome, again.transaction) == ("already_done", first.transaction)
    assert ending(pay(idempotency_key="a", invoice="INV-1002")) == ("key_conflict", "idempotency_key_conflict")
    assert ending(pay(idempotency_key="b", amount="6")) == ("key_conflict", "identity_paid")
    assert pay(idempotency_key="b", amount="6", part=2).outcome == "done"

    client.return_payment(payee=payee.id, payment=str(first.transaction), signers=payee.key, idempotency_key="r")
    assert ending(pay(idempotency_key="c")) == ("refused", "invoice_returned")
    assert pay(idempotency_key="c", allow_similar=True).outcome == "done"

    by_hand(idempotency_key="d", remittance="INV-2001").require_done()
    assert ending(pay(idempotency_key="e", invoice="INV-2001")) == ("refused", "similar_order")
    with ThreadPoolExecutor(2) as pool:
        race = list(pool.map(lambda key: pay(idempotency_key=key, invoice="INV-3001", supplier="4471"), "fg"))
    assert sorted(str(each.outcome) for each in race) == ["already_done", "done"]
    statement = client.statement(account=payee.id, asset="DEM")
    assert (statement.closing, statement.entries[0].remittance) == (Decimal(21), "INV-1001")
    for wrong in (partial(pay, invoice="N/A"), partial(by_hand, part=2)):
        with pytest.raises(ValueError, match=r"^invoice: "):
            wrong(idempotency_key="h")
