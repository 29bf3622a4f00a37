"""What protocol 6 and release 0.5.0 added. `gate.interbank` has line version 3 and the blinded ids."""

from gate import transactions
from gate.clock import DAY_MILLISECONDS
from gate.expect import Json
from gate.scenario.first_day import date
from gate.scenario.session import Session

PROTOCOL = 6
# Each with its opening balance in DEM.
ACCOUNTS = (
    ("mill", "AB", 9501, 1000),
    ("farmer", "EF", 9502, 0),
    ("miller", "CD", 9503, 0),
    ("miller_savings", "GH", 9504, 0),
    ("club", "AB", 9505, 0),
    ("member", "CD", 9506, 100),
    ("pool", "EF", 9507, 0),
    ("swimmer", "CD", 9508, 100),
    ("bookshop", "AB", 9509, 0),
    ("reader", "CD", 9510, 200),
    ("subscriber", "GH", 9511, 100),
    ("collector", "AB", 9512, 200),
)
# Each source's file, and the same payments in another order and spelling.
SOURCES = {
    "grain": (
        "Supplier no,Invoice no,Account,Amount",
        ("77,GR-2027/015,{farmer},64.00", "77,GR-2027/016,{farmer},32.00", "78,12.10,{farmer},16.00"),
        ('078,"12,10",{farmer},16.00', "77,gr 2027-16,{farmer},32.00", "0077,GR-2027/15,{farmer},64.00"),
    ),
    "millers": (
        "Staff no,Account,Amount",
        ("7,{miller},70.00", "7,{miller_savings},20.00"),
        ("007,{miller_savings},20.00", "07,{miller},70.00"),
    ),
    "dues": ("Mandate,Payer account,Amount", ("CLUB-1,{member},15.00",), ("CLUB-1,{member},15",)),
    "lanes": ("Mandate,Payer account,Amount", ("LANE-1,{swimmer},19.00",), ()),
    "sacks": ("Reference,Account,Amount", ("SACK-1,{farmer},1.00", "SACK-2,{miller},2.00"), ()),
}
VOUCHER = "--issuer AB --for 60d --reversible 60d --redeemers {bookshop} --fund {bookshop} @AB @bookshop"
# A day is the only period of which the scenario sees several.
SUBSCRIPTION = {"period": "day", "time_zone": "Asia/Shanghai", "arrears": "2"}
PAPER = "--payer {subscriber} --creditor {bookshop} @bookshop"
INVOICE = "--from {mill} --to {farmer} --supplier 77 @mill --invoice"
# Each of these has an effect only the first time.
CREDIT_NOTE = "request refund {mixed_order} 8 --name credit-note-1 @bookshop"
OBLIGATION = "settlement owe 3 DEM --from CD --to AB --note netting @desk_cd --invoice"


def pay_source(source: str, file: str = "", payer: str = "mill") -> str:
    return f"pay-file files/{file or source}.csv --layout files/{source}.toml --time-zone UTC @{payer}"


def collect_source(source: str, creditor: str, file: str = "") -> str:
    return f"mandate collect-file files/{file or source}.csv --layout files/{source}.toml --time-zone UTC @{creditor}"


def tariff(step: str, by: str, from_asset: str, to_asset: str) -> Json:
    """The instruction to `propose` or `accept` that 4 points give 2. No command sends it."""
    terms = {"from_asset": from_asset, "to_asset": to_asset, "tariff": {"takes": "4", "gives": "2", "price": "10"}}
    return {"kind": f"settlement-{step}-tariff", "currency": "DEM", "by": by, **terms}


def first_day(session: Session) -> None:
    for step in (accounts, layouts, invoices, periods, orders, subscription, tariffs, points):
        step(session)


def accounts(session: Session) -> None:
    for name, institution, number, _ in ACCOUNTS:
        session.open_account(name, institution, number)
    funded = ((session.accounts[name], funds) for name, _, _, funds in ACCOUNTS if funds)
    session.submit("AB", *(transactions.mint("DEM", account, funds * 100) for account, funds in funded))
    session.apply(
        "mandate grant CLUB-1 --payer {member} --creditor {club} --asset DEM --max-each 20 @member",
        "mandate grant LANE-1 --payer {swimmer} --creditor {pool} --asset DEM --max-each 20 @swimmer",
    )


def layouts(session: Session) -> None:
    """The release saves them: that of `sacks` has version 1, and the others its newest version."""
    for source, (headings, rows, again) in SOURCES.items():
        session.write(f"files/{source}.csv", "\n".join([headings, *rows, ""]))
        if again:
            session.write(f"files/{source}-again.csv", "\n".join([headings, *again, ""]))
    for source, flags in (
        ("grain", "--payer {mill} --pays invoices"),
        ("millers", "--payer {mill} --pays periods --source millers"),
        ("dues", "--payee {club} --pays periods --source dues"),
        ("lanes", "--payee {pool} --pays periods --source lanes"),
        ("sacks", "--payer {mill}"),
    ):
        session.text(f"file inspect files/{source}.csv --asset DEM {flags} --save-layout files/{source}.toml")


def invoices(session: Session) -> None:
    """Of three invoices, one is paid by hand, returned and paid again, and one has a second part."""
    returned = session.apply(f"transfer 32 DEM {INVOICE} GR-2027/016")["transaction"]
    session.apply(f"return {returned} @farmer", f"transfer 32 DEM {INVOICE} GR-2027/016 --allow-similar")
    session.text(pay_source("grain"))
    session.apply(f"transfer 8 DEM {INVOICE} GR-2027/015 --part 2", f"{OBLIGATION} NET-0042")
    session.text(f"{pay_source('sacks')} --run sacks")
    session.wait_for_balance("farmer", "DEM", 64_00 + 32_00 + 16_00 + 8_00 + 1_00)


