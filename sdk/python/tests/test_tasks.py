"""The arguments of tasks, their vectors, and outcomes that a healthy node cannot be made to give."""

import socket
import time
from datetime import datetime, timedelta
from decimal import Decimal
from typing import Any

import pytest
from scripted import CHAIN, Response, ScriptedNode, problem

import syndic
from syndic import Client, PayoutLine, wire
from syndic._crypto import digest
from syndic._tasks import payout, values
from syndic.proofs._statements import _receipt_tree

ASSET: Response = (200, {"asset": "DEM", "issuer": "AB", "kind": "currency", "decimals": 2, "name": "", "supply": "0"})
STATUS_FIELDS = {"chain": CHAIN, "name": "n", "height": "1", "epoch": "0", "is_synced": True}
STATUS: Response = (200, STATUS_FIELDS | {"node_time": "2000", "block_time": "1000", "protocol": {"in_force": 4}})
PAYER: dict[str, Any] = {"payer": "AB11-1001", "asset": "DEM", "signers": syndic.Key(bytes(32))}
PAYER |= {"idempotency_key": "order-7"}
PAYMENT: dict[str, Any] = PAYER | {"payee": "CD23-2002", "amount": "9.00"}
LINES = [PayoutLine(id=str(index), payee="CD23-2002", amount="1.00") for index in range(64)]


def executed(state: str = "applied", **fields: object) -> Response:
    def answer(body: bytes) -> object:
        return {"id": syndic.transaction_id(wire.SIGNED_TRANSACTION.decode(body)), "state": state, "height": 7} | fields

    return 200, answer


def refusal(code: str, **fields: object) -> Response:
    return problem(422, "refused-dry-run", reason=code, payment_transaction="22", **fields)


def test_vouchers_need_protocol_6(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, STATUS]
    terms = {name: value for name, value in PAYMENT.items() if name != "payer"}
    with pytest.raises(ValueError, match="accept_vouchers needs protocol 6"):
        client.request_payment(**terms, reference="7", accept_vouchers=True)


def test_a_long_key_is_shortened_as_in_the_other_languages() -> None:
    assert values.short_key("123e4567-e89b-12d3-a456-426614174000") == "9c2815b3ccba36daaacfcd2c0a1d5e7f"
    assert values.short_key("a" * 35) == "a" * 35


def test_a_hold_claims_its_fingerprint_and_uses_the_nodes_time(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, STATUS, executed()]
    assert client.hold(reference="R-7", **PAYMENT).outcome == "done"
    content = wire.SIGNED_TRANSACTION.decode(node.requests[-1].body).content
    fingerprint = "e544eec3e6767e0f0474fb0f8fb64ee531e17ec2ee8d91086690214acf2a3af7"
    assert content.instructions[1] == syndic.idempotency_key("AB11-1001", fingerprint)
    assert content.valid_until == 302_000


@pytest.mark.parametrize(
    ("response", "outcome", "details_known"),
    [
        (refusal("idempotency_key_repeated"), "already_done", True),
        (refusal("idempotency_key_conflict", instruction=1), "already_done", True),
        (refusal("idempotency_key_conflict"), "key_conflict", True),
        (refusal("order_repeated", differs=[]), "already_done", True),
        (refusal("order_repeated"), "already_done", False),
        (refusal("order_repeated", differs=["amount"]), "key_conflict", True),
        (refusal("short"), "refused", True),
        (executed("expired"), "expired", True),
        (executed("unknown"), "unknown", True),
        ((200, "<html>"), "unknown", True),
    ],
)
def test_each_ending_has_one_outcome(
    node: ScriptedNode, client: Client, response: Response, outcome: str, details_known: bool
) -> None:
    node.responses = [ASSET, STATUS, response, STATUS]
    timeout = timedelta(milliseconds=1) if outcome == "unknown" else timedelta(seconds=30)
    result = client.hold(reference="R-7", timeout=timeout, **PAYMENT)
    assert (str(result.outcome), result.details_known) == (outcome, details_known)
    if outcome == "already_done":
        assert result.require_done().transaction == "22"
    else:
        with pytest.raises(syndic.TaskError, match=outcome):
            result.require_done()


