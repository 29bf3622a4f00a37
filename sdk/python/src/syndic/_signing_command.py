"""The external signing command of a key file. See docs/integrate/signing.md."""

import base64
import json
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

from syndic.errors import KeyFileError, SigningError
from syndic.schemes import FullKey, signature_from_der

OUTPUT_BYTES_MAX = 4096
TIMEOUT_SECONDS_MAX = 600


def _readings(output: bytes) -> Iterator[bytes]:
    """Every signature that the output could be: DER or 64 bytes, as binary, hexadecimal or Base64."""
    decoded, text = [output], b"".join(output.split())
    with suppress(ValueError):
        decoded.append(bytes.fromhex(text.decode()))
    with suppress(ValueError):
        decoded.append(base64.b64decode(text, validate=True))
    for each in decoded:
        yield each
        with suppress(ValueError):
            yield signature_from_der(each)


class SigningCommand:
    def __init__(self, path: Path, key: FullKey, settings: str) -> None:
        self._path = path.absolute()
        self._key = key
        try:
            fields = json.loads(settings)
            self._command, self._timeout = fields["command"], fields["timeout_seconds"]
            is_valid = isinstance(self._command, list) and {type(each) for each in self._command} == {str}
            is_valid &= type(self._timeout) is int and 1 <= self._timeout <= TIMEOUT_SECONDS_MAX
        except ValueError, KeyError, TypeError:
            is_valid = False
        if not is_valid:
            raise KeyFileError(f"the signing command in {path} is damaged: write it with `syndic keys import`")

    def __call__(self, message: bytes) -> bytes:
        output = self._run(message)
        for signature in _readings(output):
            if self._key.verify(message, signature):
                return signature
        raise self._error(f"printed no valid signature of {self._key}: check its key, hash and SM2 user id")

    def _error(self, cause: str) -> SigningError:
        # Without the arguments, which can contain credentials.
        return SigningError(f"the signing command {self._command[0]!r} of {self._path} {cause}")

    def _run(self, message: bytes) -> bytes:
        directory, (program, *arguments) = self._path.parent, self._command
        command = [directory / program if "/" in program else program, *arguments]
        try:
            process = subprocess.Popen(command, cwd=directory, stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0)
        except (OSError, ValueError) as error:
            raise self._error(f"cannot be started: {error}") from None
        output = bytearray()

        def exchange() -> None:
            assert process.stdin is not None
            assert process.stdout is not None
            # If the program ends without reading, its exit status explains more than the broken pipe.
            with suppress(OSError), process.stdin:
                process.stdin.write(message)
            with process.stdout:
                while len(output) <= OUTPUT_BYTES_MAX and (chunk := process.stdout.read(OUTPUT_BYTES_MAX)):
                    output.extend(chunk)

        # In a thread, because a child of the program can keep the pipe open after the program is killed.
        reader, deadline = threading.Thread(target=exchange, daemon=True), time.monotonic() + self._timeout
        try:
            reader.start()
            reader.join(self._timeout)
            if reader.is_alive():
                raise subprocess.TimeoutExpired(program, self._timeout)
            if len(output) > OUTPUT_BYTES_MAX:
                raise self._error(f"printed more than {OUTPUT_BYTES_MAX} bytes: it must print only the signature")
            if status := process.wait(max(deadline - time.monotonic(), 0)):
                raise self._error(f"ended with status {status}: see its standard error")
        except subprocess.TimeoutExpired:
            raise self._error(f"did not end within {self._timeout} s: check it, or raise timeout_seconds") from None
        finally:
            process.kill()
            process.wait()
        return bytes(output)
