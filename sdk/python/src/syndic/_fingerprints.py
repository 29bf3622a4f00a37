"""The 32-byte fingerprints by which the ledger names P-256 and SM2 keys. See docs/reference/key-types.md."""

import re
from dataclasses import dataclass

from cryptography.hazmat.primitives import hashes

_FULL_KEY = re.compile(r"(p256|sm2):(0[23][0-9a-f]{64})")
_ED25519_PRIME = 2**255 - 19
_ED25519_D = 0x52036CEE2B6FFE738CC740797779E89800700A4D4141D8AB75EB4DCA135978A3


@dataclass(frozen=True, kw_only=True)
class Curve:
    """The curve y^2 = x^3 - 3x + b, and its marks on the ledger."""

    tag: int
    marker: bytes
    algorithm: hashes.HashAlgorithm
    prime: int
    b: int
    order: int

    def hash(self, data: bytes) -> bytes:
        state = hashes.Hash(self.algorithm)
        state.update(data)
        return state.finalize()

    def contains(self, key: bytes) -> bool:
        """Whether the bytes are a compressed point."""
        x = int.from_bytes(key[1:], "big")
        is_compressed = len(key) == 33 and key[0] in (2, 3) and x < self.prime
        return is_compressed and pow(x**3 - 3 * x + self.b, self.prime // 2, self.prime) == 1

    def fingerprint(self, key: bytes) -> bytes:
        head = self.marker + self.hash(b"syndic 2026 key fingerprint v1\0" + bytes([self.tag]) + key)[:27]
        return next(each for counter in range(128) if not _is_ed25519_point(each := head + bytes([counter])))


CURVES = {
    "p256": Curve(
        tag=1,
        marker=b"p256",
        algorithm=hashes.SHA256(),
        prime=0xFFFFFFFF00000001000000000000000000000000FFFFFFFFFFFFFFFFFFFFFFFF,
        b=0x5AC635D8AA3A93E7B3EBBD55769886BC651D06B0CC53B0F63BCE3C3E27D2604B,
        order=0xFFFFFFFF00000000FFFFFFFFFFFFFFFFBCE6FAADA7179E84F3B9CAC2FC632551,
    ),
    "sm2": Curve(
        tag=2,
        marker=b"sm2\0",
        algorithm=hashes.SM3(),
        prime=0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFFF00000000FFFFFFFFFFFFFFFF,
        b=0x28E9FA9E9D9F5E344D5A9E4BCF6509A7F39789F515AB8F92DDBCBD414D940E93,
        order=0xFFFFFFFEFFFFFFFFFFFFFFFFFFFFFFFF7203DF6B21C6052B53BBF40939D54123,
    ),
}


def _is_ed25519_point(value: bytes) -> bool:
    y = int.from_bytes(value, "little") % (1 << 255)
    return pow((y * y - 1) * (_ED25519_D * y * y + 1), _ED25519_PRIME // 2, _ED25519_PRIME) != _ED25519_PRIME - 1


def scheme_of(value: bytes) -> str:
    marked = (name for name, curve in CURVES.items() if value.startswith(curve.marker) and not _is_ed25519_point(value))
    return next(marked, "ed25519")


def parse_full_key(text: str) -> tuple[str, bytes]:
    """The scheme and the point of a `p256:` or `sm2:` text."""
    if not (parts := _FULL_KEY.fullmatch(text)):
        raise ValueError(
            "a public key is `ed25519:` and 64 lower-case hexadecimal digits, or `p256:` or `sm2:` and 66 of them"
        )
    if not CURVES[parts[1]].contains(key := bytes.fromhex(parts[2])):
        raise ValueError(f"{text} is not a point of its curve: a character is mistyped")
    return parts[1], key
