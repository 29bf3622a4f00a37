"""Every task of the Python SDK of release 0.3.0. Usage: python program.py NODE_URL DEV_DIR OUTCOME."""

import asyncio
import sys
from decimal import Decimal
from pathlib import Path

import syndic

url, directory, outcome = sys.argv[1:]
bank, key = (syndic.Key.load(Path(directory, f"keys/{name}.key")) for name in ("AB", "alice"))
payer, shop = syndic.AccountId("AB", 111), syndic.AccountId("AB", 112)
CODE = "11" * 32


def expect(result: syndic.TaskResult | syndic.PayoutResult) -> None:
    assert result.require_done().outcome == outcome, result


async def fund() -> None:
    async with syndic.AsyncClient(url) as client:
        expect(
            await client.pay(
                payer="AB11-1001", payee=payer, asset="DEM", amount="100", signers=key, idempotency_key="fund-111"
            )
        )


with syndic.Client(url) as client:
    for account in (payer, shop):
        expect(
            client.open_account(
                account=account, public_key=key.public_key, signers=bank, idempotency_key=f"open-{account}"
            )
        )
    asyncio.run(fund())
    paid = client.pay(
        payer=payer, payee=shop, asset="DEM", amount="12.50", remittance="rent", signers=key, idempotency_key="pay"
    )
    expect(paid)
    assert paid.transaction is not None
    other = client.pay(payer=payer, payee=shop, asset="DEM", amount="13", signers=key, idempotency_key="pay")
    assert (other.outcome, other.transaction) == ("key_conflict", paid.transaction), other
    expect(client.return_payment(payee=shop, payment=paid.transaction, signers=key, idempotency_key="return"))
    lines = [syndic.PayoutLine(id=amount, payee=shop, amount=amount) for amount in ("1", "2")]
    expect(
        client.pay_out(
            payer=payer, asset="DEM", lines=lines, signers=key, idempotency_key="a-key-that-is-longer-than-a-run-may-be"
        )
    )
    for name in ("room", "car"):
        expect(
            client.hold(
                payer=payer, payee=shop, reference=name, asset="DEM", amount="9", signers=key, idempotency_key=name
            )
        )
    expect(client.capture(payer=payer, payee=shop, reference="room", amount="4", signers=key, idempotency_key="room"))
    expect(client.release(payer=payer, payee=shop, reference="car", signers=key, idempotency_key="car"))
    expect(
        client.grant_mandate(
            payer=payer, creditor=shop, reference="gym", asset="DEM", max_amount="9", signers=key, idempotency_key="gym"
        )
    )
    expect(
        client.collect(
            payer=payer, creditor=shop, reference="gym", asset="DEM", amount="8", signers=key, idempotency_key="gym"
        )
    )
    expect(
        client.issue_voucher(
            issuer="AB",
            voucher="PYTHON",
            name="Gate",
            currency="DEM",
            value="16",
            fund=payer,
            merchants=[shop],
            count=2,
            signers=[bank, key],
            idempotency_key="PYTHON",
        )
    )
    expect(client.present_voucher(holder=payer, voucher="PYTHON", code=CODE, signers=key, idempotency_key="sale"))
    expect(client.redeem_voucher(merchant=shop, code=CODE, purchase="20", signers=key, idempotency_key="sale"))

    assert client.statement(account=shop, asset="DEM").closing == Decimal("31.00")
    with client.follow_account(account=shop) as stream:
        event = next(each for each in stream if each.entries)
    assert (event.transaction, event.entries[0].remittance) == (paid.transaction, "rent"), event
print("ok")
