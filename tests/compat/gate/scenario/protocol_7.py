"""What protocol 7 and release 0.6.0 added. `machines` has the incremental backups."""

from gate import transactions
from gate.expect import expect
from gate.scenario.first_day import date
from gate.scenario.protocol_6 import pay_source
from gate.scenario.session import Session

PROTOCOL = 7
# Each with its opening balance in DEM.
ACCOUNTS = (("grocer", "AB", 9601, 200), ("regular", "AB", 9602, 100), ("packer", "CD", 9603, 0))
# Longer than the recording's open objects last.
WINDOW_DAYS = 30
DATED = "DEM --from {grocer} --to {packer} @grocer --idempotency-key {grocer}/tip --key-date"
PAY_PACKERS = f"{pay_source('packers', payer='grocer')} --period {{period}}"
SALE_NUMBER = "601~5E2B-R7T3XC"
AUDIT = "audit --checkpoint files/audited.txt"


def first_day(session: Session) -> None:
    for step in (accounts, dated_keys, additional_payment, sale_with_points, planned_refund):
        step(session)


def accounts(session: Session) -> None:
    for name, institution, number, _ in ACCOUNTS:
        session.open_account(name, institution, number)
    funded = ((session.accounts[name], funds) for name, _, _, funds in ACCOUNTS if funds)
    money = (transactions.mint("DEM", account, funds * 100) for account, funds in funded)
    session.submit("AB", *money, transactions.mint("PAGES", session.accounts["regular"], 100))


def dated_keys(session: Session) -> None:
    """One text with two dates. The ledger forgets the older key before the last day."""
    session.objects["key_date"], session.objects["forgotten_date"] = date(session, 0), date(session, -5)
    session.apply(f"transfer 1 {DATED} {{key_date}}", f"transfer 2 {DATED} {{forgotten_date}}")


def additional_payment(session: Session) -> None:
    """Under layout version 3, a clerk has the second half of a month paid under the identity of the first."""
    files = session.binaries.workdir / "files"
    session.write("files/packers.csv", "Staff no,Account,Amount\n7,{packer},40.00\n")
    declaration = "--payer {grocer} --asset DEM --pays periods --source packers"
    session.text(f"file inspect files/packers.csv {declaration} --save-layout files/packers.toml")
    session.text(f"{PAY_PACKERS} --run first-half")
    session.write("files/packers.csv", "Staff no,Account,Amount\n7,{packer},44.00\n")
    session.text(f"{PAY_PACKERS} --run second-half", status=2)
    headings, question = (files / "packers.csv.second-half.questions.csv").read_text(encoding="utf-8").splitlines()
    (files / "packers.csv.answers.csv").write_text(f"{headings}\npay{question}\n", encoding="utf-8")
    session.text(f"{PAY_PACKERS} --run second-half --decisions files/packers.csv.answers.csv")
    session.wait_for_balance("packer", "DEM", 1_00 + 2_00 + 40_00 + 44_00)
    # Only the ledger remembers the answer.
    for path in files.glob("packers.csv.*"):
        path.unlink()


def sale_with_points(session: Session) -> None:
    """40 points pay 2.00 DEM of a sale of 20.00 DEM. Its award waits for a day, and is never sent."""
    shop, customer = session.accounts["grocer"], session.accounts["regular"]
    records = session.api.get("/v1/shop-points", account=shop)
    session.apply(
        *(
            f"notarise --hash blake3:{records[record]} --by {shop} --topic '{topic}' @grocer"
            for record, topic in (
                ("next_record", "earn 1 PAGES per 100 DEM after 86400"),
                ("next_value_record", "worth 100 PAGES 500 DEM"),
            )
        )
    )
    transfer = {"kind": "transfer", "from": customer, "to": shop, "end_to_end_id": SALE_NUMBER}
    points, money = {"asset": "PAGES", "amount": "40"}, {"asset": "DEM", "amount": "1800"}
    session.objects["points_sale"] = f"{session.submit('regular', transfer | points, transfer | money)['id']}:1"


def planned_refund(session: Session) -> None:
    """The node's plan refunds 5.00 DEM: all the points, and the rest in money."""
    session.network.expect_agreement(session.height)
    refund = {"payment": session.objects["points_sale"], "amount": "500", "idempotency_key": "credit-note-1"}
    plan = session.api.get("/v1/refund", account=session.accounts["grocer"], **refund)
    expect("the refund's plan", plan, {"status": "ready"})
    session.submit("grocer", *plan["instructions"])
    session.wait_for_balance("regular", "PAGES", 100)
    session.wait_for_balance("regular", "DEM", 100_00 - 18_00 + 3_00)
    done = session.api.get("/v1/refund", account=session.accounts["grocer"], **refund)
    expect("the repeated refund", done, {"status": "done"})
    expect("which parts are points", ["points" in part for part in done["parts"]], [True, False])


def last_day(session: Session) -> None:
    """The members widen the key window, which does not restore the forgotten key."""
    session.apply(f"proposal create --by AB --key-window {WINDOW_DAYS} @AB")
    session.network.expect_agreement(session.height)
    (proposal,) = session.api.get("/v1/proposals")["proposals"]
    session.apply(*(f"proposal vote {proposal['number']} --approve --by {voter} @{voter}" for voter in ("CD", "EF")))
    session.wait_for("/v1/key-window", {"days": WINDOW_DAYS})
    session.text(AUDIT)
