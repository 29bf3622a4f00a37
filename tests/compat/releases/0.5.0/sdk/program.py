"""The tasks that the Python SDK of release 0.5.0 added. Usage: python program.py NODE_URL DEV_DIR OUTCOME."""

import sys
from decimal import Decimal
from pathlib import Path

import syndic
from syndic import wire

url, directory, outcome = sys.argv[1:]
bank, key = (syndic.Key.load(Path(directory, f"keys/{name}.key")) for name in ("AB", "alice"))
payer, shop = (syndic.AccountId("AB", number) for number in (131, 132))


def expect(result: syndic.TaskResult) -> None:
    assert result.require_done().outcome == outcome, result


def pay(
    invoice: str, amount: str, name: str, supplier: str | None = None, part: int | None = None
) -> syndic.TaskResult:
    return client.pay(
        payer=payer,
        payee=shop,
        asset="DEM",
        amount=amount,
        invoice=invoice,
        supplier=supplier,
        part=part,
        signers=key,
        idempotency_key=name,
    )


def sell(order: str, amount: str) -> syndic.RequestResult:
    return client.request_payment(
        payee=shop, order=order, reference="sale", asset="DEM", amount=amount, accept_vouchers=True, signers=key
    )


with syndic.Client(url) as client:
    for account in (payer, shop):
        expect(
            client.open_account(
                account=account, public_key=key.public_key, signers=bank, idempotency_key=f"open-{account}"
            )
        )
    expect(
        client.pay(
            payer="AB11-1001",
            payee=payer,
            asset="DEM",
            amount="40",
            to_bank=False,
            signers=key,
            idempotency_key="fund-131",
        )
    )

    expect(pay("GR-2027/031", "4", "invoice"))
    expect(pay("GR-32", "2", "second part", supplier="77", part=2))
    # Only the identity connects these to the payments above.
    assert pay("gr 2027-31", "4", f"respelt {outcome}").outcome == "already_done"
    assert pay("GR-032", "3", f"changed {outcome}", supplier="077", part=2).code == "identity_paid"

    link = sell("Bücher/1", "17")
    expect(link)
    state = client.get_order(payee=shop, order="Bücher/1")
    assert (link.status, state.status, state.request) == ("open", "open", link.request), state
    expect(client.request_hold(payee=shop, order="room", reference="room", asset="DEM", amount="9", signers=key))
    expect(
        client.request_mandate(
            payee=shop,
            order="paper",
            reference="paper",
            asset="DEM",
            amount="8",
            time_zone="Asia/Shanghai",
            arrears=3,
            signers=key,
        )
    )

    if outcome == "done":
        transaction, _, index = str(sell("atlas", "12").request).partition(":")
        request = wire.PaymentId(transaction=bytes.fromhex(transaction), instruction=int(index))
        client.submit(client.sign([wire.InstructionRequestPay(request=request, by=payer, amount=1200)], [key]))
    assert sell("atlas", "12").code == "order_paid"
    expect(client.refund_order(payee=shop, order="atlas", amount="5", signers=key, idempotency_key="credit-note"))
    state = client.get_order(payee=shop, order="atlas")
    assert (state.status, state.payer, state.refundable) == ("paid", payer, Decimal("7.00")), state

    expect(
        client.grant_mandate(
            payer=payer,
            creditor=shop,
            reference="club",
            asset="DEM",
            max_amount="9",
            max_per_month="25",
            signers=key,
            idempotency_key="club",
        )
    )
    mandate = client.get_mandate(payer=payer, creditor=shop, reference="club")
    assert mandate is not None and (mandate.period, mandate.left) == ("month", Decimal("25.00")), mandate

    assert not client.exceptions(account=shop).exceptions
    assert client.statement(account=payer, asset="DEM").closing == Decimal("27.00")
print("ok")
