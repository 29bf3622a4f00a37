"""The blocking client and the asyncio client. Both run the same coroutines; see `syndic._io`."""

import functools
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator, Sequence
from contextlib import suppress
from typing import Any, Concatenate, ParamSpec, TypeVar

from syndic._identifiers import AccountId
from syndic._io import AsyncIo, BlockingIo, FilePath, Io, complete
from syndic._session import events_query
from syndic._staleness import OnStale
from syndic._tasks import Tasks
from syndic._transport import Transport
from syndic.events import EventStream, Stream
from syndic.tasks import AccountEvent

# Unused here, but released as public names.
T = TypeVar("T")
P = ParamSpec("P")


def _transport(
    nodes: str | Sequence[str],
    token: str | Callable[[str], str] | None,
    io: Io,
    timeout: float,
    on_stale: OnStale | None,
) -> Transport:
    return Transport([nodes] if isinstance(nodes, str) else nodes, token, io, timeout, on_stale)


class AsyncClient(Tasks):
    """`Client` for asyncio, with the same options and methods. Signers and token functions run in worker threads.

    Cancelling a call that submits leaves its outcome unknown: repeat it with the same idempotency key.
    """

    def __init__(
        self,
        nodes: str | Sequence[str],
        *,
        token: str | Callable[[str], str] | None = None,
        ca: FilePath | None = None,
        client_certificate: FilePath | None = None,
        client_key: FilePath | None = None,
        chain: str | None = None,
        read_timeout: float = 30.0,
        on_stale: OnStale | None = None,
    ) -> None:
        super().__init__(
            _transport(nodes, token, AsyncIo(ca, client_certificate, client_key), read_timeout, on_stale), chain
        )

    async def __aenter__(self) -> AsyncClient:
        return self

    async def __aexit__(self, *exception: object) -> None:
        await self.close()


def _blocking[**P, T](
    method: Callable[Concatenate[Tasks, P], Coroutine[Any, Any, T]],
) -> Callable[Concatenate[Client, P], T]:
    @functools.wraps(method)
    def call(self: Client, /, *arguments: P.args, **options: P.kwargs) -> T:
        return complete(method(self._session, *arguments, **options))

    return call


def _iterating[**P, T](
    method: Callable[Concatenate[Tasks, P], AsyncIterator[T]],
) -> Callable[Concatenate[Client, P], Iterator[T]]:
    async def following(items: AsyncIterator[T]) -> T:
        return await anext(items)

    def iterate(items: AsyncIterator[T]) -> Iterator[T]:
        with suppress(StopAsyncIteration):
            while True:
                yield complete(following(items))

    @functools.wraps(method)
    def call(self: Client, /, *arguments: P.args, **options: P.kwargs) -> Iterator[T]:
        return iterate(method(self._session, *arguments, **options))

    return call


class Client:
    """Talks to one node at a time, and fails over to the next. Safe across threads and forks, and can be pickled.

    `token` is an API token or JWT, or a function that returns the one for a node's URL before each request. `ca` is a
    PEM file to trust instead of the system's roots. With `chain`, the client signs for that chain id and never asks a
    node for it. Timeouts are in seconds, except that tasks take a `timedelta`. `on_stale(path, reason)` is called
    before a read returns a stale answer, which it does only if no node is current.
    """

    def __init__(
        self,
        nodes: str | Sequence[str],
        *,
        token: str | Callable[[str], str] | None = None,
        ca: FilePath | None = None,
        client_certificate: FilePath | None = None,
        client_key: FilePath | None = None,
        chain: str | None = None,
        read_timeout: float = 30.0,
        on_stale: OnStale | None = None,
    ) -> None:
        io = BlockingIo(ca, client_certificate, client_key)
        self._session = Tasks(_transport(nodes, token, io, read_timeout, on_stale), chain)

    def __enter__(self) -> Client:
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    close = _blocking(Tasks.close)
    chain = _blocking(Tasks.chain)
    sign = _blocking(Tasks.sign)
    submit = _blocking(Tasks.submit)
    submit_batch = _blocking(Tasks.submit_batch)
    outcome = _blocking(Tasks.outcome)
    get = _blocking(Tasks.get)
    status = _blocking(Tasks.status)
    key_window = _blocking(Tasks.key_window)
    asset = _blocking(Tasks.asset)
    balance = _blocking(Tasks.balance)
    balances = _iterating(Tasks.balances)
    bookings = _iterating(Tasks.bookings)
    review = _blocking(Tasks.review)
    locate_payees = _blocking(Tasks.locate_payees)
    exceptions = _blocking(Tasks.exceptions)

    open_account = _blocking(Tasks.open_account)
    pay = _blocking(Tasks.pay)
    pay_out = _blocking(Tasks.pay_out)
    check_payments = _blocking(Tasks.check_payments)
    confirm_payee = _blocking(Tasks.confirm_payee)
    hold = _blocking(Tasks.hold)
    capture = _blocking(Tasks.capture)
    release = _blocking(Tasks.release)
    grant_mandate = _blocking(Tasks.grant_mandate)
    collect = _blocking(Tasks.collect)
    get_mandate = _blocking(Tasks.get_mandate)
    revoke_mandate = _blocking(Tasks.revoke_mandate)
    surrender_mandate = _blocking(Tasks.surrender_mandate)
    split = _blocking(Tasks.split)
    request_payment = _blocking(Tasks.request_payment)
    request_hold = _blocking(Tasks.request_hold)
    request_mandate = _blocking(Tasks.request_mandate)
    request_outcome = _blocking(Tasks.request_outcome)
    get_order = _blocking(Tasks.get_order)
    refund_order = _blocking(Tasks.refund_order)
    cancel_request = _blocking(Tasks.cancel_request)
    return_payment = _blocking(Tasks.return_payment)
    issue_voucher = _blocking(Tasks.issue_voucher)
    present_voucher = _blocking(Tasks.present_voucher)
    redeem_voucher = _blocking(Tasks.redeem_voucher)
    statement = _blocking(Tasks.statement)

    def follow_account(self, *, account: AccountId | str, after: str | None = None) -> Stream[AccountEvent]:
        """Streams the account's applied transactions after the cursor `after`, or from the start of the chain."""
        return Stream(self._session.follow_account(account=account, after=after))

    def events(
        self,
        account: AccountId | str | None = None,
        *,
        transactions: bool = False,
        after: str | None = None,
        chain: str | None = None,
        retry_for: float = 300.0,
    ) -> EventStream:
        """Streams blocks; with `account` also its transactions, and with `transactions` all of them.

        Starts after the cursor `after`, which belongs to `chain`, or else now. The stream gives up when no node has
        served it for `retry_for` seconds. Raises `CursorUnavailableError` instead of skipping pruned events.
        """
        session, query = self._session, events_query(account, transactions)
        return EventStream(session._transport, query, after, chain or session._chain, retry_for)
