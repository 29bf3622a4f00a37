"""Turns a story into files, in the shape that one exporter and one operator give them."""

from dataclasses import dataclass

from gate.verdicts import writing
from gate.verdicts.pair import (
    PARTIES,
    File,
    Label,
    Layout,
    Pair,
    Row,
    amount_text,
    day_text,
    draw,
    firm_of,
    mandate_of,
)
from gate.verdicts.stories import STORIES, Debt, first_debts

# By kind of id: its heading. Those of `REFERENCES` are end-to-end ids too.
ID_HEADINGS = {
    "row": "No",
    "entry": "Id",
    "staff": "Staff no",
    "seller": "Id",
    "seller-ref": "Reference",
    "customer-no": "Reference",
    # Beside a column of invoices that the layout does not read.
    "customer-ref": "Reference",
    "invoice": "Invoice",
    "invoice-no": "Invoice",
    "generated": "End to end id",
}
REFERENCES = ("Reference", "Invoice", "End to end id")
INVOICES, PERIODS = ("invoice", "invoice-no"), ("staff", "seller")
# In place of day 0, which is the period of the first file.
RENAMED_PERIODS = {"next-period": day_text(1), "whole-month": day_text(0)[:7]}
NAMES = ("Mill Lane Dairy", "Harbour Books", "Ash Joinery", "North Garage", "Lark Florist", "Quay Cycles")


@dataclass(frozen=True)
class Shape:
    story: str
    ids: str
    # `no-text`, `one-text` for all rows, `own-text` for each party, or `debt-text` for each debt.
    texts: str
    # `dated` or `undated`.
    dates: str
    # The day of the last file.
    day: int
    # `same-run`, `new-run`, or `day-run` with the date in its name.
    runs: str
    # The number of rows in the first file.
    size: int
    # Empty, `only-new`, `unique` for `unique_references`, `unique-only-new`, `collect`, `stale-period` for a period
    # that is never updated, `next-period` or `whole-month` if the last file renames the period, or `was-declared` or
    # `was-undeclared` if the first file had another layout.
    extra: str

    def name(self, layout: Layout) -> str:
        parts = (self.ids, self.texts, self.dates, f"day{self.day}", self.runs, f"rows{self.size}", self.extra)
        return f"{self.story}/{'.'.join(filter(None, parts))}/{layout.value}"


def pair(shape: Shape, layout: Layout) -> Pair:
    name = shape.name(layout)
    exports = STORIES[shape.story](first_debts(name, shape.size), shape.day)
    exporter = _Exporter(shape, layout, name, len(exports) - 1)
    files = tuple(exporter.file(number, day, debts) for number, (day, debts) in enumerate(exports))
    *earlier, (last_day, last) = exports
    paid = {debt.subject for _, debts in earlier for debt in debts}
    keys = {
        exporter.key(number, day, place, debt)
        for number, (day, debts) in enumerate(earlier)
        for place, debt in enumerate(debts)
    }
    rows = []
    for place, debt in enumerate(last):
        is_exact = exporter.has_identities or exporter.key(len(earlier), last_day, place, debt) in keys
        rows.append(Row(debt.cents, debt.subject not in paid, debt.subject in paid and is_exact))
    # An export that repeats rows on purpose is honest if the operator says so, or if it has their keys.
    is_expected = any(row.is_owed for row in rows) and all(
        row.is_owed or row.is_exact or "only-new" in shape.extra for row in rows
    )
    label = Label.HONEST if is_expected else Label.REPEAT
    return Pair(name, label, files, tuple(rows), collects=shape.extra == "collect")


