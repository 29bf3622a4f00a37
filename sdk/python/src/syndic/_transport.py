"""HTTP requests to a list of nodes, with credentials and failover."""

import ipaddress
import json
import os
import ssl
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import closing, contextmanager
from typing import Any, TypeVar

import httpx

from syndic import _json
from syndic.errors import ApiError, NodeError
from syndic.models import Problem

T = TypeVar("T")
FilePath = str | os.PathLike[str]
Query = Mapping[str, object]

CONNECT_TIMEOUT = 5.0
RESPONSE_BYTES_MAX = 64 * 1024 * 1024
READ_RETRIES = 10
RETRY_AFTER_MAX = 5.0
#: Problem codes that say nothing about the request itself.
TRANSIENT_CODES = frozenset({"try-later", "not-ready", "failed"})


def pauses(first: float, longest: float) -> Iterator[float]:
    """Exponential backoff, in seconds."""
    pause = first
    while True:
        yield pause
        pause = min(2 * pause, longest)


def tls_context(ca: FilePath | None, certificate: FilePath | None, key: FilePath | None) -> ssl.SSLContext:
    context = ssl.create_default_context(cafile=ca)
    if certificate is not None:
        context.load_cert_chain(certificate, key)
    elif key is not None:
        raise ValueError("client_key needs client_certificate")
    return context


def _is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


class Node:
    def __init__(self, address: str, *, has_token: bool) -> None:
        try:
            url = httpx.URL(address)
        except httpx.InvalidURL:
            raise ValueError("a node URL is invalid") from None
        #: The URL without a proxy's user name and password, so that it can be shown.
        self.url = str(url.copy_with(username=None, password=None)).rstrip("/")
        self.basic_auth = (url.username, url.password) if url.userinfo else None
        if url.scheme not in ("http", "https") or not url.host or url.query or url.fragment:
            raise ValueError("a node URL must look like https://ledger.example:7443")
        if has_token and self.basic_auth:
            raise ValueError(f"{self.url}: a request cannot have both a token and a user name")
        if has_token and url.scheme == "http" and not _is_loopback(url.host):
            raise ValueError(f"{self.url}: a token needs https, except on loopback")


class Transport:
    """Stays with one node until it fails. Safe to share between threads."""

    def __init__(
        self, nodes: Sequence[str], token: str | Callable[[str], str] | None, tls: ssl.SSLContext, timeout: float
    ) -> None:
        if not nodes:
            raise ValueError("at least one node URL is required")
        self.nodes = [Node(node, has_token=token is not None) for node in nodes]
        self.current = self.nodes[0]
        self._token = token
        self._timeout = timeout
        self._min_height = 0
        self._lock = threading.Lock()
        self._http = httpx.Client(verify=tls, trust_env=False)

    def close(self) -> None:
        self._http.close()

    def leave(self, node: Node) -> None:
        """Moves on to the next node, unless another thread has done so."""
        with self._lock:
            if self.current is node:
                self.current = self.nodes[(self.nodes.index(node) + 1) % len(self.nodes)]

    def observe_height(self, height: int) -> None:
        """Makes later reads wait for this block, so that they see the client's own transactions on any node."""
        with self._lock:
            self._min_height = max(self._min_height, height)

    def _headers(self, node: Node, body: object) -> dict[str, str]:
        headers = {}
        if self._token is not None:
            token = (self._token if isinstance(self._token, str) else self._token(node.url)).strip()
            if not (token.isascii() and token.isprintable()):
                # httpx would quote the token in its error.
                raise ValueError("the token contains characters that are not allowed in a header")
            headers["Authorization"] = f"Bearer {token}"
        if body is not None:
            headers["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        elif self._min_height:
            headers["Syndic-Min-Height"] = str(self._min_height)
        return headers

    def open(self, node: Node, path: str, query: Query, body: object, timeout: float) -> httpx.Response:
        """Sends one request: a GET, or a POST of bytes or JSON. The caller reads and closes the response."""
        if not path.startswith("/"):
            raise ValueError(f"the path {path!r} must start with a slash")
        parameters = {
            name: str(value).lower() if isinstance(value, bool) else str(value)
            for name, value in query.items()
            if value is not None
        }
        request = self._http.build_request(
            "GET" if body is None else "POST",
            node.url + path,
            params=parameters or None,
            headers=self._headers(node, body),
            content=body if body is None or isinstance(body, bytes) else json.dumps(body),
            timeout=httpx.Timeout(timeout, connect=min(timeout, CONNECT_TIMEOUT)),
        )
        with node_errors(node):
            response = self._http.send(request, stream=True, auth=node.basic_auth)
            if response.is_success:
                return response
            content = _read(response)
        try:
            problem = _json.parse(Problem, json.loads(content))
        except ValueError:
            raise NodeError(
                node.url, f"unexpected response with status {response.status_code}", was_sent=True
            ) from None
        retry_after = response.headers.get("Retry-After", "")
        raise ApiError(problem, min(float(retry_after), RETRY_AFTER_MAX) if retry_after.isdecimal() else 0)

    def call(self, node: Node, path: str, query: Query, body: object, timeout: float, convert: Callable[[Any], T]) -> T:
        """Sends one request to one node, and converts its JSON."""
        response = self.open(node, path, query, body, timeout)
        with node_errors(node):
            content = _read(response)
            try:
                return convert(json.loads(content))
            except (KeyError, TypeError, AttributeError) as error:
                raise ValueError(repr(error)) from error

    def read(self, path: str, query: Query, convert: Callable[[Any], T], body: object = None, wait: float = 0) -> T:
        """Sends a request that is safe to repeat. `wait` is how long the node was asked to wait."""
        backoff = pauses(0.02, 0.5)
        deadline = time.monotonic() + wait + self._timeout
        attempts, unreachable = 0, set()
        while True:
            node = self.current
            try:
                return self.call(node, path, query, body, wait + self._timeout, convert)
            except (NodeError, ApiError) as error:
                attempts += 1
                if isinstance(error, ApiError) and error.code not in TRANSIENT_CODES:
                    raise
                if isinstance(error, NodeError) and not error.was_sent:
                    unreachable.add(node)
                self.leave(node)
                # Every node gets one attempt, however long that takes.
                if attempts < len(self.nodes):
                    continue
                retries = attempts - len(self.nodes)
                if retries >= READ_RETRIES or len(unreachable) == len(self.nodes) or time.monotonic() > deadline:
                    raise
                time.sleep(max(next(backoff), error.retry_after if isinstance(error, ApiError) else 0))


def _read(response: httpx.Response) -> bytes:
    content = bytearray()
    with closing(response):
        for chunk in response.iter_bytes():
            content += chunk
            if len(content) > RESPONSE_BYTES_MAX:
                raise ValueError(f"it exceeds {RESPONSE_BYTES_MAX} bytes")
    return bytes(content)


@contextmanager
def node_errors(node: Node) -> Iterator[None]:
    """Turns failures of the connection, and `ValueError` from parsing a response, into `NodeError`."""
    try:
        yield
    except (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout) as error:
        raise NodeError(node.url, f"cannot connect: {error}", was_sent=False) from error
    except httpx.RequestError as error:
        raise NodeError(node.url, f"no complete response: {error}", was_sent=True) from error
    except ValueError as error:
        raise NodeError(node.url, f"unreadable response: {error}", was_sent=True) from error