def test_an_exception_after_sending_is_an_unknown_outcome(node: ScriptedNode) -> None:
    tokens = ["a", "b", "c", "d", "e", "f"]
    node.responses = [ASSET, STATUS, (200, "<html>")]
    with Client(node.url, token=lambda _: tokens.pop()) as client:
        assert client.pay(**PAYMENT).outcome == "unknown"


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"amount": 9}, "str or Decimal"),
        ({"amount": 9.0}, "str or Decimal"),
        ({"amount": "0.00"}, "more than zero"),
        ({"amount": Decimal("9.001")}, "more than 2 decimals"),
        ({"idempotency_key": ""}, "is empty"),
        ({"idempotency_key": None}, "expected str"),
        ({"idempotency_key": "a" * 65}, "at most 64"),
        ({"timeout": 30}, "timedelta"),
        ({"signers": "alice.key"}, "must be a signer"),
        ({"order_id": "1"}, "unexpected keyword"),
    ],
)
def test_bad_input_sends_nothing(node: ScriptedNode, client: Client, change: dict[str, Any], message: str) -> None:
    node.responses = [ASSET, STATUS]
    with pytest.raises((TypeError, ValueError), match=message):
        client.pay(**PAYMENT | change)
    assert all(each.command == "GET" for each in node.requests)


def test_a_time_needs_a_zone_and_a_line_an_id_of_its_own(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET]
    with pytest.raises(ValueError, match="no time zone"):
        client.statement(account="AB11-1001", asset="DEM", since=datetime(2027, 1, 1))
    with pytest.raises(ValueError, match=r"lines\[1\]: an earlier line"):
        client.pay_out(lines=LINES[:1] * 2, **PAYER)


@pytest.mark.parametrize("count", [1, 2, 3, 5, 8, 13])
def test_the_paths_of_a_payout_lead_to_its_root(count: int) -> None:
    leaves = [bytes([index]) * 32 for index in range(count)]
    for position, leaf in enumerate(leaves):
        tree = _receipt_tree(leaf, position, count, payout.siblings(leaves, position))
        assert digest("receipts root", bytes([count]) + tree) == payout.merkle_root(leaves)


def test_a_payout_that_stops_midway_reports_every_line(node: ScriptedNode, client: Client) -> None:
    events = [
        {"instruction": instruction, "detail": {"kind": "payout-line-refused", "failure": {"code": code}}}
        for instruction, code in [(1, "short"), (2, "order_repeated"), (3, "order_pending")]
    ]
    missing, denied = problem(404, "not-found"), problem(401, "not-allowed")
    node.responses = [ASSET, missing, missing, STATUS, executed(), STATUS, executed(events=events), denied]
    result = client.pay_out(lines=LINES, **PAYER)
    assert [each.outcome for each in result.lines] == ["refused", "already_done", "unknown", *["done"] * 60, "unknown"]
    assert (result.outcome, result.lines[1].details_known) == ("unknown", False)


def test_a_payout_pays_no_line_that_a_person_has_decided_on(node: ScriptedNode, client: Client) -> None:
    decided = [{"status": status} for status in ("paid", "pending", "cancelled", "resembles")]
    node.responses = [ASSET, (200, {"checks": [{"status": "new"}] * 4}), (200, {"checks": decided})]
    node.responses += [STATUS, executed(), STATUS, executed()]
    result = client.pay_out(lines=LINES[:4], **PAYER)
    assert [each.outcome for each in result.lines] == ["already_done", "unknown", "refused", "done"]


def test_a_silent_node_leaves_time_for_the_next(node: ScriptedNode) -> None:
    node.responses = [ASSET, STATUS, executed()]
    with (
        socket.create_server(("127.0.0.1", 0)) as silent,
        Client([f"http://127.0.0.1:{silent.getsockname()[1]}", node.url]) as client,
    ):
        assert client.hold(reference="R-7", timeout=timedelta(seconds=2), **PAYMENT).outcome == "done"


def test_a_list_may_take_longer_than_its_timeout(node: ScriptedNode) -> None:
    def slow_token(_: str) -> str:
        time.sleep(0.4)
        return "token"

    missing = problem(404, "not-found")
    node.responses = [ASSET, missing, missing, *[STATUS, executed()] * 3]
    with Client(node.url, token=slow_token) as client:
        assert client.pay_out(lines=LINES, timeout=timedelta(milliseconds=1), **PAYER).outcome == "done"


def test_a_request_that_cannot_be_read_has_an_unknown_outcome(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, STATUS, executed(), problem(404, "not-found"), STATUS]
    result = client.request_payment(reference="7", **{name: each for name, each in PAYMENT.items() if name != "payer"})
    assert (result.outcome, result.link) == ("unknown", None)
    assert "0.3.0" in result.message


def test_a_final_refusal_gives_no_advice_and_a_client_prints_no_token(node: ScriptedNode) -> None:
    node.responses = [ASSET, STATUS, refusal("hold_expired")]
    with Client(node.url, token="hunter2") as client:
        assert "again" not in client.hold(reference="R-7", **PAYMENT).message
        assert "hunter2" not in f"{client!r} {vars(client)}"
