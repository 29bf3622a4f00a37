"""Returns that come back from another bank: no client may call one made, or pay it twice.

In each case, a buyer on the shared ledger pays a seller on the private ledger. The seller's return of a part fails
while the gateway's screening blocks the buyer, and the gateway refunds it to the seller. A freeze would not do,
because a frozen account still receives returns.
"""

import json
import traceback
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from datetime import timedelta
from pathlib import Path

from banks import KEY, PRIVATE, SHARED, Account, public_key, until
from command_line import CommandLine, sign
from demokit.steps import StepError, concurrently, require
from network import PATIENCE_SECONDS, Json
from plain_http import PlainHttp, ProblemError, minor_units
from rows import Call

import syndic

#: In DEM. The price covers several returns, so the ledger itself would not refuse one too many.
PRICE, RETURNED = 50, 7
#: The outcome, the code and the findings of a return to a blocked payee.
CAME_BACK = ("returned", "RR04", ["return_failed"])


class Sale:
    def __init__(self, http: PlainHttp, blocked: set[str], failures: list[str]) -> None:
        self.http, self.blocked, self.failures = http, blocked, failures
        self.buyer, self.seller = concurrently(
            Account.open, [Account.unused(SHARED, "IJ"), Account.unused(PRIVATE, "AB")]
        )
        self.buyer.sign(f"transfer {PRICE} DEM --from {self.buyer} --to {self.seller}")
        self.payment = self.seller.payment(PRICE)

    def expect(self, subject: str, actual: object, expected: object) -> None:
        if actual != expected:
            self.failures.append(f"{subject}: expected {json.dumps(expected)}, got {json.dumps(actual)}")

    @contextmanager
    def buyer_blocked(self) -> Iterator[None]:
        self.blocked.add(str(self.buyer))
        yield
        self.blocked.remove(str(self.buyer))

    def return_by_sdk(self, payment: str, key: str) -> tuple[str, str | None, list[str]]:
        with syndic.Client(self.seller.node) as client:
            result = client.return_payment(
                payee=str(self.seller),
                payment=payment,
                amount=str(RETURNED),
                signers=syndic.Key.load(KEY),
                idempotency_key=key,
                timeout=timedelta(seconds=PATIENCE_SECONDS),
            )
        return result.outcome.value, result.code, [finding.code for finding in result.findings]

    def fail_return(self, payment: str, key: str) -> str:
        """Returns the id of the gateway's refund. The buyer must be blocked."""
        result = self.return_by_sdk(payment, key)
        self.expect(f"the SDK's return with the key {key}", result, CAME_BACK)
        require(result[0] == "returned", "there is no failed return to go on with")
        return self.last_return_of(self.last_return_of(payment))

    def last_return_of(self, payment: str) -> str:
        def find() -> list[str]:
            records = self.seller.get(f"payments?account={self.seller}")["payments"]
            return [own["id"] for own in records if payment.partition(".")[0] == own.get("returns")]

        return until(f"a return of {payment}", find)[-1]

    def problem_of_prepare(self, key: str) -> Json:
        request = {"payment": self.payment, "amount": minor_units(str(RETURNED)), "idempotency_key": key}
        try:
            self.http.request(f"{self.seller.node}/v1/returns/prepare", request | {"signers": [public_key(KEY)]})
        except ProblemError as error:
            return error.problem
        return {"status": 200}

    def call(self, action: str, **args: str) -> Call:
        return Call(action, action, args, self.seller.node, str(Path(KEY).resolve()))

    def work_list(self) -> list[str]:
        """The actions of the seller's `return-failed` items, which HTTP and the command line must agree on."""
        call = self.call("exceptions", account=str(self.seller))
        by_http, by_command = (
            [
                item["action"]
                for item in client.exceptions(call, call.args)["exceptions"]
                if item["kind"] == "return-failed"
            ]
            for client in (self.http, CommandLine())
        )
        self.expect("the command line's work list", by_command, by_http)
        return by_http

    def expect_item(self, naming: str, has_command: bool) -> None:
        actions = self.work_list()
        if [(naming in action, "syndic return" in action) for action in actions] != [(True, has_command)]:
            expected = f"one item that names {naming}, {'with' if has_command else 'without'} a `syndic return` command"
            self.failures.append(f"the work list: expected {expected}, got {json.dumps(actions)}")

    def await_delivery(self) -> None:
        until("the buyer to get the return", lambda: self.buyer.gain() > -PRICE)

    def expect_sent_again(self, refund: str) -> None:
        self.await_delivery()
        last = self.seller.get(f"payments?account={self.seller}")["payments"][-1]
        self.expect("the payment that it returns", last.get("returns"), refund.partition(".")[0])
        self.expect("the work list after it", self.work_list(), [])
        self.expect_returned_once()

    def expect_returned_once(self) -> None:
        """The seller's balance shows a second return even while that is in transit."""
        gains = [f"{account.gain():.2f}" for account in (self.buyer, self.seller)]
        kept = PRICE - RETURNED
        self.expect("the buyer's and the seller's gain in DEM", gains, [f"{-kept:.2f}", f"{kept:.2f}"])


