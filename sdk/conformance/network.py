"""The real networks of the scenario. The driver uses them through the CLI and plain HTTP, never through an SDK."""

import http.client
import json
import subprocess
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import Any

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from demokit.commands import environment, run
from demokit.network import Network
from demokit.steps import StepError

Json = dict[str, Any]

PATIENCE_SECONDS = 120
#: Short, so that proofs cross an epoch change soon.
EPOCH_SECONDS = 4


def key_field(key_file: Path, name: str) -> str:
    return dict(line.split(": ", 1) for line in key_file.read_text().splitlines()[1:])[name]


class Api:
    """A node's HTTP API on loopback."""

    def __init__(self, binaries: Path, open_port: int) -> None:
        self.binaries = binaries
        self.open_port = open_port
        self.open_url = f"http://127.0.0.1:{open_port}"

    def cli(self, *arguments: str) -> str:
        return run(self.binaries / "syndic", f"--node={self.open_url}", *arguments)

    def _connect(self) -> closing[http.client.HTTPConnection]:
        return closing(http.client.HTTPConnection("127.0.0.1", self.open_port, timeout=PATIENCE_SECONDS))

    def request(self, path: str, body: Json | None = None) -> Json:
        """Sends a GET, or a POST if there is a body, and repeats it until the node has a final answer."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            with self._connect() as connection:
                if body is None:
                    connection.request("GET", path)
                else:
                    connection.request("POST", path, json.dumps(body), {"Content-Type": "application/json"})
                response = connection.getresponse()
                answer: Json = json.load(response)
            if response.status == 200:
                return answer
            if response.status not in (202, 429, 503) or time.monotonic() > deadline:
                raise StepError(f"{path} answered {response.status}: {answer}")
            time.sleep(0.1)

    def sign(self, instructions: list[Json], key_files: list[Path]) -> Json:
        """Returns the body that submits the instructions."""
        keys = {key_field(file, "public"): bytes.fromhex(key_field(file, "secret")) for file in key_files}
        prepared = self.request("/v1/transactions/prepare", {"instructions": instructions, "signers": list(keys)})
        message = bytes.fromhex(prepared["signing_bytes"])
        signatures = [
            {"key": key, "signature": f"ed25519:{Ed25519PrivateKey.from_private_bytes(seed).sign(message).hex()}"}
            for key, seed in keys.items()
        ]
        return {"content": prepared["content"], "signatures": signatures}

    def apply(self, instructions: list[Json], key_files: list[Path]) -> Json:
        outcome = self.request("/v1/transactions?wait=10000", self.sign(instructions, key_files))
        if outcome["state"] != "applied":
            raise StepError(f"a transaction of the setup was not applied: {outcome}")
        return outcome

    def balance(self, account: str, asset: str) -> Json:
        balances: list[Json] = self.request(f"/v1/accounts/{account}/balances")["balances"]
        return next((each for each in balances if each["asset"] == asset), {"available": "0", "held": "0"})

    def bookings(self, account: str) -> list[Json]:
        bookings: list[Json] = self.request(f"/v1/bookings?account={account}&limit=1000")["bookings"]
        return bookings

    def events(self, account: str, after: str, count: int) -> list[Json]:
        """Reads the first transaction events of an account after a cursor."""
        events: list[Json] = []
        with self._connect() as connection:
            connection.request("GET", f"/v1/events?account={account}&after={after}")
            stream = connection.getresponse()
            while len(events) < count and (line := stream.readline()):
                if line.startswith(b"data:") and (event := json.loads(line[5:]))["kind"] == "transaction":
                    events.append(event)
        return events


class TlsNetwork(Api):
    """Four nodes. The first serves a second API with TLS, which needs a credential."""

    def __init__(self, binaries: Path, directory: Path, base_port: int) -> None:
        super().__init__(binaries, base_port + 100)
        self.directory = directory
        self.base_port = base_port
        self.tls_port = base_port + 150
        self.tls_url = f"https://127.0.0.1:{self.tls_port}"
        self.nodes = Network(binaries / "syndic", self.open_url, directory)
        self.tls = directory / "node-1" / "tls"
        self.genesis = directory / "genesis.json"
        self.checkpoint = directory / "checkpoint.json"

    @contextmanager
    def running(self) -> Iterator[None]:
        try:
            self.nodes.testnet("up", "--no-payment", f"--base-port={self.base_port}", f"--epoch={EPOCH_SECONDS}")
            self.cli("checkpoint", str(self.checkpoint), f"--genesis={self.genesis}")
            self.open_tls_api()
            yield
        finally:
            self.nodes.stop()

    def open_tls_api(self) -> None:
        self.administer("certificate", "new", "--host=127.0.0.1")
        # A node does not start a TLS API without any credential.
        self.administer("token", "create", "first", "--role=reader")
        address = f"127.0.0.1:{self.open_port}"
        config = self.nodes.config(1)
        config.write_text(config.read_text().replace(f'"{address}"', f'"{address},{self.tls_url}"'))
        self.nodes.configure(1, 'tls_client_ca = "tls/ca.pem"')

    def administer(self, *arguments: str) -> str:
        return self.nodes.administer(1, *arguments)

    def operator_key(self, institution: str) -> Path:
        return self.nodes.key(institution)


class DevNetwork(Api):
    """A `syndic-node dev` process."""

    def __init__(self, binaries: Path, description: Json) -> None:
        super().__init__(binaries, int(description["url"].rpartition(":")[2]))
        self.accounts: dict[str, Json] = description["accounts"]
        self.institutions: dict[str, Json] = description["institutions"]


@contextmanager
def dev_network(binaries: Path, protocol: int | None = None) -> Iterator[DevNetwork]:
    command = [str(binaries / "syndic-node"), "dev", "--port=0", *([f"--protocol={protocol}"] if protocol else [])]
    with subprocess.Popen(command, stdout=subprocess.PIPE, env=environment()) as process:
        try:
            line = process.stdout.readline() if process.stdout else b""
            if not line:
                raise StepError(f"{' '.join(command)} did not start")
            yield DevNetwork(binaries, json.loads(line))
        finally:
            process.terminate()
