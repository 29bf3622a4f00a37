"""Signers, and the key files of the `syndic` command."""

import os
import unicodedata
from pathlib import Path
from typing import Protocol

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from syndic._identifiers import PublicKey
from syndic.errors import KeyFileError

_FORMAT = "syndic key 1"


class Signer(Protocol):
    """Anything that signs with an Ed25519 key, such as an adapter for an HSM or a key management service."""

    @property
    def public_key(self) -> PublicKey: ...

    def sign(self, message: bytes, /) -> bytes:
        """Returns the 64-byte signature of the message, by plain Ed25519 without hashing it first."""


class Key:
    """An Ed25519 key in memory."""

    def __init__(self, seed: bytes) -> None:
        """`seed` is the 32-byte private key of RFC 8032."""
        self._private = Ed25519PrivateKey.from_private_bytes(seed)
        self._public = PublicKey(self._private.public_key().public_bytes_raw())

    @classmethod
    def load(cls, path: str | os.PathLike[str], passphrase: str | None = None) -> "Key":
        """Reads a file that `syndic keys new` wrote. A passphrase needs the extra `syndic[passphrase]`."""
        try:
            header, *lines = Path(path).read_text(encoding="utf-8-sig").strip().splitlines()
            fields = dict(line.split(": ", 1) for line in lines)
            public, protection = PublicKey.parse(fields["public"]), fields["protection"]
        except (ValueError, KeyError):
            # The cause could quote the secret.
            raise KeyFileError(f"{path} is not a key file") from None
        if header != _FORMAT:
            raise KeyFileError(f"{path} is not a key file of the format {_FORMAT!r}")
        if not protection.startswith(("none", "passphrase")):
            raise KeyFileError(f"{path} has the protection {protection!r}: implement a Signer for this key")
        try:
            secret = bytes.fromhex(fields["secret"])
            key = cls(secret if protection.startswith("none") else _decrypt(path, secret, passphrase))
        except (ValueError, KeyError):
            raise KeyFileError(f"the secret in {path} is damaged") from None
        if key.public_key != public:
            raise KeyFileError(f"the secret in {path} does not belong to its public key")
        return key

    @property
    def public_key(self) -> PublicKey:
        return self._public

    def sign(self, message: bytes, /) -> bytes:
        return self._private.sign(message)

    def __repr__(self) -> str:
        return f"<Key {self._public}>"


def _decrypt(path: str | os.PathLike[str], secret: bytes, passphrase: str | None) -> bytes:
    if passphrase is None:
        raise KeyFileError(f"{path} needs a passphrase")
    try:
        import pyrage
    except ImportError:
        raise KeyFileError(f"{path} has a passphrase: install the extra syndic[passphrase]") from None
    try:
        return bytes(pyrage.passphrase.decrypt(secret, unicodedata.normalize("NFKC", passphrase)))
    except pyrage.DecryptError:
        raise KeyFileError(f"the passphrase of {path} is wrong, or the file is damaged") from None
