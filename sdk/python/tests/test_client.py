"""Responses that a healthy node cannot be made to give. sdk/conformance tests the client against real nodes."""

import json
from typing import Any

import pytest
from scripted import CHAIN, Response, ScriptedNode, problem

import syndic
from syndic import Applied, Client, Expired, Refused, Unknown

KEY = syndic.Key(bytes(32))
PAYMENT = syndic.transfer("AB11-1001", "CD23-2002", "DEM", 1)
SIGNED = syndic.sign_transaction(syndic.build_transaction(CHAIN, [PAYMENT], [KEY.public_key]), [KEY])
ID = syndic.transaction_id(SIGNED)

APPLIED: Response = (200, {"id": ID, "state": "applied", "height": "7"})
QUEUED: Response = (202, {"id": ID, "state": "unknown"})


BOOKING = {"payment": "22:0", "height": "1", "time": "1", "account": "AB11-1001", "direction": "debit"}
BOOKING |= {"asset": "DEM", "amount": "1", "balance": "0", "kind": "transfer"}
SHORT = problem(422, "refused-dry-run", reason="short")


@pytest.mark.parametrize(
    "first",
    [
        problem(429, "try-later"),
        problem(503, "not-ready"),
        problem(500, "failed"),
        QUEUED,
        (200, "<html>"),
        (200, {"id": "22" * 32, "state": "expired"}),
        (200, {"id": ID, "state": "refused"}),
    ],
)
def test_an_inconclusive_response_leads_to_a_repeat(node: ScriptedNode, client: Client, first: Response) -> None:
    node.responses = [first, APPLIED]
    assert client.submit(SIGNED) == Applied(transaction=ID, height=7)
    assert [each.body for each in node.requests] == [syndic.wire.SIGNED_TRANSACTION.encode(SIGNED)] * 2


@pytest.mark.parametrize(
    ("status", "expected"),
    [((200, {"chain": CHAIN}), Expired), ((200, {"chain": "22" * 32}), Applied), (problem(500, "failed"), Applied)],
)
def test_only_a_node_of_the_same_chain_can_report_expiry(
    node: ScriptedNode, client: Client, status: Response, expected: type
) -> None:
    node.responses = [problem(410, "expired"), (200, {"id": ID, "state": "expired"}), status, APPLIED]
    assert isinstance(client.submit(SIGNED), expected)
    assert node.requests[2].path == "/v1/status"


@pytest.mark.parametrize("rejection", [SHORT, problem(401, "not-allowed"), problem(422, "too-far-ahead")])
def test_a_rejection_after_an_unknown_outcome_is_no_outcome(
    node: ScriptedNode, client: Client, rejection: Response
) -> None:
    node.responses = [QUEUED, rejection, QUEUED]
    assert isinstance(client.submit(SIGNED, timeout=0), Unknown)
    assert isinstance(client.submit(SIGNED, timeout=0), Unknown)
    assert [each.command for each in node.requests] == ["POST", "POST", "GET"]


def test_a_dry_run_refusal_of_the_first_attempt_is_not_final(node: ScriptedNode, client: Client) -> None:
    node.responses = [SHORT]
    outcome = client.submit(SIGNED)
    assert isinstance(outcome, Refused)
    assert (outcome.code, outcome.is_final, outcome.is_already_done) == ("short", False, False)


@pytest.mark.parametrize(("differs", "is_already_done"), [([], True), (["amount"], False), (None, False)])
def test_an_order_paid_by_another_transaction_ends_a_repeat(
    node: ScriptedNode, client: Client, differs: list[str] | None, is_already_done: bool
) -> None:
    node.responses = [
        problem(422, "refused-dry-run", reason="order_repeated", payment_transaction="22", differs=differs)
    ]
    outcome = client.submit(SIGNED, is_repeat=True)
    assert isinstance(outcome, Refused)
    assert (outcome.earlier_transaction, outcome.is_already_done) == ("22", is_already_done)


def test_an_order_paid_by_the_same_transaction_is_applied(node: ScriptedNode, client: Client) -> None:
    node.responses = [problem(422, "refused-dry-run", reason="order_repeated", payment_transaction=ID), APPLIED]
    assert isinstance(client.submit(SIGNED), Applied)


def test_a_large_batch_is_split_and_a_repeated_entry_is_sent_once(node: ScriptedNode, client: Client) -> None:
    contents = [syndic.build_transaction(CHAIN, [PAYMENT], [KEY.public_key]) for _ in range(1001)]
    signed = [syndic.wire.SignedTransaction(content=each, signatures=SIGNED.signatures) for each in contents]
    ids = [syndic.transaction_id(each) for each in contents]
    node.responses = [
        (200, {"items": [{"is_accepted": True}] * 1000}),
        problem(403, "not-allowed"),
        (200, {"transactions": [{"id": each, "state": "applied", "height": "7"} for each in ids[:1000]]}),
    ]
    outcomes = client.submit_batch([*signed, signed[0]])
    assert [each.transaction for each in outcomes] == [*ids, ids[0]]
    assert [each.state for each in outcomes] == ["applied"] * 1000 + ["refused", "applied"]


