"""The shop's pages and its webhook. A visit or a webhook proves nothing, and only prompts a look at the ledger."""

import os
import re
import secrets
from pathlib import Path

import syndic
from flask import Flask, Response, abort, redirect, render_template, request, session, url_for
from flask.typing import ResponseReturnValue
from standardwebhooks import Webhook, WebhookVerificationError

import orders
import payments

app = Flask(__name__)
app.config.update(
    SECRET_KEY=os.environ["SHOP_COOKIE_SECRET"], SESSION_COOKIE_SAMESITE="Lax", MAX_CONTENT_LENGTH=1_000_000
)
app.jinja_env.globals["asset"] = payments.ASSET
webhook = Webhook(Path(os.environ["SHOP_WEBHOOK_SECRET_FILE"]).read_text().strip())


@app.after_request
def forbid_caching(response: Response) -> Response:
    """The back button must not bring back a form whose order number is used."""
    response.headers.setdefault("Cache-Control", "no-store")
    return response


@app.get("/")
def catalogue() -> ResponseReturnValue:
    customer = session.setdefault("customer", secrets.token_hex(16))
    # Each form has its order number, so sending it twice places one order.
    offers = [(secrets.token_hex(8), code, product) for code, product in orders.PRODUCTS.items()]
    own = orders.run("SELECT * FROM orders WHERE customer = ? ORDER BY rowid DESC LIMIT 10", customer)
    return render_template("catalogue.html", offers=offers, orders=own)


def own_order(order_id: str) -> orders.Order:
    order = orders.find(order_id)
    if not order or order.customer != session.get("customer"):
        abort(404, "Open this order in the browser in which you placed it.")
    return order


@app.post("/orders/<order_id>")
def buy(order_id: str) -> ResponseReturnValue:
    product = orders.PRODUCTS.get(request.form["product"])
    if not product or "customer" not in session or not re.fullmatch("[0-9a-f]{16}", order_id):
        abort(400)
    orders.place(order_id, session["customer"], product)
    return go_to_payment(order_id)


@app.post("/orders/<order_id>/payment")
def go_to_payment(order_id: str) -> ResponseReturnValue:
    if (order := own_order(order_id)).status == "expired":
        orders.change(order, status="new")
    state = refresh(order)
    return redirect((state and state.link) or url_for("show_order", order_id=order_id), 303)


@app.get("/orders/<order_id>")
def show_order(order_id: str) -> ResponseReturnValue:
    state = refresh(own_order(order_id))
    return render_template("order.html", order=own_order(order_id), state=state)


def refresh(order: orders.Order) -> syndic.OrderState | None:
    """Gives nothing while no node answers."""
    payments.advance(order.id)
    try:
        return payments.state_of(order)
    except syndic.SyndicError:
        return None


@app.post("/webhook")
def receive_webhook() -> ResponseReturnValue:
    try:
        data = webhook.verify(request.get_data(), dict(request.headers))["data"]
    except WebhookVerificationError, ValueError:
        abort(401)
    # A payment has the order number as its end-to-end id, and a mandate's event has it as its reference.
    events = [each["detail"] for each in data.get("events", [])]
    for reference in (data.get("end_to_end_id"), *(event.get("reference") for event in events)):
        if reference:
            payments.advance(reference)
    return "", 204
