"""The tasks that the Python SDK of release 0.6.0 added. Usage: python program.py NODE_URL DEV_DIR OUTCOME."""

import sys
from decimal import Decimal
from pathlib import Path

import syndic
from syndic import wire

url, directory, outcome = sys.argv[1:]
bank, key = (syndic.Key.load(Path(directory, f"keys/{name}.key")) for name in ("AB", "alice"))
payer, shop = (syndic.AccountId("AB", number) for number in (141, 142))


def expect(result: syndic.TaskResult) -> None:
    assert result.require_done().outcome == outcome, result


def fund(amount: str, key_date: str | None) -> syndic.TaskResult:
    return client.pay(
        payer="AB11-1001",
        payee=payer,
        asset="DEM",
        amount=amount,
        signers=key,
        idempotency_key="fund-141",
        key_date=key_date,
    )


with syndic.Client(url) as client:
    window: syndic.KeyWindow = client.key_window()
    assert (window.days, (window.newest - window.oldest).days) == (7, 8), window
    # The date is part of each key, so a repeat reads it from this file.
    stored = Path(directory, "key-date-141")
    if outcome == "done":
        stored.write_text(window.newest.isoformat(), encoding="utf-8")
    date = stored.read_text(encoding="utf-8")

    for account in (payer, shop):
        expect(
            client.open_account(
                account=account,
                public_key=key.public_key,
                signers=bank,
                idempotency_key=f"open-{account}",
                key_date=date,
            )
        )
    expect(fund("10", date))
    assert fund("11", date).outcome == "key_conflict"
    # The same text without a date is another key.
    expect(fund("3", None))
    try:
        raise AssertionError(fund("10", "2020-01-01"))
    except syndic.KeyOutsideWindowError as error:
        assert error.code == "idempotency_key_too_old", error

    if outcome == "done":
        link = client.request_payment(
            payee=shop, order="atlas", reference="sale", asset="DEM", amount="12", signers=key
        )
        transaction, _, index = str(link.request).partition(":")
        request = wire.PaymentId(transaction=bytes.fromhex(transaction), instruction=int(index))
        client.submit(client.sign([wire.InstructionRequestPay(request=request, by=payer, amount=1200)], [key]))
    expect(
        client.refund_order(
            payee=shop,
            order="atlas",
            amount="5",
            reason_code="CUST",
            reason="Torn cover",
            signers=key,
            idempotency_key="credit-note",
            key_date=date,
        )
    )
    state = client.get_order(payee=shop, order="atlas")
    assert (state.refundable, state.refund_pending + state.refund_returned) == (Decimal(7), Decimal(0)), state
print("ok")
