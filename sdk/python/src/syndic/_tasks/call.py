"""One call of a task: claims its idempotency key, submits, and interprets the outcome."""

from collections.abc import Callable, Coroutine, Sequence
from dataclasses import replace
from datetime import timedelta
from functools import wraps
from typing import Any, ParamSpec, TypeVar

from syndic import _deadline, instructions, wire
from syndic._identifiers import AccountId
from syndic._session import Moment, Session
from syndic._submission import Pending, Submission
from syndic._tasks import values
from syndic.keys import Signer
from syndic.outcomes import Applied, Expired, Outcome, Refused, Unknown
from syndic.tasks import TaskOutcome, TaskResult
from syndic.transactions import DEFAULT_VALIDITY_MS

T = TypeVar("T")
P = ParamSpec("P")
Build = Callable[[Moment], Sequence[wire.Instruction]]

TIMEOUT = timedelta(seconds=30)
CALL_AGAIN = "call again with the same idempotency key and arguments"


def timed(task: Callable[P, Coroutine[Any, Any, T]]) -> Callable[P, Coroutine[Any, Any, T]]:
    """Makes all steps of a task share its argument `timeout`."""

    @wraps(task)
    async def run(*arguments: P.args, **options: P.kwargs) -> T:
        timeout: Any = options.get("timeout", TIMEOUT)
        with _deadline.within(values.milliseconds("timeout", timeout) / 1000, each_step=False):
            return await task(*arguments, **options)

    return run


class TaskGroup(Session):
    async def _units(self, name: str, amount: values.Amount, asset: str) -> int:
        return values.units(name, amount, await self._decimals_of(asset))


class Call:
    def __init__(self, session: Session, signers: Signer | Sequence[Signer], key: str, timeout: timedelta) -> None:
        self.session = session
        self.signers = values.signer_list(signers)
        self.key = values.identifier("idempotency_key", key, values.KEY_BYTES_MAX)
        self._timeout = values.milliseconds("timeout", timeout) / 1000

    @property
    def timeout(self) -> float:
        """The seconds that the next step may take."""
        return min(self._timeout, _deadline.left())

    async def submit(self, build: Build) -> Outcome:
        """Raises only if nothing was sent that can be applied."""
        session = self.session
        moment = await session._moment()
        with _deadline.stopped():
            signed = await session.sign(build(moment), self.signers, valid_until=moment.now + DEFAULT_VALIDITY_MS)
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

    async def perform(self, by: AccountId | str, *fixed: wire.Instruction) -> TaskResult:
        """For instructions that are the same in every call, so that the ledger recognises a repeat."""
        return result_of(await self.submit(lambda _: [instructions.idempotency_key(by, self.key), *fixed]))

    async def perform_varying(self, by: AccountId | str, build: Build, request: Build | None = None) -> TaskResult:
        """For instructions that differ between calls. A second claim stands for the request, without its times.

        The ledger reports the last used key, so a conflict of the second claim means that this request was applied.
        """
        claim = instructions.idempotency_key(by, self.key)

        def claimed(moment: Moment) -> list[wire.Instruction]:
            timeless = (request or build)(replace(moment, now=0, start=0))
            return [claim, instructions.idempotency_key(by, values.fingerprint([claim, *timeless])), *build(moment)]

        outcome = await self.submit(claimed)
        refusal = outcome.refusal if isinstance(outcome, Refused) else None
        if refusal and (refusal.code, refusal.instruction) == ("idempotency_key_conflict", 1):
            return already_done(refusal.payment_transaction)
        return result_of(outcome)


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
    message = f"this key was used for another request{fields}: repeat the original arguments, or use a new key"
    outcome = TaskOutcome.KEY_CONFLICT
    return TaskResult(outcome=outcome, transaction=transaction, code=code, differs=differs, message=message)


def refused(code: str, reason: str, transaction: str | None = None, height: int | None = None) -> TaskResult:
    message = f"{reason}; nothing was changed"
    return TaskResult(outcome=TaskOutcome.REFUSED, code=code, transaction=transaction, height=height, message=message)
