"""Runs syndic-bridge with one sink of each kind, and reads its metrics."""

import json
import re
import subprocess
from collections.abc import Iterable
from contextlib import closing
from http.client import HTTPConnection, HTTPException

from common import PATIENCE_SECONDS, Settings, run, wait_until
from demokit.commands import environment
from demokit.steps import StepError
from receiver import TIMEOUT_SECONDS
from services import TOPIC, Broker, Database

SINKS = ("webhook", "kafka", "postgres")
#: The webhook gets the events of this institution only.
WEBHOOK_INSTITUTION = "AB"


class Bridge:
    def __init__(self, settings: Settings, nodes: list[str], broker: Broker, database: Database) -> None:
        self.program = settings.binaries / "syndic-bridge"
        self.config = settings.directory / "bridge.toml"
        self.log = settings.directory / "bridge.log"
        self.metrics_port = settings.port("metrics")
        self.process: subprocess.Popen[bytes] | None = None
        self.secret = run(self.program, "secret")
        secret_file = settings.directory / "webhook.secret"
        secret_file.touch(mode=0o600)
        secret_file.write_text(self.secret)
        self.config.write_text(f"""\
nodes = {json.dumps(nodes)}
metrics = "127.0.0.1:{self.metrics_port}"

[[webhook]]
name = "webhook"
url = "http://127.0.0.1:{settings.port("webhook")}/events"
secret_file = "{secret_file.name}"
institutions = ["{WEBHOOK_INSTITUTION}"]
timeout_seconds = {TIMEOUT_SECONDS}

[[kafka]]
name = "kafka"
topic = "{TOPIC}"
properties = {{ "bootstrap.servers" = "{broker.address}" }}

[[postgres]]
name = "postgres"
url = "{database.url}"
password_file = "{database.password_file.relative_to(settings.directory)}"
""")

    def start(self) -> None:
        with self.log.open("ab") as log:
            command = [str(self.program), "run", "--config", str(self.config)]
            self.process = subprocess.Popen(
                command, stdin=subprocess.DEVNULL, stdout=log, stderr=log, env=environment()
            )
        wait_until(self.serves_metrics, "the bridge serves its metrics")

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def stop(self) -> None:
        try:
            if self.process:
                self.process.terminate()
                self.process.wait(PATIENCE_SECONDS)
        finally:
            self.kill()

    def replay(self, sink: str, cursor: str) -> None:
        """Moves the cursor of a sink. The bridge must be stopped."""
        run(self.program, "replay", "--config", self.config, "--sink", sink, "--after", cursor)

    def scrape(self) -> str:
        if self.process and self.process.poll() is not None:
            raise StepError(f"the bridge has exited:\n{self.log.read_text()[-2000:]}")
        with closing(HTTPConnection("127.0.0.1", self.metrics_port, timeout=PATIENCE_SECONDS)) as connection:
            connection.request("GET", "/metrics")
            return connection.getresponse().read().decode()

    def serves_metrics(self) -> bool:
        try:
            return "syndic_bridge_up" in self.scrape()
        except OSError, HTTPException:
            return False

    def metric(self, name: str) -> dict[str, int]:
        """The value of a metric for each sink."""
        samples = re.findall(rf'^syndic_bridge_{name}{{sink="(\w+)"}} (\d+)$', self.scrape(), re.MULTILINE)
        return {sink: int(value) for sink, value in samples}

    def await_height(self, height: int, sinks: Iterable[str] = SINKS) -> None:
        for sink in sinks:
            self._await_sink(sink, height)

    def _await_sink(self, sink: str, height: int) -> None:
        wait_until(
            lambda: self.metric("height")[sink] >= height and self.metric("up")[sink] == 1,
            f"the sink {sink} is up and has reached block {height}; see {self.log}",
        )
