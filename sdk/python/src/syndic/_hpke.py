"""Single-shot HPKE (RFC 9180) in base mode, with X25519, HKDF-SHA256 and ChaCha20-Poly1305.

The primitives are those of `cryptography`. Its own HPKE cannot be used, because it draws the ephemeral key at random,
and a bank recomputes each envelope from the secret in it.
"""

import hmac

from cryptography.hazmat.primitives.asymmetric.x25519 import X25519PrivateKey, X25519PublicKey
from cryptography.hazmat.primitives.ciphers.aead import ChaCha20Poly1305
from cryptography.hazmat.primitives.hashes import SHA256
from cryptography.hazmat.primitives.kdf.hkdf import HKDFExpand

_KEM = b"HPKE-v1KEM\x00\x20"
_SUITE = b"HPKE-v1HPKE\x00\x20\x00\x01\x00\x03"
_BASE_MODE = b"\x00"
NONCE_BYTES = 12


def _extract(suite: bytes, label: bytes, material: bytes, salt: bytes = b"") -> bytes:
    return hmac.digest(salt, suite + label + material, "sha256")


def _expand(suite: bytes, key: bytes, label: bytes, info: bytes, length: int = 32) -> bytes:
    return HKDFExpand(SHA256(), length, length.to_bytes(2, "big") + suite + label + info).derive(key)


def seal(reader: bytes, plaintext: bytes, *, info: bytes, aad: bytes, seed: bytes) -> bytes:
    """The encapsulated key, followed by the ciphertext. Never use one `seed` for two different messages.

    Raises `ValueError` if the reader's key is unusable, such as a point of low order.
    """
    ephemeral = X25519PrivateKey.from_private_bytes(_expand(_KEM, _extract(_KEM, b"dkp_prk", seed), b"sk", b""))
    encapsulated = ephemeral.public_key().public_bytes_raw()
    agreed = ephemeral.exchange(X25519PublicKey.from_public_bytes(reader))
    shared = _expand(_KEM, _extract(_KEM, b"eae_prk", agreed), b"shared_secret", encapsulated + reader)
    schedule = _BASE_MODE + _extract(_SUITE, b"psk_id_hash", b"") + _extract(_SUITE, b"info_hash", info)
    secret = _extract(_SUITE, b"secret", b"", salt=shared)
    key = _expand(_SUITE, secret, b"key", schedule)
    nonce = _expand(_SUITE, secret, b"base_nonce", schedule, NONCE_BYTES)
    return encapsulated + ChaCha20Poly1305(key).encrypt(nonce, plaintext, aad)
