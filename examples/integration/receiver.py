"""A webhook receiver that verifies each request with the Standard Webhooks library, and can be told to misbehave."""

import threading
import time
from enum import Enum
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Any

from cloudevents.core.bindings.http import HTTPMessage, from_http_event
from standardwebhooks import Webhook

#: The bridge gives a request up after this time.
TIMEOUT_SECONDS = 2


class Fault(Enum):
    ERROR = "answers 500"
    GARBAGE = "answers garbage"
    SLOW = "answers too slowly"


class Receiver(ThreadingHTTPServer):
    request_queue_size = 64

    def __init__(self, port: int, secret: str) -> None:
        super().__init__(("127.0.0.1", port), Handler)
        self.webhook = Webhook(secret)
        self.fault: Fault | None = None
        #: The bodies of the accepted requests, in the order of arrival.
        self.accepted: list[bytes] = []
        #: Why requests failed verification.
        self.invalid: list[str] = []
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def stop(self) -> None:
        self.shutdown()
        self.server_close()

    def accept(self, headers: dict[str, str], body: bytes) -> bool:
        try:
            self.webhook.verify(body, headers)
            event = from_http_event(HTTPMessage(headers, body))
            if event.get_id() != headers["webhook-id"]:
                raise ValueError("the header webhook-id is not the id of the event")
        except Exception as error:
            self.invalid.append(f"{error!r} in {body!r}")
            return False
        self.accepted.append(body)
        return True


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    server: Receiver

    def handle(self) -> None:
        try:
            super().handle()
        except ConnectionError:
            # The bridge was killed, or has stopped waiting.
            self.close_connection = True

    def do_POST(self) -> None:
        length = int(self.headers["Content-Length"])
        body, fault = self.rfile.read(length), self.server.fault
        if len(body) < length:
            self.close_connection = True
        elif fault is Fault.ERROR:
            # This fault and the next discard the event, so it is lost unless the bridge sends it again.
            self.answer(500)
        elif fault is Fault.GARBAGE:
            self.wfile.write(b"\x00\xff200 OK, but not HTTP\r\n\r\n")
            self.close_connection = True
        else:
            # A slow receiver processes the event long after the bridge has given up, and so gets it twice.
            while self.server.fault is Fault.SLOW:
                time.sleep(0.1)
            headers = {name.lower(): value for name, value in self.headers.items()}
            self.answer(200 if self.server.accept(headers, body) else 400)

    def answer(self, status: int) -> None:
        self.send_response(status)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, format: str, *args: Any) -> None:
        """Requests are not logged."""
