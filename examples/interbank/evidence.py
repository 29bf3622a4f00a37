"""Checks by customers, auditors and other programs: payee names, a proof, audits, and the ISO 20022 messages."""

import json
from collections import Counter
from decimal import Decimal
from pathlib import Path

import messages
import privacy
from core_system import CoreSystem
from demokit.accounts import to_minor_units
from demokit.commands import run
from demokit.network import NOT_SENT, REFUSED
from demokit.steps import PATIENCE_SECONDS, Json, require, say
from ledgers import CHECKOUT, Consortium
from orders import CORE_BANK, CURRENCY, PAYER_BANK, PRIVATE_BANK, SECOND_CORE_BANK, THIRD_BANK, Fate, Order


def confirm_payees(consortium: Consortium, orders: list[Order]) -> Json:
    """Asks each receiving bank about one payee, with its name and with another."""
    report = {}
    for bank in (PRIVATE_BANK, CORE_BANK):
        order = next(each for each in orders if each.payee.bank == bank and each.payee.fate is Fate.OPEN)
        command = ("payee", "add", order.payee.account, "--from", order.payer.account, "--timeout", PATIENCE_SECONDS)
        report[bank] = [
            consortium.private[PAYER_BANK].cli.run(*command, "--name", name, tolerated=(REFUSED,)).get("result")
            for name in (order.payee.name, "Somebody Else")
        ]
        require(report[bank] == ["match", "no-match"], f"{bank} answers {report[bank]} about {order.payee.account}")
        say(f"  {bank} confirms the name of {order.payee.account}, and denies another")
    return report


def prove(consortium: Consortium, order: Order, orders: list[Order]) -> Json:
    """A customer proves one payment offline, and the proof reveals no other."""
    private, shared = consortium.private[PAYER_BANK], consortium.shared
    payment, path = consortium.payment_id(order.id), shared.directory / "files" / "payment.proof.json"
    # Its exit status is 0 only for a settled payment.
    private.cli.text("interbank", "status", payment)
    path.write_text(private.cli.text("interbank", "proof", payment), encoding="utf-8")
    outcome = shared.cli.run("verify", path, "--genesis", shared.directory / "genesis.json")["proven"]["outcome"]
    require(outcome == "settled", f"{path} proves the outcome {outcome}")
    contents = list(privacy.bytes_of([json.loads(path.read_text(encoding="utf-8"))]))
    found, _ = privacy.search(contents, privacy.secrets_of(orders))
    # The order id 12 begins the order id 123, which reveals nothing.
    others = {secret for secret in found if not any(secret in own for own in privacy.secrets_of([order]))}
    require(order.remittance.encode() in found and not others, f"{path} does not reveal exactly {order.id}: {found}")
    say(f"  {path} proves {order.id} against the shared genesis, and names no other payment")
    return {"order": order.id, "outcome": outcome}


def open_bundle(consortium: Consortium, receiver: str, sequence: int) -> Json:
    cli, channel = consortium.shared.cli, f"{CURRENCY}/{PAYER_BANK}/{receiver}/0"
    command = ("interbank", "open", channel, sequence, "--sealing-key")
    lines = cli.run(*command, cli.key("auditor"))["lines"]
    refusal = cli.run(*command, cli.key(f"{THIRD_BANK}-sealing"), tolerated=(NOT_SENT,)).get("code")
    require(len(lines) > 0 and refusal == "not_a_reader", f"the auditor reads {lines}, and {THIRD_BANK} gets {refusal}")
    say(f"  the auditor reads the {len(lines)} lines of bundle {sequence} of {channel}; {THIRD_BANK} cannot")
    return {"lines_for_auditor": len(lines), "third_member": refusal}


def audit(consortium: Consortium, settlement: dict[str, int]) -> Json:
    """Audits each bank and each ledger. `settlement` has the changes of the settlement accounts."""
    cli, report = consortium.shared.cli, {}
    for bank in (PAYER_BANK, PRIVATE_BANK, CORE_BANK, SECOND_CORE_BANK):
        private = ("--private-node", consortium.private[bank].cli.node) if bank in consortium.private else ()
        found = cli.run("interbank", "audit", bank, "--sealing-key", cli.key("auditor"), *private, tolerated=(REFUSED,))
        totals = found["currencies"][CURRENCY]
        change = int(totals["received_gross"]) - int(totals["sent_gross"])
        is_at_rest = int(found.get("in_transit", 0)) == 0 and change == settlement[bank]
        require(found["is_sound"] and is_at_rest, f"the audit of {bank} differs from the books: {found}")
        report[bank] = {name: int(found[name]) for name in ("bundles", "lines_sent", "lines_received")}
        report[bank]["is_sound"] = found["is_sound"]
    for ledger in (consortium.shared, *consortium.private.values()):
        found = ledger.cli.run("audit", tolerated=(REFUSED,))
        require(found["is_sound"], f"the ledger in {ledger.directory} is not sound: {found}")
    say("  the interbank audits of AB, CD, EF and IJ are sound, and so are the audits of the three ledgers")
    return report


def check_messages(core: CoreSystem, schemas: Path | None) -> Json:
    """Has every message validated by xmllint and read by Prowide, and compares Prowide's credits with the orders."""
    output = run(CHECKOUT / "scripts" / "check-pacs", core.archive, *([schemas] if schemas else []))
    rows = [json.loads(line) for line in output.split("\n")]
    files = sorted(path.name for path in core.archive.iterdir())
    require(sorted(row["file"] for row in rows) == files, "Prowide did not find one transaction in each message")
    read = [
        (row["uetr"], to_minor_units(Decimal(row["amount"])), row["currency"], row["debtor"], row["remittance"])
        for row in rows
        if row["message"] == messages.TRANSFER and row["file"].endswith("-outbox.xml")
    ]
    credits = ((credit.uetr, core.orders[credit.end_to_end_id]) for credit in core.credits)
    expected = [(uetr, order.cents, CURRENCY, order.payer.name, order.remittance) for uetr, order in credits]
    require(read == expected, f"Prowide reads other credits than were ordered: {sorted(set(read) ^ set(expected))[:4]}")
    counts = Counter(row["message"] for row in rows)
    require(len(counts) == 3, f"the core system has not seen every kind of message: {counts}")
    say(
        f"  Prowide reads all {len(rows)} messages in {core.archive}{', and xmllint validates them' if schemas else ''}"
    )
    return {"read_by_prowide": counts, "validated_by_xmllint": len(files) if schemas else 0}