def http_sends_a_failed_return_again(sale: Sale) -> None:
    with sale.buyer_blocked():
        refund = sale.fail_return(sale.payment, "first")
    sale.expect_item(refund, has_command=True)

    problem = sale.problem_of_prepare("first")
    answer = (problem["status"], problem.get("field"), refund in problem["hint"])
    sale.expect("`prepare` with the same key", answer, (400, "idempotency_key", True))

    call = sale.call("return_payment", payment=sale.payment, amount=str(RETURNED), idempotency_key="again")
    sale.expect(
        "the return with a new key", sale.http.perform([call])[0], {"outcome": "done", "code": None, "findings": []}
    )
    sale.expect_sent_again(refund)


def the_sdk_sends_a_failed_return_again(sale: Sale) -> None:
    with sale.buyer_blocked():
        refund = sale.fail_return(sale.payment, "first")
    sale.expect("the return with a new key", sale.return_by_sdk(sale.payment, "again"), ("done", None, []))
    sale.expect_sent_again(refund)


def a_further_return_replaces_a_failed_one(sale: Sale) -> None:
    with sale.buyer_blocked():
        refund = sale.fail_return(sale.payment, "first")
    _replace(sale, refund)


def a_further_return_replaces_one_that_failed_twice(sale: Sale) -> None:
    with sale.buyer_blocked():
        refund = sale.fail_return(sale.fail_return(sale.payment, "first"), "again")
    _replace(sale, refund)


def _replace(sale: Sale, refund: str) -> None:
    sale.expect_item(refund, has_command=True)
    further = sign(sale.call("return_payment"), "return", sale.payment, str(RETURNED), "--sequence=2")
    sale.expect("the further return", (further["outcome"], further["findings"]), ("done", ["earlier_return_failed"]))
    sale.await_delivery()
    sale.expect_item(sale.last_return_of(sale.payment), has_command=False)

    repeated = sign(sale.call("return_payment"), "return", sale.payment, str(RETURNED))
    sale.expect("`syndic return`", (repeated["outcome"], repeated.get("code")), ("refused", "return_repeated"))
    sale.expect_returned_once()


CASES = (
    http_sends_a_failed_return_again,
    the_sdk_sends_a_failed_return_again,
    a_further_return_replaces_a_failed_one,
    a_further_return_replaces_one_that_failed_twice,
)


def run(http: PlainHttp, blocked: set[str]) -> list[str]:
    """Runs all cases at once, each with its own accounts, and returns what differs."""

    def check(case: Callable[[Sale], None]) -> list[str]:
        failures: list[str] = []
        try:
            case(Sale(http, blocked, failures))
        except StepError as error:
            failures.append(str(error))
        except Exception:
            failures.append(traceback.format_exc())
        return [f"{case.__name__}: {failure}" for failure in failures]

    return [failure for failures in concurrently(check, CASES) for failure in failures]
