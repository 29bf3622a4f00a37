"""The scenario of a marketplace whose server has only a restricted key: checkouts, sellers, mandates and events."""

import socket
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from pathlib import Path

from demokit.accounts import account_id
from expectations import Containing, Present
from network import PATIENCE_SECONDS, Json
from task_steps import ASSET, Steps, Task

ERROR = {"error": Present()}
CONFLICT = {"outcome": "key_conflict", "request": None, "link": None}
#: A read that ignores the task's timeout takes at least so long in every client.
READ_TIMEOUT_SECONDS = 20


def refused(code: str) -> Json:
    return {"outcome": "refused", "code": code}


def outcome_of(name: str, request: str) -> Task:
    return Task(f"outcome-{name}", "request_outcome", [], {"request": request})


class Shop(Steps):
    """Alice buys. Bob and Carol sell."""

    def check(self) -> list[str]:
        self.keys["server"] = str(self.runner.directory / f"{self.runner.language}-server.key")
        self.network.cli("keys", "new", "--unprotected", f"--out={self.keys['server']}")
        terms = ("--allow=request,hold,refund,transfer,collect,payout", f"--daily-limit=100 {ASSET}")
        self.network.cli(
            "restricted-key", "grant", self.accounts["shop"], self.keys["server"], *terms, f"--key={self.keys['shop']}"
        )
        before = self._balances()
        requests = self._ask()
        if self.failures:
            return self.failures
        self._complete(requests)
        self._pay_sellers()
        changes = {name: amount - before[name] for name, amount in self._balances().items()}
        self._compare("the balances", {"alice": -6600, "bob": 2000, "carol": 1300, "shop": 3300}, changes)
        self._meet_silence()
        return self.failures

    def check_without_offers(self) -> list[str]:
        """Before protocol 5, a shop can ask only for a payment without a return address."""
        self.keys["server"] = self.keys["shop"]
        self.expect(
            [self._request("plain", "payment").ends("done"), (self._request("room", "hold"), ERROR)], "old-shop"
        )
        return self.failures

    def _balances(self) -> dict[str, int]:
        return {name: int(self.network.balance(each, ASSET)["available"]) for name, each in self.accounts.items()}

    def _request(self, name: str, kind: str, **args: object) -> Task:
        order = {"payee": self.accounts["shop"], "reference": name, "asset": ASSET, "amount": "25"}
        return self._task(name, f"request_{kind}", "server", **order, **args)

    def _ask(self) -> dict[str, str]:
        order = self._request("order", "payment", note="Two books", return_url="https://shop.example/orders/1")
        room, plan = self._request("room", "hold"), self._request("plan", "mandate")
        others = [room, plan, self._request("left", "payment", valid_for=600_000), self._request("gone", "payment")]
        self.kill_each([replace(order, kills=(("after", 1),))])
        cases = [
            order.ends("already_done"),
            *(each.ends("done") for each in others),
            room.again("defaults", hold_for=7 * 86_400_000, valid_for=1_800_000).ends("already_done"),
            plan.again("defaults", period="month").ends("already_done"),
            (order.again("amount", amount="26"), CONFLICT),
            (order.again("address", return_url="https://shop.example/"), CONFLICT),
            (plan.again("period", period="half-year"), CONFLICT),
            (plan.again("no-period", period="moon"), ERROR),
            (order.again("no-reference", reference=""), ERROR),
            (self._request("script", "payment", return_url="javascript:pay()"), refused("return_url_invalid")),
            (outcome_of("malformed", "../status"), ERROR),
        ]
        observed = self.expect(cases, "requests")
        requests = {each.name: f"{observed.get(each.name, {}).get('transaction')}:2" for each in (order, *others)}
        for name, request in requests.items():
            link = f"{self.network.open_url}/checkout#pay={request}"
            self._compare(name, {"request": request, "link": link}, observed.get(name))
        return requests

    def _complete(self, requests: dict[str, str]) -> None:
        alice, shop, task = self.accounts["alice"], self.accounts["shop"], self._task
        after = f"{self.network.request('/v1/status')['height']}:1000"
        paying = {"kind": "request-pay", "request": requests["order"], "by": alice, "amount": "2500"}
        payment = f"{self.network.apply([paying], [Path(self.keys['alice'])])['id']}:0"
        for name in ("room", "plan"):
            self.network.cli("request", "accept", requests[name], f"--by={alice}", f"--key={self.keys['alice']}")
        self.network.request("/dev/clock/advance", {"by": "11m"})
        cancel = task("cancel", "cancel_request", "server", payee=shop, request=requests["gone"])
        plan = {"payer": alice, "creditor": shop, "reference": "plan"}
        done = {"status": "done", "payer": alice, "amount": "25.00", "payment": None}
        outcomes: dict[str, Json] = {
            "order": done | {"kind": "payment", "payment": payment},
            "room": done | {"kind": "hold"},
            "plan": done | {"kind": "mandate"},
            "left": {"status": "expired", "payer": None},
            "gone": {"status": "cancelled"},
        }

        def action(kind: str, name: str, payer: str | None = alice) -> Json:
            request = requests[name] if kind.startswith(("request", "checkout")) else None
            return {"kind": kind, "payer": payer, "payee": shop, "reference": name, "request": request}

        events = [
            [action("request-pay", "order")],
            [action("hold-reserve", "room"), action("checkout-accept", "room")],
            [action("mandate-grant", "plan"), action("checkout-accept", "plan")],
            [action("request-cancel", "gone", None)],
            [action("hold-capture", "room")],
            [action("mandate-collect", "plan")],
            [action("mandate-surrender", "plan")],
        ]
        follow = Task("actions", "follow_account", [], {"account": shop, "after": after, "count": len(events)})
        cases: list[tuple[Task, Json]] = [
            (outcome_of("open", requests["gone"]), {"status": "open", "payment": None}),
            cancel.ends("done"),
            cancel.again("again").ends("already_done"),
            (cancel.again("paid", idempotency_key="paid", request=requests["order"]), {"outcome": "refused"}),
            *((outcome_of(name, requests[name]), each | {"reference": name}) for name, each in outcomes.items()),
            task("capture", "capture", "server", payer=alice, payee=shop, reference="room", amount="11").ends("done"),
            task("collect", "collect", "server", **plan, asset=ASSET, amount="25").ends("done"),
            task("surrender", "surrender_mandate", "server", **plan).ends("done"),
            task("refund", "return_payment", "server", payee=shop, payment=payment, amount="5").ends("done"),
        ]
        self.expect(cases, "outcomes")
        # The stream would wait for the event of a step that failed.
        if not self.failures:
            self.expect([(follow, {"events": [{"actions": each} for each in events]})], "actions")

    def _pay_sellers(self) -> None:
        alice, bob, carol, shop = (self.accounts[name] for name in ("alice", "bob", "carol", "shop"))
        parts, task = [{"payee": bob, "amount": "12"}, {"payee": carol, "amount": "6"}], self._task
        split = task("split", "split", "server", payer=shop, asset=ASSET, parts=parts, end_to_end_id="order")
        closed = [*parts, {"payee": account_id("AB", 7002), "amount": "1"}]
        name = {"payer": alice, "creditor": shop, "reference": "market"}
        terms = {"asset": ASSET, "max_amount": "200.00", "max_per_month": "300.00", "payees": [carol, bob]}
        read, revoke = Task("read", "get_mandate", [], dict(name)), task("revoke", "revoke_mandate", "alice", **name)
        collect = task("debit", "collect", "server", **name, asset=ASSET, amount="10", payee=bob)
        line = {"id": "1", "payee": carol, "amount": "7"}
        payout = task("payout", "pay_out", "server", payer=shop, asset=ASSET, lines=[line])
        cases: list[tuple[Task, Json]] = [
            split.ends("done"),
            split.again("again").ends("already_done"),
            (split.again("other", parts=parts[:1]), CONFLICT),
            (split.again("reversed", parts=parts[::-1]), CONFLICT | {"message": Containing("executed in addition")}),
            (split.again("closed", idempotency_key="closed", parts=closed), refused("no_account")),
            (split.again("twice", parts=parts * 2), ERROR),
            (split.again("empty", parts=[]), ERROR),
            (read.again("none"), {"status": None}),
            task("grant", "grant_mandate", "alice", **name, **terms).ends("done"),
            (read, {"status": "active", **terms}),
            collect.ends("done"),
            (collect.again("other", payee=carol), CONFLICT),
            (collect.again("self", idempotency_key="self", payee=shop), refused("mandate_other_payee")),
            (collect.again("much", idempotency_key="much", amount="101"), refused("key_daily_limit")),
            payout.ends("done"),
            (
                payout.again("much", lines=[line | {"id": "2", "amount": "101"}]),
                {"lines": [refused("key_daily_limit")]},
            ),
            revoke.ends("done"),
            revoke.again("again").ends("already_done"),
            (read.again("revoked"), {"status": "revoked"}),
        ]
        payment = self.expect(cases, "sellers").get("split", {}).get("transaction")
        self.expect(
            [task("part", "return_payment", "bob", payee=bob, payment=payment, amount="2").ends("done")], "part"
        )
        bookings = self.network.request(f"/v1/bookings?account={bob}&end_to_end_id=order")["bookings"]
        self._compare("a seller's bookings of the order", [{"kind": "transfer"}, {"kind": "return"}], bookings)

    def _meet_silence(self) -> None:
        """The time counts from the connection, because a runner may be slow to start."""
        with socket.create_server(("127.0.0.1", 0)) as silent, ThreadPoolExecutor(1) as pool:
            silent.settimeout(PATIENCE_SECONDS)
            cases = [(self._request("silence", "payment", timeout=1), ERROR)]
            run = pool.submit(self.expect, cases, "silence", f"http://127.0.0.1:{silent.getsockname()[1]}")
            with silent.accept()[0]:
                started = time.monotonic()
                run.result()
        if (seconds := time.monotonic() - started) >= READ_TIMEOUT_SECONDS:
            self.failures.append(f"{self.label}: a task with a timeout of 1 ms waited {seconds:.0f} s for a read")
