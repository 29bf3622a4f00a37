"""The recorded files of each release, and the settings that every check receives."""

import gzip
import json
import os
from dataclasses import dataclass
from pathlib import Path

from gate.binaries import Binaries
from gate.corrections import corrected
from gate.expect import Json

PROJECT = Path(__file__).resolve().parents[3]
RELEASES = PROJECT / "tests" / "compat" / "releases"
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "syndic"


@dataclass(frozen=True)
class Release:
    """One folder of `releases/`."""

    directory: Path

    @property
    def version(self) -> str:
        return self.directory.name

    @property
    def commit(self) -> str:
        return (self.directory / "commit").read_text(encoding="utf-8").strip()

    @property
    def protocol(self) -> int:
        """The newest protocol version that the release supports."""
        return int(self.load("release.json")["protocol"])

    @property
    def programs(self) -> list[str]:
        return [name for name in self.load("cli-help.json") if " " not in name]

    def has(self, name: str) -> bool:
        return (self.directory / name).exists() or (self.directory / f"{name}.gz").exists()

    def text(self, name: str) -> str:
        """A large file is stored as `NAME.gz`."""
        path = self.directory / name
        return (path.read_bytes() if path.exists() else gzip.decompress(Path(f"{path}.gz").read_bytes())).decode()

    def load(self, name: str) -> Json:
        return json.loads(self.text(name))

    def load_answers(self, name: str) -> Json:
        """Recorded answers, with the corrections that later versions have made."""
        return corrected(self.load(name), self.load("corrections.json") if self.has("corrections.json") else [])


def all_releases() -> list[Release]:
    return [Release(directory) for directory in sorted(RELEASES.iterdir()) if directory.is_dir()]


@dataclass(frozen=True)
class Context:
    """The inputs of one check against one release."""

    release: Release
    # The binaries under test. Their working directory is an empty temporary directory that the check owns.
    binaries: Binaries
    base_port: int
    days_ahead: float
    old_bin: Path | None
    # The folder of the SDKs under test.
    sdk_dir: Path
    # The only Rust package to compare, if any.
    package: str | None
