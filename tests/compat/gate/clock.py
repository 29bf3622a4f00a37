"""Sets the clock of the binaries with `scripts/clock.c`."""

import subprocess
import tempfile
import time
from functools import cache
from pathlib import Path

from gate.release import PROJECT

HOUR_MILLISECONDS = 3_600_000
DAY_MILLISECONDS = 24 * HOUR_MILLISECONDS


@cache
def compiled_library() -> bytes:
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as directory:
        library = Path(directory, "clock.so")
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, PROJECT / "scripts" / "clock.c"], check=True)
        return library.read_bytes()


class Clock:
    """The time of day of every process that has `variables` in its environment."""

    def __init__(self, workdir: Path) -> None:
        library, self.link = workdir / "clock.so", workdir / "clock-offset"
        if not library.exists():
            library.write_bytes(compiled_library())
        self.variables = {"LD_PRELOAD": str(library), "CLOCK_AHEAD_LINK": str(self.link)}

    def set(self, milliseconds: int) -> None:
        """The clock now reads `milliseconds` since 1970, and runs on. Nodes ignore a jump, so stop them first."""
        self.link.unlink(missing_ok=True)
        self.link.symlink_to(str(int(milliseconds / 1000 - time.time()) + 1))
