"""The arguments and results of the clients' task calls, such as `pay`. See docs/integrate/tasks.md."""

import enum
import secrets
from dataclasses import dataclass
from datetime import datetime
from decimal import Decimal
from typing import Literal

from syndic._identifiers import AccountId
from syndic.errors import SyndicError
from syndic.models import AccountAction, UnsealedLine
from syndic.reviews import Finding


class TaskOutcome(enum.StrEnum):
    #: This call did it.
    DONE = "done"
    #: An earlier call with this idempotency key did it.
    ALREADY_DONE = "already_done"
    #: The idempotency key was used for another request.
    KEY_CONFLICT = "key_conflict"
    REFUSED = "refused"
    #: It was not done. Call again with the same idempotency key and arguments.
    EXPIRED = "expired"
    #: It may have been done. Call again with the same idempotency key and arguments.
    UNKNOWN = "unknown"
    #: The payer is debited, but the payment to another bank is not settled yet. Call again with the same key.
    PENDING = "pending"
    #: The payment to another bank was returned. The key stays used.
    RETURNED = "returned"


_DONE = (TaskOutcome.DONE, TaskOutcome.ALREADY_DONE)
#: A payout has the first of these outcomes that any of its lines has.
_BY_URGENCY = (
    TaskOutcome.KEY_CONFLICT,
    TaskOutcome.UNKNOWN,
    TaskOutcome.EXPIRED,
    TaskOutcome.PENDING,
    TaskOutcome.REFUSED,
    TaskOutcome.RETURNED,
    *_DONE,
)


@dataclass(frozen=True, kw_only=True)
class TaskResult:
    outcome: TaskOutcome
    #: What happened, and what to do next.
    message: str
    #: For `already_done` and `key_conflict`, the earlier transaction.
    transaction: str | None = None
    height: int | None = None
    #: The refusal code, such as `short`, or the ISO 20022 reason code of a return, such as `AC04`.
    #: `no_hold` for a release that is done, but found no hold.
    code: str | None = None
    #: False if the key was used earlier, but the node cannot tell whether for the same details.
    details_known: bool = True
    #: For `key_conflict`, the fields that differ, if the node knows them.
    differs: tuple[str, ...] = ()
    #: What the node's review found, or what it advises after a return. A node of release 0.4.0 or older gives none.
    findings: tuple[Finding, ...] = ()

    @property
    def is_done(self) -> bool:
        return self.outcome in _DONE

    def require_done(self) -> TaskResult:
        """Returns this result, or raises `TaskError` unless it is `done` or `already_done`."""
        if not self.is_done:
            raise TaskError(f"{self.outcome}: {self.message}", self)
        return self


@dataclass(frozen=True, kw_only=True)
class RequestResult(TaskResult):
    """Done means that the request exists, not that it is paid. Only then does it have a link."""

    #: The id for `request_outcome`.
    request: str | None = None
    #: The page for the customer.
    link: str | None = None
    #: The status of that request. A repeated call that names no order can give a link that is no longer `open`.
    status: str | None = None

    def require_done(self) -> RequestResult:
        super().require_done()
        return self


@dataclass(frozen=True, kw_only=True)
class RequestOutcome:
    request: str
    #: `open`, or finally `done`, `expired` or `cancelled`.
    status: str
    #: `payment`, `hold` or `mandate`.
    kind: str
    payee: AccountId
    asset: str
    amount: Decimal | None
    reference: str | None
    until: datetime
    #: The customer, if the credential may read either party.
    payer: AccountId | None
    #: The id for `return_payment`, if the node also has the payment's block.
    payment: str | None


@dataclass(frozen=True, kw_only=True)
class OrderState:
    #: `unpaid`, `open`, `authorised`, `paid`, `refunded` or `released`.
    status: str
    #: Its newest request.
    request: str | None
    #: The page for the customer, while it is open.
    link: str | None
    #: The amount of its newest request. Compare it with the basket before you ship.
    amount: Decimal | None
    #: The customer, once it has paid or agreed.
    payer: AccountId | None
    #: The payment or the capture.
    payment: str | None
    #: What its hold still reserves.
    held: Decimal
    #: What was paid or captured.
    paid: Decimal
    refunded: Decimal
    #: What is left to refund, including `refund_returned`.
    refundable: Decimal
    #: The refunds that are on their way to another bank. They are neither in `refunded` nor in `refundable`.
    refund_pending: Decimal = Decimal(0)
    #: The refunds that came back from another bank, and were not sent again.
    refund_returned: Decimal = Decimal(0)


