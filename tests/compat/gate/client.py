"""The `client` check: a bank's program, written against the HTTP API of release 0.1.0, on a new network.

The requests and the expected answers are frozen. If this check fails, correct the node, not the client.
"""

import json
import time
from collections.abc import Mapping
from urllib.parse import urlencode

from gate import transactions
from gate.api import Api
from gate.expect import DEADLINE_SECONDS, Json, eventually, expect, require
from gate.network import Network
from gate.release import Context
from gate.transactions import Key, account_id, refusal, sign, submit

ASSET = "GATE"
RUN = "compat"
PAYER, PAYEE, UNKNOWN_ACCOUNT = (account_id("AB", 10**11 + number) for number in range(3))
# Above 2**53, so that an amount that passes through a float is noticed.
MINTED = 2**53 + 1001
FIRST_AMOUNT = 1250
LATER_ORDERS = range(2, 8)
TOTAL_PAID = FIRST_AMOUNT + sum(LATER_ORDERS)
CREDIT = {"account": PAYEE, "asset": ASSET, "direction": "credit", "amount": "1250", "after": "1250"}
DEBIT = {"account": PAYER, "asset": ASSET, "direction": "debit", "amount": "1250", "after": str(MINTED - FIRST_AMOUNT)}


def check(context: Context) -> str:
    network = Network(context.binaries.workdir, context.base_port)
    network.create(context.binaries)
    with network.running(context.binaries):
        api = network.nodes[0].api
        operator = transactions.read_key(network.workdir / "keys" / "AB.key")
        payer, payee = Key.generate(), Key.generate()
        opening = transactions.apply(
            api,
            operator,
            transactions.create_currency(ASSET, "AB"),
            transactions.open_account(PAYER, payer),
            transactions.open_account(PAYEE, payee),
            transactions.mint(ASSET, PAYER, MINTED),
        )
        ids = [pay_exactly_once(api, payer)]
        check_errors(api, payer, payee)
        ids += pay_without_waiting(api, payer)
        check_outcomes(api, ids)
        height = check_history(api, opening, ids)
        check_events(api, opening, ids)
        check_proofs(api, ids[0], height)
    return "payments, idempotency keys, errors, history, events and proofs"


def payment(amount: int, order: int) -> Json:
    return transactions.transfer(PAYER, PAYEE, ASSET, amount, RUN, order)


def pay_exactly_once(api: Api, payer: Key) -> str:
    """Pays, resubmits the same bytes, and signs the same order again."""
    instruction = {**payment(FIRST_AMOUNT, 1), "remittance": "nájem", "end_to_end_id": "E2E-1"}
    signed = sign(api, payer, instruction)
    status, paid = submit(api, signed)
    expect("payment", [status, paid], [200, {"state": "applied", "id": signed.id, "postings": [DEBIT, CREDIT]}])
    same_outcome = {"state": "applied", "height": paid["height"], "position": paid["position"]}
    expect("resubmission", list(submit(api, signed)), [200, same_outcome])
    repeated = {"code": "order_repeated", "payment_transaction": signed.id}
    expect("the same order signed again", refusal(api, payer, payment(FIRST_AMOUNT, 1)), repeated)
    expect("order", api.get("/v1/orders", payer=PAYER, run=RUN, id=1), {"is_paid": True, "transaction": signed.id})
    expect("content", api.get(f"/v1/transactions/{signed.id}"), {"content": {"instructions": [instruction]}})
    return signed.id


def check_errors(api: Api, payer: Key, payee: Key) -> None:
    expect("insufficient funds", refusal(api, payer, payment(MINTED, 2)), {"code": "short"})
    expect("wrong key", refusal(api, payee, payment(1, 2)), {"code": "unauthorised"})
    expect("unknown account", list(api.call(f"/v1/accounts/{UNKNOWN_ACCOUNT}")), [404, {"code": "not-found"}])
    expect("malformed body", list(api.call("/v1/transactions", {"transaction": "00"})), [400, {"code": "malformed"}])


