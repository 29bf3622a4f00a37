"""Runs the coordinator as a separate process, kills it on request, and starts it again."""

import signal
import subprocess
import sys
import threading


class Supervisor:
    def __init__(self) -> None:
        self.kills = 0
        self._process: subprocess.Popen[bytes] | None = None
        self._lock = threading.Lock()

    def start(self, command: list[str]) -> None:
        with self._lock:
            self._process = subprocess.Popen(command, stdout=sys.stderr)

    def crash(self) -> None:
        with self._lock:
            if (killed := self._process) is None:
                return
            killed.send_signal(signal.SIGKILL)
            if killed.wait() == -signal.SIGKILL:
                self.kills += 1
                self._process = subprocess.Popen(killed.args, stdout=sys.stderr)
                print(
                    f"killed the coordinator (process {killed.pid}) with SIGKILL; "
                    f"process {self._process.pid} resumes from the journal",
                    file=sys.stderr,
                )

    def exit_status(self) -> int | None:
        """None while the coordinator runs."""
        with self._lock:
            return self._process.poll() if self._process else None

    def stop(self) -> None:
        with self._lock:
            if self._process:
                self._process.kill()
                self._process.wait()
            self._process = None
