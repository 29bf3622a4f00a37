"""HTTP requests to a list of nodes, with credentials and failover."""

import ipaddress
import json
import os
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from functools import partial
from typing import Any

import httpx

from syndic import _deadline, _json
from syndic._io import Io
from syndic._staleness import OnStale, Policy, StaleError, is_timeless, reports_expiry, stale_error, stale_reason
from syndic.errors import ApiError, NodeError
from syndic.models import Problem

Query = Mapping[str, object]

CONNECT_TIMEOUT = 5.0
RESPONSE_BYTES_MAX = 32 * 1024 * 1024
PROBLEM_BYTES_MAX = 1024 * 1024
READ_RETRIES = 10
RETRY_AFTER_MAX = 5.0
#: Problem codes that say nothing about the request itself.
TRANSIENT_CODES = frozenset({"try-later", "not-ready", "failed"})
#: The POST routes that only read, and must see the client's own transactions.
READING_POSTS = ("/v1/payment-checks", "/v1/orders/query", "/v1/outbound/query", "/v1/reviews", "/v1/locations/query")
#: The routes whose 404 says what the node offers, and not what its ledger has. It counts even from a stale node.
OFFERED_ROUTES = ("/v1/status", "/v1/gateway", "/v1/reviews", "/v1/locations/query")

_lock = threading.Lock()


def _replace_lock() -> None:
    """Another thread may have held the lock at the fork, and does not exist in the child."""
    global _lock
    _lock = threading.Lock()


if hasattr(os, "register_at_fork"):
    os.register_at_fork(after_in_child=_replace_lock)


