"""Finds a payment that an account received, and returns it."""

import re
import secrets
from contextlib import suppress
from dataclasses import dataclass, replace
from decimal import Decimal
from functools import partial
from typing import Any

from syndic import _json, wire
from syndic._identifiers import AccountId
from syndic._session import Moment, Pages, Session
from syndic._tasks import other_banks, values
from syndic._tasks.call import Call
from syndic._tasks.sealing import sealed_words
from syndic.errors import IncompleteHistoryError, SyndicError
from syndic.tasks import TaskResult

#: How many partial returns of one payment a call steps over.
SEQUENCE_MAX = 100
#: The reference of a hold can be longer.
END_TO_END_ID_BYTES_MAX = 36
_PAYMENT = re.compile(r"([0-9a-f]{64})(?::([0-9]+)(?:\.([0-9]+))?)?")


@dataclass(frozen=True, kw_only=True)
class _Record:
    id: str
    time: int
    asset: str
    amount: int
    is_returnable: bool
    is_repeat: bool
    originator: AccountId | None = None
    beneficiary: AccountId | None = None
    returns: str | None = None
    end_to_end_id: str | None = None


def _records(page: Any) -> list[_Record]:
    records = [_json.parse(_Record, each) for each in page["payments"]]
    for record in records:
        if not (parts := _PAYMENT.fullmatch(record.id)) or parts[3] is None:
            raise ValueError(f"{record.id!r} is not a payment id")
    return records


async def _find(session: Session, payee: AccountId, payment: str) -> _Record:
    if not (parts := _PAYMENT.fullmatch(payment)):
        raise ValueError(f"payment: {payment!r} is not a transaction id, or the `payment` of a statement's entry")
    query = {"account": payee, "transaction": parts[1]}
    pages = Pages(session._transport, "/v1/payments", query, _records, allow_gaps=True)
    found = [
        record
        async for record in pages
        if record.is_returnable and record.originator and record.beneficiary == payee
        if record.id == payment or record.id.startswith((f"{payment}:", f"{payment}."))
    ]
    if len(found) > 1:
        raise ValueError(f"{payee} received several payments in {payment}: pass one of {[each.id for each in found]}")
    if found:
        return found[0]
    if pages.missing_through is not None:
        raise IncompleteHistoryError(pages.missing_through)
    raise ValueError(f"{payee} received no payment in {payment} that can be returned: check the account's statement")


async def _rest(session: Session, payee: AccountId, record: _Record) -> tuple[int, int]:
    """What the returns and refunds in the node's history leave of a payment, and their number."""
    name = record.id if record.is_repeat else record.id.partition(".")[0]
    query = {"account": payee, "counterparty": record.originator, "from": record.time}
    rest, count = record.amount, 0
    async for each in Pages(session._transport, "/v1/payments", query, _records, allow_gaps=True):
        if (each.returns, each.asset, each.originator) == (name, record.asset, payee):
            rest, count = rest - each.amount, count + 1
    return max(rest, 0), count


async def _note_of(call: Call, original: wire.PaymentReturnOriginal, reason: str) -> list[wire.Instruction]:
    """The note that has the reason under seal, if the review asks for one. The node does not see the words."""
    if not reason:
        return []
    action = wire.PaymentReturnActionReturn(amount=original.amount, sequence=1)
    probe = wire.PaymentReturnInstruction(original=original, action=action, code="", reason="-")
    for finding in await call.findings([wire.InstructionPaymentReturn(probe)]):
        if finding.code == "public_words" and (readers := finding.values.get("readers")):
            chain = bytes.fromhex(await call.session.chain())
            return [sealed_words(chain, original.payee, reason, readers.split(","), secrets.token_bytes(32))]
    return []


async def return_payment(
    call: Call, payee: AccountId, payment: str, amount: str | Decimal | None, code: str, reason: str
) -> TaskResult:
    record = await _find(call.session, payee, payment)
    assert record.originator is not None
    stated = 0
    if amount is not None:
        stated = values.units("amount", amount, await call.session._decimals_of(record.asset))
    transaction, instruction, part = re.split("[:.]", record.id)
    original = wire.PaymentReturnOriginal(
        id=wire.PaymentId(transaction=bytes.fromhex(transaction), instruction=int(instruction)),
        payer=record.originator,
        payee=payee,
        asset=record.asset,
        amount=record.amount,
        time=record.time,
    )
    reference = record.end_to_end_id if len((record.end_to_end_id or "").encode()) <= END_TO_END_ID_BYTES_MAX else None
    note = await _note_of(call, original, reason)

    def build(units: int, sequence: int, moment: Moment) -> list[wire.Instruction]:
        action: wire.PaymentReturnAction = wire.PaymentReturnActionReturn(amount=units, sequence=sequence)
        if record.is_repeat and moment.protocol >= 4:
            action = wire.PaymentReturnActionReturnPart(part=int(part), amount=units, sequence=sequence)
        # Fingerprints, whose number is 0, are stored and have never had the end-to-end id.
        named = replace(original, end_to_end_id=reference) if sequence else original
        fields = wire.PaymentReturnInstruction(original=named, action=action, code=code, reason="" if note else reason)
        # A fingerprint is public, so it has nothing of sealed words.
        return [wire.InstructionPaymentReturn(fields), *(note if sequence else [])]

    is_proxy = await other_banks.proxies(call.session, [original.payer])
    rest, count = record.amount, 0
    # The ledger checks both values, so a node that cannot search its history only costs further attempts.
    with suppress(SyndicError):
        rest, count = await _rest(call.session, payee, record)
    units, sequence = stated or rest or record.amount, count + 1
    while True:
        attempt, request = partial(build, units, sequence), partial(build, stated, 0)
        result = await call.perform_varying(payee, attempt, request, review_first=True)
        if result.code == "return_repeated" and sequence < SEQUENCE_MAX:
            sequence += 1
        elif result.code == "return_exceeds_payment" and not stated:
            rest, _ = await _rest(call.session, payee, record)
            if not 0 < rest < units:
                return result
            units = rest
        else:
            # The return follows the two claims.
            return await other_banks.delivered(call, result, 2, original.payer) if is_proxy else result
