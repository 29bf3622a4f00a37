"""Shortcuts for common instructions. Build any other instruction from the dataclasses of `syndic.wire`."""

from syndic import _key_dates, wire
from syndic._identifiers import AccountId


def transfer(
    payer: AccountId | str,
    payee: AccountId | str,
    asset: str,
    amount: int,
    *,
    order: wire.Order | None = None,
    end_to_end_id: str | None = None,
    remittance: str | None = None,
    refundable_until: int | None = None,
) -> wire.Instruction:
    """Pays an exact amount in minor units. The ledger pays each `order` of a payer at most once."""
    payment = wire.Transfer(
        from_=AccountId.parse(payer),
        to=AccountId.parse(payee),
        asset=asset,
        amount=wire.TransferAmountExact(amount),
        order=order,
        end_to_end_id=end_to_end_id,
        remittance=remittance,
        refundable_until=refundable_until,
    )
    return wire.InstructionTransfer(payment)


def idempotency_key(
    owner: AccountId | str, key: str, *, key_date: _key_dates.KeyDate | None = None
) -> wire.Instruction:
    """Makes a transaction idempotent. `owner` is an account or an institution code that signs it.

    With `key_date` it is a dated key, which needs protocol 7. The date is part of the key: repeat it in every retry.
    """
    is_institution = isinstance(owner, str) and owner.isalpha()
    by = wire.ActorInstitution(str(owner)) if is_institution else wire.ActorAccount(AccountId.parse(owner))
    if key_date is not None:
        dated = wire.IdempotencyInstructionClaimDated(by=by, date=_key_dates.days(key_date), key=key)
        return wire.InstructionIdempotency(dated)
    return wire.InstructionIdempotency(wire.IdempotencyInstructionClaim(by=by, key=key))
