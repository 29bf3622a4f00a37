"""A stream of events that resumes by itself after a broken connection."""

import json
import time
from collections.abc import Generator, Iterable, Iterator
from contextlib import closing

import httpx

from syndic import _json
from syndic._transport import TRANSIENT_CODES, Node, Query, Transport, node_errors, pauses
from syndic.errors import ApiError, CursorUnavailableError, NodeError
from syndic.models import BlockEvent, Event, TransactionEvent

EVENT_BYTES_MAX = 4 * 1024 * 1024
#: Nodes send a keep-alive every 15 seconds, so a longer silence is a broken connection.
SILENCE_MAX = 60.0
#: An idle connection that delivers a keep-alive after this many seconds counts as working.
HEALTHY_AFTER = 10.0
_EVENT_KINDS: dict[str, type[BlockEvent] | type[TransactionEvent]] = {
    "block": BlockEvent,
    "transaction": TransactionEvent,
}


def _messages(chunks: Iterable[bytes]) -> Iterator[tuple[str | None, bytes]]:
    """Splits server-sent events into id and data. Drops an incomplete last one; yields keep-alives as empty ones."""
    unfinished, data, cursor = b"", b"", None
    for chunk in chunks:
        # Split the bytes, not the text: users' text can contain Unicode line separators.
        *lines, unfinished = (unfinished + chunk).split(b"\n")
        for line in (each.removesuffix(b"\r") for each in lines):
            field, _, value = line.partition(b":")
            if not line:
                yield cursor, data
                data, cursor = b"", None
            elif field == b"id":
                cursor = value.strip().decode()
            elif field == b"data":
                data += value + b"\n"
        if len(unfinished) + len(data) > EVENT_BYTES_MAX:
            raise ValueError(f"an event exceeds {EVENT_BYTES_MAX} bytes")


def _parse_event(data: bytes) -> Event | None:
    """Returns `None` for a kind of event that only a newer node knows."""
    document = json.loads(data)
    if not isinstance(document, dict) or not isinstance(document.get("kind"), str):
        raise ValueError("an event has no kind")
    cls = _EVENT_KINDS.get(document["kind"])
    return _json.parse(cls, document) if cls else None


class EventStream:
    """Yields every event once and in order. Get one from `Client.events`, and use it from one thread only."""

    def __init__(
        self, transport: Transport, query: Query, after: str | None, chain: str | None, retry_for: float
    ) -> None:
        #: The position after the last event that was returned. Store it with `chain` to resume later.
        self.cursor = after
        #: The id of the chain that the cursor belongs to.
        self.chain = chain
        self._transport = transport
        self._query = query
        self._retry_for = retry_for
        self._note_progress()
        self._node, self._response = self._connect()
        self._events = self._receive()

    def __iter__(self) -> "EventStream":
        return self

    def __next__(self) -> Event:
        return next(self._events)

    def __enter__(self) -> "EventStream":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        self._events.close()
        self._response.close()

    def _note_progress(self) -> None:
        self._backoff = pauses(0.05, 3.0)
        self._failing_since: float | None = None

    def _pause_or_raise(self, error: NodeError | ApiError) -> None:
        if self._failing_since is None:
            self._failing_since = time.monotonic()
        if time.monotonic() - self._failing_since >= self._retry_for:
            raise error
        time.sleep(max(next(self._backoff), error.retry_after if isinstance(error, ApiError) else 0))

    def _connect(self) -> tuple[Node, httpx.Response]:
        while True:
            errors: list[NodeError | ApiError] = []
            for _ in self._transport.nodes:
                node = self._transport.current
                try:
                    return node, self._open(node)
                except (NodeError, ApiError) as error:
                    if isinstance(error, ApiError) and error.code not in TRANSIENT_CODES | {"not-found"}:
                        raise
                    errors.append(error)
                    self._transport.leave(node)
            # Each node had its turn, because another one may keep more history.
            for each in errors:
                if isinstance(each, ApiError) and each.code == "not-found":
                    raise CursorUnavailableError(each.problem) if self.cursor else each
            self._pause_or_raise(errors[-1])

    def _open(self, node: Node) -> httpx.Response:
        query = {**self._query, "after": self.cursor, "chain": self.chain}
        response = self._transport.open(node, "/v1/events", query, None, SILENCE_MAX)
        if not response.headers.get("Content-Type", "").startswith("text/event-stream"):
            response.close()
            raise NodeError(node.url, "the response is not an event stream", was_sent=True)
        self.chain = self.chain or response.headers.get("Syndic-Chain")
        self.cursor = self.cursor or response.headers.get("Syndic-Cursor")
        return response

    def _receive(self) -> Generator[Event, None, None]:
        while True:
            connected = time.monotonic()
            try:
                with closing(self._response), node_errors(self._node):
                    for cursor, data in _messages(self._response.iter_bytes()):
                        event = _parse_event(data) if data.strip() else None
                        if cursor not in (None, self.cursor) or time.monotonic() - connected > HEALTHY_AFTER:
                            self._note_progress()
                        self.cursor = cursor or self.cursor
                        if event is not None:
                            yield event
                raise NodeError(self._node.url, "the event stream ended", was_sent=True)
            except NodeError as error:
                self._transport.leave(self._node)
                self._pause_or_raise(error)
            self._node, self._response = self._connect()
