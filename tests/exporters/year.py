"""Writes a year of a firm's payment files with the libraries sepaxml and pain001, and prints the plan as JSON.

Usage: year.py SEED FIRST_DAY FIRM PARTNER...

The files and `aliases-CODE.csv` go into the working directory. tests/tests/system/dev/firms_year/exported.rs pays them.
Each partner is a supplier, an employee, a member and a customer, and there are only two amounts, so distinct payments
often look alike. The seed fixes everything except the ids that sepaxml generates.
"""

import json
import random
import sys
from dataclasses import asdict, dataclass, field
from datetime import date, timedelta
from pathlib import Path
from typing import Any

import pain001  # type: ignore[import-not-found]
from sepaxml import SepaDD, SepaTransfer  # type: ignore[import-not-found]

WEEKS = 52
# Weekly wages are paid for a season only, which keeps the test short.
SEASON_WEEKS = 13
CENTS = (4900, 9900)
DEBIT_SOURCES = ("fees", "sales")
# An exporter's own default, a random value, the row number, the partner's number, or one value for all rows.
ID_STYLES = ("default", "random", "row", "partner", "constant")
# Each source goes through all of these in a random order, again and again.
SITUATIONS = ("once", "once", "exported again", "forgotten row", "two clerks")


@dataclass(frozen=True)
class Debt:
    """An invoice or a period, which must be paid exactly once. Only `name` is unique, and no file contains it."""

    name: str
    payer: str
    payee: str
    cents: int
    text: str
    mandate: str = ""


@dataclass(frozen=True)
class Export:
    """A file, with its rows in order. `due` is its date, in days since the first day."""

    file: str
    source: str
    options: str
    due: int
    rows: list[Debt]


