"""A stream of events that resumes by itself after a broken connection."""

import json
import os
import threading
import time
from collections import deque
from collections.abc import Awaitable, Callable
from typing import Any, Self, TypeVar

import httpx

from syndic import _json
from syndic._io import complete, interrupt
from syndic._staleness import StaleError
from syndic._transport import TRANSIENT_CODES, Node, Query, Transport, node_errors, pauses
from syndic.errors import ApiError, CursorUnavailableError, NodeError
from syndic.models import BlockEvent, Event, TransactionEvent

# Unused here, but released as public names.
T = TypeVar("T")
S = TypeVar("S", bound="Stream[Any]")

EVENT_BYTES_MAX = 16 * 1024 * 1024
#: How often a stream that waits to reconnect checks whether it was closed, in seconds.
_CLOSE_CHECK_INTERVAL = 0.1
#: Nodes send a keep-alive every 15 seconds, so a longer silence is a broken connection.
SILENCE_MAX = 60.0
#: An idle connection that delivers a keep-alive after this many seconds counts as working.
HEALTHY_AFTER = 10.0
_EVENT_KINDS: dict[str, type[BlockEvent] | type[TransactionEvent]] = {
    "block": BlockEvent,
    "transaction": TransactionEvent,
}


class _Connection:
    """Splits server-sent events into id and data. Drops an incomplete last one; keep-alives are empty ones."""

    def __init__(self, transport: Transport, node: Node, response: httpx.Response) -> None:
        self.node = node
        self.response = response
        self.opened = time.monotonic()
        self._process = os.getpid()
        self._read = transport.io.chunks(response)
        #: The complete lines of one chunk.
        self._lines: deque[bytearray] = deque()
        self._unfinished = bytearray()

    @property
    def is_inherited(self) -> bool:
        """After a fork the socket belongs to the parent, and the child must neither read it nor shut it down."""
        return self._process != os.getpid()

    async def message(self) -> tuple[str | None, bytes]:
        cursor, data = None, bytearray()
        while line := await self._line(EVENT_BYTES_MAX - len(data)):
            field, _, value = line.partition(b":")
            if field == b"id":
                cursor = value.strip().decode()
            elif field == b"data":
                data += value + b"\n"
        return cursor, bytes(data)

    async def _line(self, limit: int) -> bytearray:
        while not self._lines and len(self._unfinished) <= limit:
            if (chunk := await self._read()) is None:
                raise NodeError(self.node.url, "the event stream ended", was_sent=True)
            self._unfinished += chunk
            if b"\n" in chunk:
                # Split the bytes, not the text: users' text can contain Unicode line separators.
                *lines, self._unfinished = self._unfinished.split(b"\n")
                self._lines.extend(lines)
        if not self._lines or len(self._lines[0]) > limit:
            raise ValueError(f"an event exceeds {EVENT_BYTES_MAX} bytes")
        return self._lines.popleft().removesuffix(b"\r")


def _parse_event(data: bytes) -> Event | None:
    """Returns `None` for a kind of event that only a newer node knows."""
    document = json.loads(data)
    if not isinstance(document, dict) or not isinstance(document.get("kind"), str):
        raise ValueError("an event has no kind")
    cls = _EVENT_KINDS.get(document["kind"])
    return _json.parse(cls, document) if cls else None


async def _unchanged(event: Event) -> Event:
    return event


