"""The coordinator's write-ahead log: one JSON object per line, flushed to disk before the coordinator acts on it."""

import fcntl
import json
import os
import threading
from pathlib import Path
from typing import Literal

Decision = Literal["confirm", "cancel", "abandon"]


class Journal:
    """Records each order's decision, and later that the ledger has carried it out."""

    def __init__(self, path: Path) -> None:
        self.decisions: dict[str, Decision] = {}
        self.finished: set[str] = set()
        self._lock = threading.Lock()
        self._file = path.open("a+b")
        # Two coordinators could decide one order differently, so a second one fails here.
        fcntl.flock(self._file, fcntl.LOCK_EX | fcntl.LOCK_NB)
        directory = os.open(path.parent, os.O_RDONLY)
        os.fsync(directory)
        os.close(directory)

        written = path.read_bytes()
        # A crash can leave half a line. Nothing was sent because of it, so it is safe to drop.
        complete = written[: written.rfind(b"\n") + 1]
        self._file.truncate(len(complete))
        # The previous process may have died between writing a line and flushing it.
        os.fsync(self._file.fileno())
        for record in map(json.loads, complete.splitlines()):
            if "decision" in record:
                self.decisions[record["order"]] = record["decision"]
            else:
                self.finished.add(record["order"])

    def decide(self, reference: str, decision: Decision, reason: str) -> None:
        self._append({"order": reference, "decision": decision, "reason": reason})
        self.decisions[reference] = decision

    def finish(self, reference: str, outcome: str) -> None:
        self._append({"order": reference, "outcome": outcome})
        self.finished.add(reference)

    def _append(self, record: dict[str, str]) -> None:
        with self._lock:
            self._file.write(json.dumps(record).encode() + b"\n")
            self._file.flush()
        os.fsync(self._file.fileno())
