"""The first day: accounts, and objects of every family. Some end at once, some fall due, and some stay open."""

from datetime import UTC, datetime

from gate.clock import DAY_MILLISECONDS
from gate.scenario.session import Session

PAY = "--from {alice} --to {bob}"
MANDATE = "--payer {alice} --creditor {bob}"
ACCOUNTS = (
    ("alice", "AB", 1001),
    ("bob", "CD", 2002),
    ("carol", "AB", 5001),
    ("alice_cd", "CD", 6001),
    ("treasury", "EF", 3003),
    ("shop", "GH", 5005),
    ("desk_ab", "AB", 7001),
    ("desk_cd", "CD", 7002),
    ("lost", "EF", 8001),
    ("still_lost", "EF", 8002),
    ("dora", "GH", 9009),
    ("tenant", "GH", 9101),
    ("landlord", "CD", 9102),
    ("builder", "EF", 9103),
    ("vendor", "CD", 9202),
)
PAYOUT_LAYOUT = """[payer]
account_column = "from"
[payee]
account_column = "to"
[amount]
column = "amount"
asset = "DEM"
[order]
column = "id"
"""
DEPOSIT = """title = "Deposit for flat 12"
reference = "flat-12"
parties = ["tenant", "landlord"]
sign_by = "60d"

[accounts]
tenant = "{alice}"
landlord = "{bob}"

[[clause]]
when = [{{ approved_by = ["tenant"] }}]
then = [{{ pay = "18.00 DEM", from = "tenant", to = "landlord" }}]
deadline = "365d"
"""


def play(session: Session) -> None:
    for step in (accounts, payments, keys, debits, agreements, contracts, settlement, securities, customer_checks):
        step(session)


def date(session: Session, days_ahead: int) -> str:
    return f"{datetime.fromtimestamp((session.now() + days_ahead * DAY_MILLISECONDS) / 1000, UTC):%F}"


def accounts(session: Session) -> None:
    session.apply("asset create DEM --issuer AB --name 'Demonstration money' @AB")
    for name, institution, number in ACCOUNTS:
        session.open_account(name, institution, number)
    session.open_account("joint", "AB", 9201, f"--holder {session.new_key('second')} --threshold 2")
    for name in ("alice", "bob", "treasury", "desk_ab", "lost", "still_lost", "dora", "tenant", "joint"):
        session.apply(f"asset mint DEM 1000 --to {{{name}}} @AB")


def payments(session: Session) -> None:
    """Idempotency keys, returns, holds, aliases, payouts and campaigns."""
    paid = session.apply(f"transfer 20 DEM {PAY} --end-to-end-id INV-17 --remittance 'nájem 房租' @alice")
    session.objects["paid"] = paid["transaction"]
    session.apply(
        f"transfer 7 DEM {PAY} --idempotency-key {{alice}}/invoice-18 @alice",
        "recall {paid}:0 --code DUPL --reason 'paid twice' @alice",
        "return {paid}:0 5 --code FOCR @bob",
        f"hold reserve captured 10 DEM {PAY} @alice",
        f"hold capture captured {PAY} @bob",
        f"hold reserve expired 10 DEM {PAY} --for 1d @alice",
        f"hold reserve open 30 DEM {PAY} --multiple-captures --allow-increase --for 30d @alice",
        f"hold increase open 35 {PAY} @alice",
        f"hold capture open 12 {PAY} @bob",
        "alias add {bob} DE89370400440532013000 @CD",
        "alias add CD COBADEFF @CD",
    )
    session.write("files/layout.toml", PAYOUT_LAYOUT)
    session.write("files/orders.csv", "id,from,to,amount\n1,{alice},{bob},1.25\n2,{alice},{shop},2.25\n")
    session.json(
        "pay-file files/orders.csv --layout files/layout.toml --run salaries --all-or-nothing "
        "--payer-key keys/alice.key --result files/result.csv"
    )
    session.objects["gift"] = session.json("gift create 9 DEM --from {alice} --shares 3 --for 60d @alice")["link"]
    session.apply("gift pause DEM --from {alice} @alice")


def keys(session: Session) -> None:
    """Restricted keys and key recovery."""
    for name in ("till", "former_till", "found", "still_to_find"):
        session.new_key(name)
    session.apply(
        "restricted-key grant {alice} keys/till.key --allow transfer --daily-limit '20 DEM' --for 60d @alice",
        "restricted-key grant {alice} keys/former_till.key --allow transfer --daily-limit '20 DEM' @alice",
        "restricted-key revoke {alice} keys/former_till.key @alice",
        f"transfer 15 DEM {PAY} @till",
        "key-recovery start {alice} --holder {found_key} @AB",
        "key-recovery object {alice} @alice",
        "key-recovery start {lost} --holder {found_key} --delay 3d @EF",
        "key-recovery start {still_lost} --holder {still_to_find_key} --delay 3d @EF",
    )