@dataclass(frozen=True, kw_only=True)
class MandateInfo:
    #: `active`, `paused`, `revoked`, `expired`, `dormant` or `used`.
    status: str
    asset: str
    max_amount: Decimal
    max_per_month: Decimal | None
    #: The sub-merchants; empty if only the creditor is paid.
    payees: tuple[AccountId, ...]
    purpose: str | None
    until: datetime | None
    last_collected: datetime | None
    #: The period of its limit, if it has one. This and the fields below need a node of release 0.5.0.
    period: str | None = None
    period_start: datetime | None = None
    #: When the next period begins.
    period_end: datetime | None = None
    #: What is left for the present period.
    left: Decimal | None = None
    #: What earlier periods have left. A collection uses that first.
    arrears: Decimal | None = None


@dataclass(frozen=True, kw_only=True)
class SplitPart:
    payee: AccountId | str
    amount: str | Decimal


@dataclass(frozen=True, kw_only=True)
class PayoutLine:
    #: Identifies the line within its list, in 1 to 36 bytes. The ledger pays it once.
    id: str
    payee: AccountId | str
    amount: str | Decimal
    remittance: str | None = None
    end_to_end_id: str | None = None


@dataclass(frozen=True, kw_only=True)
class LineResult(TaskResult):
    id: str


@dataclass(frozen=True, kw_only=True)
class PayoutResult:
    #: In the order of the list.
    lines: tuple[LineResult, ...]

    @property
    def outcome(self) -> TaskOutcome:
        return min((line.outcome for line in self.lines), key=_BY_URGENCY.index)

    @property
    def is_done(self) -> bool:
        return self.outcome in _DONE

    def require_done(self) -> PayoutResult:
        """Returns this result, or raises `TaskError` unless every line is `done` or `already_done`."""
        if (outcome := self.outcome) not in _DONE:
            first = next(line for line in self.lines if line.outcome is outcome)
            count = f"{sum(not line.is_done for line in self.lines)} of {len(self.lines)} lines are not done"
            raise TaskError(f"{outcome}: {count}; line {first.id!r}: {first.message}", self)
        return self


@dataclass(frozen=True, kw_only=True)
class PayeeCheck:
    """How a name compares with the records of the payee's bank."""

    #: `None` if no name was given, or the bank has not answered yet.
    result: Literal["match", "close-match", "no-match", "not-available"] | None = None
    #: For `not-available`, an ISO 20022 reason code, such as `AC01`.
    reason_code: str | None = None


class TaskError(SyndicError):
    """`require_done` was called on a task that is not known to be done."""

    def __init__(self, message: str, result: TaskResult | PayoutResult) -> None:
        super().__init__(message)
        self.result = result


@dataclass(frozen=True, kw_only=True)
class Entry:
    """A booking of one account."""

    #: The transaction id and the index of the instruction, separated by a colon.
    payment: str
    transaction: str
    time: datetime
    asset: str
    #: Negative for a debit.
    amount: Decimal
    #: The account's balance afterwards, including what is reserved.
    balance: Decimal
    kind: str
    counterparty: AccountId | None = None
    end_to_end_id: str | None = None
    remittance: str | None = None
    #: The `payment` that it returns or refunds.
    returns: str | None = None
    #: The customer behind the settlement account in `counterparty`, if the node opens the payment's sealed line.
    unsealed: UnsealedLine | None = None


@dataclass(frozen=True, kw_only=True)
class Statement:
    account: AccountId
    asset: str
    opening: Decimal
    closing: Decimal
    entries: tuple[Entry, ...]


@dataclass(frozen=True, kw_only=True)
class AccountEvent:
    """An applied transaction that concerns the account. It has no entries if it moved no funds."""

    #: Store it together with the effects of this event, and pass it as `after` to resume.
    cursor: str
    transaction: str
    height: int
    time: datetime
    entries: tuple[Entry, ...]
    #: What happened. A node of release 0.3.0 or older gives only the kinds.
    actions: tuple[AccountAction, ...] = ()
    #: The sealed lines that the node has opened, also those of recalls and refusals, which have no entry.
    unsealed: tuple[UnsealedLine, ...] = ()


def new_voucher_code() -> str:
    """A secret for `present_voucher` and `redeem_voucher`. Store it before presenting the voucher."""
    return secrets.token_hex(32)
