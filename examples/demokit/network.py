"""A network of `syndic testnet`: its nodes, the `syndic` command, batches of instructions, and the simulated clock."""

import json
import time
from datetime import UTC, date, datetime
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from .commands import run
from .steps import PATIENCE_SECONDS, Json, StepError, concurrently

INSTRUCTIONS_MAX = 64
# Exit statuses of `syndic`: refused in a block, and refused before sending.
REFUSED, NOT_SENT = 1, 2


def midnight(day: date) -> int:
    """The start of a day in UTC, in seconds since 1970."""
    return int(datetime(day.year, day.month, day.day, tzinfo=UTC).timestamp())


class Network:
    def __init__(self, program: str | Path, node: str, directory: Path, clock_link: Path | None = None) -> None:
        """`program` is `syndic`. The URL `node` answers everything, so each read sees the writes before it."""
        self.program, self.node, self.directory, self.clock_link = Path(program), node, directory, clock_link

    def testnet(self, *arguments: object) -> None:
        run(self.program, "testnet", *arguments, "--dir", self.directory)

    def stop(self) -> None:
        """Does nothing if no network was created, so that an error here does not hide the cause."""
        if any((self.directory / name).exists() for name in ("genesis.json", "members")):
            self.testnet("down")

    def config(self, node: int) -> Path:
        return self.directory / f"node-{node}" / "node.toml"

    def administer(self, node: int, *arguments: object) -> str:
        """Runs `syndic-node` with a node's configuration."""
        return run(self.program.with_name("syndic-node"), *arguments, "--config", self.config(node))

    def configure(self, node: int, line: str) -> None:
        """Adds a line to a node's configuration, and restarts the node."""
        with self.config(node).open("a") as file:
            print(line, file=file)
        self.testnet("stop", node)
        self.testnet("start", node)

    def key(self, name: str) -> Path:
        return self.directory / "keys" / f"{name}.key"

    def public_key(self, name: str) -> str:
        return self.key(name).with_suffix(".public").read_text().strip()

    def text(self, *arguments: object, tolerated: tuple[int, ...] = ()) -> str:
        """Runs `syndic` and returns its standard output. A nonzero exit status is an error unless it is tolerated."""
        return run(self.program, "--node", self.node, *arguments, statuses=(0, *tolerated))

    def run(self, *arguments: object, tolerated: tuple[int, ...] = ()) -> Json:
        """Runs `syndic --json` and returns its answer."""
        answer: Json = json.loads(self.text("--json", *arguments, tolerated=tolerated))
        return answer

    def execute(self, name: str, instructions: list[Json], signer: str) -> None:
        """Executes instructions in as few transactions as possible: the node encodes them, and `syndic sign` signs."""

        def execute_from(first: int) -> None:
            file = self.directory / "files" / f"{name}-{first}.json"
            content = self._prepare(instructions[first : first + INSTRUCTIONS_MAX], signer)
            unsigned = {"format": "syndic transaction 1", "content": content, "decimals": {}, "signatures": []}
            file.write_text(json.dumps(unsigned))
            self.run("sign", file, "--key", self.key(signer), "--yes")
            self.run("submit", file, "--timeout", PATIENCE_SECONDS)

        concurrently(execute_from, range(0, len(instructions), INSTRUCTIONS_MAX), threads=4)

    def _prepare(self, instructions: list[Json], signer: str) -> str:
        body = json.dumps({"signers": [self.public_key(signer)], "instructions": instructions}).encode()
        request = Request(f"{self.node}/v1/transactions/prepare", body, {"Content-Type": "application/json"})
        try:
            # The node is on this machine, so $http_proxy must not apply.
            with build_opener(ProxyHandler({})).open(request, timeout=60) as response:
                return str(json.load(response)["content"])
        except HTTPError as error:
            raise StepError(f"{request.full_url}: {error.read().decode()}") from error
        except OSError as error:
            raise StepError(f"{request.full_url}: {error}") from error

    def turn_clock_to(self, day: date) -> None:
        """Moves the clock that the nodes and this process share (scripts/clock.c) to 08:00 UTC on a day."""
        if not self.clock_link:
            raise StepError("this network runs on the machine's clock")
        ahead = int(str(self.clock_link.readlink())) + midnight(day) + 8 * 3600 - int(time.time())
        replacement = self.clock_link.with_name("next")
        replacement.symlink_to(str(ahead))
        replacement.replace(self.clock_link)
