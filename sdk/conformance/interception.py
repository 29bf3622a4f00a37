"""A proxy that lets the driver act just before or just after a submission reaches the node."""

import http.client
import threading
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager, suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from typing import Literal
from urllib.parse import urlsplit

from network import PATIENCE_SECONDS, Api
from proxy import HOP_HEADERS

#: Before or after, and the number of the submission from 1. A repeat of the same bytes does not count.
Point = tuple[Literal["before", "after"], int]
#: Returns whether the request goes on.
Action = Callable[[], bool]


class Interceptor(ThreadingHTTPServer):
    daemon_threads = True

    def __init__(self, node: Api, point: Point, action: Action) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.node_port = node.open_port
        self.point = point
        self.action = action
        self.submissions: set[bytes] = set()


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Interceptor

    def log_message(self, format: str, *args: object) -> None:
        """The runner's observations say what happened."""

    def handle(self) -> None:
        # The client is killed in the middle of its request.
        with suppress(OSError, http.client.HTTPException):
            super().handle()

    def do_GET(self) -> None:
        self.relay()

    def do_POST(self) -> None:
        self.relay()

    def relay(self) -> None:
        proxy = self.server
        body = self.rfile.read(int(self.headers.get("Content-Length", 0)))
        number = 0
        if self.command == "POST" and urlsplit(self.path).path == "/v1/transactions" and body not in proxy.submissions:
            proxy.submissions.add(body)
            number = len(proxy.submissions)
        if proxy.point == ("before", number) and not proxy.action():
            self.close_connection = True
            return
        with closing(http.client.HTTPConnection("127.0.0.1", proxy.node_port, timeout=PATIENCE_SECONDS)) as node:
            headers = {name: value for name, value in self.headers.items() if name.lower() not in HOP_HEADERS}
            node.request(self.command, self.path, body or None, headers)
            response = node.getresponse()
            content = response.read()
        if proxy.point == ("after", number) and not proxy.action():
            self.close_connection = True
            return
        self.send_response_only(response.status)
        for name, value in response.getheaders():
            if name.lower() not in HOP_HEADERS:
                self.send_header(name, value)
        self.send_header("Content-Length", str(len(content)))
        self.end_headers()
        self.wfile.write(content)


@contextmanager
def intercepting(node: Api, point: Point, action: Action) -> Iterator[str]:
    """Yields the proxy's URL."""
    with Interceptor(node, point, action) as proxy:
        threading.Thread(target=proxy.serve_forever, args=(0.02,), daemon=True).start()
        try:
            yield proxy.url
        finally:
            proxy.shutdown()
