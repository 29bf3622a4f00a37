"""All of the shop's calls to the ledger. Each follows from an order, so any step can be repeated."""

import logging
import os
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

import syndic

import orders
from orders import Order

ACCOUNT = os.environ["SHOP_ACCOUNT"]
ASSET = os.environ.get("SHOP_ASSET", "DEM")
URL = os.environ.get("SHOP_URL", "http://127.0.0.1:5000")
TIME_ZONE = os.environ.get("SHOP_TIME_ZONE")
DAY_MILLISECONDS = 86_400_000

log = logging.getLogger(__name__)
key = syndic.Key.load(os.environ["SHOP_KEY"])
subscription_key = syndic.Key.load(os.environ["SHOP_SUBSCRIPTION_KEY"])
client = syndic.Client(
    os.environ.get("SYNDIC_NODE", "http://127.0.0.1:7100").split(","),
    token=os.environ.get("SYNDIC_TOKEN"),
    ca=os.environ.get("SYNDIC_CA"),
)


def advance(order_id: str) -> None:
    """Takes an order as far as the ledger allows. After an error, a later call continues."""
    for status, step in (("new", request), ("open", fulfil), ("subscribed", collect)):
        order = orders.find(order_id)
        if order and order.status == status:
            try:
                step(order)
            except syndic.SyndicError as error:
                log.warning("order %s: %s", order_id, error)


def sweep() -> None:
    """Covers lost webhooks, and what has none: expiries and renewals."""
    for row in orders.run("SELECT id FROM orders WHERE status IN ('new', 'open', 'subscribed')"):
        advance(row["id"])


def state_of(order: Order) -> syndic.OrderState:
    state = client.get_order(payee=ACCOUNT, order=order.id)
    return with_earlier_link(state, order) if order.request else state


def with_earlier_link(state: syndic.OrderState, order: Order) -> syndic.OrderState:
    """The shop of release 0.4.0 named no order, so the node knows its links only by their requests."""
    outcome = client.request_outcome(request=order.request)
    if outcome.status != "done":
        return replace(state, status="open", link=order.link) if outcome.status == "open" else state
    if order.is_weekly:
        return replace(state, status="authorised", payer=outcome.payer)
    if not outcome.payment:
        raise syndic.SyndicError(f"it is paid, but the node lacks its block or the token does not cover {ACCOUNT}")
    found = client.get(f"/v1/payments?account={ACCOUNT}&counterparty={outcome.payer}&limit=10000")["payments"]
    units = sum(int(each["amount"]) for each in found if each.get("returns") == outcome.payment)
    refunded = syndic.from_minor_units(units, client.get(f"/v1/assets/{ASSET}")["decimals"])
    return replace(state, status="paid", payment=outcome.payment, refunded=refunded)


def request(order: Order) -> None:
    """The order keeps a link that is open, gets a new one after an expiry, and gets none once it is paid."""
    subscribe = partial(client.request_mandate, period="week", time_zone=TIME_ZONE)
    result = (subscribe if order.is_weekly else client.request_payment)(
        payee=ACCOUNT,
        order=order.id,
        reference=order.id,
        asset=ASSET,
        amount=order.amount,
        note=order.name,
        return_url=f"{URL}/orders/{order.id}",
        signers=key,
    )
    if result.code != "order_paid":
        result.require_done()
    orders.change(order, status="open", request="", link="")


def fulfil(order: Order) -> None:
    state = state_of(order)
    if state.refund_pending or state.refund_returned:
        # The order stays `paid` until the customer's bank has accepted the refund.
        return
    if state.status == "paid":
        orders.change(order, status="paid", ship_for=state.payment)
    elif state.status == "authorised":
        orders.change(order, status="subscribed", payer=str(state.payer or ""))
    elif state.status != "open":
        orders.change(order, status="expired" if state.status == "unpaid" else "cancelled")


def was_taken_back(order: Order) -> bool:
    """Whether the customer has reclaimed a box's price since the last attempt to collect. The mandate survives that."""
    since = datetime.fromtimestamp((order.due - 8 * DAY_MILLISECONDS) // 1000, UTC)
    paid = {row["payment"] for row in orders.run("SELECT payment FROM shipments WHERE order_id = ?", order.id)}
    return any(
        entry.kind == "direct-debit-refund" and (entry.returns or "").partition(":")[0] in paid
        for entry in client.statement(account=ACCOUNT, asset=ASSET, since=since).entries
    )


def collect(order: Order) -> None:
    """A mandate pays nothing by itself. Each box ships once its price is collected."""
    now = int(client.get("/v1/status")["node_time"])
    if now < order.due:
        return
    payer = order.payer or str(state_of(order).payer or "")
    mandate = client.get_mandate(payer=payer, creditor=ACCOUNT, reference=order.id) if payer else None
    if not payer or not mandate or not mandate.period_end:
        log.error("order %s: the mandate cannot be read: check that the token covers %s", order.id, ACCOUNT)
        return
    if order.shipped and was_taken_back(order):
        log.warning("order %s: the customer took a payment back", order.id)
        orders.change(order, status="cancelled")
        return
    result = client.collect(
        payer=payer,
        creditor=ACCOUNT,
        reference=order.id,
        asset=ASSET,
        amount=order.amount,
        end_to_end_id=f"{order.id}-{order.shipped + 1}",
        signers=subscription_key,
        idempotency_key=f"box-{order.id}-{order.shipped + 1}",
    )
    if result.code == "mandate_revoked":
        orders.change(order, status="cancelled")
        return
    if result.outcome is syndic.TaskOutcome.REFUSED:
        orders.change(order, payer=payer, due=now + DAY_MILLISECONDS)
    result.require_done()
    orders.change(order, payer=payer, due=round(mandate.period_end.timestamp() * 1000), ship_for=result.transaction)


def refund(payment: str, amount: str, credit_note: str) -> None:
    """A subscription's order has many payments, so this names the shipment's. Otherwise `refund_order` is enough."""
    client.return_payment(
        payee=ACCOUNT, payment=payment, amount=amount, signers=key, idempotency_key=f"refund-{credit_note}"
    ).require_done()
