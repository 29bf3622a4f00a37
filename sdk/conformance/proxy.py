"""A TLS proxy in front of the real node that injects one kind of fault."""

import http.client
import json
import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from enum import Enum, auto
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from urllib.parse import parse_qsl, urlencode, urlsplit

from network import PATIENCE_SECONDS, TlsNetwork

HOP_HEADERS = frozenset({"connection", "content-length", "host", "keep-alive", "transfer-encoding", "accept-encoding"})
DRY_RUN_REFUSAL = {
    "type": "urn:syndic:problem:refused-dry-run",
    "title": "The ledger would refuse the transaction",
    "status": 422,
    "detail": "insufficient funds",
    "code": "refused-dry-run",
    "refusal": {"code": "short", "instruction": 0, "message": "insufficient funds"},
}


class Fault(Enum):
    #: Forwards the first submission of each transaction or batch, and closes the connection instead of answering.
    LOSE_ANSWER = auto()
    #: Forwards the first submission, and answers 502 with HTML.
    BAD_GATEWAY = auto()
    #: Loses the first answer, and refuses later submissions as the dry run of a lagging node could.
    LOSE_THEN_REFUSE = auto()
    #: Forwards every request, but answers none from the first submission on.
    SILENCE = auto()
    #: Breaks the first event stream in the middle of an event, and ends the second one early.
    CUT_EVENTS = auto()
    #: Asks for the events of another chain, so that the node answers 404 as for a pruned cursor.
    FOREIGN_CURSOR = auto()


class Proxy(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, network: TlsNetwork, fault: Fault) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.fault = fault
        self.url = f"https://127.0.0.1:{self.server_port}"
        self.node_port = network.tls_port
        self.client_context = ssl.create_default_context(cafile=network.tls / "ca.pem")
        context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        context.load_cert_chain(network.tls / "node.pem", network.tls / "node.key")
        self.socket = context.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        self.lock = threading.Lock()
        #: The bodies of the submissions so far.
        self.submissions: list[bytes] = []
        self.streams = 0
        self.faults_injected = 0


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Proxy

    def log_message(self, format: str, *args: object) -> None:
        """The node's access log has the requests."""

    def handle(self) -> None:
        # Clients hang up on streams and on requests that take too long.
        with suppress(OSError, http.client.HTTPException):
            super().handle()

    def do_GET(self) -> None:
        self.relay()

    def do_POST(self) -> None:
        self.relay()

    def relay(self) -> None:
        proxy, url = self.server, urlsplit(self.path)
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        is_submission = self.command == "POST" and url.path in ("/v1/transactions", "/v1/transactions/batch")
        is_stream = url.path == "/v1/events"
        with proxy.lock:
            proxy.submissions += [body] * is_submission
            proxy.streams += is_stream
            submissions, streams = len(proxy.submissions), proxy.streams
            is_first_submission = is_submission and proxy.submissions.count(body) == 1

        if proxy.fault is Fault.LOSE_THEN_REFUSE and is_submission and not is_first_submission:
            self.answer(422, [("Content-Type", "application/problem+json")], json.dumps(DRY_RUN_REFUSAL).encode())
            return
        path = self.path
        if proxy.fault is Fault.FOREIGN_CURSOR and is_stream:
            proxy.faults_injected += 1
            path = f"{url.path}?{urlencode(dict(parse_qsl(url.query)) | {'chain': '11' * 32})}"
        is_silent = proxy.fault is Fault.SILENCE and submissions > 0
        proxy.faults_injected += is_silent

        with self.forward(path, body) as response:
            headers = [(name, value) for name, value in response.getheaders() if name.lower() not in HOP_HEADERS]
            if is_stream and response.status == 200:
                self.stream(response, headers, streams)
                return
            content = response.read()
        if is_silent:
            self.close_connection = True
        elif is_first_submission and proxy.fault in (Fault.LOSE_ANSWER, Fault.LOSE_THEN_REFUSE):
            proxy.faults_injected += 1
            self.close_connection = True
        elif is_first_submission and proxy.fault is Fault.BAD_GATEWAY:
            proxy.faults_injected += 1
            self.answer(502, [("Content-Type", "text/html")], b"<html><h1>502 Bad Gateway</h1></html>")
        else:
            self.answer(response.status, headers, content)

    @contextmanager
    def forward(self, path: str, body: bytes) -> Iterator[http.client.HTTPResponse]:
        node = http.client.HTTPSConnection(
            "127.0.0.1", self.server.node_port, timeout=PATIENCE_SECONDS, context=self.server.client_context
        )
        with closing(node):
            headers = {name: value for name, value in self.headers.items() if name.lower() not in HOP_HEADERS}
            node.request(self.command, path, body or None, headers)
            yield node.getresponse()

    def start(self, status: int, headers: list[tuple[str, str]]) -> None:
        self.send_response_only(status)
        for name, value in headers:
            self.send_header(name, value)
        self.end_headers()

    def answer(self, status: int, headers: list[tuple[str, str]], content: bytes) -> None:
        self.start(status, [*headers, ("Content-Length", str(len(content)))])
        self.wfile.write(content)

    def stream(self, response: http.client.HTTPResponse, headers: list[tuple[str, str]], number: int) -> None:
        self.close_connection = True
        self.start(200, [*headers, ("Transfer-Encoding", "chunked"), ("Connection", "close")])
        is_cut = self.server.fault is Fault.CUT_EVENTS and number <= 2
        message, events = b"", 0
        while line := response.readline():
            message += line
            if line.strip():
                continue
            events += b"event: transaction" in message
            if is_cut and events == 3:
                self.server.faults_injected += 1
                if number == 1:
                    # The client gets the id of this event, but not all of its data.
                    self.write_chunk(message[:-20])
                    return
                break
            self.write_chunk(message)
            message = b""
        self.write_chunk(b"")

    def write_chunk(self, data: bytes) -> None:
        self.wfile.write(b"%x\r\n%s\r\n" % (len(data), data))


@contextmanager
def running_proxy(network: TlsNetwork, fault: Fault) -> Iterator[Proxy]:
    with Proxy(network, fault) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.05,), daemon=True).start()
        try:
            yield proxy
        finally:
            proxy.shutdown()


@contextmanager
def dead_url() -> Iterator[str]:
    """A URL that refuses connections. Its port stays bound, so that nothing else can listen there."""
    with socket.socket() as placeholder:
        placeholder.bind(("127.0.0.1", 0))
        yield f"https://127.0.0.1:{placeholder.getsockname()[1]}"
