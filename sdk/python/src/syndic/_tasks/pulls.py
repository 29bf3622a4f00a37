"""Collects a direct debit from a customer on another bank's private ledger.

An attempt is a payment request and a pull that names it. Both claim idempotency keys that follow from the collection,
so a repeat finds them, and makes a new attempt only after the last one has ended unpaid.
"""

from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any, Literal

from syndic import _json, codec, instructions, wire
from syndic._crypto import digest
from syndic._session import Moment
from syndic._tasks import other_banks
from syndic._tasks.call import CALL_AGAIN, Call, already_done, result_of
from syndic._tasks.checkout import read_checkout
from syndic._tasks.sealing import PULL_LASTS_MS, Sealer
from syndic._transport import require_subject
from syndic.errors import ApiError
from syndic.outcomes import Applied, Refused
from syndic.reviews import DepositAddress, PayeeLocation
from syndic.tasks import TaskOutcome, TaskResult

ATTEMPTS_MAX = 100
POLL_INTERVAL = 0.25
#: ISO 20022 reason codes.
TIMED_OUT, DUPLICATE, TOO_LATE = "AB05", "AM05", "TM01"
_MEANINGS = {
    "AM04": "insufficient funds",
    "AM14": "the amount exceeds the agreed limit",
    "MD01": "there is no valid mandate",
    TIMED_OUT: "the payer's bank did not answer in time",
}
_COLLECTED_BEFORE = (
    "the payer's bank has already made a collection with this run and order id; if this repeats it with other keys, do "
    "not collect again: the payer was debited. Use a new idempotency key only for another payer or another debt, or if "
    "the payer got that collection back"
)
#: The name of a sealed pull depends on the signer.
_OTHER_COLLECTION = (
    "the idempotency key was used for another collection, or for this one with other signers: "
    "repeat the first call with its signers; use a new key only if that collection was declined"
)
_NAMED = codec.Tuple(codec.Option(codec.Fixed(32)), wire.MANDATE_ID, wire.ORDER, codec.ASSET, codec.U64)


@dataclass(frozen=True, kw_only=True)
class _Request:
    request: str
    status: Literal["open", "paid", "over"]


@dataclass(frozen=True, kw_only=True)
class _PullStatus:
    reason_code: str | None = None


class _NotAppliedError(Exception):
    """Ends the collection with the result of one of its transactions."""

    def __init__(self, result: TaskResult) -> None:
        super().__init__(result.message)
        self.result = result


def _text(payment: wire.PaymentId) -> str:
    return f"{payment.transaction.hex()}:{payment.instruction}"


def _declined(request: wire.PaymentId, code: str) -> TaskResult:
    if code == DUPLICATE:
        outcome, detail = TaskOutcome.KEY_CONFLICT, _COLLECTED_BEFORE
    else:
        meaning = _MEANINGS.get(code, "ask the payer for the reason")
        outcome, detail = TaskOutcome.REFUSED, f"{meaning}; once the cause is removed, {CALL_AGAIN}"
    message = f"the collection was declined with {code}: {detail}"
    return TaskResult(outcome=outcome, transaction=request.transaction.hex(), code=code, message=message)


def _pending(request: wire.PaymentId, reason: object) -> TaskResult:
    message = f"the collection is pending ({reason}): {CALL_AGAIN}"
    return TaskResult(outcome=TaskOutcome.PENDING, transaction=request.transaction.hex(), message=message)


async def collect(call: Call, payer: PayeeLocation, mandate: wire.MandateId, debit: wire.MandateCollect) -> TaskResult:
    """Collects from a payer on another ledger, unless that was done before, and waits for the outcome."""
    if debit.payee != mandate.creditor:
        raise ValueError("payee: the payer is on another ledger, so only the creditor can be paid")
    if not payer.takes_pulls:
        raise ValueError("payer: it is on no private ledger, so it has no mandate: send it a payment request")
    wire.MANDATE_COLLECT.encode(debit)
    pull = _Pull(call, mandate, debit, (await call.sealer(), payer.deposit) if payer.deposit else None)
    # The keys of the attempts follow from the arguments, so only this claim ties the caller's key to them.
    tied = await call.perform(mandate.creditor, instructions.idempotency_key(mandate.creditor, pull.name))
    if payer.deposit and tied.outcome is TaskOutcome.KEY_CONFLICT:
        return replace(tied, message=_OTHER_COLLECTION)
    if not tied.is_done:
        return tied
    try:
        return await pull.run()
    except _NotAppliedError as error:
        return error.result
    except Exception as error:
        # An attempt may be under way.
        return TaskResult(outcome=TaskOutcome.UNKNOWN, message=f"the outcome is not known ({error}): {CALL_AGAIN}")


