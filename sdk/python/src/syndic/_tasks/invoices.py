"""The `invoice` of the task `pay`: the node says whether it was paid, and which identity the payment claims."""

from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from syndic import instructions, wire
from syndic._tasks import earlier, other_banks
from syndic._tasks.call import Call, already_done, key_conflict, refused
from syndic.errors import ApiError, SyndicError
from syndic.tasks import TaskResult

OTHER_INVOICE = (
    "the idempotency key paid another invoice, so nothing was done: use a new key only if both invoices are due"
)
OTHER_DETAILS = (
    "the invoice is paid or waiting with another payee or amount, so nothing was done: "
    "set `part` for a further instalment"
)
RETURNED = "the invoice was paid, and returned in full: set `allow_similar` to pay it once more"
SIMILAR = "an earlier payment names this invoice: set `allow_similar` only if that was for something else"
PENDING = "a stored file or an approval request will pay this invoice"


@dataclass(frozen=True, kw_only=True)
class Invoice:
    """The arguments of `pay` that say what is paid."""

    number: str | None
    supplier: str | None
    part: int | None
    allows_similar: bool

    def __post_init__(self) -> None:
        if not isinstance(self.allows_similar, bool):
            raise TypeError(f"allow_similar must be a bool, not {type(self.allows_similar).__name__}")

    @property
    def is_stated(self) -> bool:
        return (self.number, self.supplier, self.part) != (None, None, None)


async def check(
    call: Call, transfer: wire.Transfer, invoice: Invoice, *, is_proxy: bool
) -> TaskResult | list[wire.Instruction]:
    """The task's result if its invoice must not be paid, and otherwise the instructions that end its transaction."""
    if not invoice.is_stated:
        return []
    assert isinstance(transfer.amount, wire.TransferAmountExact)
    intended = {
        "payer": transfer.from_,
        "payee": transfer.to,
        "asset": transfer.asset,
        "amount": transfer.amount.value,
        "end_to_end_id": transfer.end_to_end_id,
        "remittance": transfer.remittance,
        "idempotency_key": call.key,
        "key_date": call.key_date,
        "invoice": invoice.number,
        "supplier": invoice.supplier,
        "part": invoice.part,
    }
    try:
        (found,) = await earlier.check_payments(call.session, [intended], {})
    except ApiError as error:
        # The node has the rules for these arguments.
        if (error.problem.field or "").rpartition(".")[2] in ("invoice", "supplier", "part"):
            raise ValueError(error.problem.detail.removeprefix("payments[0].")) from None
        raise
    if result := _verdict(found, allows_similar=invoice.allows_similar):
        # A payment to another bank is not done while it is on its way.
        if result.is_done and is_proxy:
            return await other_banks.delivered_earlier(call, result, _payment_of(found), transfer.to)
        return result
    return [instructions.idempotency_key(transfer.from_, found["identity"])] if found.get("identity") else []


async def recheck(
    call: Call, transfer: wire.Transfer, invoice: Invoice, result: TaskResult, *, is_proxy: bool
) -> TaskResult:
    """Compares a payment that came between the check and the transaction. If the node cannot, the refusal stands."""
    if result.code == "identity_paid":
        with suppress(SyndicError):
            if isinstance(verdict := await check(call, transfer, invoice, is_proxy=is_proxy), TaskResult):
                return verdict
    return result


def _payment_of(found: dict[str, Any]) -> str | None:
    """The id of the other payment, if that was made."""
    return (found.get("payment") or {}).get("payment") or None


def _verdict(found: dict[str, Any], *, allows_similar: bool) -> TaskResult | None:
    """What a check means for a payment that must not be sent; none if it may be."""
    status, reason, differs = found["status"], found.get("reason"), tuple(found.get("differs") or ())
    first = (_payment_of(found) or "").partition(":")[0] or None
    if (status, reason, differs) == ("key-conflict", "key", ("invoice",)):
        return replace(key_conflict(first, "idempotency_key_conflict", differs), message=OTHER_INVOICE)
    # The ledger answers a retry under its own key.
    if status == "new" or (status in ("paid", "key-conflict") and reason == "key"):
        return None
    if status == "resembles":
        if allows_similar:
            return None
        code, message = ("invoice_returned", RETURNED) if reason == "returned" else ("similar_order", SIMILAR)
        return refused(code, message, first)
    if status == "paid":
        return replace(already_done(first), message="the invoice was paid earlier; nothing more is needed")
    if status == "key-conflict":
        return replace(key_conflict(first, "identity_paid", differs), message=OTHER_DETAILS)
    return refused("order_pending", PENDING, first)
