"""Finds earlier payments that the order key of a collection or a line does not reveal."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from contextlib import contextmanager
from typing import Any

from syndic import wire
from syndic._identifiers import AccountId
from syndic._session import Pages, Session
from syndic._tasks import values
from syndic.errors import ApiError

STATUSES_PER_REQUEST = 5000


@contextmanager
def if_offered() -> Iterator[None]:
    """Skips a route that an older node lacks, or that the node does not offer to this caller."""
    try:
        yield
    except ApiError as error:
        if error.status not in (401, 403, 404, 405):
            raise


async def check_payments(
    session: Session, payments: Sequence[Mapping[str, object]], options: Mapping[str, object]
) -> list[dict[str, Any]]:
    def convert(answer: Any) -> list[dict[str, Any]]:
        if len(answer["checks"]) != len(payments):
            raise ValueError(f"it has {len(answer['checks'])} results for {len(payments)} payments")
        return list(answer["checks"])

    # `part` is the only field that is a JSON number.
    stated = [
        {name: value if name == "part" else str(value) for name, value in each.items() if value is not None}
        for each in payments
    ]
    return await session._transport.read("/v1/payment-checks", {}, convert, {**options, "payments": stated})


async def collection_order(session: Session, creditor: AccountId, key: str) -> wire.Order:
    """The order key of a command that has collected under this idempotency key, or else the task's own."""
    first = None
    with if_offered():
        body = {"keys": [{"kind": "idempotency-key", "owner": str(creditor), "id": key, "instructions": []}]}
        first = await session._transport.read(
            "/v1/payment-checks/keys", {}, lambda answer: answer["checks"][0].get("transaction"), body
        )
    if first:
        if not (content := (await session._get_current(f"/v1/transactions/{first}")).get("content")):
            raise ValueError(f"this node lacks transaction {first}, which used the key: call an archive node")
        lists = ("instructions_v7", "instructions_v6", "instructions_v5", "all_instructions", "instructions")
        for each in (each for name in lists for each in content.get(name) or ()):
            if each["kind"] == "mandate-collect":
                return wire.Order(run=each["run"], id=each["order"])
    return wire.Order(run="tasks", id=values.short_key(key))


async def _paid_lines(session: Session, payer: AccountId, run: str) -> list[dict[str, Any]]:
    query, old_keys, paid = {"account": payer, "run": run}, [], []

    def orders(page: Any) -> list[dict[str, Any]]:
        old_keys.extend(page["accounts_with_old_keys"])
        return [each for each in page["orders"] if each["run"] == run]

    def records(page: Any) -> list[dict[str, Any]]:
        return [
            each | {"id": each["order"], "counterparty": each["beneficiary"], "payment": each["id"].partition(".")[0]}
            for each in page["payments"]
            if each.get("originator") == str(payer)
        ]

    with if_offered():
        paid += [
            each async for each in Pages(session._transport, "/v1/payment-checks/run", query, orders, allow_gaps=True)
        ]
    # Only the history describes keys that are older than protocol 4.
    if old_keys:
        paid += [each async for each in Pages(session._transport, "/v1/payments", query, records, allow_gaps=True)]
    return paid


async def renamed(
    session: Session, unpaid: Sequence[wire.PayoutLine], listed: Collection[str]
) -> dict[str, dict[str, Any]]:
    """By the id of an unpaid line: the paid, unreturned line that it repeats, and that the list no longer has."""
    identities = {
        line.order.id: (str(line.payee), line.asset, str(line.amount), line.end_to_end_id)
        for line in unpaid
        if line.end_to_end_id
    }
    if not identities:
        return {}

    def identity(paid: dict[str, Any]) -> tuple[Any, ...]:
        return paid["counterparty"], paid["asset"], paid["amount"], paid.get("end_to_end_id")

    def returned(page: Any) -> list[str]:
        return [each["id"].partition(".")[0] for each in page["payments"] if each.get("returned") == each["amount"]]

    wanted, paid = set(identities.values()), await _paid_lines(session, unpaid[0].payer, unpaid[0].order.run)
    twins = {each["payment"]: each for each in paid if each["id"] not in listed and identity(each) in wanted}
    payments = list(twins)
    for start in range(0, len(payments), STATUSES_PER_REQUEST):
        body = {"payments": payments[start : start + STATUSES_PER_REQUEST], "only_returned": True}
        for payment in await session._transport.read("/v1/payment-statuses", {}, returned, body):
            twins.pop(payment, None)
    found = {identity(each): each for each in twins.values()}
    return {name: found[own] for name, own in identities.items() if own in found}
