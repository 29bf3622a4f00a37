"""What the API returns. Amounts are in minor units, and times in milliseconds since 1970."""

from dataclasses import dataclass
from datetime import date
from typing import Any, Literal

from syndic._identifiers import AccountId

Direction = Literal["credit", "debit"]


@dataclass(frozen=True, kw_only=True)
class Refusal:
    """Why the ledger refused a transaction, or would refuse it."""

    #: A stable code, such as `short`.
    code: str
    #: The zero-based index of the refused instruction.
    instruction: int
    message: str
    #: For a repeated order key, idempotency key or reference: the earlier transaction.
    payment_transaction: str | None = None
    #: For a repeated order key: the fields that differ from the earlier payment, if the node still has it.
    differs: tuple[str, ...] | None = None


@dataclass(frozen=True, kw_only=True)
class Problem:
    """An error response (RFC 9457)."""

    status: int
    code: str
    detail: str
    hint: str | None = None
    field: str | None = None
    #: What it is about, such as `search-index` for a node that is still building that.
    instance: str | None = None
    refusal: Refusal | None = None


@dataclass(frozen=True, kw_only=True)
class Status:
    """The state of a node."""

    chain: str
    name: str
    height: int
    epoch: int
    is_synced: bool


@dataclass(frozen=True, kw_only=True)
class KeyWindow:
    """The dates of the keys that the ledger takes and remembers now."""

    #: A key lasts through so many days after its date.
    days: int
    #: After the window has been widened, it is later than `days` alone would make it.
    oldest: date
    #: Tomorrow in UTC.
    newest: date


@dataclass(frozen=True, kw_only=True)
class Asset:
    asset: str
    issuer: str
    kind: str
    decimals: int
    name: str
    supply: int
    supply_max: int | None = None


@dataclass(frozen=True, kw_only=True)
class Balance:
    asset: str
    decimals: int
    available: int
    #: Reserved by holds, offers and the like.
    held: int
    #: The freeze grade, if the issuer has frozen the holding.
    frozen: str | None = None


@dataclass(frozen=True, kw_only=True)
class Posting:
    """One debit or credit of an applied transaction."""

    instruction: int
    #: Missing for the issuer's side of a mint or burn.
    account: AccountId | None = None
    asset: str
    amount: int
    direction: Direction
    #: The account's balance afterwards, or the asset's supply.
    after: int


@dataclass(frozen=True, kw_only=True)
class UnsealedLine:
    """The customer behind a bank's settlement account, from a sealed line that the node opens. No proof covers it."""

    payment: str
    account: AccountId
    #: `payment`, `return`, `recall` or `refusal`; `original` if it is taken from the payment that a return gives back.
    kind: str
    counterparty: AccountId
    #: Set if `counterparty` is derived from it.
    iban: str | None = None
    name: str | None = None
    end_to_end_id: str | None = None
    remittance: str | None = None


@dataclass(frozen=True, kw_only=True)
class Booking:
    """One line of an account's statement."""

    #: The transaction id and the index of the instruction, separated by a colon.
    payment: str
    height: int
    time: int
    account: AccountId
    direction: Direction
    asset: str
    amount: int
    #: The account's balance afterwards, including what is reserved.
    balance: int
    kind: str
    counterparty: AccountId | None = None
    run: str | None = None
    order: str | None = None
    end_to_end_id: str | None = None
    remittance: str | None = None
    mandate: str | None = None
    #: For a return or refund: the original payment, and the ISO 20022 reason code.
    returns: str | None = None
    reason_code: str | None = None
    #: In a list of bookings. An event has its lines beside its bookings.
    unsealed: UnsealedLine | None = None

    @property
    def transaction(self) -> str:
        return self.payment.partition(":")[0]


@dataclass(frozen=True, kw_only=True)
class Payment:
    """A movement of funds in an event. A mint has no `from_`, and a burn has no `to`."""

    instruction: int
    asset: str
    amount: int
    decimals: int | None = None
    from_: AccountId | None = None
    to: AccountId | None = None
    #: Set in the stream of one account.
    direction: Direction | None = None
    counterparty: AccountId | None = None
    run: str | None = None
    order: str | None = None
    end_to_end_id: str | None = None
    remittance: str | None = None


@dataclass(frozen=True, kw_only=True)
class BlockEvent:
    cursor: str
    height: int
    time: int
    block: str


@dataclass(frozen=True, kw_only=True)
class AccountAction:
    """An instruction that concerns an account, with the names of its subject."""

    #: The instruction's kind, such as `mandate-grant`, `hold-release` or `request-pay`.
    kind: str
    description: str | None = None
    payer: AccountId | None = None
    #: For a mandate, its creditor.
    payee: AccountId | None = None
    #: The reference of a hold, a mandate or a request, or the end-to-end id of a payment.
    reference: str | None = None
    request: str | None = None


@dataclass(frozen=True, kw_only=True)
class TransactionEvent:
    cursor: str
    height: int
    time: int
    transaction: str
    state: Literal["applied", "refused"]
    payments: tuple[Payment, ...] = ()
    #: Effects other than payments, such as a reserved hold, as the API's JSON.
    events: tuple[dict[str, Any], ...] = ()
    #: Only in a stream that asks for details, as `follow_account` does.
    bookings: tuple[Booking, ...] = ()
    kinds: tuple[str, ...] = ()
    actions: tuple[AccountAction, ...] | None = None
    unsealed: tuple[UnsealedLine, ...] = ()


Event = BlockEvent | TransactionEvent
