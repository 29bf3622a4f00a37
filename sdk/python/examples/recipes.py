"""One recipe for each task. Every idempotency key names a business event, so a second run changes nothing.

Usage: start `syndic-node dev --dir DIR`, and run `python recipes.py DIR`.
"""

import json
import sys
from datetime import timedelta
from pathlib import Path

import syndic

directory = Path(sys.argv[1])
network = json.loads((directory / "network.json").read_text())
client = syndic.Client(network["url"])
alice, bob, carol, shop = (network["accounts"][name]["account"] for name in ("alice", "bob", "carol", "shop"))
keys = {each["account"]: syndic.Key.load(each["key_file"]) for each in network["accounts"].values()}
operator = syndic.Key.load(network["institutions"]["AB"]["key_file"])


def report(task: str, result: syndic.TaskResult | syndic.PayoutResult) -> None:
    print(task, result.require_done().outcome)


def open_account() -> None:
    # A real customer sends the public half of a key of their own.
    result = client.open_account(
        account=syndic.AccountId("AB", 7001),
        public_key=keys[alice].public_key,
        label="Savings",
        signers=operator,
        idempotency_key="customer-7001",
    )
    report("open_account", result)


def pay_and_return() -> None:
    paid = client.pay(
        payer=alice, payee=bob, asset="DEM", amount="20.00", signers=keys[alice], idempotency_key="invoice-118"
    )
    report("pay", paid)
    assert paid.transaction is not None
    returned = client.return_payment(
        payee=bob, payment=paid.transaction, amount="5.00", signers=keys[bob], idempotency_key="credit-note-31"
    )
    report("return_payment", returned)


def pay_out() -> None:
    lines = [
        syndic.PayoutLine(id="employee-1", payee=bob, amount="2100.00", remittance="Salary"),
        syndic.PayoutLine(id="employee-2", payee=carol, amount="2350.50", remittance="Salary"),
    ]
    result = client.pay_out(payer=shop, asset="DEM", lines=lines, signers=keys[shop], idempotency_key="payroll-2027-01")
    report("pay_out", result)


def hold(reference: str) -> None:
    result = client.hold(
        payer=alice,
        payee=shop,
        reference=reference,
        asset="DEM",
        amount="90.00",
        valid_for=timedelta(days=3),
        signers=keys[alice],
        idempotency_key=f"{reference}-hold",
    )
    report("hold", result)


def hold_and_capture() -> None:
    hold("booking-17")
    result = client.capture(
        payer=alice,
        payee=shop,
        reference="booking-17",
        amount="70.00",
        signers=keys[shop],
        idempotency_key="booking-17-capture",
    )
    report("capture", result)


def hold_and_release() -> None:
    hold("booking-18")
    result = client.release(
        payer=alice, payee=shop, reference="booking-18", signers=keys[shop], idempotency_key="booking-18-release"
    )
    report("release", result)


def grant_and_collect() -> None:
    granted = client.grant_mandate(
        payer=alice,
        creditor=shop,
        reference="GYM-7",
        asset="DEM",
        max_amount="40.00",
        signers=keys[alice],
        idempotency_key="gym-7",
    )
    report("grant_mandate", granted)
    collected = client.collect(
        payer=alice,
        creditor=shop,
        reference="GYM-7",
        asset="DEM",
        amount="35.00",
        signers=keys[shop],
        idempotency_key="gym-7-2027-01",
    )
    report("collect", collected)


def end_mandate() -> None:
    # A creditor calls `surrender_mandate` instead.
    revoked = client.revoke_mandate(
        payer=alice, creditor=shop, reference="GYM-7", signers=keys[alice], idempotency_key="gym-7-end"
    )
    report("revoke_mandate", revoked)
    mandate = client.get_mandate(payer=alice, creditor=shop, reference="GYM-7")
    assert mandate is not None
    assert mandate.status == "revoked"


def checkout() -> None:
    # `request_hold` and `request_mandate` take the same arguments.
    asked = client.request_payment(
        payee=shop,
        reference="order-9",
        asset="DEM",
        amount="19.90",
        return_url="https://shop.example/orders/9",
        signers=keys[shop],
        idempotency_key="order-9",
    )
    report("request_payment", asked)
    assert asked.request is not None
    # Send the customer to `asked.link`, and fulfil the order once its status is "done". This customer never comes.
    cancelled = client.cancel_request(payee=shop, request=asked.request, signers=keys[shop], idempotency_key="cancel-9")
    report("cancel_request", cancelled)
    assert client.request_outcome(request=asked.request).status == "cancelled"


def split() -> None:
    parts = [syndic.SplitPart(payee=alice, amount="12.00"), syndic.SplitPart(payee=carol, amount="6.00")]
    result = client.split(
        payer=shop, asset="DEM", parts=parts, end_to_end_id="order-7", signers=keys[shop], idempotency_key="split-7"
    )
    report("split", result)


def issue_and_redeem() -> None:
    issued = client.issue_voucher(
        issuer="AB",
        voucher="FIVEOFF",
        name="Five off",
        currency="DEM",
        value="5.00",
        fund=carol,
        merchants=[shop],
        count=10,
        holder=alice,
        signers=[operator, keys[carol]],
        idempotency_key="campaign-five-off",
    )
    report("issue_voucher", issued)
    # The code is a secret, and a repeat needs the same one. Store it first.
    stored = directory / "voucher-code.txt"
    stored.touch(mode=0o600)
    if not stored.read_text():
        stored.write_text(syndic.new_voucher_code())
    code = stored.read_text()
    presented = client.present_voucher(
        holder=alice, voucher="FIVEOFF", code=code, signers=keys[alice], idempotency_key="basket-52"
    )
    report("present_voucher", presented)
    redeemed = client.redeem_voucher(
        merchant=shop, code=code, purchase="20.00", signers=keys[shop], idempotency_key="sale-52"
    )
    report("redeem_voucher", redeemed)


def statement() -> None:
    print("statement", client.statement(account=bob, asset="DEM").closing)


def follow_account() -> None:
    # A real application stores `event.cursor` together with its own changes, and resumes with `after=`.
    with client.follow_account(account=bob) as stream:
        for event in stream:
            if debits := [entry for entry in event.entries if entry.amount < 0]:
                print("follow_account", debits[0].amount)
                break


with client:
    open_account()
    pay_and_return()
    pay_out()
    hold_and_capture()
    hold_and_release()
    grant_and_collect()
    end_mandate()
    checkout()
    split()
    issue_and_redeem()
    statement()
    follow_account()
