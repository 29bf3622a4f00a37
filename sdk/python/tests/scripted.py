"""A server that gives prepared responses."""

import json
from http.server import BaseHTTPRequestHandler, HTTPServer
from typing import Any

CHAIN = "11" * 32
Response = tuple[int, object]


def problem(status: int, code: str, **refusal: object) -> Response:
    details = (
        {"refusal": {"instruction": 0, "message": "no", "code": refusal.pop("reason")} | refusal} if refusal else {}
    )
    return status, {"status": status, "code": code, "detail": "no"} | details


def _next(responses: list[Response]) -> Response:
    return responses.pop(0) if responses[1:] else responses[0]


class ScriptedNode(HTTPServer):
    """Gives its responses in order, and repeats the last. Text is an event stream; a function gets the body."""

    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.responses: list[Response] = []
        #: The answer to `/v1/gateway`, which is not among the responses or the requests.
        self.gateway = problem(404, "not-found")
        #: The answers to reviews and to queries for payees, likewise. By default they are those of release 0.4.0.
        self.reviews = [problem(404, "not-found")]
        self.locations = problem(405, "malformed")
        #: The body of each request for a review.
        self.reviewed: list[Any] = []
        #: Headers that mark its answers as stale.
        self.marks: dict[str, str] = {}
        self.requests: list[Handler] = []


class Handler(BaseHTTPRequestHandler):
    server: ScriptedNode

    def do_GET(self) -> None:
        self.body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        if self.path == "/v1/gateway":
            status, content = self.server.gateway
        elif self.path == "/v1/locations/query":
            status, content = self.server.locations
        elif self.path == "/v1/reviews":
            self.server.reviewed.append(json.loads(self.body))
            status, content = _next(self.server.reviews)
        elif "Syndic-Require-Current" in self.headers:
            status, content = 200, {}
        else:
            self.server.requests.append(self)
            status, content = _next(self.server.responses)
        if callable(content):
            content = content(self.body)
        self.send_response_only(status)
        self.send_header("Content-Type", "text/event-stream" if isinstance(content, str) else "application/json")
        self.send_header("Syndic-Chain", CHAIN)
        self.send_header("Syndic-Cursor", "4:0")
        for name, value in self.server.marks.items():
            if status == 200 or name != "Syndic-Cut-Off":
                self.send_header(name, value)
        self.end_headers()
        self.wfile.write((content if isinstance(content, str) else json.dumps(content)).encode())

    def do_POST(self) -> None:
        self.do_GET()
