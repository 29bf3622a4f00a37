"""Reviews and findings. The node decides; the SDK must only ask at the right time, and obey."""

import asyncio
import json
from datetime import date, timedelta
from typing import Any

import pytest
from scripted import Response, ScriptedNode, problem
from test_other_banks import BOB
from test_tasks import ASSET, LINES, PAYER, PAYMENT, STATUS, executed, refusal

import syndic
from syndic import AccountId, Client, PlannedPayment, SplitPart, wire

INDEXING: Response = (503, {"status": 503, "code": "not-ready", "detail": "no", "instance": "search-index"})
PLANNED = PlannedPayment(payer="AB11-1001", payee=BOB, asset="DEM")


def finding(severity: str, **fields: object) -> dict[str, object]:
    return {"code": "of_a_later_release", "severity": severity, "values": {}, "message": "look"} | fields


def review(*findings: object, is_complete: bool = True) -> Response:
    return 200, {"findings": findings, "is_complete": is_complete}


def submitted(node: ScriptedNode) -> list[wire.Transaction]:
    sent = (each for each in node.requests if each.path.startswith("/v1/transactions?"))
    return [wire.SIGNED_TRANSACTION.decode(each.body).content for each in sent]


@pytest.mark.parametrize(("refusal", "code"), [(None, "of_a_later_release"), ("malformed", "malformed")])
def test_a_stop_signs_nothing(node: ScriptedNode, client: Client, refusal: str | None, code: str) -> None:
    node.responses = [ASSET, STATUS]
    node.reviews = [review(finding("note"), finding("stop", refusal=refusal, advice="return it", override="to_bank"))]
    for result in (client.pay(**PAYMENT), client.split(parts=[SplitPart(payee=BOB, amount="1.00")], **PAYER)):
        assert (result.outcome, result.code, result.transaction) == ("refused", code, None)
        assert [each.severity for each in result.findings] == ["note", "stop"]
        assert "look; return it; or, if it is intended, set `to_bank`" in result.message
    assert not submitted(node)


def test_a_warning_comes_with_the_result(node: ScriptedNode, client: Client) -> None:
    node.responses, node.reviews = [ASSET, STATUS, executed()], [review(finding("warning", values={"bank": "CD"}))]
    result = client.pay(to_bank=True, **PAYMENT)
    assert (result.outcome, result.findings[0].values) == ("done", {"bank": "CD"})
    assert result in {result}
    signed = [wire.INSTRUCTION.encode(each).hex() for each in submitted(node)[0].instructions]
    signers = [str(PAYER["signers"].public_key)]
    assert node.reviewed == [
        {"encoded_instructions": signed, "payments": [], "signers": signers, "overrides": ["to_bank"]}
    ]


def test_a_payment_waits_for_the_search_index_until_its_deadline(node: ScriptedNode, client: Client) -> None:
    # More often than a read is retried.
    node.responses, node.reviews = [ASSET, STATUS], [*[INDEXING] * 12, review(finding("stop"))]
    assert client.pay(**PAYMENT).code == "of_a_later_release"
    node.reviews = [INDEXING]
    with pytest.raises(syndic.ApiError, match="not-ready"):
        client.pay(timeout=timedelta(milliseconds=200), **PAYMENT)
    assert not submitted(node)


@pytest.mark.parametrize(
    ("ending", "answer", "reviews", "findings"),
    [
        (executed(), review(finding("stop")), 0, 0),
        (refusal("no_account"), review(finding("stop")), 1, 1),
        (refusal("no_account"), problem(403, "not-allowed"), 1, 0),
    ],
)
def test_another_task_is_reviewed_only_to_explain_its_refusal(
    node: ScriptedNode, client: Client, ending: Response, answer: Response, reviews: int, findings: int
) -> None:
    node.responses, node.reviews = [ASSET, STATUS, ending], [answer]
    result = client.hold(reference="R-7", **PAYMENT)
    assert (len(node.reviewed), len(result.findings)) == (reviews, findings)
    assert result.code == ("no_account" if reviews else None)


