"""Dated keys: nothing says that a key is free unless the ledger still remembers its date."""

from datetime import date, datetime
from typing import Any

import pytest
from scripted import Response, ScriptedNode, problem
from test_reviews import submitted
from test_tasks import ASSET, LINES, PAYER, PAYMENT, STATUS, executed, refusal

import syndic
from syndic import Client, KeyOutsideWindowError, wire

DATE, DAYS = "2027-01-05", 20_823
DATED: dict[str, Any] = PAYMENT | {"key_date": DATE}
WINDOW: Response = (200, {"days": 7, "oldest": "2026-12-29", "newest": "2027-01-06"})
TOO_OLD = refusal("idempotency_key_too_old")


def window_checks(node: ScriptedNode) -> list[str]:
    return [each.path for each in node.requests if each.path.startswith("/v1/key-window")]


def test_a_date_has_one_spelling() -> None:
    by = wire.ActorInstitution("AB")
    good: Any = [("1970-01-01", 0), (DATE, DAYS), (date(2027, 1, 5), DAYS), ("2149-06-06", 0xFFFF)]
    for given, days in good:
        claim = wire.IdempotencyInstructionClaimDated(by=by, date=days, key="k")
        assert syndic.idempotency_key("AB", "k", key_date=given) == wire.InstructionIdempotency(claim)
    bad: Any = ["", "2027-1-5", "20270105", "2027-W01-2", "2027-02-29", "1969-12-31", "2149-06-07", DAYS]
    for given in (*bad, datetime.fromisoformat(DATE)):
        with pytest.raises((TypeError, ValueError), match="key_date"):
            syndic.idempotency_key("AB", "k", key_date=given)


def test_both_claims_have_the_date_and_success_needs_no_check(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, STATUS, executed()]
    assert client.hold(reference="R-7", **DATED).outcome == "done"
    claim, fingerprint, _ = submitted(node)[0].instructions
    assert claim == syndic.idempotency_key("AB11-1001", "order-7", key_date=DATE)
    assert isinstance(fingerprint, wire.InstructionIdempotency)
    assert fingerprint == syndic.idempotency_key("AB11-1001", fingerprint.value.key, key_date=DATE)
    assert not window_checks(node)


@pytest.mark.parametrize("code", ["idempotency_key_too_old", "idempotency_key_too_new"])
def test_a_refused_date_is_an_error(node: ScriptedNode, client: Client, code: str) -> None:
    node.responses = [ASSET, STATUS, refusal(code)]
    with pytest.raises(KeyOutsideWindowError) as raised:
        client.pay(**DATED)
    assert (raised.value.code, str(raised.value), window_checks(node)) == (code, "no", [])


@pytest.mark.parametrize(
    ("answer", "error", "words"),
    [
        (TOO_OLD, KeyOutsideWindowError, "no"),
        (refusal("protocol_not_active"), ValueError, "protocol 7"),
        (problem(404, "not-found"), ValueError, "protocol 7"),
        (problem(403, "not-allowed"), syndic.ApiError, "403"),
    ],
)
def test_another_refusal_stands_only_inside_the_window(
    node: ScriptedNode, client: Client, answer: Response, error: type[Exception], words: str
) -> None:
    node.responses = [ASSET, STATUS, refusal("short"), WINDOW]
    assert client.pay(**DATED).code == "short"
    assert window_checks(node) == [f"/v1/key-window?date={DATE}"]
    node.responses = [STATUS, refusal("short"), answer]
    with pytest.raises(error, match=words):
        client.pay(**DATED)
    node.responses = [answer]
    inexact: dict[str, Any] = DATED | {"amount": "0.001"}
    with pytest.raises(error, match=words):
        client.pay(**inexact)


def test_a_date_needs_a_key_that_can_have_one(node: ScriptedNode, client: Client) -> None:
    dated: dict[str, Any] = PAYER | {"key_date": DATE}
    with pytest.raises(ValueError, match="order keys"):
        client.pay_out(lines=LINES, **dated)
    with pytest.raises(ValueError, match="order keys"):
        client.collect(creditor="CD23-2002", reference="gym", amount="1", **dated)
    request: dict[str, Any] = {name: DATED[name] for name in ("payee", "asset", "amount", "signers", "key_date")}
    with pytest.raises(TypeError, match="needs an idempotency_key"):
        client.request_payment(reference="R", **request)
    assert not node.requests
    node.responses = [ASSET, problem(400, "malformed")]
    with pytest.raises(syndic.ApiError):
        client.request_payment(reference="R", order="7", **request)
    assert not window_checks(node)


def test_a_signed_transaction_is_checked_too(node: ScriptedNode, client: Client) -> None:
    node.responses = [STATUS]
    signed = client.sign([syndic.idempotency_key("AB11-1001", "k", key_date=DATE)], [PAYER["signers"]])
    for responses in ([TOO_OLD], [refusal("short"), TOO_OLD], [executed("expired"), STATUS, TOO_OLD]):
        node.responses = responses
        with pytest.raises(KeyOutsideWindowError):
            client.submit(signed)
    node.responses = [refusal("short"), WINDOW]
    assert client.submit(signed).state == "refused"
    assert client.key_window() == syndic.KeyWindow(days=7, oldest=date(2026, 12, 29), newest=date(2027, 1, 6))
