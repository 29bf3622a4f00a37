"""P-256 and SM2 keys, against the vectors that OpenSSL made."""

import json
import subprocess
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from support import ROOT

import syndic
from syndic import FullKey, Key, KeyFileError, PublicKey, SigningError, _sm2, wire

VECTORS = json.loads((ROOT / "sdk/key-vectors.json").read_text())
KEYS = [Key(bytes.fromhex(each["secret"]), scheme=each["scheme"]) for each in VECTORS["keys"]]


def key_file(path: Path, public: object, protection: str, secret: str) -> Path:
    path.write_text(f"syndic key 1\npublic: {public}\nprotection: {protection}\nsecret: {secret}\n")
    return path


@pytest.mark.parametrize("vector", VECTORS["keys"])
def test_a_key_file_gives_the_key_and_its_fingerprint(vector: dict[str, str], tmp_path: Path) -> None:
    key = Key.load(key_file(tmp_path / "a.key", vector["full_key"], "none", vector["secret"] + "77" * 32))
    assert (str(key.full_key), str(key.public_key)) == (vector["full_key"], vector["public_key"])
    assert PublicKey.parse(vector["full_key"]) == key.public_key
    assert key.public_key.scheme == vector["scheme"]
    for secret in (vector["secret"], "00" * 64, "ff" * 64, "09" * 64):
        with pytest.raises(KeyFileError):
            Key.load(key_file(tmp_path / "a.key", vector["full_key"], "none", secret))


def recorded_signer(vector: dict[str, str]) -> Any:
    key = FullKey.parse(vector["key"])
    signatures = {bytes.fromhex(vector["message"]): syndic.signature_from_der(bytes.fromhex(vector["der"]))}
    return SimpleNamespace(full_key=key, public_key=key.public_key, sign=signatures.__getitem__)


@pytest.mark.parametrize("vector", VECTORS["transactions"])
def test_signatures_by_openssl_verify_and_give_the_recorded_bytes(vector: dict[str, Any]) -> None:
    content = wire.TRANSACTION.decode(bytes.fromhex(vector["content"]))
    signed = syndic.sign_transaction(content, map(recorded_signer, vector["signatures"]))
    assert wire.SIGNED_TRANSACTION.encode(signed).hex() == vector["signed"]
    assert len(syndic.sign_transaction(content, KEYS).signatures) == len(signed.signatures)


@pytest.mark.parametrize("key", [KEYS[0], KEYS[-1]])
def test_a_wrong_signature_or_an_incomplete_signer_is_refused(key: Key) -> None:
    signature = key.sign(b"a")
    assert key.full_key.verify(b"a", signature)
    assert not any(key.full_key.verify(b"b", each) for each in (signature, bytes(64), b"\xff" * 64, b""))
    content = syndic.build_transaction("11" * 32, [syndic.idempotency_key("AB", "k")], [key.public_key])
    with pytest.raises(SigningError, match="full_key"):
        syndic.sign_transaction(content, [SimpleNamespace(public_key=key.public_key, sign=key.sign)])


@pytest.mark.parametrize("text", ["p256:02" + "00" * 31 + "01", "sm2:02" + "ff" * 32, "p256:04" + "11" * 32, "rsa:00"])
def test_a_text_that_is_no_point_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"not a point|a public key is"):
        PublicKey.parse(text)


def command_key(directory: Path, command: object, timeout: int = 60) -> Key:
    settings = json.dumps({"command": command, "timeout_seconds": timeout})
    return Key.load(key_file(directory / "a.key", KEYS[-1].full_key, "command (runs a program)", settings))


OPENSSL = "openssl pkeyutl -rawin -keyform DER -inkey key.der -digest sm3 -pkeyopt distid:1234567812345678 -in message"


@pytest.mark.parametrize("encoder", ["cat", "base64", "od -An -v -tx1"])
def test_openssl_signs_as_an_external_command(tmp_path: Path, encoder: str) -> None:
    (tmp_path / "key.der").write_bytes(_sm2._PRIVATE_PREFIX + bytes.fromhex(VECTORS["keys"][-1]["secret"]))
    key = command_key(tmp_path, ["sh", "-c", f"cat > message && {OPENSSL} -sign | {encoder}"])
    assert KEYS[-1].full_key.verify(bytes(32), key.sign(bytes(32)))

    (tmp_path / "signature").write_bytes(_sm2.sign(bytes.fromhex(VECTORS["keys"][-1]["secret"]), bytes(32)))
    subprocess.run([*OPENSSL.split(), "-verify", "-sigfile", "signature"], cwd=tmp_path, check=True)


@pytest.mark.parametrize(
    ("command", "timeout", "message"),
    [
        (["./missing"], 60, "cannot be started"),
        (["false"], 60, "status 1"),
        (["yes"], 60, "more than 4096"),
        (["echo", "11" * 64], 60, "no valid signature"),
        (["sleep", "600"], 1, "within 1 s"),
        ("true", 60, "damaged"),
        ([], 60, "damaged"),
        (["true"], 0, "damaged"),
    ],
)
def test_a_failing_command_is_explained(tmp_path: Path, command: object, timeout: int, message: str) -> None:
    with pytest.raises((SigningError, KeyFileError), match=message):
        command_key(tmp_path, command, timeout).sign(bytes(32))
