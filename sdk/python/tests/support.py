"""Paths and programs that several tests use."""

import os
import subprocess
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
#: The proofs come from a test network in which two of the four validators changed their vote keys at once.
DATA = Path(__file__).parent / "data"


def syndic_command(*arguments: str | Path) -> subprocess.CompletedProcess[str]:
    command = [Path(os.environ["SYNDIC_BIN"], "syndic"), *arguments]
    return subprocess.run(command, capture_output=True, text=True, check=False)