class _Pull:
    def __init__(
        self,
        call: Call,
        mandate: wire.MandateId,
        debit: wire.MandateCollect,
        sealing: tuple[Sealer, DepositAddress] | None,
    ) -> None:
        self._call = call
        self._transport = call.session._transport
        self._mandate = mandate
        self._debit = debit
        self._sealing = sealing
        named = (sealing[0].secret if sealing else None, mandate, debit.order, debit.asset, debit.amount)
        #: How the keys of its attempts begin. On the shared ledger they are public, and must not reveal the payer.
        self.name = f"collect {digest('name', _NAMED.encode(named)).hex()[:32]}"

    async def run(self) -> TaskResult:
        while True:
            request, is_paid = await self._open_request()
            if is_paid:
                return await self._collected(request, TaskOutcome.ALREADY_DONE)
            instruction = await self._instruction(request)
            pull, is_new = await self._once(f"pull {_text(request)[:32]}", instruction)
            try:
                result = await self._await_payment(request, pull)
            except Exception as error:
                return _pending(request, error)
            # If an earlier call's attempt never reached the payer's bank, this call makes its own.
            if is_new or result.code != TIMED_OUT:
                return result

    async def _open_request(self) -> tuple[wire.PaymentId, bool]:
        """The request that is open or paid, and whether it is paid."""
        debit = self._debit
        # The mandate's reference can identify the payer, so it is never public.
        is_secret = self._sealing is not None and debit.order.id == self._mandate.reference
        terms = wire.PaymentRequest(
            to=debit.payee,
            asset=debit.asset,
            amount=debit.amount,
            times=1,
            until=(await self._call.session._moment()).now + PULL_LASTS_MS,
            reference=debit.end_to_end_id or ("" if is_secret else debit.order.id),
            note="",
        )
        for attempt in range(1, ATTEMPTS_MAX + 1):
            request, _ = await self._once(f"{self.name} {attempt}", wire.InstructionRequestCreate(terms))
            try:
                status = await self._status(request)
            except ApiError as error:
                # The ledger forgets a request some time after its end.
                if error.status != 404:
                    raise
                continue
            if status != "over":
                return request, status == "paid"
        raise ValueError(f"this collection has been tried {ATTEMPTS_MAX} times: ask the payer to pay")

    async def _instruction(self, request: wire.PaymentId) -> wire.Instruction:
        mandate, debit = self._mandate, self._debit
        pull = wire.NoticeInstructionPullMandate(
            from_=mandate.creditor,
            to=mandate.payer,
            asset=debit.asset,
            amount=debit.amount,
            request=request,
            mandate=mandate.reference,
            run=debit.order.run,
            order=debit.order.id,
            end_to_end_id=debit.end_to_end_id,
            remittance=debit.remittance,
        )
        if self._sealing:
            sealer, address = self._sealing
            return sealer.pull(pull, address)
        await other_banks.confirm_payee(self._call.session, mandate.creditor, mandate.payer, None, self._call.timeout)
        return wire.InstructionNotice(pull)

    async def _once(self, key: str, instruction: wire.Instruction) -> tuple[wire.PaymentId, bool]:
        """Runs an instruction unless its key is claimed. Gives the id under which it ran, and whether that was now."""

        def build(_: Moment) -> list[wire.Instruction]:
            return [instructions.idempotency_key(self._mandate.creditor, key), instruction]

        outcome = await self._call.submit(build)
        if isinstance(outcome, Applied):
            transaction = outcome.transaction
        elif isinstance(outcome, Refused) and outcome.earlier_transaction:
            transaction = outcome.earlier_transaction
        elif isinstance(outcome, Refused):
            raise _NotAppliedError(result_of(outcome))
        else:
            # Even if this transaction has expired, an earlier attempt may be under way.
            raise _NotAppliedError(replace(result_of(outcome), outcome=TaskOutcome.UNKNOWN, transaction=None))
        return wire.PaymentId(transaction=bytes.fromhex(transaction), instruction=1), transaction == outcome.transaction

    async def _status(self, request: wire.PaymentId) -> str:
        def convert(document: Any) -> str:
            found = _json.parse(_Request, document)
            require_subject("request", found.request, _text(request))
            return found.status

        return await self._transport.read(f"/v1/requests/{_text(request)}", {}, convert)

    async def _collected(self, request: wire.PaymentId, outcome: TaskOutcome) -> TaskResult:
        """The result of a paid request. Its transaction is the one that paid, which `return_payment` takes."""
        payment = None
        # The request is paid whether or not this can be read.
        with suppress(Exception):
            payment = (await read_checkout(self._call.session, _text(request))).payment
        if not payment:
            message = f"collected as request {_text(request)}; the node does not name its payment"
            return TaskResult(outcome=outcome, message=message)
        transaction = payment.partition(":")[0]
        if outcome is TaskOutcome.ALREADY_DONE:
            return already_done(transaction)
        return TaskResult(outcome=outcome, transaction=transaction, message=f"collected as payment {payment}")

    async def _await_payment(self, request: wire.PaymentId, pull: wire.PaymentId) -> TaskResult:
        def reason_of(document: Any) -> str | None:
            return _json.parse(_PullStatus, document).reason_code

        query = {"account": self._mandate.creditor}
        while True:
            if reason := await self._transport.read(f"/v1/pulls/{_text(pull)}", query, reason_of):
                # Whether or not this is applied, the request then tells the outcome.
                with suppress(_NotAppliedError):
                    await self._once(f"cancel {_text(request)[:32]}", wire.InstructionRequestCancel(request=request))
            status = await self._status(request)
            if status == "paid":
                return await self._collected(request, TaskOutcome.DONE)
            if status == "over":
                return _declined(request, reason or TOO_LATE)
            if self._call.timeout <= 0:
                return _pending(request, "the payer's bank has not answered yet")
            await self._transport.io.sleep(POLL_INTERVAL)
