"""Running other programs."""

import os
import subprocess
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager, suppress
from signal import SIGKILL

from .steps import StepError, require

#: Variables that begin like this would point a program at another node, credential or database.
FOREIGN_VARIABLES = (
    "PG",
    *(f"SYNDIC_{name}" for name in ("NODE", "PROFILE", "TOKEN", "CA", "CLIENT_", "READ_AS", "KEY", "CONFIG")),
)


def environment(extra: Mapping[str, str] | None = None) -> dict[str, str]:
    inherited = {name: value for name, value in os.environ.items() if not name.startswith(FOREIGN_VARIABLES)}
    return {**inherited, **(extra or {})}


@contextmanager
def started(*command: object, variables: Mapping[str, str] | None = None) -> Iterator[subprocess.Popen[str]]:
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


def finish(process: subprocess.Popen[str], statuses: Collection[int] = (0,), seconds: float | None = None) -> str:
    """Waits for a command, requires one of the exit statuses, and returns its standard output."""
    try:
        output, errors = process.communicate(timeout=seconds)
    except subprocess.TimeoutExpired as error:
        raise StepError(str(error)) from error
    command = " ".join(map(str, process.args)) if isinstance(process.args, list) else str(process.args)
    require(process.returncode in statuses, f"{command} exited with status {process.returncode}:\n{errors}{output}")
    return output.rstrip()


def run(
    *command: object,
    variables: Mapping[str, str] | None = None,
    statuses: Collection[int] = (0,),
    seconds: float | None = None,
) -> str:
    with started(*command, variables=variables) as process:
        return finish(process, statuses, seconds)
