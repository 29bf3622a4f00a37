"""Runs `syndic-bridge` with a real webhook receiver. Its files are in `bridge/` in the network's directory."""

import base64
import hmac
import json
import subprocess
import threading
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from gate import metrics
from gate.api import Api
from gate.binaries import Binaries
from gate.expect import FatalError, Json, eventually, expect, require
from gate.network import BRIDGE_METRICS_PORT_OFFSET, POSTGRES_PORT_OFFSET, TLS_API_PORT_OFFSET, WEBHOOK_PORT_OFFSET

CONFIG, SECRET = "bridge/bridge.toml", "bridge/webhook.secret"
# The recorded webhook sink, and the schema of the recorded mirror.
WEBHOOK, SCHEMA = "shop", "syndic"


def configuration(base_port: int) -> str:
    return source(base_port, "data") + sinks(base_port, WEBHOOK, SCHEMA)


def source(base_port: int, data: str) -> str:
    """Follows the first node over TLS, with a token."""
    return f"""nodes = ["https://127.0.0.1:{base_port + TLS_API_PORT_OFFSET}"]
token_file = "../files/bridge.token"
ca = "../node-1/tls/ca.pem"
data = "{data}"
metrics = "127.0.0.1:{base_port + BRIDGE_METRICS_PORT_OFFSET}"
"""


def webhook(base_port: int, name: str) -> str:
    return f"""
[[webhook]]
name = "{name}"
url = "http://127.0.0.1:{base_port + WEBHOOK_PORT_OFFSET}/{name}"
secret_file = "webhook.secret"
"""


def sinks(base_port: int, name: str, schema: str) -> str:
    return f"""{webhook(base_port, name)}
[[postgres]]
name = "{schema}"
url = "postgresql://syndic@127.0.0.1:{base_port + POSTGRES_PORT_OFFSET}/postgres"
password_file = "../postgres/password"
schema = "{schema}"
"""


@dataclass(frozen=True)
class Delivery:
    """One request to the webhook receiver."""

    sink: str
    headers: dict[str, str]
    body: bytes

    def event(self, secret: str) -> Json:
        """The CloudEvent, after checking its signature by the Standard Webhooks scheme."""
        event = json.loads(self.body)
        wanted = {"webhook-id": event["id"], "content-type": "application/cloudevents+json; charset=utf-8"}
        expect("headers of a webhook", self.headers, wanted)
        signed = f"{event['id']}.{self.headers['webhook-timestamp']}.".encode() + self.body
        digest = hmac.digest(base64.b64decode(secret.removeprefix("whsec_")), signed, "sha256")
        is_signed = f"v1,{base64.b64encode(digest).decode()}" in self.headers["webhook-signature"].split()
        require(is_signed, f"the signature of webhook {event['id']} is wrong")
        return event


class Bridge:
    def __init__(self, binaries: Binaries, base_port: int) -> None:
        self.binaries, self.base_port = binaries, base_port
        self.deliveries: list[Delivery] = []
        self._metrics = Api(base_port + BRIDGE_METRICS_PORT_OFFSET)
        self._process: subprocess.Popen[bytes] | None = None

    @contextmanager
    def running(self) -> Iterator[None]:
        """Requires that no attempt fails."""
        command = ["syndic-bridge", "run", "--config", CONFIG]
        with self.receiving(), self.binaries.serving(command, "bridge.log") as self._process:
            yield
            self._read_metrics()

    def wait_for(self, height: int) -> None:
        """Waits until every sink has passed `height`: a cursor can lie within a block."""

        def passed() -> None:
            samples = metrics.SAMPLE.findall(self._read_metrics())
            heights = [float(value) for name, _, value in samples if name == "syndic_bridge_height"]
            require(min(heights, default=0) > height, f"the bridge's sinks are at {heights}, not beyond {height}")

        eventually(passed)

    def metric_families(self) -> dict[str, metrics.Family]:
        return metrics.families(self._read_metrics())

    def events(self, sink: str) -> list[Json]:
        """By account, and for each account in the order of arrival: the bridge guarantees no other order."""
        secret = (self.binaries.workdir / SECRET).read_text(encoding="utf-8").strip()
        arrived = [delivery.event(secret) for delivery in list(self.deliveries) if delivery.sink == sink]
        return sorted(arrived, key=lambda event: str(event["subject"]))

    def _read_metrics(self) -> str:
        if self._process is not None and self._process.poll() is not None:
            raise FatalError(f"the bridge exited with status {self._process.returncode}")
        text = metrics.scrape(self._metrics)
        if failures := metrics.totals(text).get("syndic_bridge_failures_total"):
            raise FatalError(f"the bridge counts {failures:.0f} failed attempts")
        return text

    @contextmanager
    def receiving(self, status: int = 204) -> Iterator[None]:
        deliveries = self.deliveries

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_POST(self) -> None:
                headers = {name.lower(): value for name, value in self.headers.items()}
                deliveries.append(Delivery(self.path[1:], headers, self.rfile.read(int(headers["content-length"]))))
                self.send_response_only(status)
                self.send_header("Content-Length", "0")
                self.end_headers()

        class Server(ThreadingHTTPServer):
            request_queue_size = 64

        with Server(("127.0.0.1", self.base_port + WEBHOOK_PORT_OFFSET), Handler) as server:
            threading.Thread(target=server.serve_forever, daemon=True).start()
            try:
                yield
            finally:
                server.shutdown()


def after(events: Sequence[Json], cursor: str) -> list[Json]:
    return [event for event in events if position(event["cursor"]) > position(cursor)]


def position(cursor: str) -> tuple[int, ...]:
    return tuple(int(part) for part in cursor.split(":"))
