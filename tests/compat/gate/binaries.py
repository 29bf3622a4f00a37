"""Runs `syndic` and `syndic-node` in a controlled environment."""

import json
import os
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from pathlib import Path

from gate.expect import DEADLINE_SECONDS, FatalError, Json, require


@dataclass(frozen=True)
class Binaries:
    """A directory with both binaries, and the working directory and variables to run them with."""

    directory: Path
    workdir: Path
    variables: Mapping[str, str] = field(default_factory=dict)

    def with_variables(self, variables: Mapping[str, str]) -> "Binaries":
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

    def run(self, *words: str, status: int = 0) -> str:
        """Runs a command that must exit with `status`, and returns its standard output."""
        done = self.attempt(words)
        output = (done.stderr + done.stdout).strip()[-1000:]
        require(done.returncode == status, f"{' '.join(words)}: exit status {done.returncode}, not {status}\n{output}")
        return done.stdout

    def syndic_json(self, *words: str) -> Json:
        return json.loads(self.run("syndic", *words, "--json"))