def debits(session: Session) -> None:
    """Mandates and standing orders."""
    collected = session.apply(
        f"mandate grant GYM-7 {MANDATE} --asset DEM --max-each 40 --max-amount 200/year --anchored @alice",
        "mandate ceiling {alice} 300 DEM --per month @alice",
        f"mandate collect GYM-7 35 {MANDATE} --run first @bob",
    )
    session.objects["collected"] = collected["transaction"]
    monthly = "--from {alice} --every month --count 12"
    session.apply(
        f"standing-order create CLUB 4 DEM {monthly} --to {{shop}} --first {date(session, 2)} @alice",
        f"standing-order create PAPER 2 DEM {monthly} --to {{bob}} --first {date(session, 60)} @alice",
    )


def agreements(session: Session) -> None:
    """Escrows, an attestation, and an agreement that lacks one signature."""
    escrow = f"DEM {PAY} --refund-at 60d @alice"
    session.apply(f"escrow order-1 25 {escrow} --attested EF/delivery-1", "attestation publish delivery-1 --by EF @EF")
    session.objects["escrow"] = session.apply(f"escrow order-2 40 {escrow} --approver {{alice}}")["agreement"]
    session.write("files/deposit.toml", DEPOSIT)
    session.objects["draft"] = session.apply("agreement sign files/deposit.toml --as tenant --yes @alice")["agreement"]


def contracts(session: Session) -> None:
    """A stamp card that pays a reward at the fourth stamp, and has three."""
    session.text("contract new files/card")
    terms = session.binaries.workdir / "files/card/contract.toml"
    terms.write_text(terms.read_text(encoding="utf-8").replace(" EUR", " DEM"), encoding="utf-8")
    signed = session.apply("contract deploy files/card --by AB @AB", "contract sign files/card --as cafe --yes @alice")
    session.objects["card"] = signed["contract"]
    session.apply("contract sign {card} --as {bob} --yes @bob")
    session.apply(*["contract call {card} stamp --as {alice} --for {carol} @alice"] * 3)


def settlement(session: Session) -> None:
    """A cycle that will settle two obligations and leave the third in the queue."""
    session.apply(
        "settlement open DEM --every 1d @AB",
        "settlement join DEM --account {desk_ab} @AB @desk_ab",
        "settlement join DEM --account {desk_cd} @CD @desk_cd",
        "settlement limit DEM --by CD --counterparty AB --net-debit 1000 --credit-line 9000 @desk_cd",
        "settlement owe 100 DEM --from AB --to CD --note batch-7 @desk_ab",
        "settlement owe 40 DEM --from CD --to AB @desk_cd",
        "settlement owe 5000 DEM --from AB --to CD @desk_ab",
    )


def securities(session: Session) -> None:
    """Asset policies, distributions, expiring points and foreign exchange."""
    session.apply(
        "asset create BOND --issuer EF --name 'EF 2030' --kind security --decimals 0 --allow-list --can-pause "
        "--can-claw-back --redeemable-at '100 DEM' @EF",
        "asset allow BOND {treasury} {alice} {bob} @EF",
        "asset mint BOND 10 --to {alice} @EF",
        "asset claw-back BOND 2 --from {alice} --to {bob} --reason 'court order 17' @EF",
        "distribution announce BOND DEM --from {treasury} --per-unit 2.50 --record-date 1d --every half-year "
        "--count 6 @EF @treasury",
        "asset create STARS --issuer EF --name Stars --kind points --decimals 0 --expire-after 2 "
        "--expiry-period year @EF",
        "asset mint STARS 500 --to {alice} @EF",
        "asset create USD --issuer EF --name 'US dollar' @EF",
        "asset mint USD 5000 --to {treasury} @EF",
        "fx quote DEM USD 0.55 --provider {treasury} --limit 5000 --fee-percent 0.25 --for 30d @treasury",
        f"fx pay 11 USD --paying DEM {PAY} @alice",
    )


def customer_checks(session: Session) -> None:
    """Sealing keys, a sealed payment, and a dossier that is shared but not yet relied on."""
    for name in ("ab_sealing", "cd_sealing", "auditor_sealing"):
        session.new_key(name)
        session.objects[name] = session.text(f"sealing-key show keys/{name}.key").strip()
    session.write("files/passport.txt", "passport scan\n")
    session.apply(
        "sealing-key publish {ab_sealing} --institution AB --auditor {auditor_sealing} @AB",
        "sealing-key publish {cd_sealing} --institution CD @CD",
        f"transfer 3 DEM {PAY} --seal --payer-name Alice --payee-name Bob --remittance 'therapy, 3 March' @alice",
        "kyc attest {alice} files/passport.txt --level 2 --dossier files/dossier.json @AB",
        "kyc consent {alice} --to {alice_cd} --for 60d @alice",
    )
    session.text("kyc share {alice} --to {alice_cd} --dossier files/dossier.json --out files/dossier.sealed")
    session.objects["first_date"] = date(session, -1)
