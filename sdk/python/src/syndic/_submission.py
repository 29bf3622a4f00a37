"""Submits signed transactions until their outcomes are known.

Every attempt sends the same bytes, which is always safe. A lost response is never taken for a refusal.
"""

import time
from collections.abc import Iterator, Sequence
from functools import partial
from typing import Any

from syndic import _json, wire
from syndic._deadline import GRACE
from syndic._transport import Node, Transport, pauses
from syndic.errors import ApiError, NodeError
from syndic.models import Problem
from syndic.outcomes import Expired, Outcome, Refused, Unknown, parse_outcome
from syndic.transactions import transaction_id

#: The longest that a node is asked to wait for an outcome, in seconds.
WAIT_MAX = 10.0
BATCH_TRANSACTIONS_MAX = 1000
BATCH_BYTES_MAX = 1024 * 1024
#: Problem codes with which a node turns a transaction away without queuing it.
REJECTIONS = frozenset({"malformed", "refused-dry-run", "too-far-ahead", "not-found", "not-allowed"})
#: Refusal codes that name the transaction that has used up a key, or the name of a hold.
USED_KEYS = frozenset({"order_repeated", "idempotency_key_repeated", "idempotency_key_conflict", "hold_exists"})


class Pending:
    """A transaction, and what is known about it so far."""

    def __init__(self, signed: wire.SignedTransaction) -> None:
        self.id = transaction_id(signed)
        self.encoded = wire.SIGNED_TRANSACTION.encode(signed)
        self.chain = signed.content.chain
        self.valid_until = signed.content.valid_until
        #: Whether any node may have queued it, in this call or an earlier one.
        self.may_be_queued = False
        #: The nodes that lack the blocks in which it could be, and so will never know its outcome.
        self.nodes_without_history: set[Node] = set()
        self.outcome: Outcome = Unknown(transaction=self.id, reason="it has not been sent")

    @property
    def is_open(self) -> bool:
        return isinstance(self.outcome, Unknown)

    def note_failure(self, error: NodeError | ApiError) -> None:
        self.may_be_queued |= error.was_sent if isinstance(error, NodeError) else error.code == "failed"
        self.outcome = Unknown(transaction=self.id, reason=str(error))

    def note_problem(self, problem: Problem) -> None:
        """Takes a node's rejection as the outcome, unless an earlier attempt could still be applied."""
        self.note_failure(ApiError(problem))
        refusal = problem.refusal
        earlier = refusal.payment_transaction if refusal and refusal.code in USED_KEYS else None
        self.may_be_queued |= earlier == self.id or problem.code == "duplicate"
        # An earlier attempt may be on its way into a block, and be the very reason for the rejection. But if another
        # transaction has used the key, this one can never be applied.
        if problem.code in REJECTIONS and (not self.may_be_queued or earlier not in (None, self.id)):
            code, message = (refusal.code, refusal.message) if refusal else (problem.code, problem.detail)
            if code == "too-far-ahead":
                message += "; if valid_until came from this machine's clock, check that clock"
            self.outcome = Refused(transaction=self.id, code=code, message=message, refusal=refusal)


