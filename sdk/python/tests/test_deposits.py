"""Payments and collections that leave the ledger, against transactions of the `syndic` command.

`data/sealed.json` has the instructions that it sent on a test network, and the key files that signed them.
"""

import json
from datetime import timedelta
from pathlib import Path
from types import SimpleNamespace
from typing import Any

import pytest
from scripted import Response, ScriptedNode, problem
from support import DATA
from test_other_banks import OPENED, outbound
from test_reviews import finding, review, submitted
from test_tasks import ASSET, STATUS_FIELDS, executed, refusal

import syndic
from syndic import Client, Key, PayoutLine, wire
from syndic._tasks.sealing import payer_secret

RECORDED = json.loads((DATA / "sealed.json").read_text(encoding="utf-8"))
SHOP, CUSTOMER, LOCATION = RECORDED["shop"], RECORDED["customer"], RECORDED["location"]
SETTLEMENT = LOCATION["deposit"]["account"]
REQUEST = wire.INSTRUCTION.decode(bytes.fromhex(RECORDED["request"][1]))
assert isinstance(REQUEST, wire.InstructionRequestCreate)
CLOCK = {"node_time": str(REQUEST.value.until - 24 * 60 * 60 * 1000), "block_time": "1", "protocol": {"in_force": 5}}
STATUS: Response = (200, STATUS_FIELDS | CLOCK | {"chain": RECORDED["chain"]})
MISSING = problem(404, "not-found")
SETTLED = outbound("settled", payee=SETTLEMENT)


def located(*locations: dict[str, Any]) -> Response:
    return 200, {"payees": locations}


def plain(account: str, route: str) -> dict[str, Any]:
    return {"payee": account, "account": account, "route": route, "takes_details": True, "takes_pulls": True}


def load(directory: Path, key_file: str) -> Key:
    (directory / "a.key").write_text(key_file)
    return Key.load(directory / "a.key")


def sent(node: ScriptedNode) -> list[list[str]]:
    return [[wire.INSTRUCTION.encode(each).hex() for each in content.instructions] for content in submitted(node)]


def claim_first(recorded: list[str]) -> list[str]:
    """The command puts the idempotency key last. The ledger compares only the other instructions."""
    return [recorded[-1], *recorded[:-1]]


@pytest.fixture
def shop(node: ScriptedNode, tmp_path: Path) -> dict[str, Any]:
    node.locations = located(LOCATION)
    return {"payer": SHOP, "asset": "DEM", "signers": load(tmp_path, RECORDED["key_file"]), "idempotency_key": "k"}