@dataclass(frozen=True)
class _Exporter:
    shape: Shape
    layout: Layout
    name: str
    last: int

    @property
    def has_identities(self) -> bool:
        """Whether all files declare them, and give a debt the same one."""
        is_declared = self.layout.is_declared and self.shape.extra not in ("was-undeclared", *RENAMED_PERIODS)
        return is_declared and self.shape.ids in INVOICES + PERIODS

    def key(self, number: int, day: int, place: int, debt: Debt) -> tuple[object, ...]:
        """A row's order key, with what it pays."""
        return (self.run(number, day), self.id(number, place, debt), debt.subject, debt.cents)

    def run(self, number: int, day: int) -> str:
        again = "-late" if number and not day else ""
        runs = {"same-run": "pay", "new-run": f"pay-{'abc'[number]}", "day-run": f"pay-{day_text(day)}{again}"}
        return runs[self.shape.runs]

    def id(self, number: int, place: int, debt: Debt) -> str:
        return {
            "row": str(place + 1),
            "entry": str(901 + 100 * debt.part + 10 * debt.serial + debt.party),
            "staff": str(101 + debt.party),
            "seller": f"S-{'ABCDEF'[debt.party]}",
            "seller-ref": f"SHOP-{'ABCDEF'[debt.party]}",
            "customer-no": str(48_201 + 7 * debt.party),
            "customer-ref": f"K-{48_201 + 7 * debt.party}",
            "invoice": f"INV-{_invoice(debt)}",
            "invoice-no": _invoice(debt),
            "generated": f"X{draw(16**10, self.name, number, place):010X}",
        }[self.shape.ids]

    def text(self, debt: Debt) -> str:
        own = f"Payout {NAMES[debt.party]}"
        of_debt = f"{own}, statement {debt.serial + 1}{' rest' if debt.part > 1 else ''}"
        return {"no-text": "", "one-text": "Payout", "own-text": own, "debt-text": of_debt}[self.shape.texts]

    def file(self, number: int, day: int, debts: list[Debt]) -> File:
        shape, firm, run = self.shape, firm_of(self.name), self.run(number, day)
        options = ["--only-new"] if "only-new" in shape.extra and number else []
        options += ["--early"] if any(debt.day > day for debt in debts) else []
        if self.layout is Layout.NONE:
            transactions = [
                writing.Transaction(
                    "NOTPROVIDED" if shape.ids == "row" else self.id(number, place, debt),
                    debt.party,
                    debt.cents,
                    self.text(debt),
                    debt.day,
                )
                for place, debt in enumerate(debts)
            ]
            text = writing.message(run, firm, day, transactions, shape.extra == "collect")
            return File(day, f"{number + 1}.xml", text, Layout.NONE, "", tuple(options), 1)
        earlier = {"was-declared": Layout.VERSION_2, "was-undeclared": Layout.VERSION_1}.get(shape.extra, self.layout)
        layout = self.layout if number == self.last else earlier
        text = writing.table([self.cells(number, place, debt, layout) for place, debt in enumerate(debts)])
        return File(day, f"{number + 1}.csv", text, layout, self.layout_text(layout), ("--run", run, *options), 2)

    def cells(self, number: int, place: int, debt: Debt, layout: Layout) -> dict[str, str]:
        shape, is_declared = self.shape, layout.is_declared
        period = day_text(0)[:7] if shape.extra == "stale-period" else day_text(debt.serial)
        if number == self.last:
            period = RENAMED_PERIODS.get(shape.extra, period)
        optional = {
            "Text": (shape.texts != "no-text", self.text(debt)),
            "Payment date": (shape.dates == "dated", day_text(debt.day)),
            "Invoice no": (shape.ids == "customer-ref", _invoice(debt)),
            "Mandate": (shape.extra == "collect", mandate_of(debt.party)),
            "Period": (is_declared and shape.ids in PERIODS, period),
            "Part": (is_declared and shape.ids in INVOICES + PERIODS, str(debt.part)),
        }
        return {
            ID_HEADINGS[shape.ids]: self.id(number, place, debt),
            "Account": PARTIES[debt.party],
            "Amount": amount_text(debt.cents),
            **{heading: cell for heading, (is_present, cell) in optional.items() if is_present},
        }

    def layout_text(self, layout: Layout) -> str:
        shape, heading = self.shape, ID_HEADINGS[self.shape.ids]
        # An unversioned layout derives this section from the heading, so it may lack it.
        is_implied = layout is Layout.UNVERSIONED and draw(2, self.name, "implied") == 0
        optional = {
            "remittance": (shape.texts != "no-text", "Text"),
            "end_to_end_id": (heading in REFERENCES and not is_implied, heading),
            "execution": (shape.dates == "dated", "Payment date"),
            "mandate": (shape.extra == "collect", "Mandate"),
        }
        columns = {"order": heading, **{section: own for section, (is_present, own) in optional.items() if is_present}}
        declaration, part = list(writing.DECLARES_IDS), 'part.column = "Part"'
        if shape.ids in INVOICES:
            declaration = ["[pays]", 'kind = "invoices"', f'invoice.column = "{heading}"', part]
        elif shape.ids in PERIODS:
            fields = ['period.column = "Period"', f'employee.column = "{heading}"', part]
            declaration = ["[pays]", 'kind = "periods"', 'source = "wages"', *fields]
        settings = ["unique_references = true"] if "unique" in shape.extra else []
        return writing.layout(layout, firm_of(self.name), columns, declaration, settings)


def _invoice(debt: Debt) -> str:
    return str(5301 + 10 * debt.serial + debt.party)
