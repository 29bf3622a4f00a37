"""Signers, and the key files of the `syndic` command."""

import os
import unicodedata
from collections.abc import Callable
from functools import partial
from pathlib import Path
from typing import NoReturn, Protocol

from cryptography.hazmat.primitives import hashes, serialization
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from syndic import _sm2
from syndic._fingerprints import CURVES
from syndic._identifiers import PublicKey
from syndic._signing_command import SigningCommand
from syndic.errors import KeyFileError
from syndic.schemes import SCHEMES, FullKey, signature_from_der

_FORMAT = "syndic key 1"


class Signer(Protocol):
    """Anything that signs, such as an adapter for an HSM or a key management service.

    A P-256 or SM2 signer also has the attribute `full_key`, a `FullKey`, and its `public_key` is that key's.
    """

    @property
    def public_key(self) -> PublicKey: ...

    def sign(self, message: bytes, /) -> bytes:
        """Returns the 64-byte signature of the message, by plain Ed25519 without hashing it first.

        For P-256 it is r and s by ECDSA with SHA-256, and for SM2 with SM3 and the user id `1234567812345678`.
        """


def _open_secret(scheme: str, secret: bytes) -> tuple[FullKey, Callable[[bytes], bytes]]:
    if scheme not in SCHEMES:
        raise ValueError(f"unknown scheme {scheme!r}: use one of {', '.join(SCHEMES)}")
    if scheme == "ed25519":
        private = Ed25519PrivateKey.from_private_bytes(secret)
        return FullKey(scheme, private.public_key().public_bytes_raw()), private.sign
    scalar = int.from_bytes(secret, "big")
    # SM2 divides by the scalar plus one.
    if len(secret) != 32 or not 0 < scalar < CURVES[scheme].order - (scheme == "sm2"):
        raise ValueError(f"a {scheme} secret is a number of 32 bytes, above zero and below the order of the curve")
    if scheme == "sm2":
        return FullKey(scheme, _sm2.public_point(secret)), lambda message: signature_from_der(
            _sm2.sign(secret, message)
        )
    key = ec.derive_private_key(scalar, ec.SECP256R1())
    point = key.public_key().public_bytes(serialization.Encoding.X962, serialization.PublicFormat.CompressedPoint)
    return FullKey(scheme, point), lambda message: signature_from_der(key.sign(message, ec.ECDSA(hashes.SHA256())))


class Key:
    """A private key, in memory or behind the signing command of a key file."""

    #: Gives the derivation secret of its file, if that has one.
    _derivation_secret: Callable[[], bytes] | None = None

    def __init__(self, seed: bytes, *, scheme: str = "ed25519") -> None:
        """`seed` is the 32-byte private key of RFC 8032, or for `p256` and `sm2` the big-endian scalar."""
        self._full_key, self._sign = _open_secret(scheme, seed)

    @classmethod
    def load(cls, path: str | os.PathLike[str], passphrase: str | None = None) -> Key:
        """Reads a file that `syndic keys new` or `syndic keys import` wrote.

        A passphrase needs the extra `syndic[passphrase]`. The file can name a program that `sign` runs, so load only
        files that you trust.
        """
        try:
            header, *lines = Path(path).read_text(encoding="utf-8-sig").strip().splitlines()
            fields = dict(line.split(": ", 1) for line in lines)
            public, protection = FullKey.parse(fields["public"]), fields["protection"]
        except ValueError, KeyError:
            # The cause could quote the secret.
            raise KeyFileError(f"{path} is not a key file") from None
        if header != _FORMAT:
            raise KeyFileError(f"{path} is not a key file of the format {_FORMAT!r}")
        if protection.startswith("command"):
            key = cls.__new__(cls)
            key._full_key, key._sign = public, SigningCommand(Path(path), public, fields.get("secret", ""))
            if "derivation" in fields:
                key._derivation_secret = partial(_open_derivation_secret, path, fields["derivation"], passphrase)
            return key
        if not protection.startswith(("none", "passphrase")):
            raise KeyFileError(f"{path} has the protection {protection!r}: implement a Signer for this key")
        try:
            secret = bytes.fromhex(fields["secret"])
            if protection.startswith("passphrase"):
                secret = _decrypt(path, secret, passphrase)
            # A P-256 or SM2 scalar is followed by the derivation secret.
            key = cls(secret if public.scheme == "ed25519" else secret[:-32], scheme=public.scheme)
            if public.scheme != "ed25519":
                key._derivation_secret = lambda: secret[-32:]
        except ValueError, KeyError:
            raise KeyFileError(f"the secret in {path} is damaged") from None
        if key.full_key != public:
            raise KeyFileError(f"the secret in {path} does not belong to its public key")
        return key

    @property
    def public_key(self) -> PublicKey:
        return self._full_key.public_key

    @property
    def full_key(self) -> FullKey:
        return self._full_key

    def sign(self, message: bytes, /) -> bytes:
        return self._sign(message)

    def __repr__(self) -> str:
        return f"<Key {self._full_key}>"

    def __reduce__(self) -> NoReturn:
        raise TypeError("pickling a key would copy its secret into a queue: pass the path, and load it in the worker")

    def __copy__(self) -> Key:
        return self

    def __deepcopy__(self, memo: object) -> Key:
        return self


def _open_derivation_secret(path: str | os.PathLike[str], text: str, passphrase: str | None) -> bytes:
    try:
        secret = bytes.fromhex(text)
    except ValueError:
        secret = b""
    # An encrypted one is longer.
    if len(secret) > 32:
        secret = _decrypt(path, secret, passphrase)
    if len(secret) != 32:
        raise KeyFileError(f"the derivation secret in {path} is damaged")
    return secret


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
