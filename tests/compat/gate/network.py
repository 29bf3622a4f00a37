"""A four-node network on loopback, in the directory layout of `scripts/testnet`."""

import shutil
import socket
import subprocess
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from gate.api import Api
from gate.binaries import Binaries
from gate.expect import DEADLINE_SECONDS, FatalError, GateError, Json, concurrently, eventually, expect, require

INSTITUTIONS = ("AB", "CD", "EF", "GH")
API_PORT_OFFSET = 100
# A check has ten ports from its base port, and ten from the API ports. The nodes take the first four of each.
POSTGRES_PORT_OFFSET, WEBHOOK_PORT_OFFSET, BRIDGE_METRICS_PORT_OFFSET, TLS_API_PORT_OFFSET = 5, 6, 7, 104
LOG_LINES_SHOWN = 8
# With the default, each `init` and each start in the first epoch computes four million hashes.
REVEAL_LINKS = 65_536


class Node:
    def __init__(self, workdir: Path, base_port: int, index: int) -> None:
        self.name = f"node-{index + 1}"
        self.institution = INSTITUTIONS[index]
        self.directory = workdir / self.name
        self.config = self.directory / "node.toml"
        self.port = base_port + index
        self.api = Api(self.port + API_PORT_OFFSET)
        self.process: subprocess.Popen[bytes] | None = None

    def start(self, binaries: Binaries) -> None:
        self.process = binaries.start(["syndic-node", "run", "--config", str(self.config)], self.directory / "node.log")
        (self.directory / "pid").write_text(f"{self.process.pid}\n")

    def stop(self) -> None:
        """Sends SIGTERM and requires a clean exit."""
        if self.process is not None:
            self.process.terminate()
            try:
                status = self.process.wait(DEADLINE_SECONDS)
            except subprocess.TimeoutExpired:
                raise FatalError(f"{self.name} did not stop within {DEADLINE_SECONDS} s") from None
            self.process = None
            expect(f"exit status of {self.name}", status, 0)

    def kill(self) -> None:
        if self.process is not None:
            self.process.kill()
            self.process.wait()
            self.process = None

    def status(self) -> Json:
        """A single attempt, so that a polling caller notices when the process has exited."""
        self.api.request("/v1/status")
        return self.api.get("/v1/status")

    def verify(self, binaries: Binaries) -> str:
        """Replays the chain of the stopped node from genesis, compares every state root, and returns the report."""
        return binaries.run("syndic-node", "verify", "--config", str(self.config))

    def log(self) -> str:
        """The output of all processes that have run in this node's directory."""
        path = self.directory / "node.log"
        return path.read_text(errors="replace") if path.exists() else ""

    def log_tail(self) -> str:
        return "".join(f"\n  {self.name}: {line}" for line in self.log().splitlines()[-LOG_LINES_SHOWN:])


class Network:
    def __init__(self, workdir: Path, base_port: int) -> None:
        self.workdir = workdir
        self.nodes = [Node(workdir, base_port, index) for index in range(len(INSTITUTIONS))]

    def create(self, binaries: Binaries, epoch_seconds: int = 60) -> None:
        """Creates keys, node directories and a genesis, with commands that every release has."""
        (self.workdir / "keys").mkdir()
        for node in self.nodes:
            code = node.institution
            public_key = binaries.run("syndic", "keys", "new", "--unprotected", "--out", f"keys/{code}.key").strip()
            peers = ",".join(f"{peer.institution}=127.0.0.1:{peer.port}" for peer in self.nodes if peer is not node)
            binaries.run(
                *("syndic-node", "init", "--institution", code, "--operator-key", public_key, "--dir", node.name),
                *("--listen", f"127.0.0.1:{node.port}", "--api", f"127.0.0.1:{node.api.port}", "--peers", peers),
                *("--reveal-links", str(REVEAL_LINKS)),
            )
        parameters = f'name = "Release gate"\n[parameters]\nepoch_length = {epoch_seconds * 1000}\n'
        (self.workdir / "genesis.toml").write_text(parameters)
        founders = [f"--founder={node.name}/institution.json" for node in self.nodes]
        binaries.run("syndic", "genesis", "new", "genesis.toml", *founders, "--out", "genesis.json")
        for node in self.nodes:
            shutil.copy(self.workdir / "genesis.json", node.directory)

    def create_testnet(self, binaries: Binaries, epoch_seconds: int, *flags: str) -> None:
        """With `syndic testnet`, so that the directory is one that users have."""
        directory = ("--dir", str(self.workdir))
        settings = {"SYNDIC_TESTNET_BASE_PORT": str(self.nodes[0].port), "SYNDIC_TESTNET_EPOCH": str(epoch_seconds)}
        try:
            binaries.with_variables(settings).run("syndic", "testnet", "up", "--no-payment", *directory, *flags)
        finally:
            binaries.attempt(["syndic", "testnet", "down", *directory])

    @contextmanager
    def running(self, binaries: Binaries) -> Iterator[None]:
        """Starts all nodes, waits until they vote, and stops them at the end. A failure shows their logs."""
        self._require_free_ports()
        try:
            for node in self.nodes:
                node.start(binaries)
            self.wait_until_voting()
            yield
            concurrently(Node.stop, self.nodes)
        except GateError as error:
            raise GateError(str(error) + "".join(node.log_tail() for node in self.nodes)) from None
        finally:
            for node in self.nodes:
                node.kill()

    def eventually[T](self, attempt: Callable[[], T], seconds: float = DEADLINE_SECONDS) -> T:
        """Like `expect.eventually`, but fails at once if a node has exited."""

        def attempt_if_alive() -> T:
            for node in self.nodes:
                if node.process is not None and node.process.poll() is not None:
                    raise FatalError(f"{node.name} exited with status {node.process.returncode}")
            return attempt()

        return eventually(attempt_if_alive, seconds)

    def wait_until_voting(self) -> None:
        voting = [{"is_synced": True, "voting": {"state": "voting"}}] * len(self.nodes)
        self.eventually(lambda: expect("status of the nodes", [node.status() for node in self.nodes], voting))

    def expect_agreement(self, height: int) -> None:
        """Waits until a quorum has attested `height` on every node, and compares the nodes' state roots there."""

        def attested() -> None:
            for node in self.nodes:
                status = node.status()
                reached = min(int(status["height"]), int(status["attested_height"]))
                require(reached >= height, f"{node.name} has executed and attested height {reached}, not {height}")

        self.eventually(attested)
        roots = [node.api.get(f"/v1/blocks/{height}")["block"]["state_root"] for node in self.nodes]
        require(len(set(roots)) == 1, f"the state roots at height {height} differ: {roots}")

    def expect_sound_audit(self, binaries: Binaries) -> None:
        audits = concurrently(lambda node: binaries.syndic_json("audit", "--node", node.api.url), self.nodes)
        for node, audit in zip(self.nodes, audits, strict=True):
            expect(f"audit of {node.name}", audit, {"findings": [], "is_sound": True, "history": {}})

    def _require_free_ports(self) -> None:
        for port in [port for node in self.nodes for port in (node.port, node.api.port)]:
            with socket.socket() as probe:
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                try:
                    probe.bind(("127.0.0.1", port))
                except OSError:
                    raise GateError(f"port {port} is in use: choose another --base-port") from None
