"""The four outcomes of submitting a transaction."""

from dataclasses import dataclass, field
from typing import Any, ClassVar, Literal

from syndic import _json
from syndic.models import Posting, Refusal


@dataclass(frozen=True, kw_only=True)
class Applied:
    """The ledger applied the transaction. This is final."""

    state: ClassVar[Literal["applied"]] = "applied"
    transaction: str
    height: int
    postings: tuple[Posting, ...] = ()
    #: Effects other than postings, such as a refused payout line, as the API's JSON.
    events: tuple[dict[str, Any], ...] = field(default=(), compare=False)


@dataclass(frozen=True, kw_only=True)
class Refused:
    """The ledger refused the transaction, or a node did so before it was queued anywhere."""

    state: ClassVar[Literal["refused"]] = "refused"
    transaction: str
    #: The refusal code, such as `short`. For an invalid request, the problem code, such as `too-far-ahead`.
    code: str
    message: str
    refusal: Refusal | None = None
    #: The block, if the ledger refused it.
    height: int | None = None

    @property
    def is_final(self) -> bool:
        """False for a node's refusal: the transaction may still be applied if anyone submits it again."""
        return self.height is not None

    @property
    def earlier_transaction(self) -> str | None:
        """The transaction that used the order key, idempotency key, hold name or reference first."""
        return self.refusal.payment_transaction if self.refusal else None

    @property
    def is_already_done(self) -> bool:
        """Whether `earlier_transaction` did the same as this one. Treat that as success."""
        is_same_order = self.code == "order_repeated" and self.refusal is not None and self.refusal.differs == ()
        return is_same_order or self.code == "idempotency_key_repeated"

    @property
    def is_paid_with_unknown_details(self) -> bool:
        """Whether the order key was paid earlier, but this node cannot compare the details. Do not pay it again."""
        return self.code == "order_repeated" and (self.refusal is None or self.refusal.differs is None)


@dataclass(frozen=True, kw_only=True)
class Expired:
    """The transaction was not executed and never will be. It is safe to sign a new one."""

    state: ClassVar[Literal["expired"]] = "expired"
    transaction: str
    reason: str = "its valid_until has passed; if it was signed just now, check this machine's clock"


@dataclass(frozen=True, kw_only=True)
class Unknown:
    """The transaction may or may not be applied. Submit the same signed transaction again; do not sign a new one."""

    state: ClassVar[Literal["unknown"]] = "unknown"
    transaction: str
    reason: str
    #: Set if the node lacks the blocks up to this height, and so will never know the outcome. Ask an archive node.
    missing_through: int | None = None


Outcome = Applied | Refused | Expired | Unknown


@dataclass(frozen=True, kw_only=True)
class _TransactionStatus:
    id: str
    state: Literal["applied", "refused", "expired", "unknown"]
    height: int | None = None
    refusal: Refusal | None = None
    postings: tuple[Posting, ...] = ()
    events: tuple[dict[str, Any], ...] = ()
    missing_through: int | None = None
    hint: str | None = None


def parse_outcome(transaction: str, data: object) -> Outcome:
    """Reads the API's status of a transaction. Raises `ValueError` if it is incomplete or of another transaction."""
    status = _json.parse(_TransactionStatus, data)
    if status.id != transaction:
        raise ValueError(f"expected the outcome of {transaction}, got that of {status.id}")
    if status.state == "expired":
        return Expired(transaction=transaction)
    if status.state == "unknown" and (missing := status.missing_through) is not None:
        reason = status.hint or f"the node lacks the blocks up to {missing}: ask an archive node"
        return Unknown(transaction=transaction, reason=reason, missing_through=missing)
    if status.state == "unknown":
        return Unknown(transaction=transaction, reason="the node has not executed it yet")
    if status.state == "applied" and status.height is not None:
        return Applied(transaction=transaction, height=status.height, postings=status.postings, events=status.events)
    if (refusal := status.refusal) is None or status.height is None:
        raise ValueError(f"the outcome of {transaction} is incomplete")
    code, message = refusal.code, refusal.message
    return Refused(transaction=transaction, code=code, message=message, refusal=refusal, height=status.height)
