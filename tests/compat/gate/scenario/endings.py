"""Objects that are changed and ended on the first day, so that the chain has the less common instructions too."""

from concurrent.futures import ThreadPoolExecutor
from functools import partial
from itertools import count

from gate import transactions
from gate.expect import expect
from gate.scenario.first_day import DEPOSIT, PAY, date
from gate.scenario.session import Session

CAROL = "--payer {carol} --creditor {bob}"


def play(session: Session) -> None:
    for step in (payments, debits, agreements, settlement, securities, refusal):
        step(session)


def payments(session: Session) -> None:
    session.apply(
        f"hold reserve released 10 DEM {PAY} @alice",
        f"hold release released {PAY} @bob",
        "alias add {shop} 19-2000145399/0800 @GH",
        "alias remove {shop} 19-2000145399/0800 @GH",
        "gift pause DEM --from {bob} @bob",
        "gift resume DEM --from {bob} @bob",
        "key-recovery start {bob} --holder {found_key} @CD",
        "key-recovery withdraw {bob} @CD",
    )


def debits(session: Session) -> None:
    collected = session.apply(
        "asset mint DEM 5 --to {carol} @AB",
        f"mandate grant WATER {CAROL} --asset DEM --max-each 5 @carol",
        f"mandate amend WATER {CAROL} --max-each 6 @carol",
        f"mandate announce WATER 5 {CAROL} --run announced --due {date(session, 14)} @bob",
        f"mandate refuse WATER {CAROL} --run announced @carol",
        f"mandate pause WATER {CAROL} @carol",
        f"mandate resume WATER {CAROL} @carol",
        f"mandate collect WATER 5 {CAROL} --run water @bob",
    )
    session.apply(
        f"mandate refund WATER {collected['transaction']}:0 {CAROL} @carol",
        f"mandate revoke WATER {CAROL} @carol",
        "transfer 5 DEM --from {carol} --to {bob} @carol",
        f"standing-order create TV 1 DEM {PAY} --every week --first {date(session, 9)} @alice",
        "standing-order cancel TV --from {alice} @alice",
    )


def agreements(session: Session) -> None:
    secret = session.json("agreement secret")
    conditions = (f"--secret-sha256 {secret['sha256']}", "--arbiter {carol}", "--approver {alice}", "--approver {bob}")
    revealed, divided, approved, cancelled = (
        session.apply(f"escrow ended-{index} 4 DEM {PAY} --refund-at 30d {condition} @alice")["agreement"]
        for index, condition in enumerate(conditions)
    )
    session.write("files/withdrawn.toml", DEPOSIT.replace("flat-12", "flat-13"))
    draft = session.apply("agreement sign files/withdrawn.toml --as landlord --yes @bob")["agreement"]
    session.apply(
        f"agreement reveal {revealed} {secret['secret']} @bob",
        f"agreement divide {divided} --percent 75 --as {{carol}} @carol",
        f"agreement approve {approved} --as {{alice}} @alice",
        f"agreement cancel {cancelled} --as {{alice}} @alice",
        f"agreement cancel {cancelled} --as {{bob}} @bob",
        f"agreement withdraw {draft} --as {{bob}} @bob",
    )
    terms = (session.binaries.workdir / "files/card/contract.toml").read_text(encoding="utf-8")
    second = terms.replace('reference = "stamp-card"', 'reference = "second-card"')
    (session.binaries.workdir / "files/card/second.toml").write_text(second, encoding="utf-8")
    card = session.apply("contract sign files/card/second.toml --as cafe --yes @alice")["contract"]
    session.apply(
        f"contract sign {card} --as {{bob}} --yes @bob",
        f"contract cancel {card} --as {{alice}} @alice",
        f"contract stop {card} --by CD @CD",
    )


def settlement(session: Session) -> None:
    session.apply(
        "settlement owe 7 DEM --from CD --to AB @desk_cd",
        "settlement reprioritise DEM 2 --from CD --priority 9 @desk_cd",
        "settlement waive DEM 2 --from CD --to AB @desk_ab",
        "settlement join DEM --account {treasury} @EF @treasury",
        "settlement leave DEM --institution EF @EF",
        "asset create BEANS --issuer AB --name Beans --kind points --decimals 0 @AB",
        "asset create MILES --issuer CD --name Miles --kind points --decimals 0 @CD",
        "asset mint BEANS 300 --to {alice} @AB",
        "settlement tariff '100 BEANS' '50 MILES' --price '0.40 DEM' @AB @CD",
        "settlement convert 200 BEANS --into MILES --account {alice} @alice",
        "settlement end-tariff BEANS MILES --by CD @CD",
    )


def securities(session: Session) -> None:
    session.apply(
        "asset pause BOND @EF",
        "asset pause BOND --lift @EF",
        "asset renounce BOND claw-back @EF",
        "fx quote USD DEM 1.8 --provider {treasury} --limit 100 @treasury",
        "fx withdraw USD DEM --provider {treasury} @treasury",
        "kyc attest {bob} files/passport.txt --level 1 --dossier files/revoked-dossier.json @CD",
        "kyc consent {bob} --to {carol} @bob",
        "kyc consent {bob} --to {carol} --withdraw @bob",
        "kyc revoke {bob} @CD",
    )


def refusal(session: Session) -> None:
    """Two transactions pay the same order. If both pass the dry run, the ledger refuses the second in a block."""
    api, key = session.api, transactions.read_key(session.binaries.workdir / "keys/alice.key")
    payer, payee, orders = session.accounts["alice"], session.accounts["bob"], count(1)

    def race() -> None:
        payment = transactions.transfer(payer, payee, "DEM", 1, "twice", next(orders))
        both = [transactions.sign(api, key, payment) for _ in range(2)]
        with ThreadPoolExecutor() as pool:
            outcomes = [outcome for _, outcome in pool.map(partial(transactions.submit, api), both)]
        expect("two payments of one order", sorted(each.get("state", "") for each in outcomes), ["applied", "refused"])
        session.height = max(int(each["height"]) for each in outcomes)

    session.network.eventually(race)
