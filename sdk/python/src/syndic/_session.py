"""Signing, submitting and reading: the logic of both clients, below the tasks."""

import time
from collections import deque
from collections.abc import AsyncIterator, Callable, Iterable, Sequence
from dataclasses import dataclass
from datetime import date
from functools import partial
from typing import Any

from syndic import _json, _key_dates, codec, wire
from syndic._identifiers import AccountId
from syndic._submission import Pending, Submission
from syndic._transport import Query, Transport, require_subject
from syndic.errors import ApiError, IncompleteHistoryError, KeyOutsideWindowError, NodeError
from syndic.events import AsyncStream, _unchanged
from syndic.keys import Signer
from syndic.models import Asset, Balance, Booking, Event, KeyWindow, Status
from syndic.outcomes import Applied, Expired, Outcome, Refused, parse_outcome
from syndic.transactions import DEFAULT_VALIDITY_MS, build_transaction, sign_transaction

#: For how many seconds `sign` uses one reading of a node's clock.
CLOCK_AGE_MAX = 10.0
#: The refusals which say that a key is used.
KEY_IS_USED = ("idempotency_key_repeated", "idempotency_key_conflict", "order_repeated")


@dataclass(frozen=True)
class Moment:
    """A node's view of the present. Times are in milliseconds since 1970."""

    now: int
    #: The time of the latest block. Terms that start then are in force in every later block.
    start: int
    protocol: int


class Pages[T](AsyncIterator[T]):
    """The items of a paged route. Unlike an asynchronous generator, it needs no event loop to finalise it."""

    def __init__(
        self,
        transport: Transport,
        path: str,
        query: Query,
        items: Callable[[Any], list[T]],
        *,
        allow_gaps: bool,
        allow_stale: bool = False,
    ) -> None:
        #: The last block that the node lacks, if a page has said so.
        self.missing_through: int | None = None
        self._transport = transport
        self._path = path
        self._query = query
        self._read_items = items
        self._allow_gaps = allow_gaps
        self._allow_stale = allow_stale
        self._items: deque[T] = deque()
        self._has_more = True

    async def __anext__(self) -> T:
        while not self._items and self._has_more:
            items, after = await self._transport.read(
                self._path, self._query, self._read_page, allow_stale=self._allow_stale
            )
            self._items.extend(items)
            self._query, self._has_more = {**self._query, "after": after}, after is not None
        if not self._items:
            raise StopAsyncIteration
        return self._items.popleft()

    def _read_page(self, page: Any) -> tuple[list[T], str | None]:
        if page.get("missing_through") is not None:
            self.missing_through = _json.whole_number(page["missing_through"])
            if not self._allow_gaps:
                raise IncompleteHistoryError(self.missing_through)
        if "next" in page and page["next"] == self._query.get("after", ""):
            raise ValueError("the next page has the same cursor")
        return self._read_items(page), page.get("next")


class _Clock:
    """The last reading of a node's clock."""

    def __init__(self) -> None:
        #: The node's time minus the monotonic time, in milliseconds.
        self.offset: int | None = None
        self.fresh_until = float("-inf")

    def __reduce__(self) -> tuple[Any, ...]:
        # Another process can have another monotonic clock.
        return _Clock, ()


def events_query(account: AccountId | str | None, transactions: bool) -> Query:
    return {"account": None if account is None else AccountId.parse(account), "transactions": transactions or None}


