"""Dated keys: the date is part of the key, and a task never says that a key outside the window is free."""

from datetime import date, timedelta

from expectations import Containing, Present
from network import Json
from task_steps import ASSET, Steps, Task

DAY_MS = 86_400_000
TOO_OLD, TOO_NEW = (
    {"error": Present(), "code": f"idempotency_key_too_{each}", "status": None} for each in ("old", "new")
)


class DatedKeys(Steps):
    def _date(self, days_from_today: int) -> str:
        today = int(self.network.request("/v1/status")["node_time"]) // DAY_MS
        return str(date(1970, 1, 1) + timedelta(days=today + days_from_today))

    def _pay(self, key_date: str) -> Task:
        parties = {"payer": self.accounts["alice"], "payee": self.accounts["bob"]}
        return self._task("dated", "pay", "alice", **parties, asset=ASSET, amount="1.00", key_date=key_date)

    def check(self) -> list[str]:
        alice, bob, shop = (self.accounts[name] for name in ("alice", "bob", "shop"))
        today, yesterday, old, ahead = (self._date(days) for days in (0, -1, -30, 5))
        before = int(self.network.balance(alice, ASSET)["available"])
        pay, too_much = self._pay(today), "1000000000.00"
        invoice = pay.again("invoice", idempotency_key="dated-invoice", invoice="INV-2027-117", amount="2.00")
        terms = {"payer": alice, "payee": shop, "reference": "D-1", "asset": ASSET, "amount": "4.00"}
        hold = self._task("dated-hold", "hold", "alice", **terms, key_date=today)
        lines = [{"id": "1", "payee": bob, "amount": "1.00"}]
        payout = self._task("dated-list", "pay_out", "alice", payer=alice, asset=ASSET, lines=lines, key_date=today)
        conflict: Json = {"outcome": "key_conflict", "code": "idempotency_key_conflict"}
        cases = [
            pay.ends("done"),
            pay.again("repeat").ends("already_done"),
            (pay.again("other", amount="1.01"), conflict),
            pay.again("yesterday", key_date=yesterday).ends("done"),
            invoice.ends("done"),
            invoice.again("repeat").ends("already_done"),
            hold.ends("done"),
            hold.again("repeat").ends("already_done"),
            (pay.again("short", idempotency_key="short", amount=too_much), {"outcome": "refused", "code": "short"}),
            (pay.again("old", key_date=old), TOO_OLD),
            (pay.again("old-short", key_date=old, amount=too_much), TOO_OLD),
            (pay.again("old-inexact", key_date=old, amount="1.001"), TOO_OLD),
            (pay.again("ahead", key_date=ahead), TOO_NEW),
            (payout, {"error": Present(), "code": None}),
        ]
        self.expect(cases, "dated-keys")
        balance = {"available": str(before - 800), "held": "400"}
        self._compare("the payer's balance", balance, self.network.balance(alice, ASSET))
        return self.failures

    def check_before_protocol_7(self) -> list[str]:
        self.expect([(self._pay(self._date(0)), {"error": Containing("protocol 7")})], "dated-keys-early")
        return self.failures
