"""The screening service of all three banks. It can hold one incoming bundle, so that an outage finds it open."""

import json
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from demokit.steps import Json
from orders import Fate, Order

TIMEOUT_SECONDS = 10


class Screening:
    def __init__(self, port: int, orders: list[Order]) -> None:
        fates = {"outgoing": Fate.SCREENED_BY_SENDER, "incoming": Fate.SCREENED_BY_RECEIVER}
        #: The payees that are rejected in each direction.
        self.listed = {
            direction: {order.payee.account for order in orders if order.payee.fate is fate}
            for direction, fate in fates.items()
        }
        self.url = f"http://127.0.0.1:{port}/"
        #: The end-to-end ids of the payments that are held.
        self.held: list[str] = []
        self._bank_to_hold: str | None = None
        self._lock, self._released = threading.Lock(), threading.Event()
        screen = self._screen

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                body = json.dumps(screen(json.loads(self.rfile.read(int(self.headers["Content-Length"]))))).encode()
                # The gateway may have been killed meanwhile.
                with suppress(ConnectionError):
                    self.send_response(200)
                    self.send_header("Content-Type", "application/json")
                    self.send_header("Content-Length", str(len(body)))
                    self.end_headers()
                    self.wfile.write(body)

            def log_message(self, *_: object) -> None:
                pass

        self._server = ThreadingHTTPServer(("127.0.0.1", port), Handler)
        threading.Thread(target=self._server.serve_forever, daemon=True).start()

    @property
    def table(self) -> str:
        """The table for a gateway's configuration."""
        urls = f'outgoing_url = "{self.url}"\nincoming_url = "{self.url}"'
        return f"\n[screening]\n{urls}\ntimeout_milliseconds = {TIMEOUT_SECONDS * 1000}\n"

    def hold_next_bundle_to(self, bank: str) -> None:
        with self._lock:
            self.held, self._bank_to_hold, self._released = [], bank, threading.Event()

    def release(self) -> None:
        self._released.set()

    def stop(self) -> None:
        self.release()
        self._server.shutdown()
        self._server.server_close()

    def _screen(self, request: Json) -> Json:
        direction, payments = request["direction"], request["payments"]
        with self._lock:
            is_held, released = direction == "incoming" and request["bank"] == self._bank_to_hold, self._released
            if is_held:
                self.held, self._bank_to_hold = [payment["end_to_end_id"] for payment in payments], None
        if is_held:
            released.wait()

        def result(payment: Json) -> Json:
            if payment["payee"]["account"] in self.listed[direction]:
                return {"uetr": payment["uetr"], "decision": "reject", "reason_code": "RR04"}
            return {"uetr": payment["uetr"], "decision": "accept"}

        return {"results": [result(payment) for payment in payments]}