@dataclass
class Year:
    random: random.Random
    first_day: date
    firm: str
    partners: list[str]
    # On a day, one clerk pays a file, or two clerks pay a file each at the same moment.
    steps: list[tuple[int, list[Export]]] = field(default_factory=list)
    invoices: dict[str, list[Debt]] = field(default_factory=dict)
    situations: dict[str, list[str]] = field(default_factory=dict)
    files: int = 0

    def plan(self) -> None:
        months = {7 * (month * WEEKS // 12): self.first_day.month - 1 + month for month in range(12)}
        for day in range(0, 7 * WEEKS, 7):
            self.run(day, "suppliers", self.open_invoices("suppliers"))
            if day < 7 * SEASON_WEEKS:
                self.weekly_wages(day)
            if day in months:
                years, month = divmod(months[day], 12)
                self.monthly_runs(day, f"{date(self.first_day.year + years, month + 1, 1):%B %Y}")
            if day % 63 == 0:
                self.run(day, "sales", self.open_invoices("sales"))
            if self.random.random() < 0.2:
                # A clerk picks up an old file.
                self.steps.append((day + 4, self.random.choice(self.steps)[1][:1]))
        self.steps.sort(key=lambda step: step[0])

    def weekly_wages(self, day: int) -> None:
        """The wages have the same text every week, and are often submitted two days before payday."""
        week = f"{self.first_day + timedelta(day):%G-W%V}"
        wages = [Debt(f"wages {week} {each}", self.firm, each, CENTS[0], "Wages") for each in self.partners]
        self.run(day, "wages", wages, f"--period {week} --schedule", self.random.choice((0, 2)))

    def monthly_runs(self, day: int, month: str) -> None:
        text = f"Salary {month}"
        self.run(day, "salaries", [Debt(f"{text} {each}", self.firm, each, CENTS[0], text) for each in self.partners])
        # The first member has two contracts with the same fee.
        text = f"Membership {month}"
        contracts = [*((each, f"A{number(each)}") for each in self.partners), (self.partners[0], "B1")]
        fees = [Debt(f"{text} {mandate}", each, self.firm, CENTS[0], text, mandate) for each, mandate in contracts]
        if day == 0:
            # The same debits are exported twice, and differ only in the ids that sepaxml generates.
            self.steps += [(day, [self.export("fees", fees, "", day, "default")]) for _ in range(2)]
        else:
            self.run(day, "fees", fees)

    def open_invoices(self, source: str) -> list[Debt]:
        """Some new invoices, and the latest earlier ones, which the books still list as open."""
        invoices = self.invoices.setdefault(source, [])
        start = max(0, len(invoices) - self.random.randrange(4))
        for partner in self.random.choices(self.partners, k=self.random.randint(2, 4)):
            # Each supplier counts from the same number, and so does the firm.
            count = sum(source == "sales" or each.payee == partner for each in invoices)
            text, cents = f"Invoice RE-{1001 + count}", self.random.choice(CENTS)
            name = f"{source} {partner} {text}"
            if source == "sales":
                invoices.append(Debt(name, partner, self.firm, cents, text, f"A{number(partner)}"))
            else:
                invoices.append(Debt(name, self.firm, partner, cents, text))
        return invoices[start:]

    def run(self, day: int, source: str, debts: list[Debt], options: str = "", notice: int = 0) -> None:
        """Plans a payment run in which every debt is submitted at least once. Payday is `notice` days later."""

        def export(rows: list[Debt], later: int = 0) -> Export:
            shuffled = self.random.sample(rows, len(rows))
            return self.export(source, shuffled, options, day + max(notice, later), self.random.choice(ID_STYLES))

        most = self.random.sample(debts, len(debts) - 1)
        later = self.random.choice((0, 1, 3))
        if not self.situations.get(source):
            self.situations[source] = self.random.sample(SITUATIONS, len(SITUATIONS))
        match self.situations[source].pop():
            case "once":
                self.steps.append((day, [export(debts)]))
            case "exported again":
                self.steps += [(day, [export(debts)]), (day + later, [export(debts, later)])]
            case "forgotten row":
                self.steps += [(day, [export(most)]), (day + later, [export(debts, later)])]
            case _:
                first = export(debts)
                self.steps.append((day, [first, self.random.choice((first, export(debts), export(most)))]))

    def export(self, source: str, rows: list[Debt], options: str, due: int, style: str) -> Export:
        self.files += 1
        ids = [self.end_to_end_id(style, place, row) for place, row in enumerate(rows, 1)]
        day = self.first_day + timedelta(due)
        if source in DEBIT_SOURCES:
            content = self.sepaxml_debits(rows, ids, day)
        elif self.random.random() < 0.65:
            content = self.sepaxml_transfers(rows, ids, day)
        else:
            content = self.pain001_transfers(source, rows, ids, day)
        file = f"{source}-{self.files}.xml"
        Path(file).write_bytes(content)
        return Export(file, source, options, due, rows)

    def end_to_end_id(self, style: str, place: int, row: Debt) -> str | None:
        return {
            "random": f"{self.random.getrandbits(64):016x}",
            "row": str(place),
            "partner": number(row.payer if row.mandate else row.payee),
            "constant": "PAYMENT",
        }.get(style)

    def sepaxml_config(self) -> dict[str, Any]:
        batch = self.random.random() < 0.5
        return {"name": "Firm", "IBAN": iban(self.firm), "BIC": bic(self.firm), "currency": "DEM", "batch": batch}

    def sepaxml_transfers(self, rows: list[Debt], ids: list[str | None], day: date) -> bytes:
        """A pain.001.001.03 with a random message id. A missing id becomes NOTPROVIDED."""
        message = SepaTransfer(self.sepaxml_config(), schema="pain.001.001.03")
        for row, end_to_end_id in zip(rows, ids, strict=True):
            message.add_payment(sepaxml_payment(row, row.payee, end_to_end_id) | {"execution_date": day})
        # Validation would compile the schema again for each file.
        return bytes(message.export(validate=False))

    def sepaxml_debits(self, rows: list[Debt], ids: list[str | None], day: date) -> bytes:
        """A pain.008.001.02 with a random message id. A missing id becomes a random one."""
        message = SepaDD(self.sepaxml_config() | {"creditor_id": "DE98ZZZ09999999999"}, schema="pain.008.001.02")
        for row, end_to_end_id in zip(rows, ids, strict=True):
            debit = {"type": "RCUR", "collection_date": day, "mandate_id": row.mandate, "mandate_date": self.first_day}
            message.add_payment(sepaxml_payment(row, row.payer, end_to_end_id) | debit)
        return bytes(message.export(validate=False))

    def pain001_transfers(self, source: str, rows: list[Debt], ids: list[str | None], day: date) -> bytes:
        """A pain.001.001.09. The caller chooses its message id, which is often the same all year."""
        header = {
            "id": self.random.choice((source, f"MSG-{self.files}")),
            "date": f"{day}T00:00:00",
            "initiator_name": "Firm",
            "payment_information_id": "1",
            "payment_method": "TRF",
            "requested_execution_date": str(day),
            "debtor_name": "Firm",
            "debtor_account_IBAN": iban(self.firm),
            "debtor_agent_BIC": bic(self.firm),
            "currency": "DEM",
        }
        payments = [
            {
                **header,
                "payment_id": end_to_end_id or "NOTPROVIDED",
                "payment_amount": f"{row.cents / 100:.2f}",
                "creditor_name": f"Partner {number(row.payee)}",
                "creditor_account_IBAN": iban(row.payee),
                "creditor_agent_BIC": bic(row.payee),
                "remittance_information": row.text,
            }
            for row, end_to_end_id in zip(rows, ids, strict=True)
        ]
        version = "pain.001.001.09"
        folder = Path(pain001.__file__).with_name("templates") / version
        template, schema = str(folder / "template.xml"), str(folder / f"{version}.xsd")
        return str(pain001.generate_xml_string(payments, version, template, schema)).encode()


def sepaxml_payment(row: Debt, partner: str, end_to_end_id: str | None) -> dict[str, Any]:
    party = {"name": f"Partner {number(partner)}", "IBAN": iban(partner), "BIC": bic(partner)}
    payment = {**party, "amount": row.cents, "description": row.text}
    return payment | ({"endtoend_id": end_to_end_id} if end_to_end_id else {})


def number(account: str) -> str:
    return account.split("-")[1]


def bic(account: str) -> str:
    return f"{account[:2]}BKDEFF"


def iban(account: str) -> str:
    domestic = f"999999{ord(account[0])}{number(account):0>10}"
    return f"DE{98 - int(domestic + '131400') % 97:02}{domestic}"


def main() -> None:
    seed, first_day, firm, *partners = sys.argv[1:]
    for accounts in ([firm], partners):
        code = accounts[0][:2]
        lines = ["account,alias", f"{code},{bic(code)}", *(f"{each},{iban(each)}" for each in accounts)]
        Path(f"aliases-{code}.csv").write_text("\n".join(lines) + "\n")
    year = Year(random.Random(int(seed)), date.fromisoformat(first_day), firm, partners)
    year.plan()
    json.dump([{"day": day, "exports": [asdict(each) for each in exports]} for day, exports in year.steps], sys.stdout)


if __name__ == "__main__":
    main()
