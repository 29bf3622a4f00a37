"""The tasks for a checkout: ask a customer for a payment, a hold or a mandate, and learn the outcome."""

import re
from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import timedelta
from functools import partial
from typing import Any

from syndic import _json, instructions, wire
from syndic._identifiers import AccountId
from syndic._key_dates import KeyDate
from syndic._session import Moment, Session
from syndic._tasks import values
from syndic._tasks.call import CALL_AGAIN, TIMEOUT, Call, TaskGroup
from syndic._tasks.refunds import Refund, refund
from syndic._tasks.values import Account, Amount, Signers
from syndic._tasks.window import keyed, keyed_without_order
from syndic._transport import require_subject
from syndic.amounts import from_minor_units
from syndic.errors import ApiError
from syndic.tasks import OrderState, RequestOutcome, RequestResult, TaskOutcome, TaskResult

VALIDITY = timedelta(minutes=30)
REFERENCE_BYTES_MAX = 36
OFFERS_SINCE = 5
VOUCHERS_SINCE = 6
PERIODS = {each.name.lower().replace("_", "-"): each for each in wire.Period}
#: How often a call follows a new plan after the order has changed under it.
PLANS_MAX = 4
ENDED = "an earlier call made this link, which has expired or was cancelled: name an `order` to get a new one"
CANCEL_FIRST = "the first link may still be paid, so cancel it first, or name an `order`"

#: Makes the request and its offer, with a subscription's offset from UTC.
Create = Callable[[int | None, Moment], list[wire.Instruction]]


@dataclass(frozen=True, kw_only=True)
class _Checkout:
    request: str
    status: str
    kind: str
    to: AccountId
    asset: str
    decimals: int
    until: int
    amount: int | None = None
    reference: str | None = None
    link: str | None = None
    payer: AccountId | None = None
    payment: str | None = None


@dataclass(frozen=True, kw_only=True)
class _Plan:
    needs_link: bool
    checkout: _Checkout | None = None
    cancels: str | None = None
    key: str | None = None
    utc_offset: int | None = None


@dataclass(frozen=True, kw_only=True)
class _Order:
    status: str
    held: int
    paid: int
    refunded: int
    refundable: int
    refund_pending: int = 0
    refund_returned: int = 0
    checkout: _Checkout | None = None
    payment: str | None = None


def _was_overtaken(result: TaskResult) -> bool:
    """Whether another call, a payment or the deadline came between a plan and its transaction."""
    is_key_used = result.outcome in (TaskOutcome.ALREADY_DONE, TaskOutcome.KEY_CONFLICT)
    return is_key_used or result.code in ("request_paid", "request_over")


def _request_id(request: str) -> wire.PaymentId:
    if not (found := re.fullmatch("([0-9a-f]{64}):([0-9]{1,2})", request)):
        raise ValueError(f"request must be TRANSACTION:INDEX, as request_payment gives it, not {request!r}")
    return wire.PaymentId(transaction=bytes.fromhex(found[1]), instruction=int(found[2]))


def _order_name(order: str) -> str:
    # A query omits `None`, and turns any other value into a text.
    if not isinstance(order, str):
        raise TypeError(f"order must be a str, not {type(order).__name__}")
    return order


def _plan_query(terms: wire.PaymentRequest, kind: wire.CheckoutKind, return_url: str | None) -> dict[str, object]:
    period = kind.period if isinstance(kind, wire.CheckoutKindMandate) else None
    return {
        "account": terms.to,
        "asset": terms.asset,
        "amount": terms.amount,
        "reference": terms.reference,
        "note": terms.note or None,
        "return_url": return_url or None,
        "hold_for": kind.lasts if isinstance(kind, wire.CheckoutKindHold) else None,
        "period": next((name for name, each in PERIODS.items() if each is period), None),
        "accept_vouchers": isinstance(kind, wire.CheckoutKindWithVouchers) or None,
    }


async def read_checkout(session: Session, name: str) -> _Checkout:
    """By the id of the request, or of its transaction."""

    def convert(document: Any) -> _Checkout:
        found = _json.parse(_Checkout, document)
        require_subject("request", found.request if ":" in name else found.request.partition(":")[0], name)
        return found

    return await session._transport.read(f"/v1/checkouts/{name}", {}, convert)