def test_a_stop_holds_back_only_its_own_unpaid_line(node: ScriptedNode, client: Client) -> None:
    checks = (200, {"checks": [{"status": status} for status in ("same", "new", "new", "new")]})
    node.responses = [ASSET, checks, problem(404, "not-found"), STATUS, executed(), STATUS, executed()]
    node.reviews = [review(finding("stop", payment=0), finding("warning", payment=2))]
    result = client.pay_out(lines=LINES[:4], **PAYER)
    assert [(each.outcome, len(each.findings)) for each in result.lines] == [
        ("already_done", 0),
        ("refused", 1),
        ("done", 0),
        ("done", 1),
    ]
    assert (len(node.reviewed[0]["payments"]), len(submitted(node)[-1].instructions)) == (3, 1 + 2)


def test_a_returned_payment_has_the_nodes_advice(node: ScriptedNode, client: Client) -> None:
    def returned(body: bytes) -> object:
        state = {"payee": BOB, "state": "returned", "findings": [finding("note", advice="ask Bob")]}
        return {"payments": [{"payment": json.loads(body)["payments"][0]} | state]}

    node.gateway = (200, {"bank": "AB", "other_banks": ["CD"]})
    node.responses = [ASSET, STATUS, executed(), (200, returned)]
    result = client.pay(**PAYMENT)
    assert (result.outcome, len(result.findings)) == ("returned", 1)
    assert result.message.endswith(": ask Bob")


def test_a_long_list_is_reviewed_in_parts(node: ScriptedNode) -> None:
    async def ask() -> syndic.Review | None:
        closure = wire.InstructionAccountClose(account=AccountId.parse(BOB))
        async with syndic.AsyncClient(node.url) as client:
            return await client.review([closure], payments=[PLANNED] * 1002)

    node.reviews = [review(finding("note", instruction=0), is_complete=False), review(finding("stop", payment=1))]
    found = asyncio.run(ask())
    assert found is not None
    assert ([each.payment for each in found.findings], found.is_complete, found.stops) == ([None, 1001], False, True)
    assert [(len(each["encoded_instructions"]), len(each["payments"])) for each in node.reviewed] == [(1, 1000), (0, 2)]


def test_a_finding_about_another_payment_is_an_unreadable_answer(node: ScriptedNode) -> None:
    node.reviews = [review(finding("stop", payment=1))]
    with Client(node.url, read_timeout=0.5) as client, pytest.raises(syndic.NodeError, match="payment 1 of 1"):
        client.review(payments=[PLANNED])


def test_an_older_node_gives_none_even_if_it_is_stale(node: ScriptedNode, client: Client) -> None:
    node.marks = {"Syndic-Stale": "behind"}
    assert (client.review(payments=[PLANNED]), client.locate_payees("DEM", [BOB])) == (None, None)


def test_only_an_older_node_may_forbid_locating_payees(node: ScriptedNode, client: Client) -> None:
    node.locations = problem(403, "not-allowed")
    assert client.locate_payees("DEM", [BOB]) is None
    node.reviews = [review()]
    with pytest.raises(syndic.ApiError, match="not-allowed"):
        client.locate_payees("DEM", [BOB])


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        ({"instructions": [syndic.transfer(BOB, BOB, "DEM", 1, remittance="\n")]}, "control character"),
        ({"payments": [{"payer": BOB}]}, "PlannedPayment"),
        ({"overrides": "to_bank"}, "must be a list"),
    ],
)
def test_bad_input_is_not_reviewed(node: ScriptedNode, client: Client, arguments: Any, message: str) -> None:
    with pytest.raises((TypeError, ValueError), match=message):
        client.review(**arguments)
    assert not node.reviewed


def test_exceptions_are_those_of_an_account_or_an_institution(node: ScriptedNode, client: Client) -> None:
    node.responses = [(200, {"exceptions": [], "from": "2027-01-01", "is_complete": False, "gaps": ["pruned"]})]
    found = client.exceptions(institution="AB", from_=date(2027, 1, 1), time_zone="+08:00")
    assert (found.from_, found.gaps) == ("2027-01-01", ("pruned",))
    assert node.requests[0].path == "/v1/exceptions?institution=AB&from=2027-01-01&time_zone=%2B08%3A00"
    with pytest.raises(ValueError, match="either"):
        client.exceptions(account=BOB, institution="AB")
