"""Accounts and public keys: the wire types that also have a text form."""

import re
from dataclasses import dataclass

from syndic import _fingerprints, codec

_ACCOUNT = re.compile(r"([A-Z]{2,8})([0-9]{2})-(0|[1-9][0-9]{0,19})")
_PUBLIC_KEY = re.compile(r"ed25519:([0-9a-f]{64})")


@dataclass(frozen=True, order=True)
class AccountId:
    """An account. Its text form, such as `AB11-1001`, includes check digits."""

    institution: str
    number: int

    def __post_init__(self) -> None:
        ACCOUNT_ID.encode(self)

    @classmethod
    def parse(cls, text: str | AccountId) -> AccountId:
        """Parses an account, and raises `ValueError` unless its check digits are correct."""
        if isinstance(text, AccountId):
            return text
        if not (parts := _ACCOUNT.fullmatch(text)):
            raise ValueError(f"{text!r} is not an account such as AB11-1001")
        account = cls(parts[1], int(parts[3]))
        if parts[2] != account.check_digits:
            raise ValueError(f"the check digits of {text} are wrong: a character is mistyped")
        return account

    @property
    def check_digits(self) -> str:
        """ISO 7064 MOD 97-10, as in an IBAN."""
        digits = "".join(str(int(character, 36)) for character in f"{self.number}{self.institution}00")
        return f"{98 - int(digits) % 97:02d}"

    def __str__(self) -> str:
        return f"{self.institution}{self.check_digits}-{self.number}"


@dataclass(frozen=True, order=True)
class PublicKey:
    """An Ed25519 key, or the fingerprint of a P-256 or SM2 key. Both print as `ed25519:` and 64 hexadecimal digits."""

    value: bytes

    def __post_init__(self) -> None:
        PUBLIC_KEY.encode(self)

    @classmethod
    def parse(cls, text: str) -> PublicKey:
        """Also takes a `p256:` or `sm2:` key, and returns its fingerprint."""
        if parts := _PUBLIC_KEY.fullmatch(text):
            return cls(bytes.fromhex(parts[1]))
        scheme, key = _fingerprints.parse_full_key(text)
        return cls(_fingerprints.CURVES[scheme].fingerprint(key))

    @property
    def scheme(self) -> str:
        """`ed25519`, `p256` or `sm2`."""
        return _fingerprints.scheme_of(self.value)

    def __str__(self) -> str:
        return f"ed25519:{self.value.hex()}"


ACCOUNT_ID: codec.Codec[AccountId] = codec.Struct(AccountId, institution=codec.INSTITUTION, number=codec.ACCOUNT_NUMBER)
PUBLIC_KEY: codec.Codec[PublicKey] = codec.Union("PublicKey", {0: codec.Struct(PublicKey, value=codec.Fixed(32))})