def test_a_deposit_has_the_bytes_of_the_command(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    node.responses = [ASSET, STATUS, STATUS, executed(), SETTLED]
    shop |= {"idempotency_key": "invoice-7", "end_to_end_id": "E2E-7", "remittance": "Miete für März"}
    result = client.pay(payee=CUSTOMER, amount="1.25", payee_name=RECORDED["name"], payer_name='Café "Süd"', **shop)
    assert (result.outcome, sent(node)) == ("done", [claim_first(RECORDED["deposit"])])
    assert json.loads(node.requests[-1].body)["payments"] == [f"{result.transaction}:1.0"]


def test_a_deposit_that_is_made_has_the_nodes_warning(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    warning = {"code": "ids_are_public", "severity": "warning", "values": {}, "message": "public"}
    node.locations = located(LOCATION | {"finding": warning})
    node.responses = [ASSET, STATUS, STATUS, executed(), SETTLED]
    assert [each.code for each in client.pay(payee=CUSTOMER, amount="1", **shop).findings] == ["ids_are_public"]


def test_a_p256_key_file_seals_with_its_derivation_secret(node: ScriptedNode, client: Client, tmp_path: Path) -> None:
    node.locations, node.responses = located(LOCATION), [ASSET, STATUS, STATUS, executed(), SETTLED]
    recorded = RECORDED["p256"]
    key = load(tmp_path, recorded["key_file"])
    client.pay(payer=recorded["payer"], payee=CUSTOMER, asset="DEM", amount="1", signers=key, idempotency_key="k")
    assert sent(node) == [claim_first(recorded["deposit"])]

    settings = json.dumps({"command": ["false"], "timeout_seconds": 1})
    command = f"syndic key 1\npublic: {key.full_key}\nprotection: command\nsecret: {settings}\nderivation: "
    assert payer_secret([load(tmp_path, command + recorded["key_file"].strip()[-64:])]) == payer_secret([key])
    with pytest.raises(syndic.KeyFileError, match="derivation secret"):
        payer_secret([load(tmp_path, command + "0303")])


def test_the_secret_is_that_of_one_deterministic_signer_in_any_order() -> None:
    first, second, p256 = Key(bytes(32)), Key(b"\1" * 32), Key(b"\1" * 32, scheme="p256")
    assert payer_secret([first, second, p256]) == payer_secret([second, first])
    with pytest.raises(ValueError, match="deterministic"):
        payer_secret([SimpleNamespace(public_key=p256.public_key, sign=p256.sign)])


def test_names_follow_a_payment_to_a_proxy(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    node.locations = located(plain(SHOP, "proxy"))
    node.responses = [ASSET, STATUS, executed(), outbound("settled", payee=SHOP)]
    shop |= {"payer": CUSTOMER, "payee": SHOP, "amount": "5", "idempotency_key": "p", "payee_name": 'Café "Süd"'}
    assert (client.pay(**shop).outcome, sent(node)) == ("done", [claim_first(RECORDED["proxy"])])
    node.locations = located(plain(SHOP, "proxy") | {"takes_details": False})
    with pytest.raises(ValueError, match="protocol 5"):
        client.pay(**shop)


@pytest.mark.parametrize("route", ["local", "unreachable"])
def test_any_other_route_gets_a_plain_transfer(
    node: ScriptedNode, client: Client, shop: dict[str, Any], route: str
) -> None:
    node.locations, node.responses = located(plain(CUSTOMER, route)), [ASSET, STATUS, refusal("no_account")]
    assert client.pay(payee=CUSTOMER, amount="1", payee_name="Ann", **shop).code == "no_account"
    assert submitted(node)[0].instructions[1:] == (syndic.transfer(SHOP, CUSTOMER, "DEM", 100),)


def test_a_conflict_of_a_deposit_names_the_signers(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    node.responses = [ASSET, STATUS, STATUS, refusal("idempotency_key_conflict")]
    assert "other signers" in client.pay(payee=CUSTOMER, amount="1", **shop).message


@pytest.mark.parametrize(
    ("change", "message"),
    [
        ({"payee": SETTLEMENT}, "about the payee"),
        ({"account": SETTLEMENT}, "about the account"),
        ({"deposit": LOCATION["deposit"] | {"account": "CD23-2002"}}, "about the bank"),
        ({"deposit": LOCATION["deposit"] | {"readers": []}}, "sealing keys"),
        ({"deposit": LOCATION["deposit"] | {"readers": ["00" * 32]}}, "nothing can be sealed"),
        ({"deposit": None}, "contradicts"),
    ],
)
def test_a_wrong_location_sends_nothing(
    node: ScriptedNode, shop: dict[str, Any], change: dict[str, Any], message: str
) -> None:
    node.locations, node.responses = located(LOCATION | change), [ASSET, STATUS]
    with Client(node.url, read_timeout=1) as client, pytest.raises((syndic.NodeError, ValueError), match=message):
        client.pay(payee=CUSTOMER, amount="1", **shop)
    assert not sent(node)


def test_a_list_pays_its_deposits_beside_its_payout(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    node.locations = located(LOCATION, plain("CD23-2002", "local"))
    orders = (200, {"orders": [{"id": "a", "transaction": "a" * 64, "instruction": 0}]})
    node.responses = [ASSET, STATUS, MISSING, MISSING, STATUS, refusal("short"), STATUS, executed(), orders, SETTLED]
    lines = [PayoutLine(id="a", payee=CUSTOMER, amount="1.50"), PayoutLine(id="b", payee="CD23-2002", amount="9")]
    shop["idempotency_key"] = "march"
    result = client.pay_out(lines=lines, **shop)
    assert ([each.outcome for each in result.lines], sent(node)[-1]) == (["done", "refused"], RECORDED["line"])
    assert [each["payee"] for each in node.reviewed[0]["payments"]] == ["CD23-2002"]
    # The node compares what the ledger saw.
    assert json.loads(node.requests[2].body)["keys"][0]["details"]["counterparty"] == SETTLEMENT


def test_no_deposit_follows_an_unknown_outcome(node: ScriptedNode, client: Client, shop: dict[str, Any]) -> None:
    node.responses = [ASSET, STATUS, MISSING, MISSING, STATUS, executed("unknown")]
    lines = [PayoutLine(id=name, payee=CUSTOMER, amount="1") for name in "ab"]
    result = client.pay_out(lines=lines, timeout=timedelta(milliseconds=1), **shop)
    assert [(each.outcome, each.transaction is None) for each in result.lines] == [
        ("unknown", False),
        ("unknown", True),
    ]
    assert len({syndic.transaction_id(each) for each in submitted(node)}) == 1


def checks(*statuses: str) -> Response:
    return 200, {"checks": [{"status": each} for each in statuses]}


def test_a_conflict_of_a_deposited_line_names_the_signers(
    node: ScriptedNode, client: Client, shop: dict[str, Any]
) -> None:
    lines = [PayoutLine(id="a", payee=CUSTOMER, amount="1"), PayoutLine(id="b", payee="CD23-2002", amount="1")]
    node.responses = [ASSET, STATUS, checks("new"), MISSING, STATUS, refusal("order_repeated", differs=["remittance"])]
    (refused,) = client.pay_out(lines=lines[:1], **shop).lines
    node.locations = located(LOCATION, plain("CD23-2002", "local"))
    node.responses = [checks("different", "different"), MISSING]
    checked, local = client.pay_out(lines=lines, **shop).lines
    assert {refused.outcome, checked.outcome, local.outcome} == {"key_conflict"}
    assert ["by other signers" in each.message for each in (refused, checked, local)] == [True, True, False]


def test_a_renamed_deposit_may_be_for_another_customer(
    node: ScriptedNode, client: Client, shop: dict[str, Any]
) -> None:
    paid = {"run": "k", "asset": "DEM", "amount": "100", "end_to_end_id": "E"}
    orders = [
        paid | {"id": "1", "counterparty": SETTLEMENT, "payment": f"{'a' * 64}:0"},
        paid | {"id": "2", "counterparty": "CD23-2002", "payment": f"{'b' * 64}:0"},
    ]
    node.locations = located(LOCATION, plain("CD23-2002", "local"))
    run = (200, {"orders": orders, "accounts_with_old_keys": []})
    node.responses = [ASSET, STATUS, checks("new", "new"), MISSING, run, (200, {"payments": []})]
    lines = [PayoutLine(id=payee, payee=payee, amount="1", end_to_end_id="E") for payee in (CUSTOMER, "CD23-2002")]
    deposit, local = client.pay_out(lines=lines, **shop).lines
    assert deposit.message.startswith("line 1 paid this amount and end-to-end id under this key to a customer of the")
    assert local.message.startswith("line 2 paid this payee")


@pytest.fixture
def debit(shop: dict[str, Any]) -> dict[str, Any]:
    return shop | {"payer": CUSTOMER, "creditor": SHOP, "reference": "M-1", "amount": "3", "idempotency_key": "bill-7"}


def request(status: str) -> Response:
    return 200, {"request": f"{RECORDED['request_id']}:1", "status": status}


#: The answer to a transaction whose key has made the recorded request.
REPEATED = problem(
    422, "refused-dry-run", reason="idempotency_key_conflict", payment_transaction=RECORDED["request_id"]
)
#: The answers until the caller's key is claimed, and until an attempt has its request.
TIED = [ASSET, MISSING, STATUS, STATUS, executed()]
ATTEMPT = [STATUS, STATUS, REPEATED, request("open")]
CANCELLED = [STATUS, executed(), request("over")]
PAID_BEFORE = [*ATTEMPT[:-1], request("paid")]


def test_a_pull_has_the_bytes_of_the_command(node: ScriptedNode, client: Client, debit: dict[str, Any]) -> None:
    node.responses = [*TIED, *ATTEMPT, STATUS, executed(), (200, {}), request("open"), (200, {}), request("paid")]
    node.responses.append(MISSING)
    assert client.collect(**debit).outcome == "done"
    assert sent(node)[1:] == [RECORDED["request"], RECORDED["pull"]]


@pytest.mark.parametrize(
    ("answers", "outcome", "code"),
    [
        ([executed(), (200, {"reason_code": "AM04"}), *CANCELLED], "refused", "AM04"),
        ([executed(), (200, {"reason_code": "AM05"}), *CANCELLED], "key_conflict", "AM05"),
        ([executed(), (200, {"reason_code": "AB05"}), *CANCELLED], "refused", "AB05"),
        ([REPEATED, (200, {"reason_code": "AB05"}), *CANCELLED, *PAID_BEFORE, MISSING], "already_done", None),
        ([executed(), (200, {}), request("over")], "refused", "TM01"),
        ([executed(), problem(403, "not-allowed")], "pending", None),
        ([problem(422, "refused-dry-run", reason="account_frozen")], "refused", "account_frozen"),
        ([problem(403, "not-allowed")], "unknown", None),
    ],
)
def test_each_ending_of_a_pull_has_one_outcome(
    node: ScriptedNode, client: Client, debit: dict[str, Any], answers: list[Response], outcome: str, code: str | None
) -> None:
    node.responses = [*TIED, *ATTEMPT, STATUS, *answers]
    result = client.collect(**debit)
    assert (result.outcome, result.code) == (outcome, code)


def test_a_pull_through_a_proxy_is_not_sealed(node: ScriptedNode, client: Client, debit: dict[str, Any]) -> None:
    node.locations = located(plain("CD23-2002", "proxy"))
    node.responses = [ASSET, MISSING, STATUS, executed(), *ATTEMPT, OPENED, STATUS, executed(), (200, {})]
    node.responses += [request("paid"), MISSING]
    debit["payer"] = "CD23-2002"
    assert client.collect(**debit).outcome == "done"
    assert isinstance(submitted(node)[-1].instructions[1], wire.InstructionNotice)


def test_a_pull_needs_a_private_payer_and_pays_the_creditor(
    node: ScriptedNode, client: Client, debit: dict[str, Any]
) -> None:
    node.responses = [ASSET, MISSING]
    with pytest.raises(ValueError, match="only the creditor"):
        client.collect(payee="CD23-2002", **debit)
    node.locations = located(LOCATION | {"takes_pulls": False})
    with pytest.raises(ValueError, match="no private ledger"):
        client.collect(**debit)


def checkout(**fields: object) -> Response:
    terms = {"kind": "payment", "to": SHOP, "asset": "DEM", "decimals": 2, "until": "1"}
    return 200, {"request": f"{RECORDED['request_id']}:1", "status": "done"} | terms | fields


@pytest.mark.parametrize(
    ("answers", "outcome", "message"),
    [
        ([*ATTEMPT, STATUS, executed(), (200, {}), request("paid")], "done", f"collected as payment {'a' * 64}:2"),
        (PAID_BEFORE, "already_done", "an earlier call with this key did it; nothing more is needed"),
    ],
)
@pytest.mark.parametrize("unnamed", [None, checkout(), problem(403, "not-allowed")])
def test_a_pull_names_the_transaction_that_paid(
    node: ScriptedNode,
    client: Client,
    debit: dict[str, Any],
    answers: list[Response],
    outcome: str,
    message: str,
    unnamed: Response | None,
) -> None:
    node.responses = [*TIED, *answers, unnamed or checkout(payment=f"{'a' * 64}:2")]
    result = client.collect(**debit)
    if unnamed:
        message = f"collected as request {RECORDED['request_id']}:1; the node does not name its payment"
    assert (result.outcome, result.transaction, result.message) == (outcome, None if unnamed else "a" * 64, message)
    assert node.requests[-1].path.startswith(f"/v1/checkouts/{RECORDED['request_id']}:1")


def test_a_conflict_of_a_sealed_pull_allows_a_new_key_after_a_decline(
    node: ScriptedNode, client: Client, debit: dict[str, Any]
) -> None:
    node.responses = [*TIED[:-1], REPEATED]
    result = client.collect(**debit)
    assert result.outcome == "key_conflict"
    assert result.message.endswith("use a new key only if that collection was declined")
    node.locations, node.responses = located(plain(CUSTOMER, "proxy")), [MISSING, STATUS, REPEATED]
    result = client.collect(**debit)
    assert (result.outcome, "signers" in result.message) == ("key_conflict", False)


def test_a_mandate_at_the_payers_bank_is_not_said_to_be_missing(node: ScriptedNode, client: Client) -> None:
    name = {"payer": CUSTOMER, "creditor": SHOP, "reference": "M-1"}
    node.responses, node.reviews = [(200, {"mandates": []})], [review(finding("note"), finding("stop", advice="ask"))]
    with pytest.raises(ValueError, match=r"^payer: look; ask$"):
        client.get_mandate(**name)
    mandate = wire.MandateId(
        payer=syndic.AccountId.parse(CUSTOMER), creditor=syndic.AccountId.parse(SHOP), reference="M-1"
    )
    surrender = wire.MandateInstructionMandate(mandate_id=mandate, action=wire.MandateActionSurrender())
    encoded = wire.INSTRUCTION.encode(wire.InstructionMandate(surrender)).hex()
    assert (node.reviewed[0]["encoded_instructions"], node.reviewed[0]["signers"]) == ([encoded], [])
    for answer in (review(finding("warning")), MISSING, problem(401, "not-allowed"), problem(403, "not-allowed")):
        node.reviews = [answer]
        assert client.get_mandate(**name) is None
    node.reviews = [problem(400, "malformed")]
    with pytest.raises(syndic.ApiError):
        client.get_mandate(**name)
