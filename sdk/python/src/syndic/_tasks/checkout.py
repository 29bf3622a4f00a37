"""The tasks for a checkout: ask a customer for a payment, a hold or a mandate, and learn the outcome."""

import re
from dataclasses import dataclass, replace
from datetime import timedelta
from typing import Any

from syndic import _json, wire
from syndic._identifiers import AccountId
from syndic._session import Moment, Session
from syndic._tasks import values
from syndic._tasks.call import CALL_AGAIN, TIMEOUT, Call, TaskGroup, timed
from syndic._tasks.values import Account, Amount, Signers
from syndic._transport import require_subject
from syndic.amounts import from_minor_units
from syndic.errors import ApiError
from syndic.tasks import RequestOutcome, RequestResult, TaskOutcome, TaskResult

VALIDITY = timedelta(minutes=30)
REFERENCE_BYTES_MAX = 36
OFFERS_SINCE = 5
PERIODS = {each.name.lower().replace("_", "-"): each for each in wire.Period}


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


def _request_id(request: str) -> wire.PaymentId:
    if not (found := re.fullmatch("([0-9a-f]{64}):([0-9]{1,2})", request)):
        raise ValueError(f"request must be TRANSACTION:INDEX, as request_payment gives it, not {request!r}")
    return wire.PaymentId(transaction=bytes.fromhex(found[1]), instruction=int(found[2]))


async def read_checkout(session: Session, name: str) -> _Checkout:
    """By the id of the request, or of its transaction."""

    def convert(document: Any) -> _Checkout:
        found = _json.parse(_Checkout, document)
        require_subject("request", found.request if ":" in name else found.request.partition(":")[0], name)
        return found

    return await session._transport.read(f"/v1/checkouts/{name}", {}, convert)


class CheckoutTasks(TaskGroup):
    @timed
    async def request_payment(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Asks for one payment of the order `reference`, and gives the link for the customer. The payee signs."""
        call = Call(self, signers, idempotency_key, timeout)
        terms = await self._terms(payee, reference, asset, amount, note)
        return await self._ask(call, terms, wire.CheckoutKindPayment(), return_url, valid_for)

    @timed
    async def request_hold(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        hold_for: timedelta = timedelta(days=7),
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Like `request_payment`, for a hold that lasts for `hold_for` after the request's deadline."""
        call = Call(self, signers, idempotency_key, timeout)
        kind = wire.CheckoutKindHold(lasts=values.milliseconds("hold_for", hold_for))
        terms = await self._terms(payee, reference, asset, amount, note)
        return await self._ask(call, terms, kind, return_url, valid_for)

    @timed
    async def request_mandate(
        self,
        *,
        payee: Account,
        reference: str,
        asset: str,
        amount: Amount,
        signers: Signers,
        idempotency_key: str,
        note: str | None = None,
        return_url: str | None = None,
        valid_for: timedelta = VALIDITY,
        period: str = "month",
        timeout: timedelta = TIMEOUT,
    ) -> RequestResult:
        """Like `request_payment`, for a mandate of at most `amount` in each `period`."""
        call = Call(self, signers, idempotency_key, timeout)
        if period not in PERIODS:
            raise ValueError(f"period must be one of {', '.join(PERIODS)}, not {period!r}")
        terms = await self._terms(payee, reference, asset, amount, note)
        return await self._ask(call, terms, wire.CheckoutKindMandate(period=PERIODS[period]), return_url, valid_for)

    @timed
    async def cancel_request(
        self,
        *,
        payee: Account,
        request: str,
        signers: Signers,
        idempotency_key: str,
        timeout: timedelta = TIMEOUT,
    ) -> TaskResult:
        """Cancels an open request. Its payee signs."""
        call = Call(self, signers, idempotency_key, timeout)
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
    ) -> RequestResult:
        duration = values.milliseconds("valid_for", valid_for)

        def build(moment: Moment) -> list[wire.Instruction]:
            creation = wire.InstructionRequestCreate(replace(terms, until=moment.now + duration))
            if not return_url and isinstance(kind, wire.CheckoutKindPayment):
                return [creation]
            if moment.protocol < OFFERS_SINCE:
                raise ValueError("a return address, a hold or a mandate needs protocol 5")
            offer = wire.CheckoutInstructionOffer(payee=terms.to, kind=kind, return_url=return_url or "")
            return [creation, wire.InstructionCheckout(offer)]

        result = RequestResult(**vars(await call.perform_varying(terms.to, build)))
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
        link = found.link or f"{self._transport.current.url}/checkout#pay={found.request}"
        return replace(result, request=found.request, link=link)
