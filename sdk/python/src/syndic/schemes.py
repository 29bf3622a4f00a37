"""Public keys of the three signature schemes. P-256 and SM2 need protocol 4."""

from dataclasses import dataclass
from functools import cached_property

from cryptography.exceptions import InvalidSignature
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.asymmetric.utils import decode_dss_signature, encode_dss_signature

from syndic import _sm2
from syndic._crypto import is_valid_signature
from syndic._fingerprints import CURVES, parse_full_key
from syndic._identifiers import PublicKey

SCHEMES = ("ed25519", *CURVES)


@dataclass(frozen=True)
class FullKey:
    """A public key with its scheme, as key files show it. The ledger names it by `public_key`."""

    #: `ed25519`, `p256` or `sm2`.
    scheme: str
    #: 32 bytes for Ed25519, and otherwise the 33 bytes of a compressed point.
    value: bytes

    def __post_init__(self) -> None:
        if self.scheme != "ed25519":
            parse_full_key(str(self))
        elif (scheme := PublicKey(self.value).scheme) != "ed25519":
            raise ValueError(f"{self} is only a fingerprint: pass the key's `{scheme}:` text")

    @classmethod
    def parse(cls, text: str) -> FullKey:
        if text.startswith("ed25519:"):
            return cls("ed25519", PublicKey.parse(text).value)
        return cls(*parse_full_key(text))

    def __str__(self) -> str:
        return f"{self.scheme}:{self.value.hex()}"

    @cached_property
    def public_key(self) -> PublicKey:
        """The Ed25519 key itself, or the fingerprint of a P-256 or SM2 key."""
        return PublicKey(self.value if self.scheme == "ed25519" else CURVES[self.scheme].fingerprint(self.value))

    def verify(self, message: bytes, signature: bytes) -> bool:
        """Checks a signature of 64 bytes, which for P-256 and SM2 are r and s."""
        if len(signature) != 64:
            return False
        if self.scheme == "ed25519":
            return is_valid_signature(self.public_key, message, signature)
        der = encode_dss_signature(int.from_bytes(signature[:32], "big"), int.from_bytes(signature[32:], "big"))
        if self.scheme == "sm2":
            return _sm2.verify(self.value, message, der)
        key = ec.EllipticCurvePublicKey.from_encoded_point(ec.SECP256R1(), self.value)
        try:
            key.verify(der, message, ec.ECDSA(hashes.SHA256()))
        except InvalidSignature:
            return False
        return True


def signature_from_der(der: bytes) -> bytes:
    """Converts a P-256 or SM2 signature from DER, as most key services return it, to the 64 bytes of r and s."""
    try:
        return b"".join(number.to_bytes(32, "big") for number in decode_dss_signature(der))
    except ValueError, OverflowError:
        raise ValueError("the signature is not a DER sequence of two 256-bit integers") from None
