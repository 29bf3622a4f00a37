"""Payments from a private ledger, with answers of a gateway that a healthy one cannot be made to give on demand."""

import json
from datetime import timedelta

import pytest
from scripted import Response, ScriptedNode, problem
from test_tasks import ASSET, LINES, PAYER, PAYMENT, STATUS, executed, refusal

import syndic
from syndic import Client

BOB = "CD23-2002"
OPENED: Response = (200, {"payee": BOB, "height": "8"})


@pytest.fixture(autouse=True)
def gateway(node: ScriptedNode) -> None:
    node.gateway = (200, {"bank": "AB", "other_banks": ["CD"]})


def outbound(*states: str, payee: str = BOB) -> Response:
    def answer(body: bytes) -> object:
        asked = zip(json.loads(body)["payments"], states, strict=False)
        return {
            "payments": [{"payment": id, "payee": payee, "state": each, "reason_code": "AC04"} for id, each in asked]
        }

    return 200, answer


@pytest.mark.parametrize(
    ("answers", "outcome", "code"),
    [
        ([outbound("settled")], "done", None),
        ([problem(503, "not-ready"), outbound(), outbound("returned")], "returned", "AC04"),
        ([outbound("sent")], "pending", None),
        ([outbound()], "pending", None),
        ([outbound("settled", payee="CD11-6001")], "pending", None),
        ([problem(403, "not-allowed")], "pending", None),
    ],
)
def test_a_payment_is_done_only_once_it_is_settled(
    node: ScriptedNode, client: Client, answers: list[Response], outcome: str, code: str | None
) -> None:
    # A command made the first payment, so the transfer precedes its key.
    repeat = [refusal("idempotency_key_repeated"), (200, {"postings": [{"account": BOB, "instruction": 0}]})]
    node.responses = [ASSET, STATUS, *(repeat if code else [executed()]), *answers]
    result = client.pay(timeout=timedelta(seconds=0.3 if outcome == "pending" else 30), **PAYMENT)
    assert (result.outcome, result.code, result.is_done) == (outcome, code, outcome == "done")
    assert json.loads(node.requests[-1].body)["payments"] == [f"{result.transaction}:{0 if code else 1}.0"]


@pytest.mark.parametrize(("numbers", "outcome"), [("900-5002", "returned"), ("900-5001", "done")])
def test_an_own_shared_account_is_a_proxy(node: ScriptedNode, client: Client, numbers: str, outcome: str) -> None:
    node.gateway = (200, {"bank": "AB", "other_banks": ["CD"], "shared_numbers": [numbers]})
    node.responses = [ASSET, STATUS, executed(), outbound("returned", payee="AB42-5002")]
    payment = PAYMENT.copy()
    payment["payee"] = "AB42-5002"
    assert client.pay(**payment).outcome == outcome


def test_a_first_payment_opens_the_proxy_account(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, STATUS, refusal("no_account"), OPENED, STATUS, executed(), outbound("settled")]
    assert client.pay(**PAYMENT).outcome == "done"
    assert node.requests[3].path == "/v1/payees"


def test_nothing_is_sent_unless_the_node_says_whether_it_has_a_gateway(node: ScriptedNode, client: Client) -> None:
    node.responses, node.gateway = [ASSET, STATUS, executed()], problem(403, "not-allowed")
    with pytest.raises(syndic.ApiError):
        client.pay(**PAYMENT)
    assert all(each.command == "GET" for each in node.requests)


def test_each_line_has_the_outcome_of_its_own_payment(node: ScriptedNode, client: Client) -> None:
    checks = (200, {"checks": [{"status": status} for status in ("same", "new", "new")]})
    events = [
        {"instruction": instruction, "detail": {"kind": "payout-line-refused", "failure": {"code": code}}}
        for instruction, code in [(1, "no_account"), (2, "short")]
    ]
    orders = (200, {"orders": [{"id": name, "transaction": name * 64, "instruction": 1} for name in "01"]})
    undecided = (200, {"checks": [{"status": "new"}] * 2})
    node.responses = [ASSET, checks, undecided, STATUS, executed(), STATUS, executed(events=events), OPENED]
    node.responses += [STATUS, executed(), STATUS, executed(), orders, outbound("returned", "settled")]
    result = client.pay_out(lines=LINES[:3], **PAYER)
    assert [(each.outcome, each.code) for each in result.lines] == [
        ("returned", "AC04"),
        ("done", None),
        ("refused", "short"),
    ]
    assert node.requests[-2].headers["Syndic-Min-Height"] == "8"


def test_a_paid_line_whose_payment_cannot_be_found_is_pending(node: ScriptedNode, client: Client) -> None:
    node.responses = [ASSET, (200, {"checks": [{"status": "same"}]}), problem(401, "not-allowed")]
    assert client.pay_out(lines=LINES[:1], **PAYER).outcome == "pending"


def test_an_enquiry_is_repeated_until_the_bank_answers(node: ScriptedNode, client: Client) -> None:
    node.responses = [OPENED, (200, {"payee": BOB, "height": "8", "result": "not-available", "reason_code": "AC01"})]
    check = client.confirm_payee(payer="AB11-1001", payee=BOB, name="Bob")
    assert check == syndic.PayeeCheck(result="not-available", reason_code="AC01")
    assert json.loads(node.requests[-1].body)["name"] == "Bob"


@pytest.mark.parametrize("is_in_books", [True, False, None])
def test_a_payee_in_its_banks_books_is_explained(node: ScriptedNode, client: Client, is_in_books: bool | None) -> None:
    node.gateway = problem(404, "not-found")
    location = node.gateway if is_in_books is None else (200, {"is_in_books": is_in_books})
    node.responses = [ASSET, STATUS, refusal("no_account"), location]
    single = client.pay(**PAYMENT)
    new = (200, {"checks": [{"status": "new"}]})
    events = [{"instruction": 1, "detail": {"kind": "payout-line-refused", "failure": {"code": "no_account"}}}]
    node.responses = [new, new, STATUS, executed(), STATUS, executed(events=events), location]
    for result in (single, *client.pay_out(lines=LINES[:1], **PAYER).lines):
        assert (result.code, "syndic transfer" in result.message) == ("no_account", bool(is_in_books))
