"""The scenario of invoices that are paid once, orders with one payable link, and subscriptions."""

from functools import partial

from expectations import Present
from interception import intercepting
from network import Json
from shop import ERROR, refused
from task_steps import ASSET, Steps, Task

OTHER_REQUEST = {"outcome": "key_conflict", "code": "idempotency_key_conflict"}
OTHER_DETAILS = {"outcome": "key_conflict", "code": "identity_paid", "transaction": Present()}


class Orders(Steps):
    """Alice pays Bob's invoices, and buys from the shop."""

    def check(self) -> list[str]:
        before = self._balances()
        self._pay_invoices()
        self._lose_races()
        self._order()
        self._subscribe()
        changes = {name: amount - before[name] for name, amount in self._balances().items()}
        self._compare("the balances", {"alice": -5500, "bob": 2600, "shop": 2900}, changes)
        return self.failures

    def _balances(self) -> dict[str, int]:
        return {name: int(self.network.balance(each, ASSET)["available"]) for name, each in self.accounts.items()}

    def _pay(self, key: str, invoice: str, **args: object) -> Task:
        payment = {"payer": self.accounts["alice"], "payee": self.accounts["bob"], "asset": ASSET, "amount": "5"}
        return self._task(key, "pay", "alice", **payment | args, invoice=invoice)

    def _ask(self, name: str, kind: str, order: str, **args: object) -> Task:
        """It has no idempotency key."""
        terms = {"payee": self.accounts["shop"], "reference": order, "asset": ASSET, "amount": "10", "order": order}
        return Task(name, f"request_{kind}", [self.keys["shop"]], terms | args)

    def _state(self, name: str, order: str) -> Task:
        return Task(name, "get_order", [], {"payee": self.accounts["shop"], "order": order})

    def _as_alice(self, *arguments: str) -> None:
        self.network.cli(*arguments, f"--key={self.keys['alice']}")

    def _complete(self, action: str, asked: Json) -> None:
        self._as_alice("request", action, str(asked.get("request")), f"--by={self.accounts['alice']}")

    def _pay_invoices(self) -> None:
        pay, bob = partial(self._pay, invoice="INV-1001", supplier="4471"), self.accounts["bob"]
        cases = [
            pay("first").ends("done"),
            pay("other-key", invoice="inv 1001").ends("already_done"),
            (pay("other-amount", amount="6"), OTHER_DETAILS),
            (pay("other-payee", payee=self.accounts["carol"]), OTHER_DETAILS),
            (pay("first").again("other", invoice="INV-1002"), OTHER_REQUEST),
            pay("instalment", amount="6", part=2).ends("done"),
            (pay("no-number", invoice="N/A"), ERROR),
        ]
        payment = self.expect(cases, "invoices")["first"].get("transaction")
        cases = [
            self._task("return", "return_payment", "bob", payee=bob, payment=payment).ends("done"),
            (pay("returned"), refused("invoice_returned")),
            pay("once-more", allow_similar=True).ends("done"),
            pay("other-invoice", invoice="INV-1002").ends("done"),
        ]
        self.expect(cases, "returned-invoice")

    def _lose_races(self) -> None:
        """A command pays the invoice after the task's check, and before its submission."""

        def overtake(invoice: str) -> bool:
            parties = (f"--from={self.accounts['alice']}", f"--to={self.accounts['bob']}")
            self._as_alice("transfer", "5", ASSET, *parties, f"--invoice={invoice}")
            return True

        for task, expected in (
            self._pay("race", "INV-2001").ends("already_done"),
            (self._pay("race-other-amount", "INV-2002", amount="6"), OTHER_DETAILS),
        ):
            with intercepting(self.network, ("before", 1), partial(overtake, task.args["invoice"])) as url:
                self.expect([(task, expected)], task.name, url)

    def _order(self) -> None:
        alice, shop, state = self.accounts["alice"], self.accounts["shop"], self._state
        basket, new = self._ask("basket", "payment", "A-1"), {"outcome": "done", "status": "open", "link": Present()}
        cases: list[tuple[Task, Json]] = [
            (state("unpaid", "A-1"), {"status": "unpaid", "request": None}),
            (basket, new),
            (basket.again("same"), new | {"outcome": "already_done"}),
            (basket.again("changed", amount="12"), new),
            (basket.again("no-order", order=None), ERROR),
            (state("open", "A-1"), {"status": "open", "amount": "12.00", "link": Present()}),
            (self._ask("room", "hold", "A-2"), new),
        ]
        links = self.expect(cases, "links")
        self._complete("pay", links["basket-changed"])
        self._complete("accept", links["room"])
        replaced = Task("replaced", "request_outcome", [], {"request": links["basket"].get("request")})
        paid = {"request": links["basket-changed"].get("request"), "link": None}
        cases = [
            (replaced, {"status": "cancelled"}),
            (basket.again("late"), refused("order_paid") | paid),
            (state("paid", "A-1"), paid | {"status": "paid", "payer": alice, "paid": "12.00", "refundable": "12.00"}),
            (state("held", "A-2"), {"status": "authorised", "held": "10.00"}),
        ]
        payment = self.expect(cases, "paid-orders")["paid"].get("payment")
        cases = [
            self._task("refund", "return_payment", "shop", payee=shop, payment=payment).ends("done"),
            (state("refunded", "A-1"), {"status": "refunded", "refunded": "12.00", "refundable": "0.00"}),
            self._task("release", "release", "shop", payer=alice, payee=shop, reference="A-2").ends("done"),
            (state("released", "A-2"), {"status": "released", "held": "0.00"}),
        ]
        self.expect(cases, "ended-orders")

    def _subscribe(self) -> None:
        name = {"payer": self.accounts["alice"], "creditor": self.accounts["shop"], "reference": "club"}
        plan = self._ask("plan", "mandate", "club", period="week", time_zone="Asia/Kolkata", arrears=1)
        change, read = plan.again("change", order="club-2", amount="15"), Task("read", "get_mandate", [], dict(name))
        collect = partial(self._task, **name, asset=ASSET)
        unknown_zone = plan.again("no-zone", time_zone="Asia/Atlantis")
        asked = self.expect([plan.ends("done"), (unknown_zone, ERROR)], "subscription")["plan"]
        offer = self.network.request(f"/v1/checkouts/{asked.get('request')}")
        self._compare("the subscription's offer", {"utc_offset": 330, "arrears": 1}, offer)
        self._complete("accept", asked)
        cases = [
            collect("first-week", "collect", "shop", amount="7").ends("done"),
            (read, {"period": "week", "left": "3.00", "arrears": "0.00"}),
            change.ends("done"),
        ]
        self._complete("accept", self.expect(cases, "first-week")[change.name])
        self.expect([(read, {"max_amount": "15.00", "left": "8.00"})], "changed-plan")
        self.network.request("/dev/clock/advance", {"by": "7d"})
        cases = [
            (read, {"left": "15.00", "arrears": "8.00"}),
            collect("second-week", "collect", "shop", amount="15").ends("done"),
            collect("arrears", "collect", "shop", amount="7").ends("done"),
            (collect("too-much", "collect", "shop", amount="2"), refused("mandate_period_limit")),
        ]
        self.expect(cases, "second-week")
