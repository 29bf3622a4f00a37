"""An HTTP proxy between the coordinator and the nodes, which loses, duplicates and reorders submissions.

`/payer/...` leads to the node of the payers' bank, and `/payee/...` to the node of the merchants' bank.
"""

import json
import threading
from collections import Counter
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from client import APPLIED, CONNECTION_ERRORS, UNKNOWN, WAIT_MILLISECONDS, Json, backoff, outcome_of, request
from scenario import Fault, Step

Response = tuple[int, Json]


class FaultyProxy(ThreadingHTTPServer):
    request_queue_size = 256

    def __init__(self, nodes: dict[str, str], faults: dict[str, tuple[Step, Fault]], crash: Callable[[], None]) -> None:
        """`faults` maps an order's reference to its fault. `crash` kills and restarts the coordinator."""
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        # How often each fault was injected, as `step.fault`, and each refusal was seen, as `step.code`.
        self.injected: Counter[str] = Counter()
        self.refusals: Counter[str] = Counter()
        # The ledger's response to each reserve that was delivered after its release.
        self.late_reserves: dict[str, str] = {}
        self._nodes, self._faults, self._crash = nodes, dict(faults), crash
        self._prepared: dict[str, tuple[str, str]] = {}
        self._delayed: dict[str, Json] = {}
        self._lock = threading.Lock()

    def has_undelivered_reserves(self) -> bool:
        with self._lock:
            return any(reference not in self.late_reserves for reference in self._delayed)

    def relay(self, target: str, body: Json | None) -> Response | None:
        """Returns the response for the coordinator, or None to close the connection without one."""
        _, party, path = target.split("/", 2)
        if body is not None and "signatures" in body:
            return self._submit(party, body)
        status, response = request(f"{self._nodes[party]}/{path}", body)
        if body is not None and status == 200:
            # A submission is opaque, so remember which step of which order was prepared.
            instruction = body["instructions"][0]
            step = instruction["kind"].removeprefix("hold-")
            self._prepared[response["content"]] = instruction.get("reference", ""), step
        return status, response

    def _submit(self, party: str, signed: Json) -> Response | None:
        reference, step = self._prepared[signed["content"]]
        fault = self._take_fault(reference, step, signed)
        if fault in ("lost_request", "delay"):
            return None
        if fault == "duplicate":
            # Both nodes receive the transaction at the same time.
            with ThreadPoolExecutor() as pool:
                copies = {name: pool.submit(self._deliver, name, step, signed) for name in self._nodes}
            response = {name: copy.result() for name, copy in copies.items()}[party]
        else:
            response = self._deliver(party, step, signed)
        if fault is not None:
            self._count(self.injected, f"{step}.{fault}")
        if step == "release" and reference in self._delayed and outcome_of(*response) == APPLIED:
            self.late_reserves[reference] = outcome_of(*self._deliver("payer", "reserve", self._delayed[reference]))
        if fault == "crash":
            # The worst moment: the ledger has executed the step, and the coordinator has not heard of it.
            self._crash()
        return None if fault in ("lost_response", "crash") else response

    def _take_fault(self, reference: str, step: str, signed: Json) -> Fault | None:
        """A fault hits the first submission of its step. A delay also hits every retry."""
        with self._lock:
            planned = self._faults.get(reference)
            if planned is None or planned[0] != step:
                return None
            fault = planned[1]
            if fault == "lost_request" or (fault == "delay" and reference not in self._delayed):
                self.injected[f"{step}.{fault}"] += 1
            if fault == "delay":
                self._delayed[reference] = signed
            else:
                del self._faults[reference]
            return fault

    def _deliver(self, party: str, step: str, signed: Json) -> Response:
        """Submits a transaction, and waits for its outcome."""
        for _ in backoff(4):
            response = request(f"{self._nodes[party]}/v1/transactions?wait={WAIT_MILLISECONDS}", signed)
            outcome = outcome_of(*response)
            if outcome != UNKNOWN:
                break
        if outcome not in (APPLIED, UNKNOWN):
            self._count(self.refusals, f"{step}.{outcome}")
        return response

    def _count(self, counter: Counter[str], name: str) -> None:
        with self._lock:
            counter[name] += 1


class Handler(BaseHTTPRequestHandler):
    server: FaultyProxy

    def do_GET(self) -> None:
        self._relay(None)

    def do_POST(self) -> None:
        # The coordinator may be killed halfway through its request.
        with suppress(json.JSONDecodeError):
            self._relay(json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0)))))

    def _relay(self, body: Json | None) -> None:
        response = self.server.relay(self.path, body)
        if response is not None:
            content = json.dumps(response[1]).encode()
            self.send_response(response[0])
            self.send_header("Content-Length", str(len(content)))
            self.end_headers()
            self.wfile.write(content)

    def handle(self) -> None:
        with suppress(*CONNECTION_ERRORS):
            super().handle()

    def log_message(self, format: str, *args: object) -> None:
        """Logs nothing."""
