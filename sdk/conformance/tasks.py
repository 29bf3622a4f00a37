"""The scenario of the tasks: each has its effect exactly once, wherever the application is killed."""

import subprocess
from dataclasses import replace
from decimal import Decimal
from pathlib import Path

from dated_keys import DatedKeys
from demokit.accounts import account_id
from demokit.commands import environment
from expectations import Present
from interception import intercepting
from network import PATIENCE_SECONDS, DevNetwork, Json, dev_network
from orders import Orders
from runner import Runner
from shop import Shop
from task_steps import ASSET, TWO_SUBMISSIONS, Steps, Task

VOUCHER = "FIVEOFF"
SAVER, MISSING = account_id("AB", 7001), account_id("AB", 7002)
CODE = "5e" * 32
#: A key that is too long for an order id, and the order id that stands for it.
LONG_KEY, SHORT_KEY = "123e4567-e89b-12d3-a456-426614174000", "9c2815b3ccba36daaacfcd2c0a1d5e7f"
#: Two chunks.
PAYOUT_LINES = 70
#: What the steps add to each account, in hundredths.
CHANGES = {"alice": -4750, "bob": 2200, "carol": 100, "shop": 1200}


def decimal(hundredths: int) -> str:
    return str(Decimal(hundredths).scaleb(-2))


