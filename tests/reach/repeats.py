"""What the table's cells leave out: stored files, files to several banks, and repeats whose payee is sealed."""

import time
from datetime import timedelta
from pathlib import Path

from banks import KEY, PRIVATE, SHARED, Account, public_key, run, until
from demokit.accounts import account_id
from demokit.steps import PATIENCE_SECONDS, concurrently, require
from markers import plant
from uses import STRUCTURED, TAX, UNSIGNED, mandate_commands, pain_001, pay, require_texts

from syndic import Client, Key, TaskOutcome


def customers(second_key: str) -> list[Account]:
    """A shop on the shared ledger, a private customer of AB, and two of CD."""
    options = f"--holder {public_key(second_key)} --threshold 1"
    places = [(SHARED, "IJ"), (PRIVATE, "AB"), (PRIVATE, "CD"), (PRIVATE, "CD")]
    return concurrently(lambda place: Account.unused(*place).open(options), places)


def each_line_of_a_payout_or_a_stored_file_keeps_its_details() -> None:
    shop, alice, bob, carol = customers("payout.key")
    alice.sign(f"pay-file {pain_001('NOW', alice, 'rent', bob, bob, bob, carol, shop)}")
    whole, soon = "x" * 139 + "y", time.strftime("%FT%TZ", time.gmtime(time.time() + 15))
    alice.sign(f"pay-file {pain_001('LATER', alice, whole, carol)} --schedule --date {soon}", 0, "stored")
    long = pain_001("LONG", alice, f"{whole}</Ustrd><Ustrd>more", bob)
    alice.sign(f"pay-file {long}", UNSIGNED, "more than 140 characters")
    carol.await_gain(2)
    require_texts(carol.statement(), "Parent NOW-4", "Parent LATER-1", whole, STRUCTURED, TAX)
    require_texts(shop.statement(), "Parent NOW-5")

    # Alice paid through her bank's settlement account, and a transfer back to that account would not reach her.
    bank = account_id("AB", 9000)
    back = f"transfer 1 DEM --from {shop} --to {bank}"
    shop.sign(back, UNSIGNED, "syndic return")
    shop.sign(f"pay-file {pain_001('BACK', shop, 'refund', bank)}", UNSIGNED, "syndic return")
    parts = f"--part {bank}=50% --part {account_id('CD', 9000)}=rest"
    shop.sign(f"split 2 DEM --from {shop} {parts}", UNSIGNED, "syndic return")
    shop.sign(f"{back} --to-bank")


def a_deposit_is_paid_once_and_only_to_its_first_payee() -> None:
    shop, alice, bob, carol = customers("order.key")
    order = f"transfer 2 DEM --from {shop} --run june --order 1 --remittance 'secret text' --payer-name 'Corner Shop'"
    shop.sign(f"{order} --to {bob}", 0, "settled with CD")
    shop.sign(f"{order} --to {bob}", 0, "already paid")
    shop.sign(f"{order} --to {carol}", 1, "different details")
    for saying in ("done:", "already done"):
        shop.sign(f"transfer 3 DEM --from {shop} --to {alice} --idempotency-key {shop}/once", 0, saying)
    shop.sign(f"transfer all DEM --from {shop} --to {bob}", UNSIGNED, "exact amount")
    shop.await_gain(-5)
    bob.await_gain(2)
    require_texts(bob.statement(), "Corner Shop", "secret text")
    # A deposit is not sealed to its payer's key.
    statement = f"statement {shop} --from 2020-01-01 --format csv"
    require_texts(shop.ask(f"{statement} --sealing-key testnet/keys/auditor.key"), bob, "secret text")
    require_texts(shop.ask(statement), "to a customer of CD")
    require_sealed(shop, "secret text", alice, bob, carol)


def a_returned_order_is_not_called_paid() -> None:
    shop, alice, bob, _ = customers("returned.key")
    nobody = Account.unused(PRIVATE, "CD")
    for payer in (shop, alice):
        order = f"transfer 4 DEM --from {payer} --run july --order 1"
        payer.sign(f"{order} --to {nobody}", 1, "AC01")
        payer.sign(f"{order} --to {nobody}", 1, "AC01", "returned.key")
        payer.sign(f"{order} --to {bob}", 1, "is returned (AC01)")
    shop.sign(f"pay-file {pain_001('WRONG', shop, 'rent', nobody)}", 1, "were returned")
    shop.sign(f"pay-file {pain_001('WRONG', shop, 'rent', bob)}", UNSIGNED, "is returned (AC01)")


def another_key_of_a_private_creditor_finds_its_collection() -> None:
    _, alice, bob, _ = customers("creditor.key")
    grant, collect = mandate_commands(alice, bob)
    alice.sign(grant)
    bob.sign(f"{collect} 7 --run may")
    bob.sign(f"{collect} 7 --run may", 0, "already collected", "creditor.key")


def require_sealed(shop: Account, *secrets: object) -> None:
    public = shop.ask(f"payments --account {shop} --json")
    require(not any(str(secret) in public for secret in secrets), f"the members see too much: {public}")


