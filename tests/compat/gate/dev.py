"""Runs `syndic-node dev`, for checks that need a ledger but no consensus."""

from collections.abc import Iterator
from contextlib import contextmanager

from gate.api import Api
from gate.binaries import Binaries
from gate.expect import FatalError, eventually, require
from gate.network import API_PORT_OFFSET


@contextmanager
def running(binaries: Binaries, base_port: int, folder: str) -> Iterator[Api]:
    """Continues the chain in `folder`, or founds one."""
    api, log = Api(base_port + API_PORT_OFFSET), f"{folder}.log"
    command = ["syndic-node", "dev", "--dir", folder, "--port", str(api.port), "--grpc-port", str(base_port)]
    with binaries.serving(command, log) as process:

        def is_ready() -> None:
            if process.poll() is not None:
                raise FatalError(f"syndic-node dev exited with status {process.returncode}")
            require(b'"genesis_file"' in (binaries.workdir / log).read_bytes(), "syndic-node dev is not ready")

        eventually(is_ready)
        yield api
