"""One call of a task: claims its idempotency key, submits, and interprets the outcome."""

import time
from collections.abc import Awaitable, Callable, Coroutine, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import timedelta
from functools import partial, wraps
from typing import Any

from syndic import _deadline, _key_dates, instructions, wire
from syndic._banking import Banking
from syndic._identifiers import AccountId
from syndic._session import Moment
from syndic._submission import Pending, Submission
from syndic._tasks import values
from syndic._tasks.sealing import Sealer, payer_secret
from syndic.errors import ApiError
from syndic.outcomes import Applied, Expired, Outcome, Refused, Unknown
from syndic.reviews import Finding, PlannedPayment
from syndic.tasks import TaskOutcome, TaskResult
from syndic.transactions import DEFAULT_VALIDITY_MS

Build = Callable[[Moment], Sequence[wire.Instruction]]

TIMEOUT = timedelta(seconds=30)
#: How long to wait before asking again for an answer that needs the search index, in seconds.
INDEX_PAUSE = 0.1
CALL_AGAIN = "call again with the same idempotency key and arguments"
NOT_CHANGED = "; nothing was changed"


def timed[**P, T](task: Callable[P, Coroutine[Any, Any, T]]) -> Callable[P, Coroutine[Any, Any, T]]:
    """Makes all steps of a task share its argument `timeout`."""

    @wraps(task)
    async def run(*arguments: P.args, **options: P.kwargs) -> T:
        timeout: Any = options.get("timeout", TIMEOUT)
        with _deadline.within(values.milliseconds("timeout", timeout) / 1000, each_step=False):
            return await task(*arguments, **options)

    return run


class TaskGroup(Banking):
    async def _units(self, name: str, amount: values.Amount, asset: str) -> int:
        return values.units(name, amount, await self._decimals_of(asset))


class Call:
    def __init__(
        self,
        session: Banking,
        signers: values.Signers,
        key: str,
        timeout: timedelta,
        *,
        key_date: _key_dates.KeyDate | None = None,
        to_bank: bool = False,
        uses_key: bool = True,
    ) -> None:
        if not isinstance(to_bank, bool):
            raise TypeError(f"to_bank must be a bool, not {type(to_bank).__name__}")
        self._overrides = ["to_bank"] if to_bank else []
        self.session = session
        self.signers = values.signer_list(signers)
        self.key = values.identifier("idempotency_key", key, values.KEY_BYTES_MAX) if uses_key else ""
        self.key_date = None if key_date is None else _key_dates.parse(key_date)
        self._timeout = values.milliseconds("timeout", timeout) / 1000

    @property
    def timeout(self) -> float:
        """The seconds that the next step may take."""
        return min(self._timeout, _deadline.left())

    async def sealer(self) -> Sealer:
        chain = bytes.fromhex(await self.session.chain())
        with _deadline.stopped():
            return Sealer(chain, await self.session._transport.io.offload(partial(payer_secret, self.signers)))

    async def once_indexed[T](self, read: Callable[[], Awaitable[T]]) -> T:
        """Repeats a read while the node builds its search index."""
        deadline = time.monotonic() + self.timeout
        while True:
            try:
                return await read()
            except ApiError as error:
                is_indexing = (error.code, error.problem.instance) == ("not-ready", "search-index")
                if not is_indexing or time.monotonic() + INDEX_PAUSE >= deadline:
                    raise
                await self.session._transport.io.sleep(INDEX_PAUSE)

    async def findings(
        self, fixed: Sequence[wire.Instruction] = (), payments: Sequence[PlannedPayment] = ()
    ) -> tuple[Finding, ...]:
        """The findings of a review; none from an older node."""
        review = await self.once_indexed(
            partial(self.session.review, fixed, payments=payments, signers=self.signers, overrides=self._overrides)
        )
        return review.findings if review else ()

    async def submit(self, build: Build) -> Outcome:
        """Raises only if nothing was sent that can be applied."""
        moment = await self.session._moment()
        return await self._submit(moment, build(moment))

    async def _submit(self, moment: Moment, built: Sequence[wire.Instruction]) -> Outcome:
        session = self.session
        with _deadline.stopped():
            signed = await session.sign(built, self.signers, valid_until=moment.now + DEFAULT_VALIDITY_MS)
        pending = Pending(signed)
        try:
            await Submission(session._transport, [pending], self.timeout).run(as_batch=False)
        except Exception as error:
            # For example, the application's token function failed before a repeat.
            if not pending.may_be_queued:
                raise
            return Unknown(transaction=pending.id, reason=str(error))
        session._note(pending.outcome)
        return pending.outcome

    async def execute(self, build: Build, *, review_first: bool = False, has_fingerprint: bool = False) -> TaskResult:
        """Sends one transaction, and gives its result with its findings.

        With `review_first`, for a transaction that could pay the wrong party, a finding can stop it before it is
        signed. Any other is reviewed only to explain a refusal.
        """
        moment = await self.session._moment()
        built = build(moment)
        findings = await self.findings(built) if review_first else ()
        if stopped := stopped_by(findings):
            return stopped
        outcome = await self._submit(moment, built)
        refusal = outcome.refusal if isinstance(outcome, Refused) else None
        if has_fingerprint and refusal and (refusal.code, refusal.instruction) == ("idempotency_key_conflict", 1):
            result = already_done(refusal.payment_transaction)
        else:
            result = result_of(outcome)
        if result.outcome is TaskOutcome.REFUSED and not review_first:
            with suppress(Exception):
                findings = await self.findings(built)
        return replace(result, findings=findings)

    def _claim(self, by: AccountId | str, key: str) -> wire.Instruction:
        return instructions.idempotency_key(by, key, key_date=self.key_date)

    async def perform(self, by: AccountId | str, *fixed: wire.Instruction, review_first: bool = False) -> TaskResult:
        """For instructions that are the same in every call, so that the ledger recognises a repeat."""
        claim = self._claim(by, self.key)
        return await self.execute(lambda _: [claim, *fixed], review_first=review_first)

    async def perform_varying(self, by: AccountId | str, build: Build) -> TaskResult:
        """For instructions that differ between calls. A second claim stands for the request, without its times.

        The ledger reports the last used key, so a conflict of the second claim means that this request was applied.
        """
        claim = self._claim(by, self.key)

        def claimed(moment: Moment) -> list[wire.Instruction]:
            timeless = build(replace(moment, now=0, start=0))
            return [claim, self._claim(by, values.fingerprint([claim, *timeless])), *build(moment)]

        return await self.execute(claimed, has_fingerprint=True)


