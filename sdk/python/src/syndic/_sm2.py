"""SM2 signatures by the machine's OpenSSL 3.

`cryptography` has no SM2, and Python's integers would leak the private key through timing.
"""

import ctypes
import functools
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from ctypes import c_char_p, c_int, c_long, c_size_t, c_void_p

from syndic.errors import SigningError

USER_ID = b"1234567812345678"
#: Only names with a version: macOS ends a process that loads its unversioned libcrypto.
_LIBRARIES = (
    "libcrypto.so.3",
    "libcrypto.3.dylib",
    "/opt/homebrew/opt/openssl@3/lib/libcrypto.3.dylib",
    "/usr/local/opt/openssl@3/lib/libcrypto.3.dylib",
    "libcrypto-3-x64.dll",
    "libcrypto-3.dll",
)
#: The result and the parameters of each function.
_FUNCTIONS = {
    "d2i_AutoPrivateKey": (c_void_p, [c_void_p, c_void_p, c_long]),
    "d2i_PUBKEY": (c_void_p, [c_void_p, c_void_p, c_long]),
    "ERR_clear_error": (None, []),
    "EVP_DigestSign": (c_int, [c_void_p, c_char_p, c_void_p, c_char_p, c_size_t]),
    "EVP_DigestSignInit": (c_int, [c_void_p] * 5),
    "EVP_DigestVerify": (c_int, [c_void_p, c_char_p, c_size_t, c_char_p, c_size_t]),
    "EVP_DigestVerifyInit": (c_int, [c_void_p] * 5),
    "EVP_MD_CTX_free": (None, [c_void_p]),
    "EVP_MD_CTX_new": (c_void_p, []),
    "EVP_MD_CTX_set_pkey_ctx": (None, [c_void_p, c_void_p]),
    "EVP_PKEY_CTX_free": (None, [c_void_p]),
    "EVP_PKEY_CTX_new": (c_void_p, [c_void_p, c_void_p]),
    "EVP_PKEY_CTX_set1_id": (c_int, [c_void_p, c_char_p, c_int]),
    "EVP_PKEY_free": (None, [c_void_p]),
    "EVP_PKEY_get_octet_string_param": (c_int, [c_void_p, c_char_p, c_char_p, c_size_t, c_void_p]),
    "EVP_sm3": (c_void_p, []),
}
#: The DER that precedes a scalar in PKCS #8, and a compressed point in a SubjectPublicKeyInfo.
_PRIVATE_PREFIX = bytes.fromhex("3041020100301306072a8648ce3d020106082a811ccf5501822d042730250201010420")
_PUBLIC_PREFIX = bytes.fromhex("3039301306072a8648ce3d020106082a811ccf5501822d032200")
_SIGNATURE_BYTES_MAX = 72
_ADVICE = "SM2 keys need the library libcrypto of OpenSSL 3, built with SM2 and not in FIPS mode: install it"


@functools.cache
def _library() -> ctypes.CDLL:
    for name in _LIBRARIES:
        try:
            library = ctypes.CDLL(name)
            for function, (result, parameters) in _FUNCTIONS.items():
                getattr(library, function).restype = result
                getattr(library, function).argtypes = parameters
        except OSError, AttributeError:
            continue
        return library
    raise SigningError(_ADVICE)


def _checked(result: int | None, action: str) -> int:
    """OpenSSL reports a failure as a null pointer, zero or a negative number."""
    if result is None or result <= 0:
        raise SigningError(f"OpenSSL cannot {action}. {_ADVICE}")
    return result


@contextmanager
def _loaded(der: bytes, *, is_private: bool) -> Iterator[tuple[int, int]]:
    """The key, and a digest context with the key and the user id."""
    library = _library()
    decode = library.d2i_AutoPrivateKey if is_private else library.d2i_PUBKEY
    with ExitStack() as cleanup:
        # The `ssl` module shares this thread's error queue.
        cleanup.callback(library.ERR_clear_error)
        key = _checked(decode(None, ctypes.byref(c_char_p(der)), len(der)), "read the SM2 key")
        cleanup.callback(library.EVP_PKEY_free, key)
        key_context = _checked(library.EVP_PKEY_CTX_new(key, None), "use the SM2 key")
        cleanup.callback(library.EVP_PKEY_CTX_free, key_context)
        _checked(library.EVP_PKEY_CTX_set1_id(key_context, USER_ID, len(USER_ID)), "set the SM2 user id")
        context = _checked(library.EVP_MD_CTX_new(), "allocate a context")
        cleanup.callback(library.EVP_MD_CTX_free, context)
        library.EVP_MD_CTX_set_pkey_ctx(context, key_context)
        yield key, context


def public_point(scalar: bytes) -> bytes:
    """In compressed form."""
    point, size = ctypes.create_string_buffer(65), c_size_t()
    with _loaded(_PRIVATE_PREFIX + scalar, is_private=True) as (key, _):
        found = _library().EVP_PKEY_get_octet_string_param(key, b"pub", point, len(point), ctypes.byref(size))
        _checked(found, "derive the SM2 public key")
    return point.raw[:33] if size.value == 33 else bytes([2 + point.raw[64] % 2]) + point.raw[1:33]


def sign(scalar: bytes, message: bytes) -> bytes:
    """Returns DER."""
    library = _library()
    signature, size = ctypes.create_string_buffer(_SIGNATURE_BYTES_MAX), c_size_t(_SIGNATURE_BYTES_MAX)
    with _loaded(_PRIVATE_PREFIX + scalar, is_private=True) as (key, context):
        _checked(library.EVP_DigestSignInit(context, None, library.EVP_sm3(), None, key), "sign with SM2")
        _checked(library.EVP_DigestSign(context, signature, ctypes.byref(size), message, len(message)), "sign with SM2")
    return signature.raw[: size.value]


def verify(point: bytes, message: bytes, der: bytes) -> bool:
    library = _library()
    with _loaded(_PUBLIC_PREFIX + point, is_private=False) as (key, context):
        _checked(library.EVP_DigestVerifyInit(context, None, library.EVP_sm3(), None, key), "verify with SM2")
        return bool(library.EVP_DigestVerify(context, der, len(der), message, len(message)) == 1)
