"""Forks, pickling, threads, cancellation, a wrong clock and oversized responses, against a local server."""

import asyncio
import json
import multiprocessing
import pickle
import threading
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

import syndic
from syndic import AsyncClient, Client

NODE_TIME = 1_900_000_000_000
STATUS = {"chain": "11" * 32, "name": "n", "height": "1", "epoch": "0", "is_synced": True}
STATUS |= {"node_time": str(NODE_TIME), "block_time": "1", "protocol": {"in_force": 4}}
#: A bound for waits that end at once unless the test fails.
PATIENCE = 30


class Server(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.url = f"http://127.0.0.1:{self.server_port}"


class Handler(BaseHTTPRequestHandler):
    """Keeps connections alive. A stream sends the one block after its cursor, and then stays silent."""

    protocol_version = "HTTP/1.1"

    def do_GET(self) -> None:
        self.send_response_only(500 if self.path == "/endless-error" else 200)
        if self.path.startswith(("/endless", "/v1/events")):
            self.send_header("Content-Type", "text/event-stream")
            self.end_headers()
            self.close_connection = True
            with suppress(OSError):
                self.stream()
            return
        body = json.dumps(STATUS | {"port": self.client_address[1]}).encode()
        self.send_header("Content-Length", str(len(body)))
        if self.path == "/compressed":
            self.send_header("Content-Encoding", "gzip")
        self.end_headers()
        self.wfile.write(body)

    def stream(self) -> None:
        while self.path.startswith("/endless"):
            self.wfile.write(b"a" * 65536)
        height = int(self.path.partition("after=")[2].partition("%")[0]) + 1
        block = {"kind": "block", "cursor": f"{height}:0", "height": height, "time": "1", "block": "33"}
        self.wfile.write(f"id: {height}:0\ndata: {json.dumps(block)}\n\n".encode())
        self.rfile.read()


@pytest.fixture
def url() -> Iterator[str]:
    with Server() as server:
        threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server.url
        server.shutdown()


@pytest.mark.filterwarnings("ignore:.*fork:DeprecationWarning")
def test_a_forked_process_uses_its_own_connections(url: str) -> None:
    with Client(url) as client, client.events(after="0:0") as stream:
        port = client.get("/")["port"]

        def work() -> None:
            assert client.get("/")["port"] != port
            assert next(stream).height == 1
            stream.close()
            client.close()

        child = multiprocessing.get_context("fork").Process(target=work)
        child.start()
        child.join(PATIENCE)
        assert child.exitcode == 0
        assert client.get("/")["port"] == port
        assert next(stream).height == 1


def test_clients_and_errors_can_be_pickled_but_keys_cannot(url: str) -> None:
    with Client(url) as client:
        port = client.get("/")["port"]
        assert pickle.loads(pickle.dumps(client.get))("/")["port"] != port
    result = syndic.TaskResult(outcome=syndic.TaskOutcome.UNKNOWN, message="m")
    for error in (
        syndic.NodeError("n", "lost", was_sent=True),
        syndic.ApiError(syndic.Problem(status=429, code="try-later", detail="d"), 2),
        syndic.IncompleteHistoryError(7),
        syndic.TaskError("unknown", result),
    ):
        copy = pickle.loads(pickle.dumps(error))
        assert (type(copy), str(copy), vars(copy)) == (type(error), str(error), vars(error))
    with pytest.raises(TypeError, match="in the worker"):
        pickle.dumps(syndic.Key(bytes(32)))


def test_another_thread_can_close_a_stream(url: str) -> None:
    with Client(url) as client, ThreadPoolExecutor() as pool, client.events(after="0:0") as stream:
        next(stream)
        rest = pool.submit(list, stream)
        while not stream._source._busy.locked():
            time.sleep(0.001)
        stream.close()
        assert rest.result(PATIENCE) == []


def test_an_asyncio_stream_resumes_after_a_cancellation_and_ends_when_closed(url: str) -> None:
    async def scenario() -> None:
        async with AsyncClient(url) as client, client.events(after="0:0") as stream:
            assert (await anext(stream)).height == 1
            with pytest.raises(TimeoutError):
                await asyncio.wait_for(anext(stream), 0.01)
            assert (await anext(stream)).height == 2
            reader = asyncio.ensure_future(anext(stream, None))
            await asyncio.sleep(0)
            await stream.close()
            assert await asyncio.wait_for(reader, PATIENCE) is None

    asyncio.run(scenario())


def test_each_client_works_in_any_event_loop(url: str) -> None:
    async def blocking() -> int:
        with Client(url) as client:
            return client.status().height

    client = AsyncClient(url, read_timeout=PATIENCE)
    assert asyncio.run(client.get("/"))["port"] != asyncio.run(client.get("/"))["port"]
    assert asyncio.run(blocking()) == 1


def test_a_transaction_is_dated_by_the_nodes_clock(url: str) -> None:
    with Client(url) as client:
        signed = client.sign([syndic.transfer("AB11-1001", "CD23-2002", "DEM", 1)], [syndic.Key(bytes(32))])
    assert signed.content.valid_until // 60_000 - NODE_TIME // 60_000 in (5, 6)


@pytest.mark.parametrize(
    ("path", "reason"),
    [("/endless", "exceeds 33554432"), ("/endless-error", "exceeds 1048576"), ("/compressed", "gzip")],
)
def test_a_response_is_bounded(url: str, path: str, reason: str, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("syndic._transport.READ_RETRIES", 0)
    with Client(url) as client, pytest.raises(syndic.NodeError, match=reason):
        client.get(path)