def test_reads_wait_for_the_clients_own_transactions(node: ScriptedNode, client: Client) -> None:
    node.responses = [APPLIED, problem(503, "not-ready"), (200, {"height": "7"})]
    client.submit(SIGNED)
    assert client.get("/v1/status") == {"height": "7"}
    assert node.requests[-1].headers["Syndic-Min-Height"] == "7"


def test_pruned_bookings_are_an_error_unless_allowed(node: ScriptedNode, client: Client) -> None:
    node.responses = [(200, {"bookings": [], "missing_through": "90"})]
    with pytest.raises(syndic.IncompleteHistoryError, match="block 90"):
        list(client.bookings("AB11-1001"))
    assert list(client.bookings("AB11-1001", allow_gaps=True)) == []


def test_an_empty_page_is_not_the_last(node: ScriptedNode, client: Client) -> None:
    balance = {"asset": "DEM", "decimals": 2, "available": "5", "held": "0"}
    pages: list[dict[str, Any]] = [{"balances": [], "next": "CZK"}, {"balances": [balance]}]
    node.responses = [(200, {"account": "AB11-1001"} | page) for page in pages]
    assert client.balance("AB11-1001", "DEM").available == 5
    assert node.requests[-1].path.endswith("?after=CZK")


def test_a_stream_that_breaks_before_its_first_event_resumes_at_its_start(node: ScriptedNode, client: Client) -> None:
    block = {"kind": "block", "cursor": "5:0", "height": "5", "time": "1", "block": "33"}
    node.responses = [(200, ""), (200, f"id: 5:0\r\ndata: {json.dumps(block)}\r\n\r\n"), problem(404, "not-found")]
    with client.events() as stream:
        assert next(stream) == syndic.BlockEvent(cursor="5:0", height=5, time=1, block="33")
        with pytest.raises(syndic.CursorUnavailableError):
            next(stream)
    queries = [each.path.partition("?")[2] for each in node.requests]
    assert queries == ["", f"after=4%3A0&chain={CHAIN}", f"after=5%3A0&chain={CHAIN}"]


def test_a_stream_gives_up_on_unreadable_events(node: ScriptedNode, client: Client) -> None:
    node.responses = [(200, ": keep-alive\n\nid: 5:0\ndata: {}\n\n")]
    with client.events(retry_for=0.1) as stream, pytest.raises(syndic.NodeError, match="unreadable"):
        next(stream)
    assert stream.cursor == "4:0"


def test_a_password_in_the_url_is_sent_but_never_shown(node: ScriptedNode) -> None:
    node.responses = [(200, "<html>")]
    url = node.url.replace("//", "//user:secret@") + "/prefix/"
    with Client(url) as client:
        outcome = client.submit(SIGNED, timeout=0)
    assert node.url in repr(outcome)
    assert "secret" not in repr(outcome)
    assert node.requests[0].path.startswith("/prefix/v1/transactions?")
    assert node.requests[0].headers["Authorization"] == "Basic dXNlcjpzZWNyZXQ="


@pytest.mark.parametrize(
    ("nodes", "options"), [([], {}), ("ledger.example:7443", {}), ("http://ledger.example", {"token": "a"})]
)
def test_invalid_settings_are_refused_before_any_request(nodes: list[str] | str, options: dict[str, Any]) -> None:
    with pytest.raises(ValueError, match=r"node URL|needs https"):
        Client(nodes, **options)


@pytest.mark.parametrize(
    ("read", "answer"),
    [
        (lambda client: client.balance("AB11-1001", "DEM"), {"account": "CD23-2002", "balances": []}),
        (lambda client: client.asset("DEM"), {"asset": "PTS"}),
        (lambda client: list(client.bookings("CD23-2002")), {"bookings": [BOOKING]}),
        (lambda client: list(client.bookings("AB11-1001", asset="PTS")), {"bookings": [BOOKING]}),
    ],
)
def test_a_response_about_something_else_is_an_error(
    node: ScriptedNode, read: Any, answer: object, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("syndic._transport.READ_RETRIES", 0)
    node.responses = [(200, answer)]
    with Client(node.url) as client, pytest.raises(syndic.NodeError, match="but the request was about"):
        read(client)


def test_a_repeat_ends_once_every_node_lacks_the_history(node: ScriptedNode) -> None:
    lacking = (200, {"id": ID, "state": "unknown", "missing_through": "90", "hint": "ask an archive node"})
    node.responses = [problem(410, "expired"), lacking] * 2
    with Client([node.url, node.url]) as client:
        outcome = client.submit(SIGNED, is_repeat=True)
    assert outcome == Unknown(transaction=ID, reason="ask an archive node", missing_through=90)
    assert len(node.requests) == 4


def test_an_event_is_bounded(node: ScriptedNode, client: Client) -> None:
    node.responses = [(200, "data: " + "a" * (17 << 20))]
    with client.events(retry_for=0) as stream, pytest.raises(syndic.NodeError, match="exceeds 16777216"):
        next(stream)