def pay_without_waiting(api: Api, payer: Key) -> list[str]:
    """Submits each payment with `wait=0`, then waits for it by id."""

    def pay(order: int) -> str:
        signed = sign(api, payer, payment(order, order))

        def attempt() -> None:
            status, answer = api.call("/v1/transactions?wait=0", signed.body)
            require(status in (200, 202), f"submission without waiting: status {status}: {answer}")
            expect("outcome", api.get(f"/v1/transactions/{signed.id}", wait=45000), {"state": "applied"})

        eventually(attempt)
        return signed.id

    return [pay(order) for order in LATER_ORDERS]


def check_outcomes(api: Api, ids: list[str]) -> None:
    unknown = "00" * 32
    outcomes = [{"id": each, "state": "applied"} for each in ids] + [{"id": unknown, "state": "unknown"}]
    expect("outcomes", api.post("/v1/transactions/query", {"ids": [*ids, unknown]}), {"transactions": outcomes})
    for account, amount in ((PAYER, MINTED - TOTAL_PAID), (PAYEE, TOTAL_PAID)):
        balance = {"asset": ASSET, "available": str(amount), "held": "0", "decimals": 2}
        expect(f"balances of {account}", api.balances(account), [balance])


def check_history(api: Api, opening: Json, ids: list[str]) -> int:
    """Reads the history in pages, and returns the height of the last payment."""
    pages = api.history_pages(PAYEE, limit=3)
    require(len(pages) >= 3, f"the history has {len(pages)} pages, expected at least 3")
    entries = [entry for page in pages for entry in page]
    expect("history", [entry["transaction"] for entry in entries], [*reversed(ids), opening["id"]])
    expect("postings in the history", entries[-2]["postings"], [CREDIT])
    return int(entries[0]["height"])


def check_events(api: Api, opening: Json, ids: list[str]) -> None:
    """Reads events from a cursor, then resumes with Last-Event-ID."""
    events = read_events(api, 3, {}, account=PAYEE, after=f"{opening['height']}:{opening['position']}")
    events += read_events(api, len(ids) - 3, {"Last-Event-ID": events[-1]["cursor"]}, account=PAYEE)
    expect("events", events, [{"transaction": each, "state": "applied"} for each in ids])


def read_events(api: Api, count: int, headers: Mapping[str, str], **query: str) -> list[Json]:
    events: list[Json] = []
    fields: dict[str, str] = {}
    deadline = time.monotonic() + DEADLINE_SECONDS
    with api.open(f"/v1/events?{urlencode(query)}", headers=headers) as stream:
        expect("media type of the event stream", stream.headers.get_content_type(), "text/event-stream")
        for line in stream:
            name, _, value = line.decode().rstrip("\r\n").partition(":")
            if name:
                fields[name] = value.strip()
            elif not value:
                if fields.get("event") == "transaction":
                    events.append(json.loads(fields["data"]))
                    expect("id of an event", fields["id"], events[-1]["cursor"])
                fields = {}
            if len(events) == count or time.monotonic() > deadline:
                break
    expect("number of events", len(events), count)
    return events


def check_proofs(api: Api, first: str, height: int) -> None:
    """Checks the proofs' fields. Verifying them needs BLAKE3, so the `data` check does that with `syndic verify`."""
    eventually(lambda: require(int(api.get("/v1/status")["attested_height"]) >= height, f"{height} is not attested"))
    chain = api.get("/v1/status")["chain"]
    proof = api.get("/v1/proofs/balance", account=PAYEE, asset=ASSET)
    root = api.get(f"/v1/blocks/{proof['height']}")["block"]["state_root"]
    expect("balance proof", proof, {"format": "syndic proof 1", "subject": "balance", "chain": chain})
    expect("balance proof", proof, {"account": PAYEE, "asset": ASSET, "available": str(TOTAL_PAID), "held": "0"})
    expect("state root of the balance proof", proof["state_root"], root)
    encoded = proof["proof"]
    require(encoded.startswith("01") and chain in encoded and root in encoded, "the proof is not encoded in format 1")
    receipt = {"subject": "receipt", "transaction": first, "state": "applied", "postings": [DEBIT, CREDIT]}
    expect("receipt proof", api.get("/v1/proofs/receipt", transaction=first), receipt)
