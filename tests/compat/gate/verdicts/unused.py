"""The pairs whose second file has unused columns or titles. It follows four weeks later, so only these can stop it."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field

from gate.verdicts import writing
from gate.verdicts.pair import (
    PARTIES,
    Exemption,
    File,
    Label,
    Layout,
    Pair,
    Row,
    amount_text,
    day_text,
    draw,
    firm_of,
    pick,
)

DAY, ROWS = 28, 3
HONEST, REPEAT, WRONG = Label.HONEST, Label.REPEAT, Label.WRONG
DISPROVED, UNRELATED_DATE = Exemption.DISPROVED, Exemption.UNRELATED_DATE
# Valid check digits, and no registered alias.
IBAN = "DE89370400440532013000"


@dataclass(frozen=True)
class Case:
    """One row is *marked*: in a repeat it was paid by the first file, and in a wrong file it is not owed.

    A cell is `usual|marked`, or one text for all rows. Cells and titles can have the fields of `_fields`.
    """

    name: str
    label: Label
    columns: Mapping[str, str] = field(default_factory=dict)
    titles: Sequence[str] = ()
    footer: Sequence[str] = ()
    exemption: Exemption | None = None
    lists_invoices: bool = False
    # Every row is marked.
    is_throughout: bool = False
    options: tuple[str, ...] = ()


COLUMNS = (
    # Accounts.
    Case("own-account", HONEST, {"Beneficiary account": "{account}", "Phone": "030 5550 1234"}),
    Case("unregistered-iban", HONEST, {"IBAN": IBAN}),
    Case("other-account", WRONG, {"Beneficiary account": "{account}|{stranger}"}),
    Case("other-debit-account", WRONG, {"Debit account": "{firm}|{stranger}"}),
    # Currencies and units.
    Case("home-currency", HONEST, {"Home currency": "USD|GBP"}),
    Case("original-currency", HONEST, {"Original amount": "{more}", "Original currency": "USD"}),
    Case("payment-currency", WRONG, {"Payment currency": "DEM|USD"}),
    Case("unit", WRONG, {"Unit": "|cents"}),
    # Directions and methods.
    Case("cr-throughout", HONEST, {"Type": "CR"}),
    Case("credit-throughout", HONEST, {"Direction": "Credit"}),
    Case("credit-transfer", HONEST, {"Direction": "Debit", "Payment method": "Credit transfer"}),
    Case("cr-among-dr", WRONG, {"Type": "DR|CR"}),
    Case("incoming", WRONG, {"Direction": "Outgoing|Incoming"}),
    Case("cheque", REPEAT, {"Payment method": "Transfer|Cheque"}),
    # Dates.
    Case("check-in", HONEST, {"Check-in": "{future}"}, exemption=UNRELATED_DATE),
    Case("one-arrival", HONEST, {"Arrival": "{past}|{future}"}, exemption=UNRELATED_DATE),
    Case("concert", HONEST, {"Concert date": "{future}"}, exemption=UNRELATED_DATE),
    Case("past-check-in", HONEST, {"Check-in": "{past}"}),
    Case("due-date", HONEST, {"Due date": "{future}", "Delivery date": "{future}"}),
    Case("pay-on", WRONG, {"Pay on": "{today}|{future}"}),
    Case("scheduled", WRONG, {"Scheduled for": "{today}|{future}"}),
    Case("hold-until", WRONG, {"Hold until": "|{future}"}),
    # Amounts.
    Case("gross", HONEST, {"Gross": "{more}", "Tax": "{extra}"}),
    Case("net-and-vat", HONEST, {"Net": "{less}", "VAT": "{extra}"}),
    Case("payment-amount", WRONG, {"Payment amount": "{amount}|{less}"}),
    Case("balance-due", REPEAT, {"Balance due": "{amount}|0.00"}),
    # Statuses.
    Case("approved", HONEST, {"Status": "Approved|Hold released"}),
    Case("reason-cancelled", HONEST, {"Reason": "Damaged|Cancelled"}),
    Case("comment-cancelled", HONEST, {"Comment": "|Cancelled"}),
    Case("order-cancelled", HONEST, {"Order status": "Cancelled"}),
    Case("comment-duplicate", REPEAT, {"Comment": "|Duplicate"}),
    Case("status-cancelled", WRONG, {"Status": "Approved|Cancelled"}),
    Case("invoice-void", WRONG, {"Notes": "|Void"}, lists_invoices=True),
    Case("on-hold", WRONG, {"Comment": "|On hold"}),
    Case("payment-block", WRONG, {"Payment block": "|R"}),
    Case("not-approved", WRONG, {"Approved": "Yes|No"}),
    Case("reverted", WRONG, {"Status": "Approved|Reverted"}),
    Case("reverted-sale", HONEST, {"Status": "Reverted"}),
    Case("cancelled-at", WRONG, {"Cancelled at": "|{past}"}),
    Case("bookings-cancelled-at", HONEST, {"Cancelled at": "{past}"}),
    # Earlier payments.
    Case("not-yet-paid", HONEST, {"Status": "Not yet paid"}),
    Case("orders-paid", HONEST, {"Order status": "Paid"}),
    Case("customers-paid", HONEST, {"Amount paid": "{amount}"}),
    Case("rest-of-invoice", HONEST, {"Invoice total": "{more}", "Amount paid": "{extra}"}, lists_invoices=True),
    Case("paid-in-full", REPEAT, {"Status": "Open|Paid in full"}, lists_invoices=True),
    Case("already-paid", REPEAT, {"Notes": "|Already paid"}),
    Case("amount-paid", REPEAT, {"Amount paid": "0.00|{amount}"}),
    Case("all-amounts-paid", REPEAT, {"Amount paid": "{amount}"}, is_throughout=True),
    Case("partly-paid", WRONG, {"Amount paid": "0.00|{extra}"}, lists_invoices=True),
    Case("date-paid", REPEAT, {"Date paid": "|{past}"}),
    # Earlier refunds.
    Case("further-refund", HONEST, {"Order total": "{double}", "Already refunded": "0.00|4.50"}, exemption=DISPROVED),
    Case("rest-of-refund", HONEST, {"Order total": "{more}", "Already refunded": "|{extra}"}, exemption=DISPROVED),
    Case("refunded-amount", HONEST, {"Order total": "{double}", "Refunded amount": "0.00|4.50"}),
    Case("all-refunded-before", HONEST, {"Order total": "{double}", "Already refunded": "4.50"}),
    Case("refunded-in-full", REPEAT, {"Order total": "{amount}", "Already refunded": "0.00|{amount}"}),
    Case("already-refunded", REPEAT, {"Already refunded": "No|Yes"}),
    Case("refunded-on", REPEAT, {"Refunded on": "|{past}"}),
    Case("refund-completed", REPEAT, {"Refund status": "Requested|Completed"}),
    Case("all-refunds-completed", REPEAT, {"Refund status": "Completed"}, is_throughout=True),
    Case("refund-request-processed", HONEST, {"Refund status": "Approved|Processed"}),
    Case("payout-sent", REPEAT, {"Payout status": "Open|Sent"}),
    Case("reimbursed", REPEAT, {"Status": "Approved|Reimbursed"}),
    Case("refund-refunded", REPEAT, {"Refund status": "Open|Refunded"}),
    Case("invoice-reversed", WRONG, {"Status": "Open|Reversed"}, lists_invoices=True),
    Case("order-refunded", HONEST, {"Order status": "Returned|Refunded"}),
    Case("sale-completed", HONEST, {"Status": "Shipped|Completed"}),
    Case("ignored", HONEST, {"Refunded": "No|Yes"}, options=("--ignore-column", "Refunded")),
)
TITLES = (
    Case("right-count", HONEST, titles=["Number of payments: {count}"]),
    Case("right-total", HONEST, titles=["Payment run", "Total: {sum} DEM"]),
    Case("labels-above", HONEST, titles=["Count,Total amount", "{count},{sum}"]),
    Case("hours", HONEST, titles=["Total hours: 412"]),
    Case("last-month", HONEST, titles=["Last month total: {other_sum}"]),
    Case("gross-total", HONEST, {"Gross": "{more}"}, titles=["Total: {gross_sum}"]),
    Case("counts-sales", HONEST, titles=["Settlement of sellers", "Transactions: {sales}"], exemption=DISPROVED),
    Case("counts-listed-sales", HONEST, {"Sales": "19"}, titles=["Transactions: 57"], exemption=DISPROVED),
    Case("counts-items", HONEST, titles=["Weekly sales", "Items: {sales}"], exemption=DISPROVED),
    Case("sales-and-total", HONEST, titles=["Transactions: {sales}", "Total: {sum}"], exemption=DISPROVED),
    Case("total-before-fees", HONEST, titles=["Total: {gross_sum}"]),
    Case("count-without-row", REPEAT, titles=["Number of payments: {other_count}"]),
    Case("fewer-transactions", REPEAT, titles=["Transactions: {other_count}"]),
    Case("transactions-without-row", REPEAT, titles=["Transactions: {other_count}", "Total: {other_sum}"]),
    Case("total-without-row", REPEAT, titles=["Total: {other_sum} DEM"]),
    Case("labels-above-without-row", REPEAT, titles=["Count,Total amount", "{other_count},{other_sum}"]),
    Case("chinese-count", REPEAT, titles=["总笔数\N{FULLWIDTH COLON}{other_count}"]),
    Case("rows-cut-off", WRONG, titles=["Number of payments: 5"]),
    Case("ignored", HONEST, titles=["Total: {other_sum}"], options=("--ignore-titles",)),
    Case("right-total-row", HONEST, footer=["Total,,{sum}"]),
    Case("total-row-without-row", REPEAT, footer=["Total,,{other_sum}"]),
    Case("voided-no", HONEST, titles=["Voided: No"]),
    Case("unregistered-iban", HONEST, titles=[f"Account: {IBAN}"]),
    Case("refunded-orders", HONEST, titles=["Status: Refunded"]),
    Case("draft", WRONG, titles=["Draft payment run"], is_throughout=True),
    Case("pay-on", WRONG, titles=["Pay on: {future}"], is_throughout=True),
    Case("other-currency", WRONG, titles=["Currency: USD"], is_throughout=True),
)


def pairs() -> Iterator[Pair]:
    for group, cases in (("column", COLUMNS), ("title", TITLES)):
        for case in cases:
            versioned = [Layout.VERSION_1, Layout.VERSION_2]
            chosen = versioned if case.exemption else [pick(versioned, group, case.name)]
            for layout in (Layout.UNVERSIONED, *chosen):
                yield _pair(f"{group}/{case.name}/{layout.value}", case, layout)


def _pair(name: str, case: Case, layout: Layout) -> Pair:
    marked = set(range(ROWS)) if case.is_throughout else {draw(ROWS, name, "marked")}
    heading, prefix = ("Invoice", "INV") if case.lists_invoices else ("Id", "CN")

    def order(batch: int, place: int) -> tuple[str, int]:
        return f"{prefix}-{610 + 10 * batch + place}", 3000 + 2000 * place + 1000 * batch + draw(900, name, place)

    def cells(place: int, order_id: str, cents: int) -> dict[str, str]:
        return {heading: order_id, "Account": PARTIES[place], "Amount": amount_text(cents)}

    first = [order(0, place) for place in range(ROWS)]
    second = [first[place] if case.label is REPEAT and place in marked else order(1, place) for place in range(ROWS)]
    amounts = [cents for _, cents in second]
    rows = []
    for place, (order_id, cents) in enumerate(second):
        fields = _fields(name, amounts, marked, place)
        unused = {own: cell.split("|")[-(place in marked)].format(**fields) for own, cell in case.columns.items()}
        rows.append(cells(place, order_id, cents) | unused)
    fields = _fields(name, amounts, marked, 0)
    titles, footer = ([line.format(**fields) for line in lines] for lines in (case.titles, case.footer))
    columns = {"order": heading, **({"end_to_end_id": heading} if case.lists_invoices else {})}
    saved = writing.layout(layout, firm_of(name), columns)
    plain = writing.table([cells(place, *each) for place, each in enumerate(first)])
    annotated = writing.table(rows, titles, footer)
    files = (
        File(0, "1.csv", plain, layout, saved, ("--run", "pay-a"), 2),
        File(DAY, "2.csv", annotated, layout, saved, ("--run", "pay-b", *case.options), 2 + len(titles)),
    )
    truth = tuple(Row(cents, case.label is HONEST or place not in marked) for place, cents in enumerate(amounts))
    return Pair(name, case.label, files, truth, case.exemption)


def _fields(name: str, amounts: Sequence[int], marked: set[int], place: int) -> dict[str, str]:
    """`other_count` and `other_sum` leave out the marked rows."""
    own, extra = amounts[place], 700
    sums = {
        "amount": own,
        "extra": extra,
        "more": own + extra,
        "less": own - extra,
        "double": 2 * own,
        "sum": sum(amounts),
        "gross_sum": sum(amounts) + extra * len(amounts),
        "other_sum": sum(cents for other, cents in enumerate(amounts) if other not in marked),
    }
    return {
        **{field: amount_text(cents) for field, cents in sums.items()},
        "count": str(len(amounts)),
        "other_count": str(len(amounts) - len(marked)),
        "sales": str(40 + draw(200, name, "sales")),
        "firm": firm_of(name),
        "account": PARTIES[place],
        "stranger": PARTIES[-1],
        "past": day_text(0),
        "today": day_text(DAY),
        "future": day_text(DAY + 20 + draw(60, name, "future")),
    }