class Scenario(Steps):
    """The tasks on one network."""

    def __init__(self, runner: Runner, network: DevNetwork, label: str) -> None:
        super().__init__(runner, network, label)
        alice, bob, carol = (self.accounts[name] for name in ("alice", "bob", "carol"))
        transfer = {"kind": "transfer", "from": alice, "to": bob, "asset": ASSET, "amount": "2000"}
        self.tasks = self._tasks(network.apply([transfer], [Path(self.keys["alice"])])["id"])
        self.before = {name: int(network.balance(self.accounts[name], ASSET)["available"]) for name in CHANGES}
        self.late, self.slow = (
            self._task(name, "pay", "alice", payer=alice, payee=carol, asset=ASSET, amount=amount)
            for name, amount in (("late", "1"), ("slow", "2.000"))
        )

    def _tasks(self, payment: str) -> dict[str, Task]:
        alice, bob, carol, shop = (self.accounts[name] for name in ("alice", "bob", "carol", "shop"))
        task, public_key = self._task, self.network.accounts["alice"]["public_key"]
        lines = [{"id": str(number), "payee": bob, "amount": "0.10"} for number in range(PAYOUT_LINES)]
        hold, other_hold = ({"payer": alice, "payee": shop, "reference": each} for each in ("R-7", "R-8"))
        mandate = {"payer": alice, "creditor": bob, "reference": "gym-17", "asset": ASSET}
        voucher = {"issuer": "AB", "voucher": VOUCHER, "name": "Five off", "currency": ASSET, "value": "5.00"}
        parties = {"fund": carol, "merchants": [bob, shop], "holder": alice}
        listed = [
            task("open", "open_account", "AB", account=SAVER, public_key=public_key, label="Savings"),
            task("pay", "pay", "alice", payer=alice, payee=SAVER, asset=ASSET, amount="12.50", remittance="Miete 5 €"),
            # After its first chunk, a new run opens another payout and has one chunk left.
            replace(
                task("list", "pay_out", "alice", payer=alice, asset=ASSET, lines=lines),
                kills=(*TWO_SUBMISSIONS, ("before", 2), ("after", 2)),
            ),
            task("hold", "hold", "alice", **hold, asset=ASSET, amount="9.00", valid_for=3_600_000),
            task("capture", "capture", "shop", **hold, amount="7.00"),
            replace(
                task("second-hold", "hold", "alice", **other_hold, asset=ASSET, amount="4.00"), kills=(("after", 1),)
            ),
            task("release", "release", "shop", **other_hold),
            task("grant", "grant_mandate", "alice", **mandate, max_amount="40", max_per_month="100", valid_for=10**10),
            task("collect", "collect", "bob", **mandate, amount="35.00", idempotency_key=LONG_KEY),
            task("return", "return_payment", "bob", payee=bob, payment=payment, amount="5.00", reason_code="AC04"),
            task("return-more", "return_payment", "bob", payee=bob, payment=f"{payment}:0", amount="3.00"),
            replace(task("return-rest", "return_payment", "bob", payee=bob, payment=payment), kills=(("after", 1),)),
            task("issue", "issue_voucher", "AB carol", **voucher, **parties, count=3, min_purchase="10.00"),
            task("present", "present_voucher", "alice", holder=alice, voucher=VOUCHER, code=CODE),
            task("redeem", "redeem_voucher", "shop", merchant=shop, code=CODE, purchase="20.00", sale="S-1"),
        ]
        return {each.name: each for each in listed}

    def _mistakes(self) -> list[tuple[Task, Json]]:
        """Reused keys, refusals and bad input, once every task is done."""
        pay, payout, bob = self.tasks["pay"], self.tasks["list"], self.accounts["bob"]
        conflict = {"outcome": "key_conflict", "code": "idempotency_key_conflict", "transaction": Present()}
        other_order = {"outcome": "key_conflict", "code": "order_repeated"}
        changed = [{"id": "new", "payee": bob, "amount": "1.00"}, {"id": "1", "payee": bob, "amount": "0.11"}]
        partly = [
            {"id": "a", "payee": MISSING, "amount": "1.00"},
            {"id": "b", "payee": self.accounts["carol"], "amount": "3"},
        ]
        # The ledger treats a key that was replaced or revoked like any other key that is not the account's.
        former = [self.keys["shop"]]
        return [
            *(
                replace(self.tasks[name].again("former-key"), key_files=former).ends("already_done")
                for name in ("open", "pay", "hold", "collect")
            ),
            (replace(pay.again("former-key-other", amount="12.51"), key_files=former), conflict),
            (
                replace(pay.again("former-key-new", idempotency_key="new"), key_files=former),
                {"outcome": "refused", "code": "unauthorised"},
            ),
            (self.tasks["collect"].again("other-mandate", reference="gym-18"), other_order | {"differs": ["mandate"]}),
            (self.tasks["return-rest"].again("stated", amount="20.00"), conflict),
            (
                self.tasks["return-rest"].again("nothing-left", idempotency_key="nothing-left"),
                {"outcome": "refused", "code": "already_returned"},
            ),
            (pay.again("other", amount="12.51"), conflict),
            (self.tasks["hold"].again("other", valid_for=7_200_000), conflict),
            (self.tasks["hold"].again("key-of-pay", idempotency_key="pay"), conflict),
            (self.tasks["collect"].again("other", amount="36.00"), other_order | {"differs": ["amount"]}),
            (
                payout.again("other", lines=changed),
                {"outcome": "key_conflict", "lines": [{"outcome": "refused", "code": "not_sent"}, other_order]},
            ),
            (pay.again("short", idempotency_key="short", amount="99999999"), {"outcome": "refused", "code": "short"}),
            (pay.again("inexact", idempotency_key="inexact", amount="1.005"), {"error": Present()}),
            (pay.again("no-key", idempotency_key=""), {"error": Present()}),
            *(
                (
                    payout.again(f"partly-{outcome}", idempotency_key="partly", lines=partly),
                    {
                        "outcome": "refused",
                        "lines": [{"outcome": "refused", "code": "no_account"}, {"outcome": outcome}],
                    },
                )
                for outcome in ("done", "already_done")
            ),
        ]

    def read_genesis_balances(self) -> None:
        """Periods with no booking in or before them. So far Carol has none, and Bob has one of 20.00."""
        cases: list[tuple[Task, Json]] = []
        for name, holder, period, change in (
            ("unused", "carol", {}, 0),
            ("unused-later", "carol", {"since": str(4 * 10**12)}, 0),
            ("before-use", "bob", {"since": "1000", "until": "2000"}, 2000),
        ):
            balance = decimal(self.before[holder] - change)
            task = Task(name, "statement", [], {"account": self.accounts[holder], "asset": ASSET, **period})
            cases.append((task, {"opening": balance, "closing": balance, "entries": []}))
        self.expect(cases, "genesis-balances")

    def lose_outcomes(self) -> None:
        """One payment expires and another stays unknown. From here on, the runner's clock is two days slow."""
        network = self.network
        with intercepting(
            network, ("before", 1), lambda: bool(network.request("/dev/clock/advance", {"by": "2d"}))
        ) as url:
            self.expect([(self.late, {"outcome": "expired"})], "expired", url)
        network.request("/dev/blocks/pause", {})
        self.expect([(self.slow.again("briefly", timeout=3000), {"outcome": "unknown"})], "unknown")
        network.request("/dev/blocks/resume", {})

    def finish(self, cases: list[tuple[Task, Json]]) -> list[str]:
        """Runs the cases, repeats every task, makes the mistakes and the reads, and checks the ledger."""
        repeats = [task.again("again").ends("already_done") for task in (*self.tasks.values(), self.late, self.slow)]
        cases = cases + repeats + self._mistakes()
        carol = self.accounts["carol"]
        reads = [
            Task("statement", "statement", [], {"account": carol, "asset": ASSET}),
            Task("quiet", "statement", [], {"account": SAVER, "asset": ASSET, "since": str(4 * 10**12)}),
            Task("follow", "follow_account", [], {"account": carol, "count": 4}),
        ]
        steps = [task.step(self.network.open_url) for task in [*(task for task, _ in cases), *reads]]
        observed = self.runner.observe(steps, self.label.replace(" ", "-"))
        for task, pattern in [*cases, *zip(reads, self._expected_reads(), strict=True)]:
            self._compare(task.name, pattern, observed.get(task.name))
        self._check_ledger()
        self._meet_other_clients()
        return self.failures

    def _meet_other_clients(self) -> None:
        """Keys that a command has used, a list whose ids change, and a release of no hold."""
        alice, bob, network = self.accounts["alice"], self.accounts["bob"], self.network

        def command(signer: str, key: str, instruction: Json) -> Json:
            claim = {"kind": "idempotency-key", "by": self.accounts[signer], "key": key}
            applied = network.apply([instruction | {"asset": ASSET, "amount": "100"}, claim], [Path(self.keys[signer])])
            return {"outcome": "already_done", "transaction": applied["id"]}

        def listed(name: str, line: str, invoice: str = "INV-1") -> Task:
            lines = [{"id": line, "payee": bob, "amount": "2", "end_to_end_id": invoice}]
            return self.tasks["list"].again(name, idempotency_key="week", lines=lines)

        debit = {"kind": "mandate-collect", "payer": alice, "creditor": bob, "payee": bob, "reference": "gym-17"}
        collected = command("bob", "may", debit | {"run": "2026-05", "order": "1"})
        paid = command("alice", "typed", {"kind": "transfer", "from": alice, "to": bob})
        collect = self.tasks["collect"].again("typed", idempotency_key="may", amount="1")
        release = self.tasks["release"].again("none", idempotency_key="none", reference="R-9")
        cases: list[tuple[Task, Json]] = [
            (self._task("typed", "pay", "alice", payer=alice, payee=bob, asset=ASSET, amount="1"), paid),
            (collect, collected),
            (collect.again("other", amount="2"), {"outcome": "key_conflict", "differs": ["amount"]}),
            collect.again("key-of-return", idempotency_key="return").ends("done"),
            (release, {"outcome": "done", "code": "no_hold"}),
            (release.again("again"), {"outcome": "already_done", "code": "no_hold"}),
            listed("first", "a").ends("done"),
            (listed("renamed", "b"), {"lines": [{"outcome": "key_conflict", "transaction": Present()}]}),
            listed("added", "c", "INV-2").ends("done"),
        ]
        self.expect(cases, "other-clients")
        invoice = f"/v1/bookings?account={bob}&end_to_end_id=INV-1"
        payment = network.request(invoice)["bookings"][0]["payment"]
        back = self._task("back", "return_payment", "bob", payee=bob, payment=payment)
        self.expect([back.ends("done"), listed("returned", "b").ends("done")], "returned-line")
        kinds = [each["kind"] for each in network.request(invoice)["bookings"]]
        self._compare("the bookings of an invoice", ["payout", "return", "payout"], kinds)

    def _expected_reads(self) -> list[Json]:
        carol = self.accounts["carol"]
        entries = [
            {
                "transaction": each["payment"].partition(":")[0],
                "amount": decimal(int(each["amount"]) * (-1 if each["direction"] == "debit" else 1)),
                "balance": decimal(int(each["balance"])),
            }
            for each in self.network.bookings(carol)
        ]
        opening, closing = (decimal(self.before["carol"] + change) for change in (0, CHANGES["carol"]))
        events = [
            {
                "cursor": event["cursor"],
                "transaction": event["transaction"],
                "entries": [entry for entry in entries if entry["transaction"] == event["transaction"]],
            }
            for event in self.network.events(carol, "0:0", 4)
        ]
        return [
            {"opening": opening, "closing": closing, "entries": entries},
            {"opening": "12.50", "closing": "12.50", "entries": []},
            {"events": events},
        ]

    def _check_ledger(self) -> None:
        balances = [(self.accounts[name], ASSET, self.before[name] + change) for name, change in CHANGES.items()]
        for account, asset, amount in [*balances, (SAVER, ASSET, 1250), (self.accounts["alice"], VOUCHER, 2)]:
            expected = {"available": str(amount), "held": "0"}
            self._compare(f"{asset} of {account}", expected, self.network.balance(account, asset))
        debits = [each for each in self.network.bookings(self.accounts["bob"]) if each["kind"] == "direct-debit"]
        self._compare("the collection's order key", [{"run": "tasks", "order": SHORT_KEY}], debits)


