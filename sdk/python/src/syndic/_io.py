"""The two ways to wait: blocking the thread, or suspending on asyncio.

The client's logic is written once, as coroutines that wait only through an `Io`. `BlockingIo` never suspends, so
`complete` can run such a coroutine without an event loop.
"""

import asyncio
import os
import socket
import ssl
import time
from abc import ABC, abstractmethod
from collections.abc import Awaitable, Callable, Coroutine
from contextlib import suppress
from typing import Any

import httpx

FilePath = str | os.PathLike[str]
BasicAuth = tuple[str, str] | None
#: Returns the next part of a body, or `None` at its end.
ReadChunk = Callable[[], Awaitable[bytes | None]]


def complete[T](coroutine: Coroutine[Any, Any, T]) -> T:
    """Runs a coroutine that waits only through `BlockingIo`."""
    try:
        coroutine.send(None)
    except StopIteration as finished:
        result: T = finished.value
        return result
    coroutine.close()
    raise AssertionError("a blocking call was suspended")


def interrupt(response: httpx.Response) -> None:
    """Wakes a thread or task that waits for the body. Closing the socket would not."""
    if response.is_closed:
        return
    connection = response.extensions["network_stream"].get_extra_info("socket")
    with suppress(OSError):
        if isinstance(connection, ssl.SSLSocket):
            # Its own method would discard the TLS state that the reader is using.
            socket.socket.shutdown(connection, socket.SHUT_RDWR)
        elif connection is not None:
            connection.shutdown(socket.SHUT_RDWR)


class Io(ABC):
    """Connection pools and timers. A pool is never shared with a forked process, or with a pickled copy."""

    def __init__(self, ca: FilePath | None, certificate: FilePath | None, key: FilePath | None) -> None:
        self._files = (ca, certificate, key)
        self._tls = ssl.create_default_context(cafile=ca)
        if certificate is not None:
            self._tls.load_cert_chain(certificate, key)
        elif key is not None:
            raise ValueError("client_key needs client_certificate")
        self._pools: dict[tuple[int, asyncio.AbstractEventLoop | None], Any] = {}
        self._is_closed = False

    def __reduce__(self) -> tuple[Any, ...]:
        return type(self), self._files

    def _pool[T](self, cls: Callable[..., T], loop: asyncio.AbstractEventLoop | None) -> T:
        if self._is_closed:
            raise RuntimeError("the client is closed")
        owner = (os.getpid(), loop)
        if (pool := self._pools.get(owner)) is None:
            for process, other in list(self._pools):
                # Dropped, not closed: a thread of the parent may have held the pool's lock at the fork.
                if process != owner[0] or (other is not None and other.is_closed()):
                    self._pools.pop((process, other), None)
            # Every stream keeps a connection, so a limit would let streams starve payments.
            limits = httpx.Limits(max_connections=None, max_keepalive_connections=20)
            pool = self._pools.setdefault(owner, cls(verify=self._tls, trust_env=False, limits=limits))
        found: T = pool
        return found

    @abstractmethod
    async def send(self, request: httpx.Request, auth: BasicAuth) -> httpx.Response:
        """Returns once the headers have arrived."""

    @abstractmethod
    def chunks(self, response: httpx.Response) -> ReadChunk: ...

    @abstractmethod
    async def release(self, response: httpx.Response) -> None: ...

    @abstractmethod
    async def sleep(self, seconds: float) -> None: ...

    @abstractmethod
    async def offload[T](self, function: Callable[[], T]) -> T:
        """Calls code of the application that may block, such as a signer."""

    @abstractmethod
    async def close(self) -> None: ...


class BlockingIo(Io):
    async def send(self, request: httpx.Request, auth: BasicAuth) -> httpx.Response:
        return self._pool(httpx.Client, None).send(request, stream=True, auth=auth)

    def chunks(self, response: httpx.Response) -> ReadChunk:
        remaining = response.iter_raw()

        async def read() -> bytes | None:
            return next(remaining, None)

        return read

    async def release(self, response: httpx.Response) -> None:
        response.close()

    async def sleep(self, seconds: float) -> None:
        time.sleep(seconds)

    async def offload[T](self, function: Callable[[], T]) -> T:
        return function()

    async def close(self) -> None:
        self._is_closed = True
        if pool := self._pools.pop((os.getpid(), None), None):
            pool.close()


class AsyncIo(Io):
    async def send(self, request: httpx.Request, auth: BasicAuth) -> httpx.Response:
        return await self._pool(httpx.AsyncClient, asyncio.get_running_loop()).send(request, stream=True, auth=auth)

    def chunks(self, response: httpx.Response) -> ReadChunk:
        remaining = response.aiter_raw()

        async def read() -> bytes | None:
            return await anext(remaining, None)

        return read

    async def release(self, response: httpx.Response) -> None:
        await response.aclose()

    async def sleep(self, seconds: float) -> None:
        await asyncio.sleep(seconds)

    async def offload[T](self, function: Callable[[], T]) -> T:
        return await asyncio.to_thread(function)

    async def close(self) -> None:
        self._is_closed = True
        if pool := self._pools.pop((os.getpid(), asyncio.get_running_loop()), None):
            await pool.aclose()
