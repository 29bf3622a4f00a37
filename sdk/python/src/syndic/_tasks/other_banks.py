"""Payments to customers on other ledgers, by proxy account or deposit. One is done only once it is settled."""

import time
from collections.abc import Iterable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any, Literal

from syndic import _json, wire
from syndic._banking import Banking
from syndic._identifiers import AccountId
from syndic._session import Session
from syndic._tasks.call import CALL_AGAIN, Call
from syndic._transport import TRANSIENT_CODES, require_subject
from syndic.errors import ApiError, NodeError
from syndic.reviews import DepositAddress, Finding, PayeeLocation
from syndic.tasks import PayeeCheck, TaskOutcome, TaskResult

PAYMENTS_PER_REQUEST = 1000
#: The longest that one request asks the gateway to wait, in seconds.
WAIT_MAX = 5.0
PAUSE = 0.2
UNIDENTIFIED = "the node does not name the transaction that paid"
IN_BOOKS = (
    "is not on the shared ledger, and this SDK cannot pay into its bank's own books: "
    "check the number, and use `syndic transfer` or `syndic pay-file`; nothing was changed"
)
#: The ledger compares a deposit's payee by a hash that depends on the signer.
OTHER_SIGNER = (
    "the idempotency key was used for another request, or for this one with other signers: "
    "repeat the first call with its signers; a new key would make a second payment"
)


@dataclass(frozen=True, kw_only=True)
class Routes:
    """How payees are paid. Any other gets a plain transfer, which the ledger refuses if it has no such account."""

    proxies: set[AccountId]
    deposits: dict[AccountId, DepositAddress] = field(default_factory=dict)
    #: The payees whose payments can carry names.
    with_details: set[AccountId] = field(default_factory=set)
    #: The node's warning that the ids of deposits are public.
    warning: Finding | None = None
    #: A node of release 0.4.0 or older names only the proxies.
    is_from_older_node: bool = False


@dataclass(frozen=True, kw_only=True)
class _Gateway:
    bank: str
    other_banks: tuple[str, ...]
    #: The ranges, such as `4000-4999`, of the bank's own accounts on the shared ledger.
    shared_numbers: tuple[str, ...] = ()

    def is_proxy(self, account: AccountId) -> bool:
        if account.institution != self.bank:
            return account.institution in self.other_banks
        ranges = (each.split("-") for each in self.shared_numbers)
        return any(int(ends[0]) <= account.number <= int(ends[-1]) for ends in ranges)


@dataclass(frozen=True, kw_only=True)
class _Outbound:
    payment: str
    payee: AccountId
    state: Literal["queued", "sent", "settled", "returned"]
    reason_code: str = "MS03"
    findings: tuple[Finding, ...] = ()


@dataclass(frozen=True, kw_only=True)
class _Order:
    id: str
    transaction: str | None = None
    instruction: int | None = None


def lacks_account(result: TaskResult) -> bool:
    return result.outcome is TaskOutcome.REFUSED and result.code == "no_account"


def _is_temporary(error: Exception) -> bool:
    return isinstance(error, NodeError) or (isinstance(error, ApiError) and error.code in TRANSIENT_CODES)


def _wait(deadline: float) -> float:
    return min(max(deadline - time.monotonic(), 0), WAIT_MAX)


def _pending(result: TaskResult, reason: object) -> TaskResult:
    message = f"the payer is debited, and the payment is pending ({reason}): {CALL_AGAIN}"
    return replace(result, outcome=TaskOutcome.PENDING, message=message)


def sealed_result(result: TaskResult) -> TaskResult:
    """The result of a transaction that was sealed with its signers' secret."""
    return replace(result, message=OTHER_SIGNER) if result.outcome is TaskOutcome.KEY_CONFLICT else result


def warning_of(location: PayeeLocation) -> Finding | None:
    return location.finding if location.route == "deposit" else None


