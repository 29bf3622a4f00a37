"""Access to the demonstration's network: the `syndic` command, batches of instructions, and the simulated clock."""

import json
import subprocess
import time
from dataclasses import dataclass
from datetime import date, datetime, timezone
from pathlib import Path
from urllib.error import HTTPError
from urllib.request import ProxyHandler, Request, build_opener

from .steps import PATIENCE_SECONDS, Json, StepError, concurrently

INSTRUCTIONS_MAX = 64
# Exit statuses of `syndic`: refused in a block, and refused before sending.
REFUSED, NOT_SENT = 1, 2


def midnight(day: date) -> int:
    """The start of a day in UTC, in seconds since 1970."""
    return int(datetime(day.year, day.month, day.day, tzinfo=timezone.utc).timestamp())


@dataclass(frozen=True)
class Network:
    program: str
    # One node answers everything, so each read sees the writes before it.
    node: str
    directory: Path
    clock_link: Path

    def key(self, name: str) -> Path:
        return self.directory / "keys" / f"{name}.key"

    def public_key(self, name: str) -> str:
        return self.key(name).with_suffix(".public").read_text().strip()

    def text(self, *arguments: object, tolerated: tuple[int, ...] = ()) -> str:
        """Runs `syndic` and returns its standard output. A nonzero exit status is an error unless it is tolerated."""
        words = [str(argument) for argument in arguments]
        command = [self.program, "--node", self.node, *words]
        ended = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        if ended.returncode not in (0, *tolerated):
            output = f"{ended.stderr}{ended.stdout}".strip()
            raise StepError(f"syndic {' '.join(words)} exited with status {ended.returncode}:\n{output}")
        return ended.stdout.rstrip()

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
        ahead = int(str(self.clock_link.readlink())) + midnight(day) + 8 * 3600 - int(time.time())
        replacement = self.clock_link.with_name("next")
        replacement.symlink_to(str(ahead))
        replacement.replace(self.clock_link)