class Session:
    def __init__(self, transport: Transport, chain: str | None) -> None:
        self._transport = transport
        self._chain = chain
        self._signs_offline = chain is not None
        self._clock = _Clock()
        self._decimals: dict[str, int] = {}
        #: Transactions that this client may have queued, and whose outcome it has not seen.
        self._unresolved: set[str] = set()

    async def close(self) -> None:
        await self._transport.io.close()

    async def chain(self) -> str:
        """The chain id."""
        if self._chain is None:
            self._chain = (await self.status()).chain
        return self._chain

    async def _moment(self) -> Moment:
        def convert(status: Any) -> tuple[str, Moment]:
            chain = _json.parse(Status, status).chain
            require_subject("chain", chain, (self._chain or chain).lower())
            start = _json.whole_number(status["block_time"])
            now = max(_json.whole_number(status["node_time"]), start)
            return chain, Moment(now, start, _json.whole_number(status["protocol"]["in_force"]))

        chain, moment = await self._transport.read("/v1/status", {}, convert)
        self._chain = self._chain or chain
        self._clock.offset = moment.now - time.monotonic_ns() // 1_000_000
        self._clock.fresh_until = time.monotonic() + CLOCK_AGE_MAX
        return moment

    def _forget_time(self) -> None:
        self._clock.fresh_until = float("-inf")

    async def _node_time(self) -> int:
        if time.monotonic() >= self._clock.fresh_until:
            try:
                await self._moment()
            except NodeError, ApiError:
                # An application can sign during an outage, and submit afterwards.
                if self._chain is None:
                    raise
                self._clock.fresh_until = time.monotonic() + CLOCK_AGE_MAX
        if self._clock.offset is None:
            return time.time_ns() // 1_000_000
        return self._clock.offset + time.monotonic_ns() // 1_000_000

    async def sign(
        self,
        instructions: Iterable[wire.Instruction],
        signers: Sequence[Signer],
        *,
        valid_until: int | None = None,
        reference: bytes | None = None,
    ) -> wire.SignedTransaction:
        """Builds and signs a transaction locally. See `build_transaction` for the options.

        By default it is valid for 5 minutes by a node's clock, or by the local one if the client was given `chain`.
        """
        if valid_until is None and not self._signs_offline:
            valid_until = await self._node_time() + DEFAULT_VALIDITY_MS
        chain, keys = await self.chain(), [signer.public_key for signer in signers]
        transaction = build_transaction(chain, instructions, keys, valid_until=valid_until, reference=reference)
        return await self._transport.io.offload(partial(sign_transaction, transaction, signers))

    async def submit(
        self, signed: wire.SignedTransaction, *, timeout: float = 30.0, is_repeat: bool = False
    ) -> Outcome:
        """Sends the transaction, repeatedly if necessary, until its outcome is known or `timeout` has passed.

        Set `is_repeat` if another client or process may have submitted it. A node's refusal then does not count as the
        outcome, because the earlier attempt could still be applied. Raises `ApiError` only if nothing was queued.

        A transaction with a dated key is `Refused` or `Expired` only if the key's date is in the window. Otherwise this
        raises `KeyOutsideWindowError`, or the error that kept it from checking the date.
        """
        (outcome,) = await self._submit([signed], timeout, is_repeat=is_repeat, as_batch=False)
        if isinstance(outcome, Refused) and outcome.code in _key_dates.OUTSIDE_WINDOW:
            raise KeyOutsideWindowError(outcome.code, outcome.message)
        says_free = isinstance(outcome, Expired) or (isinstance(outcome, Refused) and outcome.code not in KEY_IS_USED)
        if says_free and (key_date := _key_dates.oldest(signed.content.instructions)):
            await self._check_key_date(key_date)
        return outcome

    async def submit_batch(
        self, transactions: Iterable[wire.SignedTransaction], *, timeout: float = 60.0, is_repeat: bool = False
    ) -> list[Outcome]:
        """Like `submit`, with up to 1,000 transactions per request. Each has its own outcome, in the given order.

        It does not check the dates of dated keys: compare them with `key_window` before you take a key for free.
        """
        return await self._submit(transactions, timeout, is_repeat=is_repeat, as_batch=True)

    async def _submit(
        self, transactions: Iterable[wire.SignedTransaction], timeout: float, *, is_repeat: bool, as_batch: bool
    ) -> list[Outcome]:
        listed = [Pending(signed) for signed in transactions]
        unique = {pending.id: pending for pending in listed}
        for pending in unique.values():
            pending.may_be_queued = is_repeat or pending.id in self._unresolved
        # Marked first, so that a repeat is also recognised after an interruption or from another thread.
        self._unresolved.update(unique)
        try:
            await Submission(self._transport, list(unique.values()), timeout).run(as_batch=as_batch)
        except ApiError:
            self._unresolved.difference_update(unique)
            raise
        for pending in unique.values():
            self._note(pending.outcome)
            if not pending.is_open or not pending.may_be_queued:
                self._unresolved.discard(pending.id)
        return [unique[pending.id].outcome for pending in listed]

    def _note(self, outcome: Outcome) -> None:
        if isinstance(outcome, Applied | Refused) and outcome.height is not None:
            self._transport.observe_height(outcome.height)
        if isinstance(outcome, Expired):
            self._forget_time()

    async def outcome(self, transaction: str, *, valid_until: int | None = None, wait: float = 0) -> Outcome:
        """Looks up an outcome by transaction id. Only with the transaction's `valid_until` can it be `Expired`."""
        transaction = bytes.fromhex(transaction).hex()
        query = {"valid_until": valid_until, "wait": int(wait * 1000)}
        convert = partial(parse_outcome, transaction)
        outcome = await self._transport.read(
            f"/v1/transactions/{transaction}", query, convert, wait=wait, allow_stale=True
        )
        self._note(outcome)
        return outcome

    async def get(self, path: str, /, **query: object) -> Any:
        """Reads any route of the API, with retries and failover, and returns its JSON. Omits `None` parameters."""
        return await self._transport.read(path, query, lambda document: document, allow_stale=True)

    async def _get_current(self, path: str, /, **query: object) -> Any:
        return await self._transport.read(path, query, lambda document: document)

    async def status(self) -> Status:
        return await self._transport.read("/v1/status", {}, partial(_json.parse, Status))

    async def key_window(self) -> KeyWindow:
        """The dates of the keys that the ledger takes and remembers now. Raises `ApiError` before protocol 7."""
        return await self._key_window(None)

    async def _key_window(self, key_date: date | None) -> KeyWindow:
        def convert(window: Any) -> KeyWindow:
            oldest, newest = (date.fromisoformat(window[name]) for name in ("oldest", "newest"))
            return KeyWindow(days=_json.whole_number(window["days"]), oldest=oldest, newest=newest)

        return await self._transport.read("/v1/key-window", {"date": key_date}, convert)

    async def _check_key_date(self, key_date: date) -> None:
        """Raises unless the ledger takes and remembers the keys of this date."""
        try:
            await self._key_window(key_date)
        except ApiError as error:
            refusal = error.problem.refusal
            if refusal and refusal.code in _key_dates.OUTSIDE_WINDOW:
                raise KeyOutsideWindowError(refusal.code, refusal.message) from None
            if (refusal and refusal.code == "protocol_not_active") or error.status == 404:
                raise ValueError("key_date: dated keys need protocol 7, which is not in force on this node") from None
            raise

    async def asset(self, asset: str) -> Asset:
        def convert(document: Any) -> Asset:
            require_subject("asset", document["asset"], asset)
            return _json.parse(Asset, document)

        codec.ASSET.encode(asset)
        return await self._transport.read(f"/v1/assets/{asset}", {}, convert)

    async def _decimals_of(self, asset: str) -> int:
        if asset not in self._decimals:
            self._decimals[asset] = (await self.asset(asset)).decimals
        return self._decimals[asset]

    def balances(self, account: AccountId | str) -> AsyncIterator[Balance]:
        """The account's balances, by asset code."""
        owner = AccountId.parse(account)

        def items(page: Any) -> list[Balance]:
            require_subject("account", page["account"], owner)
            return [_json.parse(Balance, item) for item in page["balances"]]

        return Pages(self._transport, f"/v1/accounts/{owner}/balances", {}, items, allow_gaps=False, allow_stale=True)

    async def balance(self, account: AccountId | str, asset: str) -> Balance:
        """The balance of one asset, which is zero if the account does not hold it."""
        async for balance in self.balances(account):
            if balance.asset == asset:
                return balance
        return Balance(asset=asset, decimals=await self._decimals_of(asset), available=0, held=0)

    def bookings(
        self,
        /,
        account: AccountId | str | None = None,
        *,
        newest_first: bool = False,
        page_size: int | None = None,
        allow_gaps: bool = False,
        **filters: str | int | AccountId,
    ) -> AsyncIterator[Booking]:
        """Debits and credits, page by page. `filters` are those of `GET /v1/bookings`; write `from_` for `from`.

        Raises `IncompleteHistoryError` if the node has pruned part of the range, unless `allow_gaps` is set.
        """
        query: dict[str, object] = {name.removesuffix("_"): value for name, value in filters.items()}
        query["account"] = None if account is None else AccountId.parse(account)
        query |= {"newest_first": newest_first, "limit": page_size}
        return self._bookings(query, allow_gaps=allow_gaps, allow_stale=True)

    def _bookings(self, query: Query, *, allow_gaps: bool, allow_stale: bool = False) -> Pages[Booking]:
        def items(page: Any) -> list[Booking]:
            bookings = [_json.parse(Booking, item) for item in page["bookings"]]
            for booking in bookings:
                require_subject("account", booking.account, query.get("account") or booking.account)
                require_subject("asset", booking.asset, query.get("asset") or booking.asset)
            return bookings

        return Pages(self._transport, "/v1/bookings", query, items, allow_gaps=allow_gaps, allow_stale=allow_stale)

    def events(
        self,
        account: AccountId | str | None = None,
        *,
        transactions: bool = False,
        after: str | None = None,
        chain: str | None = None,
        retry_for: float = 300.0,
    ) -> AsyncStream[Event]:
        """Streams blocks; with `account` also its transactions, and with `transactions` all of them.

        Starts after the cursor `after`, which belongs to `chain`, or else when it connects. The stream gives up when no
        node has served it for `retry_for` seconds. Raises `CursorUnavailableError` instead of skipping pruned events.
        """
        query = events_query(account, transactions)
        return AsyncStream(self._transport, query, after, chain or self._chain, retry_for, _unchanged)
