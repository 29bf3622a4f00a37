"""Every task, route and command that refunds. Each gives its answer as a task's outcome."""

import json
import re
from collections.abc import Callable
from dataclasses import dataclass
from datetime import timedelta
from pathlib import Path
from urllib.parse import urlencode

import command_line
from banks import KEY, Account
from demokit.steps import polling
from network import PATIENCE_SECONDS, Json
from plain_http import PlainHttp, ProblemError, minor_units, signers
from rows import Call, codes

import syndic

#: The exit status of a command whose payment has no outcome yet.
UNKNOWN_STATUS = 4


@dataclass(frozen=True)
class Refund:
    shop: Account
    client: syndic.Client
    order: str
    request: str
    payment: str
    key: str
    #: In DEM; None for all that is left.
    amount: int | None
    #: Its number among the payment's returns. Only `syndic refund` must be told that.
    sequence: int = 1
    #: Whether to wait until the customer's bank has answered.
    waits: bool = True
    reason: str = ""
    key_file: str = KEY

    @property
    def call(self) -> Call:
        return Call(self.key, "refund", {}, self.shop.node, str(Path(self.key_file).resolve()))

    @property
    def seconds(self) -> int:
        return PATIENCE_SECONDS if self.waits else 3

    def with_amount(self, fields: Json) -> Json:
        amount = {} if self.amount is None else {"amount": minor_units(str(self.amount))}
        return fields | amount | {"idempotency_key": self.key} | ({"reason": self.reason} if self.reason else {})


@dataclass(frozen=True)
class Answer:
    outcome: str
    code: str | None = None
    transaction: str | None = None
    findings: tuple[str, ...] = ()
    #: What the entrance itself said.
    said: str = ""


@dataclass(frozen=True)
class Entrance:
    name: str
    refund: Callable[[PlainHttp, Refund], Answer]
    #: Whether it refunds vouchers and gift cards too, and not only the money.
    has_all_parts: bool
    needs_amount: bool = False
    takes_reason: bool = True
    takes_captures: bool = True


def _by_task(name: str, subject: str) -> Callable[[PlainHttp, Refund], Answer]:
    def refund(_: PlainHttp, asked: Refund) -> Answer:
        result = getattr(asked.client, name)(
            payee=str(asked.shop),
            amount=None if asked.amount is None else str(asked.amount),
            reason=asked.reason,
            signers=syndic.Key.load(asked.key_file),
            idempotency_key=asked.key,
            timeout=timedelta(seconds=asked.seconds),
            **{subject: getattr(asked, subject)},
        )
        findings = tuple(finding.code for finding in result.findings)
        return Answer(result.outcome.value, result.code, result.transaction, findings, result.message)

    return refund


def _follow(asked: Refund, step: Callable[[], Answer | None]) -> Answer:
    """Repeats a request, as the HTTP guide says. `step` gives None once it has applied a transaction."""
    has_sent = False
    for _ in polling(f"the refund {asked.key}", pause=0.5):
        answer = step()
        if answer is None:
            has_sent = True
        elif answer.outcome != "pending" or not asked.waits:
            break
    assert answer is not None
    is_own = has_sent and answer.outcome == "already_done"
    return Answer("done", None, answer.transaction, answer.findings, answer.said) if is_own else answer


def _unless_applied(sent: Json) -> Answer | None:
    return None if sent["outcome"] == "done" else Answer(sent["outcome"], sent.get("code"), said=json.dumps(sent))


def _by_plan(route: str, subject: str) -> Callable[[PlainHttp, Refund], Answer]:
    def refund(http: PlainHttp, asked: Refund) -> Answer:
        query = urlencode(asked.with_amount({"account": asked.shop, subject: getattr(asked, subject)}))

        def step() -> Answer | None:
            plan = http.request(f"{asked.shop.node}/v1/{route}?{query}")
            if plan["status"] == "ready":
                return _unless_applied(http.send(asked.call, plan["instructions"]))
            return _answer_of_plan(plan)

        return _follow(asked, step)

    return refund


def _answer_of_plan(plan: Json) -> Answer:
    by_delivery = {"delivered": "already_done", "pending": "pending", "returned": "returned"}
    by_status = {"done": by_delivery.get(plan.get("delivery", "")), "key-conflict": "key_conflict"}
    outcome = by_status.get(plan["status"]) or "refused"
    code = plan.get("reason_code" if plan["status"] == "done" else "code")
    return Answer(outcome, code, plan.get("transaction"), tuple(codes(plan.get("findings", []))), plan["message"])


