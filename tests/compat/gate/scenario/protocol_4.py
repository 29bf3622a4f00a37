"""What protocol 4 and release 0.3.0 added. `gate.interbank` has the bundles."""

from gate import transactions
from gate.scenario.first_day import PAYOUT_LAYOUT, date
from gate.scenario.session import Session

PROTOCOL = 4
BILL = "--from {firm} --to {supplier}"
OFFICERS = "@p256 @sm2"
ACCOUNTS = (
    ("supplier", "CD", 9302),
    ("employer", "GH", 9303),
    ("employee", "EF", 9304),
    ("cleaner", "CD", 9305),
    ("robbed", "GH", 9306),
    ("investor", "CD", 9307),
    ("claimant", "GH", 9308),
    ("dealer", "EF", 9309),
)


def pay_file(run: str) -> str:
    return f"pay-file files/{run}.csv --layout files/layout.toml --run {run} --time-zone UTC"


def write_file(session: Session, run: str, payer: str, payee: str, *amounts: int) -> None:
    rows = "".join(f"{run}-{index},{{{payer}}},{{{payee}}},{amount}.00\n" for index, amount in enumerate(amounts))
    session.write("files/layout.toml", PAYOUT_LAYOUT)
    session.write(f"files/{run}.csv", f"id,from,to,amount\n{rows}")


def explicit_dates(session: Session, first: str) -> str:
    """The options of a yearly standing order that follows a calendar."""
    session.write("files/calendar.txt", f"{first} working\n{date(session, 800)} holiday\n")
    return f"--first {first} --every year --count 2 --calendar files/calendar.txt"


def first_day(session: Session) -> None:
    for step in (accounts, approvals, scheduled_file, suspension, claims, quotes, parts):
        step(session)


def accounts(session: Session) -> None:
    """The firm needs both a P-256 and an SM2 key. A teller opens its account."""
    for name, institution, number in ACCOUNTS:
        session.open_account(name, institution, number)
    for role in ("teller", "officer"):
        session.text(f"staff add AB {session.new_key(role)} --role {role} @AB")
    holders = " ".join(f"--holder {session.new_key(scheme, f'--scheme {scheme}')}" for scheme in ("p256", "sm2"))
    session.accounts["firm"] = transactions.account_id("AB", 9301)
    session.apply(f"account open {{firm}} --label firm {holders} --threshold 2 @teller")
    for name in ("firm", "employer", "robbed", "dealer"):
        session.apply(f"asset mint DEM 1000 --to {{{name}}} @AB")


def approvals(session: Session) -> None:
    """One request is executed, one is rejected, and one lacks its second approval."""
    for reference, amount in (("executed", 11), ("rejected", 12), ("open", 13)):
        session.text(f"transfer {amount} DEM {BILL} --for-approval {reference} --approval-within 30d @p256")
        session.text(f"approval approve {{firm}} {reference} --yes @p256")
    session.text("approval approve {firm} executed --yes @sm2")
    session.text("approval reject {firm} rejected @sm2")
    session.wait_for_balance("supplier", "DEM", 11_00)


def scheduled_file(session: Session) -> None:
    """It falls due before the last day."""
    write_file(session, "parts", "firm", "supplier", 21, 22)
    session.text(f"{pay_file('parts')} --schedule --date {date(session, 2)} {OFFICERS}")


def unapproved_file(session: Session) -> None:
    """It expires after 14 days, the first of all open objects."""
    write_file(session, "tools", "firm", "supplier", 31, 32)
    session.text(f"{pay_file('tools')} --for-approval @sm2")
    references = [request["reference"] for request in session.json("approval list --owner {firm}")["requests"]]
    (session.objects["file_request"],) = (each for each in references if each.startswith("tools"))


