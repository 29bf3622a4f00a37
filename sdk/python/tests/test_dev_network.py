"""The tasks, the recipes and the fixture, on `syndic-node dev`."""

import asyncio
import os
import subprocess
import sys
from datetime import timedelta
from decimal import Decimal
from functools import partial

from support import ROOT

import syndic
from syndic import AccountId, Key, PayoutLine, TaskOutcome
from syndic.testing import TestNetwork


def run_recipes(network: TestNetwork) -> list[list[str]]:
    command = [sys.executable, "-B", str(ROOT / "sdk/python/examples/recipes.py"), str(network.genesis_file.parent)]
    environment = os.environ | {"PYTHONPATH": str(ROOT / "sdk/python/src")}
    return [line.split() for line in subprocess.check_output(command, env=environment, text=True).splitlines()]


def test_the_recipes_can_be_run_twice_and_a_payout_pays_what_is_missing(syndic_network: TestNetwork) -> None:
    network, client = syndic_network, syndic_network.client()
    for outcome in ("done", "already_done"):
        *tasks, statement, followed = run_recipes(network)
        assert [each[1] for each in tasks] == [outcome] * 17
        assert (statement[1], followed[1]) == ("1002115.00", "-5.00")

    payer, payee = network.new_account(), network.new_account(balances={})
    lines = [PayoutLine(id=str(index), payee=payee.id, amount="1.00") for index in range(130)]
    pay_out = partial(client.pay_out, payer=payer.id, asset="DEM", signers=payer.key, idempotency_key="list")
    closed = PayoutLine(id="closed", payee=AccountId("AB", 404), amount="1.00")
    assert [each.outcome for each in pay_out(lines=[lines[0], closed]).lines] == ["done", "refused"]
    assert [each.outcome for each in pay_out(lines=lines).lines] == ["already_done"] + ["done"] * 129
    changed = [PayoutLine(id=name, payee=payee.id, amount="2.00") for name in ("0", "new")]
    assert [each.code for each in pay_out(lines=changed).lines] == ["order_repeated", "not_sent"]
    assert client.statement(account=payee.id, asset="DEM").closing == Decimal("130.00")

    for number, key in enumerate([Key(os.urandom(32), scheme="p256"), Key(os.urandom(32), scheme="sm2")], 8001):
        account, name = AccountId("AB", number), str(number)
        operator, public_key = network.operator("AB"), str(key.full_key)
        client.open_account(account=account, public_key=public_key, signers=operator, idempotency_key=name)
        pay = partial(client.pay, asset="DEM", amount="1.00", idempotency_key=name)
        pay(payer=payer.id, payee=account, signers=payer.key).require_done()
        pay(payer=account, payee=payer.id, signers=key).require_done()


def test_a_payment_happens_once_despite_lost_answers_pauses_and_a_jump_of_the_clock(
    syndic_network: TestNetwork,
) -> None:
    network, client = syndic_network, syndic_network.client()
    alice, payee = network.account("alice"), network.new_account(balances={}).id
    pay = partial(client.pay, payer=alice.id, payee=payee, asset="DEM", amount="1.00", signers=alice.key)

    network.lose_answers()
    assert pay(idempotency_key="lost").outcome is TaskOutcome.DONE
    assert network.faults_triggered() == 1
    assert pay(idempotency_key="lost", amount="2.00").outcome is TaskOutcome.KEY_CONFLICT

    network.pause()
    assert pay(idempotency_key="paused", timeout=timedelta(milliseconds=1)).outcome is TaskOutcome.UNKNOWN
    network.resume()
    pay(idempotency_key="paused").require_done()

    network.advance(timedelta(days=2))
    assert client.submit(client.sign([syndic.transfer(alice.id, payee, "DEM", 100)], [alice.key])).state == "applied"
    later = client.statement(account=payee, asset="DEM", since=network.now() + timedelta(hours=1))
    assert (later.opening, later.entries) == (Decimal("3.00"), ())

    async def follow() -> list[Decimal]:
        balances: list[Decimal] = []
        async with network.async_client() as other, other.follow_account(account=payee) as stream:
            async for event in stream:
                balances += [entry.balance for entry in event.entries]
                if len(balances) == 4:
                    break
                if len(balances) == 3:
                    network.cut_streams()
                    await other.pay(
                        payer=alice.id, payee=payee, asset="DEM", amount="1.00", signers=alice.key, idempotency_key="a"
                    )
        return balances

    assert asyncio.run(asyncio.wait_for(follow(), 120)) == [1, 2, 3, 4]