def warned(result: TaskResult, warning: Finding | None) -> TaskResult:
    """Puts the warning about public ids first among the findings of a deposit or a pull, unless it was not made."""
    if warning is None or result.outcome in (TaskOutcome.REFUSED, TaskOutcome.KEY_CONFLICT):
        return result
    return replace(result, findings=(warning, *result.findings))


def _returned(result: TaskResult, answer: _Outbound) -> TaskResult:
    code = answer.reason_code
    # An older node gives no advice.
    advice = "to pay again, use a new key; in a list, keep the key and use a new line id"
    if code == "AM05":
        advice = "a payment with the same details was paid before: do not pay it again"
    advice = next((each.advice for each in answer.findings if each.advice), advice)
    message = f"the payment was returned with {code}, and its amount goes back to the payer: {advice}"
    return replace(result, outcome=TaskOutcome.RETURNED, code=code, message=message, findings=answer.findings)


async def routes(session: Banking, asset: str, payees: Iterable[AccountId]) -> Routes:
    accounts = list(dict.fromkeys(payees))
    if (locations := await session.locate_payees(asset, accounts)) is None:
        return Routes(proxies=await proxies(session, accounts), is_from_older_node=True)
    located = dict(zip(accounts, locations, strict=True))
    return Routes(
        proxies={payee for payee, location in located.items() if location.route == "proxy"},
        deposits={payee: location.deposit for payee, location in located.items() if location.deposit},
        with_details={payee for payee, location in located.items() if location.takes_details},
        warning=next(filter(None, map(warning_of, locations)), None),
    )


async def proxies(session: Session, payees: Iterable[AccountId]) -> set[AccountId]:
    """Those of the payees that are paid through a gateway. Never cached, because a bank can be added at any time."""
    try:
        gateway = await session._transport.read("/v1/gateway", {}, partial(_json.parse, _Gateway))
    except ApiError as error:
        if error.code == "not-found":
            return set()
        raise
    return {payee for payee in payees if gateway.is_proxy(payee)}


async def explained(session: Session, results: Sequence[tuple[AccountId, TaskResult]]) -> list[TaskResult]:
    """An older node's results, with advice where only a deposit reaches the payee. A failed lookup changes nothing."""
    found = [result for _, result in results]
    with suppress(Exception):
        for place, (payee, result) in enumerate(results):
            if lacks_account(result) and (await session._get_current(f"/v1/locations/{payee}"))["is_in_books"]:
                found[place] = replace(result, message=f"{payee} {IN_BOOKS}")
    return found


async def confirm_payee(
    session: Session, payer: AccountId, payee: AccountId, name: str | None, timeout: float
) -> PayeeCheck:
    def convert(answer: Any) -> PayeeCheck:
        require_subject("payee", answer["payee"], payee)
        session._transport.observe_height(_json.whole_number(answer["height"]))
        return _json.parse(PayeeCheck, answer)

    deadline = time.monotonic() + timeout
    while True:
        wait = _wait(deadline)
        body = {"payer": str(payer), "payee": str(payee), "wait": int(wait * 1000)} | ({"name": name} if name else {})
        try:
            check = await session._transport.read("/v1/payees", {}, convert, body, wait)
        except (NodeError, ApiError) as error:
            is_over_limit = name and isinstance(error, ApiError) and error.status == 429
            if is_over_limit or not _is_temporary(error) or time.monotonic() >= deadline:
                raise
        else:
            if not name or check.result or time.monotonic() >= deadline:
                return check
        await session._transport.io.sleep(PAUSE)


