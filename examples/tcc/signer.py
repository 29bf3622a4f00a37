"""Ed25519 signatures, made by OpenSSL 3 because Python's standard library has none.

A production system would call its HSM or a cryptography library here.
"""

import subprocess
import tempfile
from pathlib import Path

PKCS8_HEADER = bytes.fromhex("302e020100300506032b657004220420")


class Signer:
    """Signs with a key file of `syndic keys new --unprotected`."""

    def __init__(self, path: Path) -> None:
        fields = dict(line.split(": ", 1) for line in path.read_text().splitlines()[1:])
        if not fields["protection"].startswith("none"):
            raise ValueError(f"{path} is encrypted, and this example reads only unprotected key files")
        self.public_key = fields["public"]
        self._private_key = PKCS8_HEADER + bytes.fromhex(fields["secret"])

    def sign(self, message: bytes) -> str:
        # OpenSSL reads an Ed25519 message only from a regular file. The secret key goes through a pipe.
        with tempfile.NamedTemporaryFile(buffering=0) as file:
            file.write(message)
            command = ["openssl", "pkeyutl", "-sign", "-rawin", "-keyform", "DER", "-inkey", "/dev/stdin"]
            signed = subprocess.run(
                [*command, "-in", file.name], input=self._private_key, capture_output=True, check=False
            )
        if signed.returncode != 0:
            raise RuntimeError(f"openssl could not sign: {signed.stderr.decode()}")
        return f"ed25519:{signed.stdout.hex()}"