def _by_prepare(http: PlainHttp, asked: Refund) -> Answer:
    body = asked.with_amount({"payment": asked.payment, "signers": signers(asked.call)})
    findings: list[Json] = []

    def step() -> Answer | None:
        try:
            prepared = http.request(f"{asked.shop.node}/v1/returns/prepare", body)
        except ProblemError as error:
            return _answer_of_problem(error.problem, tuple(codes(findings)))
        findings.extend(prepared["findings"])
        return _unless_applied(http.submit(asked.call, prepared, prepared["findings"]))

    return _follow(asked, step)


def _reason_code_in(message: str) -> str | None:
    return next(iter(re.findall(r"\b[A-Z]{2}[0-9]{2}\b(?!-)", message)), None)


def _answer_of_problem(problem: Json, findings: tuple[str, ...]) -> Answer:
    """This route was released without codes for a refund that is too much, is on its way or came back."""
    said, field = problem["detail"], (problem["status"], problem.get("field"))
    if refusal := problem.get("refusal"):
        outcome = "key_conflict" if refusal["code"] == "idempotency_key_conflict" else "refused"
        return Answer(outcome, refusal["code"], refusal.get("payment_transaction"), findings, said)
    if problem["code"] == "duplicate":
        outcome = "pending" if "not accepted it yet" in said else "already_done"
        return Answer(outcome, None, problem["instance"], findings, said)
    if field == (400, "idempotency_key"):
        return Answer("returned", _reason_code_in(said), problem.get("instance"), findings, said)
    if field == (400, "amount"):
        return Answer("refused", "return_exceeds_payment", None, findings, said)
    return Answer("error", said=json.dumps(problem))


def _by_command(command: Callable[[Refund], list[str]]) -> Callable[[PlainHttp, Refund], Answer]:
    def refund(_: PlainHttp, asked: Refund) -> Answer:
        amount = [] if asked.amount is None else [str(asked.amount)]
        options = [f"--key={asked.key_file}", f"--timeout={asked.seconds}"]
        options += [f"--reason={asked.reason}"] if asked.reason else []
        printed = command_line.ask(asked.call, *command(asked), *amount, *options)
        if "parts" in printed and printed["exit_status"] == 0:
            return _answer_of_plan(printed)
        result, said = command_line.result_of(printed), json.dumps(printed)
        if printed["exit_status"] == UNKNOWN_STATUS:
            is_pending = printed.get("outbound") or printed.get("code") == "payment_pending"
            result = {"outcome": "pending" if is_pending else "unknown"}
        elif result.get("code") == "payment_returned":
            result = {"outcome": "returned", "code": _reason_code_in(said)}
        transaction = printed.get("payment_transaction") or printed.get("transaction")
        findings = tuple(codes(printed.get("findings", [])))
        return Answer(result["outcome"], result.get("code"), transaction, findings, said)

    return refund


def _keyed(asked: Refund) -> list[str]:
    return [f"--idempotency-key={asked.shop}/{asked.key}", asked.payment]


ENTRANCES = (
    Entrance("refund_order", _by_task("refund_order", "order"), has_all_parts=True),
    Entrance("return_payment", _by_task("return_payment", "payment"), has_all_parts=False),
    Entrance("GET /v1/refund", _by_plan("refund", "order"), has_all_parts=True),
    Entrance("GET /v1/refund-plan", _by_plan("refund-plan", "payment"), has_all_parts=True, takes_reason=False),
    Entrance("POST /v1/returns/prepare", _by_prepare, has_all_parts=False),
    Entrance(
        "syndic request refund",
        _by_command(lambda asked: ["request", "refund", f"--name={asked.key}", asked.request]),
        has_all_parts=True,
        takes_reason=False,
        takes_captures=False,
    ),
    Entrance("syndic return", _by_command(lambda asked: ["return", *_keyed(asked)]), has_all_parts=False),
    Entrance(
        "syndic refund",
        _by_command(lambda asked: ["refund", f"--sequence={asked.sequence}", *_keyed(asked)]),
        has_all_parts=False,
        needs_amount=True,
    ),
)