class CheckoutTasks(TaskGroup):
    @keyed_without_order
    async def request_payment(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str | None = None,
        key_date: KeyDate | None = None,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        order: str | None = None,
        accept_vouchers: bool = False,
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Asks for one payment, and gives the link for the customer. The payee signs.

        An `order` has at most one payable link: the call keeps, replaces or renews it, and needs no
        idempotency key. A paid order is refused with `order_paid`.

        From protocol 6, `accept_vouchers` lets the customer's vouchers and gift cards pay any part of the amount.
        """
        call = self._call(signers, idempotency_key, key_date, order, timeout)
        if not isinstance(accept_vouchers, bool):
            raise TypeError(f"accept_vouchers must be a bool, not {type(accept_vouchers).__name__}")
        kind = wire.CheckoutKindWithVouchers() if accept_vouchers else wire.CheckoutKindPayment()
        terms = await self._terms(payee, reference, asset, amount, note)
        return await self._ask(call, terms, kind, return_url, valid_for, order)

    @keyed_without_order
    async def request_hold(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str | None = None,
        key_date: KeyDate | None = None,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        order: str | None = None,
        hold_for: timedelta = timedelta(days=7),
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Like `request_payment`, for a hold that lasts for `hold_for` after the request's deadline."""
        call = self._call(signers, idempotency_key, key_date, order, timeout)
        kind = wire.CheckoutKindHold(lasts=values.milliseconds("hold_for", hold_for))
        terms = await self._terms(payee, reference, asset, amount, note)
        return await self._ask(call, terms, kind, return_url, valid_for, order)

    @keyed_without_order
    async def request_mandate(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str | None = None,
        key_date: KeyDate | None = None,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        order: str | None = None,
        period: str = "month",
        time_zone: str | None = None,
        arrears: int | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Like `request_payment`, for a mandate of at most `amount` in each `period`.

        From protocol 6, the periods begin with the days of `time_zone`, such as `Europe/Berlin`. An amount that was not
        collected in its period can then be collected for `arrears` later ones.
        """
        call = self._call(signers, idempotency_key, key_date, order, timeout)
        if period not in PERIODS:
            raise ValueError(f"period must be one of {', '.join(PERIODS)}, not {period!r}")
        terms = await self._terms(payee, reference, asset, amount, note)
        kind = wire.CheckoutKindMandate(period=PERIODS[period])
        return await self._ask(call, terms, kind, return_url, valid_for, order, time_zone, arrears)

    @keyed
    async def cancel_request(
        self,
        *,
        payee: Account,
        request: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Cancels an open request. Its payee signs."""
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        return await call.perform(AccountId.parse(payee), wire.InstructionRequestCancel(request=_request_id(request)))

    async def request_outcome(self, *, request: str) -> RequestOutcome:
        """What became of a request. Fulfil an order only if the status is `done`."""
        _request_id(request)
        found = await read_checkout(self, request)
        return RequestOutcome(
            request=found.request,
            status=found.status,
            kind=found.kind,
            payee=found.to,
            asset=found.asset,
            amount=None if found.amount is None else from_minor_units(found.amount, found.decimals),
            reference=found.reference,
            until=values.deadline_of(found.until),
            payer=found.payer,
            payment=found.payment,
        )

    async def get_order(self, *, payee: Account, order: str) -> OrderState:
        """The state of an order, with what was paid and refunded. One that never had a link is `unpaid`."""
        query = {"account": AccountId.parse(payee), "order": _order_name(order)}
        found = await self._transport.read("/v1/shop-order", query, partial(_json.parse, _Order))
        checkout = found.checkout
        decimal = partial(from_minor_units, decimals=checkout.decimals if checkout else 0)
        return OrderState(
            status=found.status,
            request=checkout.request if checkout else None,
            link=self._link_of(checkout) if checkout and checkout.status == "open" else None,
            amount=decimal(checkout.amount) if checkout and checkout.amount is not None else None,
            payer=checkout.payer if checkout else None,
            payment=found.payment,
            held=decimal(found.held),
            paid=decimal(found.paid),
            refunded=decimal(found.refunded),
            refundable=decimal(found.refundable),
            refund_pending=decimal(found.refund_pending),
            refund_returned=decimal(found.refund_returned),
        )

    @keyed
    async def refund_order(
        self,
        *,
        payee: Account,
        order: str,
        signers: Signers,
        idempotency_key: str,
        key_date: KeyDate | None = None,
        amount: Amount | None = None,
        reason_code: str | None = None,
        reason: str | None = None,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Refunds `amount` of a paid order, or all that is left. The payee signs.

        Its gift cards come first, then its money, and last its vouchers, which go back only whole. A refund to another
        bank can be `pending` or `returned`.
        """
        call = Call(self, signers, idempotency_key, timeout, key_date=key_date)
        request = Refund(
            payee=AccountId.parse(payee),
            order=_order_name(order),
            amount=amount,
            reason_code=reason_code or "",
            reason=reason or "",
        )
        return await refund(call, request)

    def _call(
        self, signers: Signers, key: str | None, key_date: KeyDate | None, order: str | None, timeout: timedelta
    ) -> Call:
        if key is None and order is None:
            raise TypeError("idempotency_key is required without an order")
        return Call(self, signers, "" if key is None else key, timeout, key_date=key_date, uses_key=order is None)

    async def _terms(
        self, payee: Account, reference: str, asset: str, amount: Amount, note: str | None
    ) -> wire.PaymentRequest:
        return wire.PaymentRequest(
            to=AccountId.parse(payee),
            reference=values.identifier("reference", reference, REFERENCE_BYTES_MAX),
            asset=asset,
            amount=await self._units("amount", amount, asset),
            times=1,
            until=0,
            note=note or "",
        )

    async def _ask(
        self,
        call: Call,
        terms: wire.PaymentRequest,
        kind: wire.CheckoutKind,
        return_url: str | None,
        valid_for: timedelta,
        order: str | None,
        time_zone: str | None = None,
        arrears: int | None = None,
    ) -> RequestResult:
        duration = values.milliseconds("valid_for", valid_for)
        if isinstance(kind, wire.CheckoutKindWithVouchers) and (await self._moment()).protocol < VOUCHERS_SINCE:
            raise ValueError("accept_vouchers needs protocol 6")

        def create(utc_offset: int | None, moment: Moment) -> list[wire.Instruction]:
            creation = wire.InstructionRequestCreate(replace(terms, until=moment.now + duration))
            if not return_url and isinstance(kind, wire.CheckoutKindPayment):
                return [creation]
            if moment.protocol < OFFERS_SINCE:
                raise ValueError("a return address, a hold or a mandate needs protocol 5")
            offered = kind
            if isinstance(kind, wire.CheckoutKindMandate) and utc_offset is not None:
                offered = wire.CheckoutKindSubscription(period=kind.period, utc_offset=utc_offset, arrears=arrears or 0)
            offer = wire.CheckoutInstructionOffer(payee=terms.to, kind=offered, return_url=return_url or "")
            return [creation, wire.InstructionCheckout(offer)]

        query = _plan_query(terms, kind, return_url) | {"time_zone": time_zone, "arrears": arrears}
        if order is not None:
            return await self._link_order(call, terms.to, query | {"order": _order_name(order)}, create)
        is_subscription = time_zone is not None or arrears is not None
        utc_offset = (await self._plan(query)).utc_offset if is_subscription else None
        result = await call.perform_varying(terms.to, partial(create, utc_offset))
        if result.outcome is TaskOutcome.KEY_CONFLICT:
            result = replace(result, message=f"{result.message}; {CANCEL_FIRST}")
        return await self._with_link(result)

    async def _plan(self, query: dict[str, object]) -> _Plan:
        return await self._transport.read("/v1/checkout-plan", query, partial(_json.parse, _Plan))

    async def _link_order(
        self, call: Call, payee: AccountId, query: dict[str, object], create: Create
    ) -> RequestResult:
        """The node says what to send, and the ledger refuses that if the order has changed since."""

        def build(plan: _Plan, moment: Moment) -> list[wire.Instruction]:
            cancel = [wire.InstructionRequestCancel(request=_request_id(plan.cancels))] if plan.cancels else []
            return [*cancel, *create(plan.utc_offset, moment), instructions.idempotency_key(payee, plan.key or "")]

        for _ in range(PLANS_MAX):
            plan = await self._plan(query)
            if plan.checkout and not plan.needs_link:
                return self._kept_link(plan.checkout)
            if not _was_overtaken(result := await call.execute(partial(build, plan))):
                return await self._with_link(result)
        return RequestResult(outcome=TaskOutcome.UNKNOWN, message=f"other calls keep changing the order: {CALL_AGAIN}")

    def _kept_link(self, checkout: _Checkout) -> RequestResult:
        kept = partial(RequestResult, request=checkout.request, status=checkout.status)
        if checkout.status == "done":
            message = "the order is paid or authorised, so it gets no new link"
            return kept(outcome=TaskOutcome.REFUSED, code="order_paid", message=message)
        return kept(
            outcome=TaskOutcome.ALREADY_DONE,
            message="the order has an open link with these terms",
            transaction=checkout.request.partition(":")[0],
            link=self._link_of(checkout),
        )

    def _link_of(self, checkout: _Checkout) -> str:
        return checkout.link or f"{self._transport.current.url}/checkout#pay={checkout.request}"

    async def _with_link(self, sent: TaskResult) -> RequestResult:
        result = RequestResult(**vars(sent))
        if not result.is_done:
            return result
        try:
            found = await read_checkout(self, str(result.transaction))
        except Exception as error:
            # An exception would tell the caller that nothing was sent.
            is_missing = isinstance(error, ApiError) and error.code == "not-found"
            hint = "; a node of release 0.3.0 or older has no checkout" if is_missing else ""
            message = f"the request cannot be read ({error}{hint}): {CALL_AGAIN}"
            return replace(result, outcome=TaskOutcome.UNKNOWN, message=message)
        message = ENDED if found.status in ("expired", "cancelled") else result.message
        return replace(result, message=message, request=found.request, link=self._link_of(found), status=found.status)