def suspension(session: Session) -> None:
    monthly = f"--from {{robbed}} --to {{supplier}} --every month --count 3 --first {date(session, 60)} @robbed"
    session.apply(
        f"standing-order create RESUMED 1 DEM {monthly}",
        f"standing-order create SUSPENDED 2 DEM {monthly}",
        f"account set-keys {{robbed}} --holder {session.new_key('replaced')} --suspend-consents @robbed",
        "standing-order resume RESUMED --from {robbed} @replaced",
    )


def claims(session: Session) -> None:
    """Both holders are frozen when their coupon is paid, so it stays reserved for them."""
    session.apply("asset create NOTE --issuer EF --name Note --kind security --decimals 0 @EF")
    for name, bank in (("investor", "CD"), ("claimant", "GH")):
        session.apply(f"asset mint NOTE 4 --to {{{name}}} @EF", f"account freeze {{{name}}} --grade hold-all @{bank}")
    session.apply(
        "distribution announce NOTE DEM --from {dealer} --per-unit 2 --record-date 1d --payment-delay 1d @EF @dealer"
    )


def quotes(session: Session) -> None:
    """One firm quote stays, and one expires."""
    session.apply(
        "asset create CHF --issuer EF --name 'Swiss franc' @EF",
        "asset mint CHF 500 --to {dealer} @EF",
        "fx quote DEM CHF 0.8 --provider {dealer} --limit 400 --firm --for 30d @dealer",
        "fx quote CHF DEM 1.2 --provider {dealer} --limit 100 --firm --for 1d @dealer",
    )


def parts(session: Session) -> None:
    """The instructions that protocol 4 added to older families."""
    split = session.apply(f"split 9 DEM --from {{firm}} --part {{dealer}}=4 --part {{robbed}}=rest {OFFICERS}")
    escrow = session.apply(f"escrow refunded 6 DEM {BILL} --refund-at 30d --approver {{firm}} {OFFICERS}")
    parked = "--from {dealer} --to {supplier}"
    session.apply(
        f"return {split['transaction']}:0.1 @replaced",
        f"agreement refund {escrow['agreement']} --as {{supplier}} @supplier",
        "asset create CHECKED --issuer EF --name Checked --kyc-level 1 --allow-list @EF",
        "asset trust CHECKED AB CD @EF",
        "asset allow CHECKED {alice} @EF",
        "asset mint CHECKED 1 --to {alice} @EF",
        "asset create GRAIN --issuer EF --name Grain --decimals 0 --can-pause --can-claw-back @EF",
        "asset mint GRAIN 10 --to {dealer} @EF",
        f"hold reserve seized 10 GRAIN {parked} @dealer",
        "asset claw-back GRAIN 3 --from {dealer} --to {firm} --reason 'court order 18' @EF",
        f"hold reserve deferred 5 GRAIN {parked} @dealer",
        "asset pause GRAIN @EF",
        f"hold capture deferred {parked} --after-pause @supplier",
        "asset pause GRAIN --lift @EF",
        "institution standby set EF --file standby/standby.json @EF",
    )
    session.wait_for_balance("supplier", "GRAIN", 5)


def last_day(session: Session) -> None:
    session.wait_for_balance("supplier", "DEM", 11_00 + 21_00 + 22_00)
    session.wait_for("/v1/claims?account={investor}", {"claims": [{}]})
    session.apply("account unfreeze {investor} @CD")
    session.wait_for_balance("investor", "DEM", 8_00)
    unapproved_file(session)
    # The file and the standing order fall due within two days.
    write_file(session, "wages", "employer", "employee", 41, 42)
    due = session.objects["due_date"]
    session.text(f"{pay_file('wages')} --schedule --date {due} @employer")
    dates = explicit_dates(session, due)
    session.apply(f"standing-order create CLEANING 17 DEM --from {{employer}} --to {{cleaner}} {dates} @employer")
    for name in ("used_code", "code"):
        terms = "--allow payonce --daily-limit '5 DEM' --for 14m"
        session.apply(f"restricted-key grant {{employer}} {session.new_key(name)} {terms} @employer")
    session.apply("transfer 3 DEM --from {employer} --to {supplier} @used_code")
