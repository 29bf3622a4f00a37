"""Runs Syndic's programs in a controlled environment."""

import json
import os
import shutil
import subprocess
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path

from gate.expect import DEADLINE_SECONDS, FatalError, GateError, Json, expect, require

LOG_BYTES_SHOWN = 2000


@dataclass(frozen=True)
class Binaries:
    """A directory with the binaries, and the working directory and variables to run them with."""

    directory: Path
    workdir: Path
    variables: Mapping[str, str] = field(default_factory=dict)

    def with_variables(self, variables: Mapping[str, str]) -> Binaries:
        return replace(self, variables={**self.variables, **variables})

    def environment(self) -> dict[str, str]:
        """The caller's SYNDIC_* variables are dropped: they would override configuration keys and flags."""
        inherited = {name: value for name, value in os.environ.items() if not name.startswith("SYNDIC_")}
        return {**inherited, "NO_COLOR": "1", "SYNDIC_BIN": str(self.directory), **self.variables}

    def attempt(self, words: Sequence[str]) -> subprocess.CompletedProcess[str]:
        """Runs a command, whatever its exit status. The first word is a binary's name or an absolute path."""
        try:
            return subprocess.run(
                [self.directory / words[0], *words[1:]],
                cwd=self.workdir,
                env=self.environment(),
                stdin=subprocess.DEVNULL,
                capture_output=True,
                encoding="utf-8",
                errors="replace",
                timeout=DEADLINE_SECONDS,
            )
        except (OSError, subprocess.TimeoutExpired) as error:
            raise FatalError(f"{' '.join(words)}: {error}") from None

    def start(self, words: Sequence[str], log: Path) -> subprocess.Popen[bytes]:
        """Starts a server, and appends its output to `log`."""
        # With setpriv the kernel ends the server even if the gate itself is killed with SIGKILL.
        guard = ["setpriv", "--pdeathsig", "KILL"] if shutil.which("setpriv") else []
        with log.open("a") as output:
            return subprocess.Popen(
                [*guard, str(self.directory / words[0]), *words[1:]],
                cwd=self.workdir,
                env=self.environment(),
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )

    @contextmanager
    def serving(self, words: Sequence[str], log_name: str) -> Iterator[subprocess.Popen[bytes]]:
        """Runs a server, and requires that SIGTERM ends it cleanly. A failure shows its log."""
        log = self.workdir / log_name
        process = self.start(words, log)
        try:
            yield process
            process.terminate()
            expect(f"exit status of {words[0]}", process.wait(DEADLINE_SECONDS), 0)
        except GateError as error:
            raise GateError(f"{error}\n{log.read_text(errors='replace')[-LOG_BYTES_SHOWN:]}") from None
        finally:
            process.kill()
            process.wait()

    def run(self, *words: str, status: int = 0) -> str:
        """Runs a command that must exit with `status`, and returns its standard output."""
        done = self.attempt(words)
        output = (done.stderr + done.stdout).strip()[-1000:]
        require(done.returncode == status, f"{' '.join(words)}: exit status {done.returncode}, not {status}\n{output}")
        return done.stdout

    def syndic_json(self, *words: str) -> Json:
        return json.loads(self.run("syndic", *words, "--json"))


def output(command: Sequence[str | Path], text: str = "", variables: Mapping[str, str] | None = None) -> str:
    """Runs a tool that must succeed, with `text` as its standard input, and returns its standard output."""
    environment = {**os.environ, **(variables or {})}
    try:
        done = subprocess.run(command, input=text, env=environment, capture_output=True, encoding="utf-8")
    except OSError as error:
        raise FatalError(f"cannot run {command[0]}: {error}") from None
    said = (done.stdout[-2000:] + done.stderr[-2000:]).strip()
    require(done.returncode == 0, f"{' '.join(map(str, command))[:300]}: exit status {done.returncode}\n{said}")
    return done.stdout
