"""Client library for the Syndic consortium ledger. Offline verification is in `syndic.proofs`."""

from syndic import wire
from syndic._identifiers import AccountId, PublicKey
from syndic.amounts import from_minor_units, to_minor_units
from syndic.client import AsyncClient, Client
from syndic.codec import DecodeError, EncodeError
from syndic.errors import (
    ApiError,
    CursorUnavailableError,
    IncompleteHistoryError,
    KeyFileError,
    NodeError,
    ProofError,
    SigningError,
    SyndicError,
)
from syndic.events import AsyncStream, EventStream, Stream
from syndic.instructions import idempotency_key, transfer
from syndic.keys import Key, Signer
from syndic.models import (
    Asset,
    Balance,
    BlockEvent,
    Booking,
    Event,
    Payment,
    Posting,
    Problem,
    Refusal,
    Status,
    TransactionEvent,
)
from syndic.outcomes import Applied, Expired, Outcome, Refused, Unknown
from syndic.schemes import FullKey, signature_from_der
from syndic.tasks import (
    AccountEvent,
    Entry,
    LineResult,
    PayeeCheck,
    PayoutLine,
    PayoutResult,
    Statement,
    TaskError,
    TaskOutcome,
    TaskResult,
    new_voucher_code,
)
from syndic.transactions import build_transaction, sign_transaction, transaction_id

__all__ = [
    "AccountEvent",
    "AccountId",
    "ApiError",
    "Applied",
    "Asset",
    "AsyncClient",
    "AsyncStream",
    "Balance",
    "BlockEvent",
    "Booking",
    "Client",
    "CursorUnavailableError",
    "DecodeError",
    "EncodeError",
    "Entry",
    "Event",
    "EventStream",
    "Expired",
    "FullKey",
    "IncompleteHistoryError",
    "Key",
    "KeyFileError",
    "LineResult",
    "NodeError",
    "Outcome",
    "PayeeCheck",
    "Payment",
    "PayoutLine",
    "PayoutResult",
    "Posting",
    "Problem",
    "ProofError",
    "PublicKey",
    "Refusal",
    "Refused",
    "Signer",
    "SigningError",
    "Statement",
    "Status",
    "Stream",
    "SyndicError",
    "TaskError",
    "TaskOutcome",
    "TaskResult",
    "TransactionEvent",
    "Unknown",
    "build_transaction",
    "from_minor_units",
    "idempotency_key",
    "new_voucher_code",
    "sign_transaction",
    "signature_from_der",
    "to_minor_units",
    "transaction_id",
    "transfer",
    "wire",
]
