"""The hash function and the signature check."""

from blake3 import blake3
from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PublicKey

from syndic._identifiers import PublicKey


def digest(context: str, data: bytes) -> bytes:
    """BLAKE3 in key derivation mode. `context` is the variable part of the context string, such as `receipt`."""
    return blake3(data, derive_key_context=f"syndic 2026 {context} v1").digest()


def is_valid_signature(key: PublicKey, message: bytes, signature: bytes) -> bool:
    """Uses OpenSSL's cofactorless rule, which accepts a subset of what ZIP 215 and thus the ledger accepts."""
    try:
        Ed25519PublicKey.from_public_bytes(key.value).verify(signature, message)
    except InvalidSignature:
        return False
    return True
