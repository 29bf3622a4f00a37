"""A test network in one process, by `syndic-node dev`. See docs/integrate/test-network.md."""

import json
import os
import subprocess
import threading
from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any, Literal

import httpx

from syndic import _json
from syndic._identifiers import AccountId
from syndic._tasks import Tasks, values
from syndic.client import AsyncClient, Client
from syndic.errors import ApiError, SyndicError
from syndic.keys import Key
from syndic.models import Problem

FaultKind = Literal["lose_answer", "lose_request", "unavailable", "overloaded", "delay"]

#: How long the node may take to start, to stop, or to answer a control request, in seconds.
_TIMEOUT = 60.0


@dataclass(frozen=True)
class FundedAccount:
    id: AccountId
    key: Key
    key_file: Path


def _account(fields: Mapping[str, str]) -> FundedAccount:
    return FundedAccount(AccountId.parse(fields["account"]), Key.load(fields["key_file"]), Path(fields["key_file"]))


class TestNetwork:
    """Starts the node: `program`, or else the variable `SYNDIC_DEV_PROGRAM`, or else `syndic-node` on the path."""

    #: Keeps pytest from collecting this class.
    __test__ = False

    def __init__(self, *, program: str | os.PathLike[str] | None = None, protocol: int | None = None) -> None:
        program = program or os.environ.get("SYNDIC_DEV_PROGRAM") or "syndic-node"
        options = [] if protocol is None else ["--protocol", str(protocol)]
        try:
            self._process = subprocess.Popen(
                [program, "dev", "--port", "0", *options], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE
            )
        except OSError as error:
            raise SyndicError(f"cannot run {program}: {error}; set SYNDIC_DEV_PROGRAM to syndic-node's path") from None
        self._clients: list[Client] = []
        self._sessions: list[Tasks] = []
        try:
            self._ready = self._read_ready_line()
        except BaseException:
            self.close()
            raise
        self.url: str = self._ready["url"]
        self.chain: str = self._ready["chain"]
        self.genesis_file = Path(self._ready["genesis_file"])

    def _read_ready_line(self) -> Any:
        assert self._process.stdout is not None
        watchdog = threading.Timer(_TIMEOUT, self._process.kill)
        watchdog.start()
        try:
            return json.loads(self._process.stdout.readline())
        except ValueError:
            raise SyndicError("`syndic-node dev` did not start: see its standard error for the cause") from None
        finally:
            watchdog.cancel()

    def __enter__(self) -> TestNetwork:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        """Stops the node, which removes its data."""
        for client in self._clients:
            client.close()
        with self._process as process:
            process.terminate()
            try:
                process.wait(_TIMEOUT)
            except subprocess.TimeoutExpired:
                process.kill()

    def client(self) -> Client:
        """A new client, which is closed with the network."""
        client = Client(self.url)
        self._clients.append(client)
        self._sessions.append(client._session)
        return client

    def async_client(self) -> AsyncClient:
        """A new client. Use it with `async with`."""
        client = AsyncClient(self.url)
        self._sessions.append(client)
        return client

    def account(self, name: Literal["alice", "bob", "carol", "shop"]) -> FundedAccount:
        """Each starts with 1000000.00 DEM and 1000000 PTS."""
        return _account(self._ready["accounts"][name])

    def operator(self, institution: str) -> Key:
        """The operator key of AB, CD, EF or GH."""
        return Key.load(self._ready["institutions"][institution]["key_file"])

    def new_account(
        self, *, institution: str = "AB", label: str | None = None, balances: Mapping[str, str | Decimal] | None = None
    ) -> FundedAccount:
        """Opens an account with balances such as `{"DEM": "25.00"}`; by default, those of the named accounts."""
        amounts = None
        if balances is not None:
            amounts = {asset: f"{each:f}" if isinstance(each, Decimal) else each for asset, each in balances.items()}
        return _account(self._control("POST", "accounts", institution=institution, label=label, balances=amounts))

    def now(self) -> datetime:
        return values.time_of(int(self._control("GET", "clock")["now"]))

    def advance(self, duration: timedelta) -> None:
        """Moves the clock forward, and returns once the work that became due is executed."""
        self._control("POST", "clock/advance", milliseconds=values.milliseconds("duration", duration))
        for session in self._sessions:
            session._forget_time()

    def inject(
        self, kind: FaultKind, *, times: int = 1, skip: int = 0, path: str | None = None, delay: timedelta | None = None
    ) -> None:
        """Hits submissions, or the requests whose path starts with `path`. The kind `delay` needs `delay`."""
        milliseconds = None if delay is None else values.milliseconds("delay", delay)
        self._control("POST", "faults", kind=kind, times=times, skip=skip, path=path, milliseconds=milliseconds)

    def lose_answers(self, times: int = 1) -> None:
        """The node handles the next submissions, and then breaks the connection instead of answering."""
        self.inject("lose_answer", times=times)

    def faults_triggered(self) -> int:
        """How many requests were hit since `clear_faults`."""
        return int(self._control("GET", "faults")["triggered"])

    def clear_faults(self) -> None:
        self._control("DELETE", "faults")

    def pause(self) -> None:
        """Stops making blocks, so that outcomes stay unknown."""
        self._control("POST", "blocks/pause")

    def resume(self) -> None:
        self._control("POST", "blocks/resume")

    def cut_streams(self) -> None:
        """Breaks every open event stream, as a restart would."""
        self._control("POST", "streams/cut")

    def _control(self, method: str, route: str, **fields: object) -> Any:
        body = {name: value for name, value in fields.items() if value is not None} or None
        url = f"{self.url}/dev/{route}"
        response = httpx.request(method, url, json=body, timeout=_TIMEOUT, trust_env=False)
        if not response.is_success:
            raise ApiError(_json.parse(Problem, response.json()))
        return response.json()
