"""The client of a Syndic network."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from functools import partial
from typing import Any, TypeVar

from syndic import _json, codec, wire
from syndic._identifiers import AccountId
from syndic._submission import Pending, Submission
from syndic._transport import FilePath, Query, Transport, tls_context
from syndic.errors import ApiError, IncompleteHistoryError
from syndic.events import EventStream
from syndic.keys import Signer
from syndic.models import Asset, Balance, Booking, Status
from syndic.outcomes import Applied, Outcome, Refused, parse_outcome
from syndic.transactions import build_transaction, sign_transaction

T = TypeVar("T")


class Client:
    """Talks to one node at a time, and fails over to the next. Safe to share between threads.

    `token` is an API token or JWT, or a function that returns the one for a node's URL before each request. `ca` is a
    PEM file to trust instead of the system's roots. With `chain`, the client signs for that chain id and never asks a
    node for it. All timeouts are in seconds.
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
    ) -> None:
        urls = [nodes] if isinstance(nodes, str) else nodes
        self._transport = Transport(urls, token, tls_context(ca, client_certificate, client_key), read_timeout)
        self._chain = chain
        #: Transactions that this client may have queued, and whose outcome it has not seen.
        self._unresolved: set[str] = set()

    def __enter__(self) -> "Client":
        return self

    def __exit__(self, *exception: object) -> None:
        self.close()

    def close(self) -> None:
        self._transport.close()

    def chain(self) -> str:
        """The chain id."""
        if self._chain is None:
            self._chain = self.status().chain
        return self._chain

    def sign(
        self,
        instructions: Iterable[wire.Instruction],
        signers: Sequence[Signer],
        *,
        valid_until: int | None = None,
        reference: bytes | None = None,
    ) -> wire.SignedTransaction:
        """Builds and signs a transaction locally. See `build_transaction` for the options."""
        keys = [signer.public_key for signer in signers]
        transaction = build_transaction(self.chain(), instructions, keys, valid_until=valid_until, reference=reference)
        return sign_transaction(transaction, signers)

    def submit(self, signed: wire.SignedTransaction, *, timeout: float = 30.0, is_repeat: bool = False) -> Outcome:
        """Sends the transaction, repeatedly if necessary, until its outcome is known or `timeout` has passed.

        Set `is_repeat` if another client or process may have submitted it. A node's refusal then does not count as the
        outcome, because the earlier attempt could still be applied. Raises `ApiError` only if nothing was queued.
        """
        return self._submit([signed], timeout, is_repeat=is_repeat, as_batch=False)[0]

    def submit_batch(
        self, transactions: Iterable[wire.SignedTransaction], *, timeout: float = 60.0, is_repeat: bool = False
    ) -> list[Outcome]:
        """Like `submit`, with up to 1,000 transactions per request. Each has its own outcome, in the given order."""
        return self._submit(transactions, timeout, is_repeat=is_repeat, as_batch=True)

    def _submit(
        self, transactions: Iterable[wire.SignedTransaction], timeout: float, *, is_repeat: bool, as_batch: bool
    ) -> list[Outcome]:
        listed = [Pending(signed) for signed in transactions]
        unique = {pending.id: pending for pending in listed}
        for pending in unique.values():
            pending.may_be_queued = is_repeat or pending.id in self._unresolved
        # Marked first, so that a repeat is also recognised after an interruption or from another thread.
        self._unresolved.update(unique)
        try:
            Submission(self._transport, list(unique.values()), timeout).run(as_batch=as_batch)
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

    def outcome(self, transaction: str, *, valid_until: int | None = None, wait: float = 0) -> Outcome:
        """Looks up an outcome by transaction id. Only with the transaction's `valid_until` can it be `Expired`."""
        transaction = bytes.fromhex(transaction).hex()
        query = {"valid_until": valid_until, "wait": int(wait * 1000)}
        convert = partial(parse_outcome, transaction)
        outcome = self._transport.read(f"/v1/transactions/{transaction}", query, convert, wait=wait)
        self._note(outcome)
        return outcome

    def get(self, path: str, /, **query: object) -> Any:
        """Reads any route of the API, with retries and failover, and returns its JSON. Omits `None` parameters."""
        return self._transport.read(path, query, lambda document: document)

    def status(self) -> Status:
        return self._transport.read("/v1/status", {}, partial(_json.parse, Status))

    def asset(self, asset: str) -> Asset:
        codec.ASSET.encode(asset)
        return self._transport.read(f"/v1/assets/{asset}", {}, partial(_json.parse, Asset))

    def balances(self, account: AccountId | str) -> Iterator[Balance]:
        """The account's balances, by asset code."""
        return self._pages(f"/v1/accounts/{AccountId.parse(account)}/balances", {}, "balances", Balance)

    def balance(self, account: AccountId | str, asset: str) -> Balance:
        """The balance of one asset, which is zero if the account does not hold it."""
        for balance in self.balances(account):
            if balance.asset == asset:
                return balance
        return Balance(asset=asset, decimals=self.asset(asset).decimals, available=0, held=0)

    def bookings(
        self,
        account: AccountId | str | None = None,
        *,
        newest_first: bool = False,
        page_size: int | None = None,
        allow_gaps: bool = False,
        **filters: str | int | AccountId,
    ) -> Iterator[Booking]:
        """Debits and credits, page by page. `filters` are those of `GET /v1/bookings`; write `from_` for `from`.

        Raises `IncompleteHistoryError` if the node has pruned part of the range, unless `allow_gaps` is set.
        """
        query: dict[str, object] = {name.removesuffix("_"): value for name, value in filters.items()}
        query["account"] = None if account is None else AccountId.parse(account)
        query |= {"newest_first": newest_first, "limit": page_size}
        return self._pages("/v1/bookings", query, "bookings", Booking, allow_gaps=allow_gaps)

    def _pages(self, path: str, query: Query, field: str, cls: type[T], *, allow_gaps: bool = False) -> Iterator[T]:
        def read_page(page: Any) -> tuple[list[T], str | None]:
            if page.get("missing_through") is not None and not allow_gaps:
                raise IncompleteHistoryError(_json.whole_number(page["missing_through"]))
            if "next" in page and page["next"] == query.get("after", ""):
                raise ValueError("the next page has the same cursor")
            return [_json.parse(cls, item) for item in page[field]], page.get("next")

        while True:
            items, after = self._transport.read(path, query, read_page)
            yield from items
            if after is None:
                return
            query = {**query, "after": after}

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
        query = {"account": None if account is None else AccountId.parse(account), "transactions": transactions or None}
        return EventStream(self._transport, query, after, chain or self._chain, retry_for)
