"""Merkle paths from a state entry or a receipt to the attested root."""

from collections.abc import Sequence
from dataclasses import dataclass
from itertools import pairwise
from typing import Literal

from blake3 import blake3

from syndic import codec, ledger, wire
from syndic._crypto import digest
from syndic._identifiers import AccountId
from syndic.errors import ProofError
from syndic.models import Posting

BUCKET_BITS = 18
#: A path grows by this much for each time that its bucket was split.
SPLIT_BITS = 3


@dataclass(frozen=True, kw_only=True)
class ProvenBalance:
    """An account's balance after the block at `height`, in minor units."""

    height: int
    account: AccountId
    asset: str
    available: int
    held: int
    frozen: wire.FreezeGrade | None


@dataclass(frozen=True, kw_only=True)
class ProvenReceipt:
    """The outcome of a transaction in the block at `height`."""

    height: int
    transaction: str
    position: int
    state: Literal["applied", "refused"]
    postings: tuple[Posting, ...]
    #: The whole receipt, with its events or the reason for the refusal.
    receipt: ledger.Receipt


@dataclass(frozen=True, kw_only=True)
class ProvenEntry:
    """Any other entry of the state after the block at `height`. `value` is `None` if there is no such entry."""

    height: int
    key: ledger.StateKey
    value: ledger.StateValue | None


Proven = ProvenBalance | ProvenReceipt | ProvenEntry


def check_statement(statement: ledger.Statement, attestation: ledger.Attestation) -> Proven:
    if isinstance(statement, ledger.StatementState):
        return _check_state(statement.value, attestation)
    if isinstance(statement, ledger.StatementReceipt):
        return _check_receipt(statement, attestation)
    raise ProofError("this SDK does not verify proofs of payout lines; use `syndic verify`")


def _bucket_of(key: bytes, depth: int) -> int:
    return int.from_bytes(key[:8], "big") >> (64 - depth)


def _state_root(proof: ledger.StateProof) -> bytes:
    used_keys = (ledger.PaymentOrderKeyPaid, ledger.PaymentOrderKeyClaimed, ledger.PaymentOrderKeyClaimedOn)
    if isinstance(proof.key, ledger.StateKeyPaymentOrder) and isinstance(proof.key.value, used_keys):
        raise ProofError("an order key or idempotency key is not in the state tree")
    key = digest("state key", ledger.STATE_KEY.encode(proof.key))
    depth = len(proof.siblings)
    if depth < BUCKET_BITS or (depth - BUCKET_BITS) % SPLIT_BITS:
        raise ProofError(f"the path has {depth} siblings instead of {BUCKET_BITS}, and {SPLIT_BITS} for each split")
    index, keys = _bucket_of(key, depth), [entry for entry, _ in proof.bucket]
    if any(left >= right for left, right in pairwise(keys)) or any(_bucket_of(each, depth) != index for each in keys):
        raise ProofError("the bucket's entries are out of order, or belong to another bucket")
    if dict(proof.bucket).get(key) != (None if proof.value is None else digest("state value", proof.value)):
        raise ProofError("the value is not the one in the state")
    node = blake3(b"syndic state bucket v1:" + b"".join(entry + value for entry, value in proof.bucket)).digest()
    for level, sibling in enumerate(proof.siblings):
        children = sibling + node if index >> level & 1 else node + sibling
        node = blake3(b"syndic state node v1:" + children).digest()
    return node


def _check_state(proof: ledger.StateProof, attestation: ledger.Attestation) -> Proven:
    if _state_root(proof) != attestation.state_root:
        raise ProofError("the path does not lead to the attested state root")
    key, value = proof.key, None if proof.value is None else ledger.STATE_VALUE.decode(proof.value)
    if not isinstance(key, ledger.StateKeyHolding):
        return ProvenEntry(height=attestation.height, key=key, value=value)
    if value is not None and not isinstance(value, ledger.StateValueHolding):
        raise ProofError("the value does not belong to the key")
    holding = ledger.HoldingState(available=0, held=0) if value is None else value.value
    return ProvenBalance(
        height=attestation.height,
        account=key.account,
        asset=key.asset,
        available=holding.available,
        held=holding.held,
        frozen=holding.frozen,
    )


def _receipt_tree(leaf: bytes, position: int, count: int, siblings: Sequence[bytes]) -> bytes:
    """The root of a tree in the shape of RFC 6962. The last sibling is the one nearest to the root."""
    if position >= count or (count == 1) != (not siblings):
        raise ProofError("the path does not fit the position of the receipt")
    if count == 1:
        return leaf
    split = 1 << ((count - 1).bit_length() - 1)
    if position < split:
        return digest("receipt node", _receipt_tree(leaf, position, split, siblings[:-1]) + siblings[-1])
    return digest("receipt node", siblings[-1] + _receipt_tree(leaf, position - split, count - split, siblings[:-1]))


def _check_receipt(statement: ledger.StatementReceipt, attestation: ledger.Attestation) -> ProvenReceipt:
    receipt, path = statement.receipt, statement.path
    if receipt.transaction != statement.transaction:
        raise ProofError("the receipt is of another transaction")
    tree = _receipt_tree(digest("receipt", ledger.RECEIPT.encode(receipt)), path.position, path.count, path.siblings)
    if digest("receipts root", codec.U64.encode(path.count) + tree) != attestation.receipts_root:
        raise ProofError("the path does not lead to the attested receipts root")
    outcome = receipt.outcome
    return ProvenReceipt(
        height=attestation.height,
        transaction=receipt.transaction.hex(),
        position=path.position,
        state="applied" if isinstance(outcome, ledger.OutcomeApplied) else "refused",
        postings=tuple(map(_posting, outcome.postings)) if isinstance(outcome, ledger.OutcomeApplied) else (),
        receipt=receipt,
    )


def _posting(posting: ledger.Posting) -> Posting:
    return Posting(
        instruction=posting.instruction,
        account=posting.place.value if isinstance(posting.place, ledger.PlaceAccount) else None,
        asset=posting.asset,
        amount=posting.change.value,
        direction="credit" if isinstance(posting.change, ledger.ChangeCredit) else "debit",
        after=posting.after,
    )