def a_file_of_deposits_is_paid_once() -> None:
    shop, alice, bob, carol = customers("other.key")
    wages = pain_001("WAGES", shop, "secret text", bob, carol, alice, Account.unused(PRIVATE, "CD"))
    attempts = (("paid", "", KEY), ("paid before", "", KEY), ("paid before", "--only-new", "other.key"))
    for outcome, option, key in attempts:
        shop.sign(f"pay-file {wages} {option}", 1, "1 orders to other banks were returned", key)
        result = Path("WAGES.xml.WAGES.result.csv").read_text()
        require(result.count(f",{outcome},") == 3, result)
    shop.sign(f"pay-file {wages} --only-new --result no-journal.csv", UNSIGNED, "keys that began this run", "other.key")
    dated = pain_001("DATED", shop, "wages", bob)
    shop.sign(f"pay-file {dated} --for-approval --allow-similar", UNSIGNED, "a stored file cannot pay")

    # Rows without references: another payee is no repeat, and another key does not hide one.
    rows, command = Path("rows.csv"), "pay-file rows.csv --layout rows.csv.layout.toml"
    rows.write_text(f"id,payer,payee,amount,currency\n1,{shop},{bob},7.00,DEM\n")
    shop.ask("pay-file rows.csv --run first --dry-run")
    shop.sign(f"{command} --run first")
    shop.sign(f"{command} --run second --only-new", UNSIGNED, "questions.csv", "other.key")
    rows.write_text(rows.read_text().replace(str(bob), str(carol)))
    shop.sign(f"{command} --run first --result other.csv", UNSIGNED, "sealed payee")
    shop.await_gain(-10)
    require_sealed(shop, "secret text", alice, bob, carol)


def a_pattern_cannot_take_over_an_alias_on_either_ledger() -> None:
    shop, alice = (Account.unused(kind, "AB").open() for kind in (SHARED, PRIVATE))
    publish = "directory publish AB --iban DEkk37040044nnnnnnnnnn"
    shop.sign(publish, UNSIGNED, "--private-node")
    for owner in (alice, shop):
        owner.sign(f"alias add {owner} DE89370400440532013000", key=owner.operator)
        shop.sign(f"{publish} --private-node {alice.node}", UNSIGNED, f"is an alias of {owner}")
    widen = f"directory publish AB --books private-ledger --private-numbers 9000-9000 --private-node {alice.node}"
    shop.sign(widen, UNSIGNED, "which the shared ledger has")


def a_declined_recall_leaves_nothing_to_do() -> None:
    shop, alice = Account.unused(SHARED, "IJ").open(), Account.unused(PRIVATE, "AB").open()
    sent, received = pay(alice, shop)
    alice.sign(f"recall {sent} --code DUPL")
    until("the recall", lambda: "from a customer of AB" in shop.ask(f"exceptions {shop}"))
    shop.ask(f"exceptions {shop} --sealing-key {KEY}", 0, f"from {alice}")
    shop.sign(f"interbank refuse {received}")
    shop.ask(f"exceptions {shop}", 0, "no exceptions")


def a_reason_that_cannot_be_sealed_is_left_out() -> None:
    """A key that may only refund cannot attach a note. The same return with the account's key is a repeat."""
    shop, alice = Account.unused(SHARED, "IJ").open(), Account.unused(PRIVATE, "AB").open()
    shop.sign(f"restricted-key grant {shop} {public_key('refunds.key')} --allow refund --daily-limit '5 DEM' --for 1d")
    payment = pay(alice, shop)[1]
    options = {"payee": str(shop), "payment": payment, "amount": "1", "reason": "too much", "idempotency_key": "back"}
    command = f"return {payment} 1 --reason 'too much' --idempotency-key {shop}/back"
    shop.sign(command, 0, "the reason was left out", "refunds.key")
    with Client(shop.node) as client:
        result = client.return_payment(**options, signers=Key.load(KEY), timeout=timedelta(seconds=PATIENCE_SECONDS))
    require(result.outcome is TaskOutcome.ALREADY_DONE, str(result))
    words = plant("return", shop, alice)
    for saying in ("done:", "already done"):
        shop.sign(f"return {payment} 2 --reason {words} --idempotency-key {shop}/more", 0, saying)
    alice.await_gain(-5)
    require_texts(alice.statement(), words)
    require("too much" not in alice.statement(), "the words that could not be sealed were sent")


def an_open_deposit_is_pending() -> None:
    """It stops a gateway, so it runs after all other cases."""
    shop, bob = Account.unused(SHARED, "IJ").open(), Account.unused(PRIVATE, "CD")
    run("syndic testnet gateway stop CD")
    transfer = f"transfer 8 DEM --from {shop} --to {bob} --end-to-end-id INV-2041 --key {KEY} --timeout 5"
    shop.ask(f"{transfer} --idempotency-key {shop}/open", 4)
    shop.ask(transfer, UNSIGNED, "it is pending")
    public_key("next-sealing.key")
    sealing_key = run("syndic sealing-key show next-sealing.key").split()[0]
    shop.sign(f"sealing-key publish {sealing_key} --institution CD", key="testnet/keys/CD.key")
    shop.ask(f"{transfer} --idempotency-key {shop}/open", 4, "pending")
    shop.await_gain(-8)
    payment = shop.payment(8)
    require_texts(shop.ask(f"payments --account {shop}"), "pending")
    require_texts(shop.ask(f"exceptions {shop}"), payment, "do not pay it again")


CASES = [
    each_line_of_a_payout_or_a_stored_file_keeps_its_details,
    a_deposit_is_paid_once_and_only_to_its_first_payee,
    a_file_of_deposits_is_paid_once,
    a_returned_order_is_not_called_paid,
    another_key_of_a_private_creditor_finds_its_collection,
    a_declined_recall_leaves_nothing_to_do,
    a_reason_that_cannot_be_sealed_is_left_out,
    a_pattern_cannot_take_over_an_alias_on_either_ledger,
]