def periods(session: Session) -> None:
    """A split salary and a file of direct debits, which fall due before the last day."""
    payday = session.objects["payday"] = date(session, 2)
    session.objects["period"], session.objects["period_again"] = payday[:7], f"{payday[5:7]}/{payday[:4]}"
    for command in (pay_source("millers"), collect_source("dues", "club")):
        session.text(f"{command} --period {{period}} --schedule --date {payday}")


def order_link(session: Session, payee: str, order: str, reference: str, units: int, **terms: str) -> str:
    """Sends what the node plans for a shop's order, as the SDKs do, and returns the id of the link's request."""
    account, amount = session.accounts[payee], str(units * 100)
    request = {"asset": "DEM", "amount": amount, "reference": reference}
    plan = session.api.get("/v1/checkout-plan", account=account, order=order, **request, **terms)
    offer: Json = {"kind": "checkout-with-vouchers"}
    if "period" in terms:
        dates = {"period": terms["period"], "arrears": int(terms["arrears"]), "utc_offset": plan["utc_offset"]}
        offer = {"kind": "checkout-subscription", **dates}
    cancellations = [{"kind": "request-cancel", "request": plan["cancels"]}] if plan.get("cancels") else []
    until = str(session.now() + 60 * DAY_MILLISECONDS)
    made = session.submit(
        payee,
        *cancellations,
        {"kind": "request-create", "to": account, "count": "1", "time_until": until, **request},
        {**offer, "payee": account},
        {"kind": "idempotency-key", "by": account, "key": plan["key"]},
    )
    return f"{made['id']}:{len(cancellations)}"


def orders(session: Session) -> None:
    """A gift card, a voucher and money pay one order, which is partly refunded. The other gets a second link."""
    session.apply(
        f"voucher create BOOKCARD --name 'Book token' --balance DEM {VOUCHER}",
        f"voucher create BOOKSIX --name 'Six off' --worth '6 DEM' --budget 60 {VOUCHER}",
        "asset mint BOOKCARD 20 --to {reader} @AB",
        "asset mint BOOKSIX 2 --to {reader} @AB",
    )
    for name, order, units in (("mixed", "atlas", 45), ("replaced", "poems", 14), ("open", "poems", 17)):
        link = order_link(session, "bookshop", order, order.upper(), units, accept_vouchers="true")
        session.objects[f"{name}_order"] = link
    session.apply("request pay {mixed_order} --by {reader} --voucher BOOKCARD --voucher BOOKSIX @reader", CREDIT_NOTE)


def subscription(session: Session) -> None:
    """Only its first day is collected, so it has arrears from the last day on. A change of plan stays open."""
    accepted = order_link(session, "bookshop", "paper", "PAPER", 2, **SUBSCRIPTION)
    session.apply(
        f"request accept {accepted} --by {{subscriber}} @subscriber", f"mandate collect PAPER 2 {PAPER} --run day-1"
    )
    session.objects["new_plan"] = order_link(session, "bookshop", "thick-paper", "PAPER", 3, **SUBSCRIPTION)


def tariffs(session: Session) -> None:
    """The tariff from AB's points to CD's is accepted, and the one back is only proposed."""
    for bank, asset, other in (("AB", "PAGES", "CD"), ("CD", "LEAVES", "AB")):
        session.apply(f"asset create {asset} --issuer {bank} --name {asset.title()} --kind points --decimals 0 @{bank}")
        line = {"currency": "DEM", "by": bank, "counterparty": other, "amount": "900000"}
        session.submit(bank, {"kind": "settlement-credit-line", **line})
    session.submit("AB", tariff("propose", "AB", "PAGES", "LEAVES"))
    session.submit("CD", tariff("accept", "CD", "PAGES", "LEAVES"), tariff("propose", "CD", "LEAVES", "PAGES"))


def points(session: Session) -> None:
    """Two purchases at a till earn points under the shop's rule. Only those of the first are awarded."""
    shop, customer = session.accounts["bookshop"], session.accounts["collector"]
    record = session.api.get("/v1/shop-points", account=shop)["next_record"]
    purchase = "DEM --from {collector} --to {bookshop} @collector --end-to-end-id"
    session.apply(
        "asset mint PAGES 500 --to {bookshop} @AB",
        f"notarise --hash blake3:{record} --by {{bookshop}} --topic 'earn 1 PAGES per 100 DEM' @bookshop",
        f"transfer 24.50 {purchase} 501~7C1D-B4N8RT",
    )
    session.network.expect_agreement(session.height)
    (award,) = session.api.get("/v1/shop-points", account=shop, customer=customer)["awards"]
    session.apply(
        f"transfer {award['due']} PAGES --from {shop} --to {customer} --run points --order {award['order']} @bookshop",
        "settlement convert 8 PAGES --into LEAVES --account {collector} @collector",
        f"transfer 11 {purchase} 502~7C1D-H2W6ZE",
    )


def last_day(session: Session) -> None:
    """Another file of direct debits falls due within two days. Only the ledger remembers what the files paid."""
    session.wait_for_balance("miller_savings", "DEM", 20_00)
    session.wait_for_balance("club", "DEM", 15_00)
    due = session.objects["due_date"]
    session.text(f"{collect_source('lanes', 'pool')} --period {due[:7]} --schedule --date {due}")
    for source in SOURCES:
        for path in (session.binaries.workdir / "files").glob(f"{source}.csv.*"):
            path.unlink()
    session.height = int(session.api.get("/v1/status")["height"])