def check_rust_recipes(binaries: Path) -> list[str]:
    """The SDKs test their recipes themselves."""
    variables = environment({"SYNDIC_DEV_PROGRAM": str(binaries / "syndic-node")})
    program = binaries / "examples/recipes"
    result = subprocess.run(
        program, env=variables, capture_output=True, text=True, timeout=PATIENCE_SECONDS, check=False
    )
    return [] if result.returncode == 0 else [f"recipes: {result.stderr[-1000:]}"]


def check(runner: Runner, binaries: Path) -> list[str]:
    with dev_network(binaries) as network:
        killed = Scenario(runner, network, "with kills")
        killed.lose_outcomes()
        killed.kill_each(killed.tasks.values())
        failures = killed.finish([killed.late.ends("done")])
    with dev_network(binaries, protocol=3) as network:
        plain = Scenario(runner, network, "protocol 3")
        plain.read_genesis_balances()
        failures += plain.finish([task.ends("done") for task in (*plain.tasks.values(), plain.late, plain.slow)])
        failures += Shop(runner, network, "shop on protocol 3").check_without_offers()
        failures += DatedKeys(runner, network, "dated keys on protocol 3").check_before_protocol_7()
    with dev_network(binaries) as network:
        failures += Shop(runner, network, "shop").check()
    with dev_network(binaries) as network:
        failures += Orders(runner, network, "orders").check()
    with dev_network(binaries) as network:
        failures += DatedKeys(runner, network, "dated keys").check()
    return failures + (check_rust_recipes(binaries) if runner.language == "rust" else [])