class AsyncStream[T]:
    """Yields every event once and in order. It connects on `async with`, or else on the first read.

    Cancelling a read loses no event: the next read resumes at `cursor`. Any task can call `close`, which ends the
    reader's loop.
    """

    def __init__(
        self,
        transport: Transport,
        query: Query,
        after: str | None,
        chain: str | None,
        retry_for: float,
        convert: Callable[[Event], Awaitable[T | None]],
    ) -> None:
        #: The position after the last event that was returned. Store it with `chain` to resume later.
        self.cursor = after
        #: The id of the chain that the cursor belongs to.
        self.chain = chain
        self._transport = transport
        self._query = query
        self._retry_for = retry_for
        self._convert = convert
        self._connection: _Connection | None = None
        self._is_closed = False
        #: Held while the connection is in use. Nothing ever waits for it.
        self._busy = threading.Lock()
        self._note_progress()

    def __aiter__(self) -> AsyncStream[T]:
        return self

    async def __anext__(self) -> T:
        if not self._busy.acquire(blocking=False):
            if self._is_closed:
                raise StopAsyncIteration
            raise RuntimeError("another thread or task is reading this stream: give each reader its own")
        try:
            return await self._receive()
        except BaseException:
            # The connection may be past an event that the caller did not get.
            await self._disconnect()
            self._note_progress()
            raise
        finally:
            self._busy.release()
            await self._disconnect_if_closed()

    async def __aenter__(self) -> AsyncStream[T]:
        await self._connect()
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()

    async def close(self) -> None:
        self._is_closed = True
        if self._busy.locked() and (connection := self._connection) and not connection.is_inherited:
            interrupt(connection.response)
        await self._disconnect_if_closed()

    async def _disconnect_if_closed(self) -> None:
        if self._is_closed and self._busy.acquire(blocking=False):
            try:
                await self._disconnect()
            finally:
                self._busy.release()

    async def _disconnect(self) -> None:
        connection, self._connection = self._connection, None
        if connection and not connection.is_inherited:
            await self._transport.io.release(connection.response)

    def _note_progress(self) -> None:
        self._backoff = pauses(0.05, 3.0)
        self._failing_since: float | None = None

    async def _pause_or_raise(self, error: NodeError | ApiError) -> None:
        if self._failing_since is None:
            self._failing_since = time.monotonic()
        if time.monotonic() - self._failing_since >= self._retry_for:
            raise error
        end = time.monotonic() + max(next(self._backoff), error.retry_after if isinstance(error, ApiError) else 0)
        while not self._is_closed and (remaining := end - time.monotonic()) > 0:
            await self._transport.io.sleep(min(remaining, _CLOSE_CHECK_INTERVAL))

    async def _connect(self) -> None:
        """Returns once there is a connection, or the stream is closed."""
        if self._connection and not self._connection.is_inherited:
            return
        while not self._is_closed:
            errors: list[NodeError | ApiError] = []
            for _ in self._transport.nodes:
                node = self._transport.current
                try:
                    self._connection = await self._open(node)
                    return
                except (NodeError, ApiError) as error:
                    if isinstance(error, ApiError) and error.code not in TRANSIENT_CODES | {"not-found"}:
                        raise
                    errors.append(error)
                    self._transport.leave(node)
            # Each node had its turn, because another one may keep more history.
            for each in errors:
                if isinstance(each, ApiError) and each.code == "not-found":
                    raise CursorUnavailableError(each.problem) if self.cursor else each
            if any(isinstance(each, StaleError) for each in errors):
                # A halt can take any time, and does not count towards `retry_for`.
                self._failing_since = None
            await self._pause_or_raise(errors[-1])

    async def _open(self, node: Node) -> _Connection:
        query = {**self._query, "after": self.cursor, "chain": self.chain}
        response = await self._transport.open(node, "/v1/events", query, None, SILENCE_MAX, stale="reject")
        if not response.headers.get("Content-Type", "").startswith("text/event-stream"):
            await self._transport.io.release(response)
            raise NodeError(node.url, "the response is not an event stream", was_sent=True)
        self.chain = self.chain or response.headers.get("Syndic-Chain")
        self.cursor = self.cursor or response.headers.get("Syndic-Cursor")
        return _Connection(self._transport, node, response)

    async def _receive(self) -> T:
        while True:
            await self._connect()
            if self._is_closed or (connection := self._connection) is None:
                raise StopAsyncIteration
            try:
                with node_errors(connection.node):
                    cursor, data = await connection.message()
                    event = _parse_event(data) if data.strip() else None
                if cursor is None and not data and len(self._transport.nodes) > 1:
                    await self._transport.check_current(connection.node)
                item = None if event is None else await self._convert(event)
            except (NodeError, ApiError) as error:
                if isinstance(error, ApiError) and error.code not in TRANSIENT_CODES:
                    raise
                await self._disconnect()
                if not self._is_closed:
                    self._transport.leave(connection.node)
                    await self._pause_or_raise(error)
                continue
            if cursor not in (None, self.cursor) or time.monotonic() - connection.opened > HEALTHY_AFTER:
                self._note_progress()
            self.cursor = cursor or self.cursor
            if item is not None:
                return item


class Stream[T]:
    """Yields every event once and in order, to one reader. Any thread can end its loop with `close`."""

    def __init__(self, source: AsyncStream[T]) -> None:
        self._source = source
        complete(source.__aenter__())

    @property
    def cursor(self) -> str | None:
        """The position after the last event that was returned. Store it with `chain` to resume later."""
        return self._source.cursor

    @cursor.setter
    def cursor(self, cursor: str | None) -> None:
        self._source.cursor = cursor

    @property
    def chain(self) -> str | None:
        """The id of the chain that the cursor belongs to."""
        return self._source.chain

    @chain.setter
    def chain(self, chain: str | None) -> None:
        self._source.chain = chain

    def __iter__(self) -> Self:
        return self

    def __next__(self) -> T:
        try:
            return complete(self._source.__anext__())
        except StopAsyncIteration:
            raise StopIteration from None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        complete(self._source.close())


class EventStream(Stream[Event]):
    """The stream that `Client.events` returns."""

    def __init__(
        self, transport: Transport, query: Query, after: str | None, chain: str | None, retry_for: float
    ) -> None:
        super().__init__(AsyncStream(transport, query, after, chain, retry_for, _unchanged))
