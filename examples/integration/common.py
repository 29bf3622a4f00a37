"""What all parts of the demonstration use: its settings, and running commands."""

import os
import subprocess
from collections.abc import Iterator, Mapping
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from functools import partial
from pathlib import Path
from signal import SIGKILL

from demokit import steps
from demokit.steps import StepError, require

CHECKOUT = Path(__file__).resolve().parents[2]
PATIENCE_SECONDS = 240
#: These variables would point a program at another node, credential or database.
FOREIGN_VARIABLES = (
    "PG",
    *(f"SYNDIC_{name}" for name in ("NODE", "PROFILE", "TOKEN", "CA", "CLIENT_", "READ_AS", "KEY", "CONFIG")),
)

#: The pause is short, because an outage must begin while a portion of the orders is still being paid.
wait_until = partial(steps.wait_until, seconds=PATIENCE_SECONDS, pause=0.05)


@dataclass(frozen=True)
class Settings:
    directory: Path
    binaries: Path
    base_port: int

    def port(self, service: str) -> int:
        """The APIs of the nodes begin 100 ports above the base, and the other services 110. Kafka takes two."""
        services = ("grpc", "grpc-tls", "metrics", "webhook", "postgres", "kafka")
        return self.base_port + 110 + services.index(service)


def environment(extra: Mapping[str, str] | None = None) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(FOREIGN_VARIABLES)}
    return {**inherited, **(extra or {})}


@contextmanager
def started(*command: object, variables: Mapping[str, str] | None = None) -> Iterator["subprocess.Popen[str]"]:
    """Starts a command. If it is still running when the block ends, it is killed with its process group."""
    with subprocess.Popen(
        [str(word) for word in command],
        env=environment(variables),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        encoding="utf-8",
        start_new_session=True,
    ) as process:
        try:
            yield process
        finally:
            if process.poll() is None:
                with suppress(ProcessLookupError):
                    os.killpg(process.pid, SIGKILL)


def finish(process: "subprocess.Popen[str]", status: int = 0) -> str:
    """Waits for a command, requires an exit status, and returns its standard output."""
    try:
        output, errors = process.communicate(timeout=2 * PATIENCE_SECONDS)
    except subprocess.TimeoutExpired as error:
        raise StepError(str(error)) from error
    problem = f"{process.args!r} exited with status {process.returncode}, not {status}:\n{errors}{output}"
    require(process.returncode == status, problem)
    return output.strip()


def run(*command: object, variables: Mapping[str, str] | None = None, status: int = 0) -> str:
    with started(*command, variables=variables) as process:
        return finish(process, status)
