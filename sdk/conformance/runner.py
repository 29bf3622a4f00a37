"""Starts a language's runner, keeps its output, and kills it on request."""

import json
import os
import signal
import subprocess
import threading
from pathlib import Path

from demokit.commands import environment
from demokit.steps import StepError
from network import Json

SDK = Path(__file__).resolve().parent.parent
RUNNER_TIMEOUT_SECONDS = 300
BUILD_TIMEOUT_SECONDS = 1200


class Runner:
    def __init__(self, language: str, binaries: Path, directory: Path) -> None:
        self.language = language
        self.directory = directory
        self.program = (
            binaries / "examples/conformance_runner" if language == "rust" else SDK / language / "conformance"
        )
        if not self.program.is_file():
            raise StepError(f"{self.program} is missing: run `cargo build --workspace --bins --examples`")
        self.was_killed = False
        self._process: subprocess.Popen[bytes] | None = None
        self._lock = threading.Lock()

    def run(self, argument: str, log: str, variables: dict[str, str] | None = None) -> str:
        """Returns the standard output. A failure is an error, unless `kill` caused it."""
        output, errors = (self.directory / f"{self.language}-{log}.{ending}" for ending in ("out", "log"))
        command = [str(self.program), argument]
        with output.open("wb") as stdout, errors.open("wb") as stderr, self._lock:
            variables = environment(variables)
            process = subprocess.Popen(command, stdout=stdout, stderr=stderr, env=variables, start_new_session=True)
            self._process, self.was_killed = process, False
        try:
            process.wait(BUILD_TIMEOUT_SECONDS if argument == "--build" else RUNNER_TIMEOUT_SECONDS)
            problem = f"exited with {process.returncode}"
        except subprocess.TimeoutExpired:
            problem = "timed out"
        finally:
            if process.returncode is None:
                os.killpg(process.pid, signal.SIGKILL)
                process.wait()
        text = output.read_text(encoding="utf-8", errors="replace")
        if process.returncode != 0 and not self.was_killed:
            details = errors.read_text(encoding="utf-8", errors="replace")[-3000:]
            raise StepError(f"{' '.join(command)} {problem}; its output ends with:\n{text[-500:]}\n{details}")
        return text

    def kill(self) -> None:
        """Kills the present run from another thread."""
        with self._lock:
            if self._process is not None and self._process.returncode is None:
                self.was_killed = True
                os.killpg(self._process.pid, signal.SIGKILL)

    def observe(self, steps: list[Json], log: str) -> dict[str, Json]:
        """Runs steps, and returns the observations by name."""
        if len({step["name"] for step in steps}) != len(steps):
            raise StepError(f"two steps of {log} have the same name")
        setup = self.directory / f"{self.language}-{log}.json"
        setup.write_text(json.dumps({"steps": steps}, indent=2))
        observed = {}
        for line in filter(None, self.run(str(setup), log).split("\n")):
            try:
                observation = json.loads(line)
                observed[observation["name"]] = observation
            except ValueError, KeyError, TypeError:
                raise StepError(f"the runner printed a line that is no observation: {line!r}") from None
        return observed
