"""Plans for refunds that a healthy node on one ledger cannot be made to give."""

from datetime import timedelta
from typing import Any

import pytest
from scripted import Response, ScriptedNode, problem
from test_tasks import STATUS, executed

import syndic
from syndic import AccountId, Client, wire
from syndic._tasks import refunds

SHOP, CUSTOMER = AccountId.parse("CD23-2002"), AccountId.parse("AB11-1001")
PAID = f"{'00' * 32}:4"
CREDIT: dict[str, Any] = {"payee": SHOP, "signers": syndic.Key(bytes(32)), "idempotency_key": "r"}


def money(index: int = 4, payee: AccountId = SHOP) -> wire.Instruction:
    payment = wire.PaymentId(transaction=bytes(32), instruction=index)
    original = wire.PaymentReturnOriginal(id=payment, payer=CUSTOMER, payee=payee, asset="DEM", amount=900, time=0)
    action = wire.PaymentReturnActionReturn(amount=300, sequence=1)
    return wire.InstructionPaymentReturn(
        wire.PaymentReturnInstruction(original=original, action=action, code="", reason="")
    )


def plan(*planned: wire.Instruction, **fields: object) -> Response:
    encoded = refunds.INSTRUCTIONS.encode(planned).hex()
    return 200, {"status": "ready", "decimals": 2, "payment": PAID, "encoded": encoded} | fields


def test_a_plan_must_only_refund_the_payment_and_no_more_than_was_asked() -> None:
    def read(asked: int | None, *planned: wire.Instruction, payment: str = PAID) -> list[wire.Instruction]:
        request = refunds.Refund(payee=SHOP, payment=payment, amount=None, reason_code="", reason="")
        return list(refunds._read_plan(request, asked, plan(*planned)[1])[1])

    assert read(600, money(), money()) == [money(), money()]
    with pytest.raises(ValueError, match="more than"):
        read(599, money(), money())
    cancel = wire.InstructionRequestCancel(request=wire.PaymentId(transaction=bytes(32), instruction=4))
    for wrong in (money(3), money(payee=CUSTOMER), cancel):
        with pytest.raises(ValueError, match="no refund"):
            read(None, money(), wrong)
    with pytest.raises(ValueError, match="payment"):
        read(None, money(), payment=f"{PAID}0")


@pytest.mark.parametrize(
    ("fields", "count", "findings"),
    [
        ({"readers": ["09" + "00" * 31]}, 2, []),
        ({"findings": [{"code": "words_left_out", "severity": "warning", "message": ""}]}, 1, ["words_left_out"]),
    ],
)
def test_words_that_may_not_be_public_are_sealed_or_left_out_and_the_node_never_sees_them(
    node: ScriptedNode, client: Client, fields: dict[str, object], count: int, findings: list[str]
) -> None:
    # Sealing reads the status too, for the chain id.
    node.responses = [*[plan(money(), is_reason_public=False, **fields)] * 2, *[STATUS] * count, executed()]
    result = client.refund_order(**CREDIT, order="7", reason="Insulin").require_done()
    sent = wire.SIGNED_TRANSACTION.decode(node.requests[-1].body).content.instructions
    assert (sent[0], len(sent), [each.code for each in result.findings]) == (money(), count, findings)
    assert not any(b"Insulin" in each.path.encode() + each.body for each in node.requests)


def test_a_refund_that_has_not_arrived_is_pending_also_when_it_is_repeated(node: ScriptedNode, client: Client) -> None:
    made = plan(status="done", transaction="22" * 32, remote_payee=str(CUSTOMER))
    node.responses = [made, made, (200, {"payments": []})]
    assert client.refund_order(**CREDIT, order="7", timeout=timedelta(seconds=0.3)).outcome == "pending"


def test_a_return_at_a_node_that_lacks_the_payment_names_the_missing_history(
    node: ScriptedNode, client: Client
) -> None:
    node.responses = [problem(409, "malformed"), (200, {"payments": [], "missing_through": "7"})]
    with pytest.raises(syndic.IncompleteHistoryError, match="block 7"):
        client.return_payment(**CREDIT, payment=PAID)
