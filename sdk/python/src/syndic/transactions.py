"""Building and signing transactions. Nothing here contacts a node."""

import secrets
import time
from collections.abc import Iterable

from syndic import codec, wire
from syndic._crypto import digest
from syndic._fingerprints import CURVES
from syndic._identifiers import PublicKey
from syndic.errors import SigningError
from syndic.keys import Signer
from syndic.schemes import FullKey

DEFAULT_VALIDITY_MS = 5 * 60 * 1000
TRANSACTION_BYTES_MAX = 64 * 1024


def build_transaction(
    chain: str,
    instructions: Iterable[wire.Instruction],
    signers: Iterable[PublicKey],
    *,
    valid_until: int | None = None,
    reference: bytes | None = None,
) -> wire.Transaction:
    """Builds an unsigned transaction for the chain with this hexadecimal id.

    `valid_until` is in milliseconds since 1970, at most an hour ahead; the default is in 5 minutes. The 16 bytes of
    `reference` distinguish equal payments, and are random by default.
    """
    if valid_until is None:
        valid_until = time.time_ns() // 1_000_000 + DEFAULT_VALIDITY_MS
    if reference is None:
        # As in the Rust client, a reference starts with the expiry time.
        reference = (valid_until % (1 << 48)).to_bytes(6, "big") + secrets.token_bytes(10)
    transaction = wire.Transaction(
        chain=bytes.fromhex(chain),
        valid_until=valid_until,
        reference=reference,
        signers=tuple(sorted(set(signers))),
        instructions=tuple(instructions),
    )
    if not transaction.instructions or not transaction.signers:
        raise codec.EncodeError("a transaction needs at least one instruction and one signer")
    # Reports an invalid field now, and not when the transaction is signed.
    wire.TRANSACTION.encode(transaction)
    return transaction


def transaction_id(transaction: wire.Transaction | wire.SignedTransaction) -> str:
    """The hexadecimal id. It does not depend on the signatures."""
    content = transaction.content if isinstance(transaction, wire.SignedTransaction) else transaction
    return digest("transaction id", wire.TRANSACTION.encode(content)).hex()


def _full_key(signer: Signer) -> FullKey:
    key = signer.public_key
    if key.scheme == "ed25519":
        return FullKey("ed25519", key.value)
    full_key = getattr(signer, "full_key", None)
    if not isinstance(full_key, FullKey) or full_key.public_key != key:
        raise SigningError(f"{key} is a {key.scheme} fingerprint: give its signer a matching `full_key` attribute")
    return full_key


def _message(transaction: wire.Transaction, scheme: str) -> bytes:
    if scheme == "sm2":
        return CURVES["sm2"].hash(b"syndic 2026 transaction id v1\0" + wire.TRANSACTION.encode(transaction))
    return bytes.fromhex(transaction_id(transaction))


def sign_transaction(transaction: wire.Transaction, signers: Iterable[Signer]) -> wire.SignedTransaction:
    """Signs with the signer of each key that the transaction lists, and checks the signatures."""
    by_key = {signer.public_key: signer for signer in signers}
    signatures, key_entries = [], []
    for key in transaction.signers:
        if key not in by_key:
            raise ValueError(f"there is no signer for {key}")
        full_key = _full_key(by_key[key])
        message = _message(transaction, full_key.scheme)
        signature = by_key[key].sign(message)
        if not full_key.verify(message, signature):
            raise SigningError(f"the signer of {full_key} returned an invalid signature")
        signatures.append(wire.SignatureEd25519(signature))
        if curve := CURVES.get(full_key.scheme):
            key_entries.append(wire.SignatureEd25519(bytes([curve.tag]) + full_key.value + bytes(30)))
    signed = wire.SignedTransaction(content=transaction, signatures=(*signatures, *key_entries))
    if (size := len(wire.SIGNED_TRANSACTION.encode(signed))) > TRANSACTION_BYTES_MAX:
        raise codec.EncodeError(f"the transaction has {size} bytes, but the limit is {TRANSACTION_BYTES_MAX}")
    return signed
