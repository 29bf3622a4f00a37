"""A program written for the Python SDK of release 0.2.0. Usage: python program.py NODE_URL NETWORK_DIR."""

import os
import sys
import time
from decimal import Decimal
from pathlib import Path

import syndic
from syndic import wire
from syndic.proofs import Verifier

ASSET = "GATE"
directory = Path(sys.argv[2])
operator, customer = syndic.Key.load(directory / "keys/AB.key"), syndic.Key(os.urandom(32))
payer, payee = syndic.AccountId("AB", 101), syndic.AccountId("AB", 102)
keys = wire.KeySet(threshold=1, keys=[wire.WeightedKey(key=customer.public_key, weight=1)])

with syndic.Client([sys.argv[1]]) as client:

    def apply(signer: syndic.Signer, *instructions: wire.Instruction) -> syndic.Applied:
        outcome: syndic.Outcome = client.submit(client.sign(instructions, [signer]), timeout=120)
        assert isinstance(outcome, syndic.Applied), outcome
        return outcome

    opened = apply(
        operator,
        wire.InstructionAccountOpen(account=payer, keys=keys, label="Payer"),
        wire.InstructionAccountOpen(account=payee, keys=keys, label="Payee"),
        wire.InstructionAssetMint(asset=ASSET, to=payer, amount=10_000),
    )

    # A payment is made once, however often it is signed.
    amount = syndic.to_minor_units("12.50", decimals=client.asset(ASSET).decimals)
    payment = syndic.transfer(payer, payee, ASSET, amount, order=wire.Order(run="gate", id="1"), remittance="rent")
    paid = apply(customer, syndic.idempotency_key(payer, "invoice-1"), payment)
    repeated = client.submit(client.sign([payment], [customer]))
    assert isinstance(repeated, syndic.Refused), repeated
    assert (repeated.code, repeated.earlier_transaction) == ("order_repeated", paid.transaction)

    hold = wire.HoldId(payer=payer, payee=payee, reference="hotel")
    terms = wire.HoldTerms(
        asset=ASSET,
        expires=int(time.time() + 3600) * 1000,
        multiple_captures=True,
        allow_increase=False,
        payer_may_release=False,
        remittance="",
    )
    for action in (
        wire.HoldActionReserve(amount=3000, terms=terms),
        wire.HoldActionCapture(sequence=1, amount=1000, is_final=False),
    ):
        apply(customer, wire.InstructionHold(wire.HoldInstruction(hold=hold, action=action)))
    balance: syndic.Balance = client.balance(payer, ASSET)
    assert (syndic.from_minor_units(balance.available, 2), balance.held) == (Decimal("57.50"), 2000)

    bookings = [(each.amount, each.balance, each.remittance) for each in client.bookings(payee, page_size=1)]
    assert [bookings[0], bookings[1][:2]] == [(1250, 1250, "rent"), (1000, 2250)], bookings
    with client.events(payee, after=f"{opened.height}:0") as stream:
        event = next(each for each in stream if isinstance(each, syndic.TransactionEvent))
    assert event.transaction == paid.transaction

    verifier = Verifier.from_genesis(directory / "genesis.json")
    assert verifier.prove_receipt(client, paid.transaction).transaction == paid.transaction
    assert verifier.prove_balance(client, payee, ASSET).available in (1250, 2250)
    try:
        client.asset("UNKNOWN")
    except syndic.ApiError:
        print("ok")
