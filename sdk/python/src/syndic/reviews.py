"""What a node answers when it applies the banking rules: reviews, payees and exceptions."""

from dataclasses import dataclass, field
from typing import Literal

from syndic._identifiers import AccountId


@dataclass(frozen=True, kw_only=True)
class Finding:
    """Something that the user should know about a transaction."""

    #: Such as `refund_to_settlement_account`. Later releases add codes: act on `severity`, and show the texts.
    code: str
    #: With `stop`, do not sign unless the user confirms `override`.
    severity: Literal["note", "warning", "stop"]
    message: str
    advice: str | None = None
    #: The values in the message, by name, for a translation. Amounts are in minor units.
    values: dict[str, str] = field(default_factory=dict, hash=False)
    #: The index of the instruction, or of the planned payment, that it is about.
    instruction: int | None = None
    payment: int | None = None
    #: The entry of `overrides` with which the user can go on anyway.
    override: str | None = None
    #: The code with which the node or the ledger would refuse the transaction, if it would.
    refusal: str | None = None

    @property
    def stops(self) -> bool:
        return self.severity == "stop"


@dataclass(frozen=True, kw_only=True)
class Review:
    """The findings are advice: a node admits a transaction whether or not it was reviewed."""

    findings: tuple[Finding, ...]
    #: False if the node could not make a check. A finding says which.
    is_complete: bool

    @property
    def stops(self) -> bool:
        """Whether the transaction should not be signed."""
        return any(finding.stops for finding in self.findings)


@dataclass(frozen=True, kw_only=True)
class PlannedPayment:
    """A plain payment to review, such as a row of a file."""

    payer: AccountId | str
    payee: AccountId | str
    asset: str
    #: Its order key, by which the node recognises a payment that was already made.
    run: str | None = None
    order: str | None = None


@dataclass(frozen=True, kw_only=True)
class DepositAddress:
    """Where a bank takes deposits for its customers."""

    #: The bank's settlement account.
    account: AccountId
    #: The sealing keys of the bank and its auditor, in hexadecimal.
    readers: tuple[str, ...]


@dataclass(frozen=True, kw_only=True)
class PayeeLocation:
    """Where a payee's account is kept, and how to pay it."""

    #: The payee as it was given.
    payee: str
    #: `None` if an alias names no account, or several.
    account: AccountId | None = None
    #: `local` does not say that the account exists.
    route: Literal["local", "deposit", "proxy", "unreachable"]
    deposit: DepositAddress | None = None
    #: Whether a payment to it can carry names.
    takes_details: bool
    #: Whether its mandates are on its bank's private ledger, from which `collect` pulls.
    takes_pulls: bool
    #: Why it is `unreachable`; for a `deposit`, the warning that its ids are public.
    finding: Finding | None = None


@dataclass(frozen=True, kw_only=True)
class PaymentException:
    """An item of a work list, not a Python exception. A field that does not apply is empty."""

    #: Such as `returned`, `recalled`, `refused` or `key-expiring`. Later releases may add values.
    kind: str
    #: When it happened or is due, in RFC 3339.
    time: str
    #: The account or institution that it concerns.
    account: str
    counterparty: str
    #: A decimal, such as `12.50`.
    amount: str
    asset: str
    run: str
    order: str
    end_to_end_id: str
    #: The reference of a standing order, a mandate or an approval request; or a key.
    reference: str
    #: The id of the payment or the stored file.
    payment: str
    #: The refusal code, or the ISO 20022 reason code.
    reason_code: str
    #: What happened, and what to do.
    detail: str
    action: str


@dataclass(frozen=True, kw_only=True)
class ExceptionList:
    exceptions: tuple[PaymentException, ...]
    #: The first day whose returns, recalls and refusals were searched.
    from_: str | None = None
    #: Whether the node could see everything, and why it could not.
    is_complete: bool
    gaps: tuple[str, ...]
