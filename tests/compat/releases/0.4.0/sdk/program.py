"""The tasks that the Python SDK of release 0.4.0 added. Usage: python program.py NODE_URL DEV_DIR OUTCOME."""

import sys
from decimal import Decimal
from pathlib import Path

import syndic

url, directory, outcome = sys.argv[1:]
bank, key = (syndic.Key.load(Path(directory, f"keys/{name}.key")) for name in ("AB", "alice"))
payer, shop, seller = (syndic.AccountId("AB", number) for number in (121, 122, 123))


def expect(result: syndic.TaskResult) -> None:
    assert result.require_done().outcome == outcome, result


with syndic.Client(url) as client:
    for account in (payer, shop, seller):
        expect(
            client.open_account(
                account=account, public_key=key.public_key, signers=bank, idempotency_key=f"open-{account}"
            )
        )
    expect(
        client.pay(payer="AB11-1001", payee=payer, asset="DEM", amount="100", signers=key, idempotency_key="fund-121")
    )
    parts = [syndic.SplitPart(payee=shop, amount="12"), syndic.SplitPart(payee=seller, amount="6")]
    expect(
        client.split(
            payer=payer, asset="DEM", parts=parts, end_to_end_id="order-7", signers=key, idempotency_key="split"
        )
    )

    asked = client.request_payment(
        payee=shop,
        reference="tea",
        asset="DEM",
        amount="19.90",
        return_url="https://shop.example/orders/9",
        signers=key,
        idempotency_key="tea",
    )
    expect(asked)
    assert asked.request is not None and asked.link is not None, asked
    expect(client.cancel_request(payee=shop, request=asked.request, signers=key, idempotency_key="cancel"))
    ended = client.request_outcome(request=asked.request)
    assert (ended.status, ended.amount, ended.reference) == ("cancelled", Decimal("19.90"), "tea"), ended
    expect(
        client.request_payment(payee=shop, reference="cup", asset="DEM", amount="3", signers=key, idempotency_key="cup")
    )
    expect(
        client.request_hold(payee=shop, reference="room", asset="DEM", amount="9", signers=key, idempotency_key="room")
    )
    expect(
        client.request_mandate(payee=shop, reference="box", asset="DEM", amount="8", signers=key, idempotency_key="box")
    )

    for name in ("revoked", "surrendered"):
        expect(
            client.grant_mandate(
                payer=payer,
                creditor=shop,
                reference=name,
                asset="DEM",
                max_amount="9",
                payees=[seller],
                signers=key,
                idempotency_key=name,
            )
        )
    expect(
        client.collect(
            payer=payer,
            creditor=shop,
            reference="revoked",
            asset="DEM",
            amount="8",
            payee=seller,
            signers=key,
            idempotency_key="collect",
        )
    )
    expect(client.revoke_mandate(payer=payer, creditor=shop, reference="revoked", signers=key, idempotency_key="end"))
    expect(
        client.surrender_mandate(
            payer=payer, creditor=shop, reference="surrendered", signers=key, idempotency_key="end"
        )
    )
    mandate = client.get_mandate(payer=payer, creditor=shop, reference="revoked")
    assert mandate is not None and (mandate.status, mandate.payees) == ("revoked", (seller,)), mandate

    assert client.statement(account=seller, asset="DEM").closing == Decimal("14.00")
    with client.follow_account(account=shop) as stream:
        granted = next(action for event in stream for action in event.actions if action.kind == "mandate-grant")
    assert granted.reference == "revoked", granted
print("ok")