def stopped_by(findings: tuple[Finding, ...]) -> TaskResult | None:
    """The result of a task that is not sent, if one of these findings stops it."""
    if (stop := next((each for each in findings if each.stops), None)) is None:
        return None
    confirm = stop.override and f"or, if it is intended, set `{stop.override}`"
    reason = "; ".join(filter(None, [stop.message, stop.advice, confirm]))
    return replace(refused(stop.refusal or stop.code, reason), findings=findings)


def result_of(outcome: Outcome) -> TaskResult:
    transaction = outcome.transaction
    if isinstance(outcome, Applied):
        message = f"applied in block {outcome.height}"
        return TaskResult(outcome=TaskOutcome.DONE, transaction=transaction, height=outcome.height, message=message)
    if isinstance(outcome, Expired):
        message = f"the transaction expired before it was executed: {CALL_AGAIN}"
        return TaskResult(outcome=TaskOutcome.EXPIRED, transaction=transaction, message=message)
    if isinstance(outcome, Unknown):
        message = f"the transaction may still be applied ({outcome.reason}): {CALL_AGAIN}"
        return TaskResult(outcome=TaskOutcome.UNKNOWN, transaction=transaction, message=message)
    if outcome.is_already_done or outcome.is_paid_with_unknown_details:
        return already_done(outcome.earlier_transaction, details_known=outcome.is_already_done)
    if outcome.code in ("idempotency_key_conflict", "order_repeated"):
        differs = outcome.refusal.differs if outcome.refusal else None
        return key_conflict(outcome.earlier_transaction, outcome.code, differs or ())
    return refused(outcome.code, outcome.message, transaction if outcome.is_final else None, outcome.height)


def already_done(transaction: str | None, *, details_known: bool = True) -> TaskResult:
    message = "an earlier call with this key did it; nothing more is needed"
    if not details_known:
        message = "this key was paid earlier, but the node cannot compare the details: check that payment"
    outcome = TaskOutcome.ALREADY_DONE
    return TaskResult(outcome=outcome, transaction=transaction, details_known=details_known, message=message)


def key_conflict(transaction: str | None, code: str, differs: tuple[str, ...]) -> TaskResult:
    fields = f" (it differs in {', '.join(differs)})" if differs else ""
    message = (
        f"this key was used for another request{fields}: to retry, repeat the first arguments in the same order; "
        "a new key would be executed in addition, so check the earlier transaction"
    )
    outcome = TaskOutcome.KEY_CONFLICT
    return TaskResult(outcome=outcome, transaction=transaction, code=code, differs=differs, message=message)


def refused(code: str, reason: str, transaction: str | None = None, height: int | None = None) -> TaskResult:
    message = reason + NOT_CHANGED
    return TaskResult(outcome=TaskOutcome.REFUSED, code=code, transaction=transaction, height=height, message=message)
