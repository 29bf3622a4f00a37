"""Refunds an order or a payment. The node plans the refund, and the SDK checks that plan before it signs."""

import re
import secrets
from collections.abc import Sequence
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from syndic import _json, codec, wire
from syndic._identifiers import AccountId
from syndic._session import Moment, Pages
from syndic._tasks import other_banks, values
from syndic._tasks.call import CALL_AGAIN, Call, already_done, key_conflict, refused
from syndic._tasks.sealing import WORDS_BYTES_MAX, sealed_words
from syndic._transport import require_subject
from syndic.errors import ApiError
from syndic.reviews import Finding
from syndic.tasks import TaskOutcome, TaskResult

#: How many plans a call follows while other calls overtake it.
ORDER_PLANS_MAX, PAYMENT_PLANS_MAX = 4, 100
#: The refusals which mean that another refund came between a plan and its transaction.
REFUNDED_SINCE = ("return_repeated", "return_exceeds_payment", "already_returned", "card_changed", "not_redeemed")
#: A return to another ledger follows the two claims.
RETURN_INDEX = 2
REASON_CODE_BYTES_MAX = 4
LACKS_HISTORY_STATUS = 409
INSTRUCTIONS = codec.List(64, wire.INSTRUCTION)
_PAYMENT = re.compile(r"[0-9a-f]{64}(:[0-9]+(\.[0-9]+)?)?")


@dataclass(frozen=True, kw_only=True)
class Refund:
    """What the caller asks for. It names either an order or a payment."""

    payee: AccountId
    order: str | None = None
    payment: str | None = None
    amount: values.Amount | None
    reason_code: str
    reason: str

    def __post_init__(self) -> None:
        if self.order is None and not _PAYMENT.fullmatch(self.payment or ""):
            raise ValueError(f"payment: {self.payment!r} is not a transaction id, or a statement entry's `payment`")
        codec.Text(REASON_CODE_BYTES_MAX).encode(self.reason_code)
        codec.Text(WORDS_BYTES_MAX).encode(self.reason)


@dataclass(frozen=True, kw_only=True)
class _Plan:
    status: str
    decimals: int
    payment: str | None = None
    transaction: str | None = None
    encoded: str = ""
    code: str = ""
    message: str = ""
    remote_payee: AccountId | None = None
    resends: str | None = None
    is_reason_public: bool = False
    readers: tuple[str, ...] = ()
    findings: tuple[Finding, ...] = ()


def _refunded_by(instruction: wire.Instruction, request: Refund, plan: _Plan) -> int:
    """The amount that an instruction states. Raises `ValueError` if it has no place in this refund."""
    match instruction:
        case wire.InstructionIdempotency() | wire.InstructionVoucherReverse():
            return 0
        case wire.InstructionCard(value=wire.CardInstructionRefund(amount=amount)):
            return amount
        case wire.InstructionPaymentReturn(value=wire.PaymentReturnInstruction(original=original, action=action)):
            returned = f"{original.id.transaction.hex()}:{original.id.instruction}"
            is_meant = original.payee == request.payee and returned in (plan.payment, plan.resends)
            if is_meant and isinstance(action, wire.PaymentReturnActionReturn | wire.PaymentReturnActionReturnPart):
                return action.amount
    raise ValueError("the plan is no refund")


def _read_plan(request: Refund, asked: int | None, document: Any) -> tuple[_Plan, Sequence[wire.Instruction]]:
    plan = _json.parse(_Plan, document)
    if request.payment:
        named, planned = request.payment.partition(".")[0], plan.payment or ""
        require_subject("payment", planned if ":" in named else planned.partition(":")[0], named)
    if plan.status != "ready":
        return plan, ()
    instructions = INSTRUCTIONS.decode(bytes.fromhex(plan.encoded))
    total = sum(_refunded_by(each, request, plan) for each in instructions)
    if asked is not None and total > asked:
        raise ValueError("the plan refunds more than was asked for")
    return plan, instructions


async def _ask(
    call: Call, request: Refund, asked: int | None, details: dict[str, object]
) -> tuple[_Plan, Sequence[wire.Instruction]]:
    transport = call.session._transport
    query = {"account": request.payee, "amount": asked, **details}
    query |= {"payment": request.payment, "only_payment": True} if request.payment else {"order": request.order}
    try:
        return await call.once_indexed(
            partial(transport.read, "/v1/refund", query, partial(_read_plan, request, asked))
        )
    except ApiError as error:
        if request.payment and error.status == LACKS_HISTORY_STATUS:
            # Unlike the problem, a search names the last missing block.
            search = {"account": request.payee, "transaction": request.payment.partition(":")[0]}
            await anext(Pages(transport, "/v1/payments", search, list, allow_gaps=False), None)
        elif request.payment and error.problem.field == "payment":
            raise ValueError(error.problem.detail) from None
        raise


async def _send(call: Call, request: Refund, plan: _Plan, planned: Sequence[wire.Instruction]) -> TaskResult:
    notes = []
    if plan.readers:
        chain = bytes.fromhex(await call.session.chain())
        notes.append(sealed_words(chain, request.payee, request.reason, plan.readers, secrets.token_bytes(32)))

    def build(_: Moment) -> list[wire.Instruction]:
        built: list[wire.Instruction] = []
        for each in planned:
            built += [each, *notes] if isinstance(each, wire.InstructionPaymentReturn) else [each]
        return built

    return await call.execute(build, review_first=request.payment is not None)


def _without_sending(plan: _Plan) -> TaskResult:
    if plan.status == "done":
        return already_done(plan.transaction)
    if plan.status == "key-conflict":
        return key_conflict(plan.transaction, "idempotency_key_conflict", ())
    return refused(plan.code, plan.message)


def _was_overtaken(result: TaskResult) -> bool:
    return result.outcome in (TaskOutcome.ALREADY_DONE, TaskOutcome.KEY_CONFLICT) or result.code in REFUNDED_SINCE


async def refund(call: Call, request: Refund) -> TaskResult:
    # The node sees the words only once it has said that they may be public.
    signers = ",".join(sorted({str(each.public_key) for each in call.signers}))
    words: dict[str, object] = {"has_reason": True, "signers": signers} if request.reason else {}
    plan, _ = await _ask(call, request, None, words)
    if plan.code == "order_not_paid":
        return _without_sending(plan)
    asked = None if request.amount is None else values.units("amount", request.amount, plan.decimals)
    if request.reason and plan.is_reason_public:
        words = {"reason": request.reason}
    details = words | {"idempotency_key": call.key, "key_date": call.key_date}
    details["reason_code"] = request.reason_code or None
    for _attempt in range(PAYMENT_PLANS_MAX if request.payment else ORDER_PLANS_MAX):
        plan, planned = await _ask(call, request, asked, details)
        if plan.status != "ready":
            result = _without_sending(plan)
        elif _was_overtaken(result := await _send(call, request, plan, planned)):
            continue
        if plan.remote_payee:
            result = await other_banks.delivered(call, result, RETURN_INDEX, plan.remote_payee)
        left_out = (each for each in plan.findings if each.code == "words_left_out")
        return replace(result, findings=(*result.findings, *left_out))
    if request.payment and result.outcome is TaskOutcome.REFUSED:
        return result
    return TaskResult(outcome=TaskOutcome.UNKNOWN, message=f"other calls keep refunding it: {CALL_AGAIN}")