def pauses(first: float, longest: float) -> Iterator[float]:
    """Exponential backoff, in seconds."""
    pause = first
    while True:
        yield pause
        pause = min(2 * pause, longest)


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
        self,
        nodes: Sequence[str],
        token: str | Callable[[str], str] | None,
        io: Io,
        timeout: float,
        on_stale: OnStale | None = None,
    ) -> None:
        if not nodes:
            raise ValueError("at least one node URL is required")
        self.nodes = [Node(node, has_token=token is not None) for node in nodes]
        self.current = self.nodes[0]
        self._token = token
        self._timeout = timeout
        self._min_height = 0
        self._on_stale = on_stale
        self.io = io

    def leave(self, node: Node) -> None:
        """Moves on to the next node, unless another thread has done so."""
        with _lock:
            if self.current is node:
                self.current = self.nodes[(self.nodes.index(node) + 1) % len(self.nodes)]

    def observe_height(self, height: int) -> None:
        """Makes later reads wait for this block, so that they see the client's own transactions on any node."""
        with _lock:
            self._min_height = max(self._min_height, height)

    async def _headers(self, node: Node, path: str, body: object) -> dict[str, str]:
        # A compressed body could not be bounded before it is in memory.
        headers = {"Accept": "application/json, */*", "Accept-Encoding": "identity", "User-Agent": "syndic-python"}
        if (source := self._token) is not None:
            token = (source if isinstance(source, str) else await self.io.offload(partial(source, node.url))).strip()
            if not (token.isascii() and token.isprintable()):
                # httpx would quote the token in its error.
                raise ValueError("the token contains characters that are not allowed in a header")
            headers["Authorization"] = f"Bearer {token}"
        if body is not None:
            headers["Content-Type"] = "application/octet-stream" if isinstance(body, bytes) else "application/json"
        if self._min_height and (body is None or path.startswith(READING_POSTS)):
            headers["Syndic-Min-Height"] = str(self._min_height)
        return headers

    async def open(
        self,
        node: Node,
        path: str,
        query: Query,
        body: object,
        timeout: float,
        *,
        stale: Policy = None,
        require_current: bool = False,
    ) -> httpx.Response:
        """Sends one request: a GET, or a POST of bytes or JSON. The caller reads and closes the response."""
        if not path.startswith("/"):
            raise ValueError(f"the path {path!r} must start with a slash")
        parameters = {
            name: str(value).lower() if isinstance(value, bool) else str(value)
            for name, value in query.items()
            if value is not None
        }
        request = httpx.Request(
            "GET" if body is None else "POST",
            node.url + path,
            params=parameters or None,
            headers=await self._headers(node, path, body),
            content=body if body is None or isinstance(body, bytes) else json.dumps(body),
            extensions={"timeout": httpx.Timeout(timeout, connect=min(timeout, CONNECT_TIMEOUT)).as_dict()},
        )
        if require_current:
            request.headers["Syndic-Require-Current"] = "true"
        with node_errors(node):
            response = await self.io.send(request, node.basic_auth)
            if (encoding := response.headers.get("Content-Encoding", "identity")) != "identity":
                await self.io.release(response)
                raise ValueError(f"it has the encoding {encoding!r}, which the client did not accept")
            is_absent = response.status_code == httpx.codes.NOT_FOUND and path not in OFFERED_ROUTES
            lacks_answer = is_absent or response.status_code == httpx.codes.SERVICE_UNAVAILABLE
            reason = stale_reason(response.headers)
            if stale and reason is not None and (lacks_answer or (response.is_success and stale == "reject")):
                await self.io.release(response)
                raise stale_error(node.url, reason, has_answer=response.is_success)
            if response.is_success:
                return response
            content = await self._body(response, PROBLEM_BYTES_MAX, timeout)
        try:
            problem = _json.parse(Problem, json.loads(content))
        except ValueError, RecursionError:
            raise NodeError(
                node.url, f"unexpected response with status {response.status_code}", was_sent=True
            ) from None
        if stale and is_absent:
            await self.check_current(node)
        retry_after = response.headers.get("Retry-After", "")
        raise ApiError(problem, min(float(retry_after), RETRY_AFTER_MAX) if retry_after.isdecimal() else 0)

    async def check_current(self, node: Node) -> None:
        """Raises if the node is not current. Nodes of 0.3.0 mark neither their errors nor a stream that is open."""
        timeout = min(self._timeout, _deadline.left() + _deadline.GRACE)
        try:
            response = await self.open(node, "/v1/status", {}, None, timeout, stale="reject", require_current=True)
        except StaleError as error:
            error.has_answer = False
            raise
        with node_errors(node):
            await self._body(response, RESPONSE_BYTES_MAX, timeout)

    async def _body(self, response: httpx.Response, limit: int, timeout: float) -> bytearray:
        content, read, deadline = bytearray(), self.io.chunks(response), time.monotonic() + timeout
        try:
            while (chunk := await read()) is not None:
                content += chunk
                if len(content) > limit:
                    raise ValueError(f"it exceeds {limit} bytes")
                if time.monotonic() > deadline:
                    raise ValueError(f"it did not end within {timeout:g} s")
        finally:
            await self.io.release(response)
        return content

    async def call[T](
        self,
        node: Node,
        path: str,
        query: Query,
        body: object,
        timeout: float,
        convert: Callable[[Any], T],
        *,
        stale: Policy = None,
    ) -> T:
        """Sends one request to one node, and converts its JSON."""
        response = await self.open(node, path, query, body, timeout, stale=stale)
        with node_errors(node):
            content = await self._body(response, RESPONSE_BYTES_MAX, timeout)
        if (reason := stale_reason(response.headers)) is not None:
            if reports_expiry(path, content):
                raise NodeError(node.url, f"not current: {reason}", was_sent=True)
            if stale and self._on_stale:
                self._on_stale(path, reason)
        with node_errors(node):
            try:
                return convert(json.loads(content))
            except (KeyError, TypeError, AttributeError) as error:
                raise ValueError(repr(error)) from error

    async def read[T](
        self,
        path: str,
        query: Query,
        convert: Callable[[Any], T],
        body: object = None,
        wait: float = 0,
        *,
        allow_stale: bool = False,
    ) -> T:
        """Sends a request that is safe to repeat. `wait` is how long the node was asked to wait.

        With `allow_stale`, it settles for a stale answer once every node has failed to give a current one.
        """
        allow_stale = allow_stale or is_timeless(path)
        #: For each node that failed, whether it has a stale answer.
        failed: dict[Node, bool] = {}
        backoff = pauses(0.02, 0.5)
        deadline = time.monotonic() + wait + self._timeout
        end = time.monotonic() + _deadline.left(_deadline.GRACE)
        attempts, unreachable = 0, set()
        while True:
            fallback = next(filter(failed.get, failed), None) if len(failed) == len(self.nodes) else None
            node = fallback or self.current
            stale: Policy = "report" if fallback or (allow_stale and len(self.nodes) == 1) else "reject"
            if (left := end - time.monotonic()) <= 0:
                raise NodeError(node.url, "no answer within the task's timeout", was_sent=attempts > 0)
            # A silent node must leave time for the others.
            share = (left + wait) / 2 if attempts + 1 < len(self.nodes) else left
            try:
                return await self.call(
                    node, path, query, body, min(wait + self._timeout, left, share), convert, stale=stale
                )
            except (NodeError, ApiError) as error:
                attempts += 1
                if isinstance(error, ApiError) and error.code not in TRANSIENT_CODES:
                    raise
                if isinstance(error, NodeError) and not error.was_sent:
                    unreachable.add(node)
                self.leave(node)
                # A busy node may well be current.
                if allow_stale and not (isinstance(error, ApiError) and error.code == "try-later"):
                    failed[node] = isinstance(error, StaleError) and error.has_answer
                    if len(failed) == len(self.nodes) and any(failed.values()):
                        continue
                # Every node gets one attempt, unless a task runs out of time.
                if attempts < len(self.nodes):
                    continue
                retries = attempts - len(self.nodes)
                if retries >= READ_RETRIES or len(unreachable) == len(self.nodes) or time.monotonic() > deadline:
                    raise
                pause = max(next(backoff), error.retry_after if isinstance(error, ApiError) else 0)
                if time.monotonic() + pause >= end:
                    raise
                await self.io.sleep(pause)


def require_subject(what: str, found: object, requested: object) -> None:
    """Makes a response invalid if it is about something other than the request."""
    if str(found) != str(requested):
        raise ValueError(f"it is about the {what} {found}, but the request was about {requested}")


@contextmanager
def node_errors(node: Node) -> Iterator[None]:
    """Turns failures of the connection, and `ValueError` from parsing a response, into `NodeError`."""
    try:
        yield
    except (httpx.ConnectError, httpx.ConnectTimeout, httpx.PoolTimeout) as error:
        raise NodeError(node.url, f"cannot connect: {error}", was_sent=False) from error
    except httpx.RequestError as error:
        raise NodeError(node.url, f"no complete response: {error}", was_sent=True) from error
    except (ValueError, RecursionError) as error:
        raise NodeError(node.url, f"unreadable response: {error}", was_sent=True) from error
