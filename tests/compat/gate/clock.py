"""Sets the clock of the binaries with `scripts/clock.c`."""

import subprocess
import time
from pathlib import Path

from gate.release import PROJECT

HOUR_MILLISECONDS = 3_600_000
DAY_MILLISECONDS = 24 * HOUR_MILLISECONDS


class Clock:
    """The time of day of every process that has `variables` in its environment."""

    def __init__(self, workdir: Path) -> None:
        library, self.link = workdir / "clock.so", workdir / "clock-offset"
        subprocess.run(["cc", "-shared", "-fPIC", "-o", library, PROJECT / "scripts" / "clock.c"], check=True)
        self.variables = {"LD_PRELOAD": str(library), "CLOCK_AHEAD_LINK": str(self.link)}

    def set(self, milliseconds: int) -> None:
        """The clock now reads `milliseconds` since 1970, and runs on. Nodes ignore a jump, so stop them first."""
        self.link.unlink(missing_ok=True)
        self.link.symlink_to(str(int(milliseconds / 1000 - time.time()) + 1))