class Submission:
    """One call of `submit` or `submit_batch`, with its deadline."""

    def __init__(self, transport: Transport, transactions: Sequence[Pending], timeout: float) -> None:
        self._transport = transport
        self._transactions = transactions
        self._deadline = time.monotonic() + timeout

    def _wait(self) -> float:
        """How long a node may wait for an outcome. Part of the time is kept for the other nodes."""
        return min(max(self._deadline - time.monotonic(), 0) / len(self._transport.nodes), WAIT_MAX)

    async def run(self, *, as_batch: bool) -> None:
        backoff = pauses(0.1, 3.0)
        while True:
            node, retry_after = self._transport.current, 0.0
            try:
                if as_batch:
                    await self._attempt_batches(node)
                else:
                    await self._attempt(node, self._transactions[0])
            except (NodeError, ApiError) as error:
                if isinstance(error, ApiError) and self._is_access_error(error):
                    raise
                retry_after = error.retry_after if isinstance(error, ApiError) else 0
            if not any(self._can_be_resolved(each) for each in self._transactions):
                return
            # This node may be overloaded, or cut off from the others.
            self._transport.leave(node)
            if (remaining := self._deadline - time.monotonic()) <= 0:
                return
            await self._transport.io.sleep(min(max(next(backoff), retry_after), remaining))

    def _can_be_resolved(self, pending: Pending) -> bool:
        return pending.is_open and len(pending.nodes_without_history) < len(self._transport.nodes)

    def _is_access_error(self, error: ApiError) -> bool:
        """A wrong credential or URL is an exception only if that hides no outcome."""
        return error.code in ("not-allowed", "not-found") and not any(each.may_be_queued for each in self._transactions)

    async def _attempt(self, node: Node, pending: Pending) -> None:
        wait, convert = self._wait(), partial(parse_outcome, pending.id)
        try:
            query = {"wait": int(wait * 1000)}
            outcome = await self._transport.call(
                node, "/v1/transactions", query, pending.encoded, wait + GRACE, convert
            )
        except NodeError as error:
            pending.note_failure(error)
        except ApiError as error:
            pending.note_problem(error.problem)
            if not pending.is_open or error.code not in REJECTIONS | {"duplicate", "expired"}:
                raise
            await self._look_up(node, pending, self._wait())
        else:
            pending.may_be_queued = True
            await self._accept(node, pending, outcome)

    async def _look_up(self, node: Node, pending: Pending, wait: float) -> None:
        query = {"wait": int(wait * 1000), "valid_until": pending.valid_until}
        path, convert = f"/v1/transactions/{pending.id}", partial(parse_outcome, pending.id)
        try:
            outcome = await self._transport.call(node, path, query, None, wait + GRACE, convert)
        except ApiError:
            # The rejection that led here explains the unknown outcome better.
            return
        if not isinstance(outcome, Unknown) or outcome.missing_through is not None:
            await self._accept(node, pending, outcome)

    async def _accept(self, node: Node, pending: Pending, outcome: Outcome) -> None:
        pending.outcome = await self._confirm_expiry(node, pending, outcome)
        if isinstance(outcome, Unknown) and outcome.missing_through is not None:
            pending.nodes_without_history.add(node)

    async def _confirm_expiry(self, node: Node, pending: Pending, outcome: Outcome) -> Outcome:
        """A node of another chain calls every old transaction expired, even one that was applied on its own chain."""
        if not isinstance(outcome, Expired):
            return outcome
        try:
            chain = await self._transport.call(
                node, "/v1/status", {}, None, WAIT_MAX, lambda status: str(status["chain"])
            )
        except (NodeError, ApiError) as error:
            return Unknown(transaction=pending.id, reason=str(error))
        if chain != pending.chain.hex():
            return Unknown(transaction=pending.id, reason=f"{node.url} is a node of another chain")
        return outcome

    async def _attempt_batches(self, node: Node) -> None:
        for batch in _batches([each for each in self._transactions if each.is_open]):
            await self._send_batch(node, batch)
        for batch in _batches([each for each in self._transactions if each.is_open and each.may_be_queued]):
            await self._query_batch(node, batch)

    async def _send_batch(self, node: Node, batch: Sequence[Pending]) -> None:
        def read_problems(answer: Any) -> list[tuple[Pending, Problem | None]]:
            problems = [
                None if item["is_accepted"] else _json.parse(Problem, item["problem"]) for item in answer["items"]
            ]
            return list(zip(batch, problems, strict=True))

        body = b"".join(len(each.encoded).to_bytes(4, "little") + each.encoded for each in batch)
        try:
            results = await self._transport.call(
                node, "/v1/transactions/batch", {}, body, WAIT_MAX + GRACE, read_problems
            )
        except (NodeError, ApiError) as error:
            if not isinstance(error, ApiError) or error.code not in REJECTIONS or self._is_access_error(error):
                for pending in batch:
                    pending.note_failure(error)
                raise
            results = [(pending, error.problem) for pending in batch]
        for pending, problem in results:
            if problem is None:
                pending.may_be_queued = True
                pending.outcome = Unknown(transaction=pending.id, reason="it is queued, but not in a block yet")
            else:
                pending.note_problem(problem)
        for pending, problem in results:
            # The query for a batch cannot report that a transaction has expired.
            if problem is not None and problem.code == "expired":
                await self._look_up(node, pending, 0)

    async def _query_batch(self, node: Node, batch: Sequence[Pending]) -> None:
        def read_outcomes(answer: Any) -> list[Outcome]:
            return [parse_outcome(each.id, status) for each, status in zip(batch, answer["transactions"], strict=True)]

        wait = self._wait()
        body = {"ids": [each.id for each in batch], "wait": int(wait * 1000)}
        outcomes = await self._transport.call(node, "/v1/transactions/query", {}, body, wait + GRACE, read_outcomes)
        for pending, outcome in zip(batch, outcomes, strict=True):
            if not isinstance(outcome, Unknown):
                pending.outcome = outcome


def _batches(transactions: Sequence[Pending]) -> Iterator[list[Pending]]:
    batch: list[Pending] = []
    size = 0
    for pending in transactions:
        if len(batch) == BATCH_TRANSACTIONS_MAX or (batch and size + len(pending.encoded) + 4 > BATCH_BYTES_MAX):
            yield batch
            batch, size = [], 0
        batch.append(pending)
        size += len(pending.encoded) + 4
    if batch:
        yield batch