async def _await_outcomes(call: Call, payments: dict[str, tuple[AccountId, TaskResult]]) -> dict[str, TaskResult]:
    """Waits until each payment has ended, or the timeout passes without one more ending. It raises no exception."""

    def convert(answer: Any) -> list[_Outbound]:
        return [_json.parse(_Outbound, each) for each in answer["payments"]]

    transport, pending = call.session._transport, dict(payments)
    ended: dict[str, TaskResult] = {}
    deadline, reason, ids = time.monotonic() + call.timeout, "the payee's bank has not answered yet", list(payments)
    try:
        for start in range(0, len(ids), PAYMENTS_PER_REQUEST):
            while asked := [each for each in ids[start : start + PAYMENTS_PER_REQUEST] if each in pending]:
                wait, count = _wait(deadline), len(ended)
                answers: list[_Outbound] = []
                try:
                    body = {"payments": asked, "wait": int(wait * 1000)}
                    answers = await transport.read("/v1/outbound/query", {}, convert, body, wait)
                except (NodeError, ApiError) as error:
                    if not _is_temporary(error) or time.monotonic() >= deadline:
                        raise
                for answer in answers:
                    is_own = answer.payment in pending and pending[answer.payment][0] == answer.payee
                    if is_own and answer.state in ("settled", "returned"):
                        _, result = pending.pop(answer.payment)
                        ended[answer.payment] = result if answer.state == "settled" else _returned(result, answer)
                if len(ended) > count:
                    deadline = time.monotonic() + call.timeout
                elif time.monotonic() >= deadline:
                    break
                else:
                    await transport.io.sleep(PAUSE)
    except Exception as error:
        # An exception would tell the caller that nothing was paid.
        reason = f"its state cannot be read: {error}"
    return ended | {payment: _pending(result, reason) for payment, (_, result) in pending.items()}


async def delivered(call: Call, result: TaskResult, instruction: int, payee: AccountId) -> TaskResult:
    """The result of a task whose instruction with this index paid a proxy account, or a settlement account."""
    if not result.is_done:
        return result
    if result.transaction is None:
        return _pending(result, UNIDENTIFIED)
    if result.outcome is TaskOutcome.ALREADY_DONE:
        # Another client may have put its key elsewhere.
        with suppress(Exception):
            postings = (await call.session._get_current(f"/v1/transactions/{result.transaction}"))["postings"]
            instruction = next(each["instruction"] for each in postings if each.get("account") == str(payee))
    payment = f"{result.transaction}:{instruction}.0"
    return (await _await_outcomes(call, {payment: (payee, result)}))[payment]


async def delivered_earlier(call: Call, result: TaskResult, payment: str | None, payee: AccountId) -> TaskResult:
    """The result of a task that found an earlier payment, `TRANSACTION:INSTRUCTION`, to a proxy account."""
    if not payment:
        return _pending(result, UNIDENTIFIED)
    outbound = f"{payment}.0"
    return (await _await_outcomes(call, {outbound: (payee, result)}))[outbound]


async def _payments_of(session: Session, lines: Sequence[wire.PayoutLine]) -> dict[str, str]:
    """The id of each paid line's payment, by the line's id."""

    def convert(answer: Any) -> list[_Order]:
        return [_json.parse(_Order, each) for each in answer["orders"]]

    orders: list[_Order] = []
    for start in range(0, len(lines), PAYMENTS_PER_REQUEST):
        part = lines[start : start + PAYMENTS_PER_REQUEST]
        body = {"orders": [{"payer": str(line.payer), "run": line.order.run, "id": line.order.id} for line in part]}
        orders += await session._transport.read("/v1/orders/query", {}, convert, body)
    named = (order for order in orders if order.transaction and order.instruction is not None)
    return {order.id: f"{order.transaction}:{order.instruction}.0" for order in named}


async def delivered_lines(
    call: Call, lines: Sequence[wire.PayoutLine], results: dict[str, TaskResult]
) -> dict[str, TaskResult]:
    """The results of those of some lines to other ledgers that were paid, by their ids."""
    payments: dict[str, str] = {}
    reason = UNIDENTIFIED
    paid = [line for line in lines if results[line.order.id].is_done]
    try:
        payments = await _payments_of(call.session, paid)
    except Exception as error:
        reason = f"its state cannot be read: {error}"
    payees = {line.order.id: line.payee for line in paid}
    ended = await _await_outcomes(
        call, {payments[name]: (payee, results[name]) for name, payee in payees.items() if name in payments}
    )
    return {name: ended[payments[name]] if name in payments else _pending(results[name], reason) for name in payees}
