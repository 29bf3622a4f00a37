"""Pays out a bank's loans, collects three monthly instalments by direct debit, and checks every outcome."""

import argparse
import sys
from collections import Counter
from dataclasses import replace
from datetime import date
from decimal import Decimal
from pathlib import Path

from demokit.accounts import CENT, account_id, to_minor_units
from demokit.network import NOT_SENT, REFUSED, Network, midnight
from demokit.steps import Json, StepError, say, wait_until
from demokit.story import Story, main
from files import read_results, write_csv, write_debits_csv, write_pain008
from loans import (
    ASSET,
    BANK,
    FEBRUARY,
    JANUARY,
    MARCH,
    MONTH_ENDS,
    PAID,
    PAID_BEFORE,
    START,
    Collection,
    Loan,
    instalment,
    read_loans,
    second_instalment,
)

HERE = Path(__file__).parent
LENDER = account_id(BANK, "99999999")
SHOP = account_id("AB", "1")
LANDLORD = account_id("AB", "2")
EXTRA_RUN = "extra"
RENT = Decimal("25000.00")

# How each refusal appears in the results: its ISO 20022 reason code, and words of its message.
REFUSALS = {
    "mandate_collection_limit": ("AM02", "per collection"),
    "mandate_count_limit": ("SL01", "no further collection in this month"),
    "mandate_revoked": ("MD01", "was revoked"),
    "short": ("AM04", "insufficient funds"),
}


def mandate_of(loan: Loan) -> Json:
    return {"payer": loan.borrower, "creditor": LENDER, "reference": loan.mandate}


def grant(loan: Loan) -> Json:
    """A mandate for at most one instalment a month, which ends with the loan's last month."""
    years, month = divmod(START.month - 1 + loan.months, 12)
    valid_from, until = (str(1000 * midnight(day)) for day in (START, date(START.year + years, month + 1, 1)))
    return {
        "kind": "mandate-grant",
        **mandate_of(loan),
        "terms": {"asset": ASSET, "scheme": "core", "from": valid_from, "until": until},
        "limits": {"each": str(to_minor_units(loan.instalment)), "periodic": [{"period": "month", "count": 1}]},
    }


class Demo(Story):
    def __init__(self, network: Network, loans: list[Loan]) -> None:
        super().__init__(network)
        self.loans = loans
        # The first borrower to whom nothing else happens asks for the refunds.
        ordinary = [loan for loan in loans if all(instalment(loan, day).expected == PAID for day in MONTH_ENDS)]
        if not ordinary:
            raise StepError("no loan has status A or C and a number that ends in 2 to 9")
        self.refunded = ordinary[0]
        # What the ledger answered to the collections.
        self.outcomes: Counter[str] = Counter()

    def pay(self, run: str, payments: list[tuple[str, str, Decimal]], signer: str) -> None:
        """Pays a file of payers, payees and amounts. The bank holds the keys of the accounts that this opens."""
        if not payments:
            return
        rows = ((f"{run}-{number}", *payment) for number, payment in enumerate(payments, 1))
        file = write_csv(self.files / f"{run}.csv", ["id", "payer", "payee", "amount"], rows)
        options = ["--layout", HERE / "payments.toml", "--run", run, "--key", self.network.key(signer)]
        opening = ["--open-accounts", "--operator-key", f"{BANK}={self.network.key(BANK)}"]
        self.network.run("pay-file", file, *options, *opening)
        for payment in payments:
            self.expect_payment(*payment, ASSET)

    def lend(self) -> None:
        say(f"{START}: paying out {len(self.loans)} loans; each borrower grants the lender a mandate")
        self.make_key("lender")
        self.send(BANK, "asset", "create", ASSET, "--issuer", BANK, "--name", "Czech koruna")
        self.send(BANK, "account", "open", LENDER, "--holder", self.network.public_key("lender"))
        for account in (SHOP, LANDLORD):
            self.send("AB", "account", "open", account, "--holder", self.network.public_key("AB"))
        self.balances[LENDER, ASSET] = sum((loan.principal for loan in self.loans), len(MONTH_ENDS) * RENT)
        self.send(BANK, "asset", "mint", ASSET, self.balances[LENDER, ASSET], "--to", LENDER)
        self.pay("loans", [(LENDER, loan.borrower, loan.principal) for loan in self.loans], "lender")
        self.network.execute("grant", [grant(loan) for loan in self.loans], BANK)

        defaulting = [loan for loan in self.loans if loan.is_in_default]
        say(f"{START}: {len(defaulting)} borrowers (status B or D) spend all but one instalment")
        self.pay("spending", [(loan.borrower, SHOP, loan.principal - loan.instalment) for loan in defaulting], BANK)

        say(f"{START}: the lender sets up a standing order for its rent of {RENT} {ASSET}, first due on {JANUARY}")
        terms = ["--from", LENDER, "--to", LANDLORD, "--first", JANUARY, "--count", len(MONTH_ENDS)]
        self.send("lender", "standing-order", "create", "rent", RENT, ASSET, *terms)

    def rent_payments(self) -> list[Json]:
        found = self.network.run("payments", "--account", LANDLORD)["payments"]
        return [payment for payment in reversed(found) if payment["kind"] == "standing-order"]

    def advance_to(self, day: date) -> None:
        """Turns the clock to a month end, and waits for the standing order without sending any transaction."""
        self.network.turn_clock_to(day)
        wait_until(
            lambda: any(payment["time"].startswith(str(day)) for payment in self.rent_payments()),
            f"the nodes pay the standing order due on {day}",
        )
        self.expect_payment(LENDER, LANDLORD, RENT, ASSET)
        say(f"{day}: the nodes have paid the rent")

    def collect(self, what: str, file: Path, run: str, collections: list[Collection]) -> None:
        """Collects a file, and compares the outcome of each row with the expected one."""
        result_file, status_report = self.files / f"{run}.result.csv", self.files / f"{run}.pain.002.xml"
        options = ["--layout", HERE / "debits.toml", "--run", run] if file.suffix == ".csv" else []
        options += ["--key", self.network.key("lender"), "--result", result_file, "--status-report", status_report]
        if run == EXTRA_RUN:
            # The command would stop these as duplicates. Here the ledger is to refuse them.
            options.append("--allow-similar")
        self.network.run("mandate", "collect-file", file, *options, tolerated=(REFUSED,))
        results, outcomes = read_results(result_file, status_report), Counter[str]()
        self.expect(f"results of {file.name}", sorted(results), sorted(each.order for each in collections))
        for each in collections:
            if each.expected == PAID:
                self.expect_payment(each.loan.borrower, LENDER, each.amount, ASSET)
            if result := results.get(each.order):
                codes = (c for c, (iso, words) in REFUSALS.items() if iso == result.iso_code and words in result.detail)
                outcome = next(codes, f"{result.outcome} {result.iso_code} {result.detail}".strip())
                self.expect(f"order {each.order} of run {run}", outcome, each.expected)
                outcomes[outcome] += 1
        self.outcomes += outcomes
        say(f"  {what}: {', '.join(f'{count} {outcome}' for outcome, count in outcomes.most_common(5))}")

    def collect_csv(self, what: str, run: str, collections: list[Collection]) -> None:
        if collections:
            self.collect(what, write_debits_csv(self.files / f"{run}.csv", LENDER, collections), run, collections)

    def on_mandate(self, action: str, loan: Loan, signer: str, *arguments: object) -> str:
        """Runs a `syndic mandate` command, and returns the refusal code or `applied`."""
        name = [loan.mandate, "--payer", loan.borrower, "--creditor", LENDER, "--key", self.network.key(signer)]
        answer = self.network.run("mandate", action, *name, *arguments, tolerated=(REFUSED, NOT_SENT))
        return str(answer.get("code") or answer.get("state") or answer["error"])

    def refund(self, day: date) -> str:
        """Asks for the refund of the instalment that was collected on a day."""
        found = self.network.run("payments", "--account", self.refunded.borrower, "--from", day, "--to", day)
        for payment in found["payments"]:
            if payment["kind"] == "direct-debit":
                return self.on_mandate("refund", self.refunded, BANK, payment["payment"])
        raise StepError(f"{self.refunded.borrower} has no direct debit on {day}")

    def january(self) -> Json:
        self.advance_to(JANUARY)
        due = [instalment(loan, JANUARY) for loan in self.loans]
        self.collect_csv("instalments (CSV)", "2024-01", due)
        self.collect_csv("the same file again", "2024-01", [replace(each, expected=PAID_BEFORE) for each in due])
        # `collect-file` does not send what is already paid. This command does, so the ledger itself must refuse it.
        repeat = self.on_mandate(
            "collect", due[0].loan, "lender", due[0].amount, "--run=2024-01", "--order", due[0].order
        )
        self.expect("a repeated order", repeat, "order_repeated")
        say(f"  one of its orders again: {repeat}")
        extra = [second_instalment(loan) for loan in self.loans if loan.is_charged_twice]
        self.collect_csv("second instalments under new order ids", EXTRA_RUN, extra)

        revoking = [{"kind": "mandate-revoke", **mandate_of(loan)} for loan in self.loans if loan.is_revoked]
        self.network.execute("revoke", revoking, BANK)
        say(f"  {len(revoking)} borrowers revoke their mandates")
        return {"repeated_order": repeat}

    def february(self) -> None:
        self.advance_to(FEBRUARY)
        due = [instalment(loan, FEBRUARY) for loan in self.loans]
        file = write_pain008(self.files / "2024-02.pain.008.xml", "2024-02", FEBRUARY, LENDER, due)
        self.collect(f"instalments (pain.008), some {CENT} {ASSET} too high", file, "2024-02", due)

    def march(self) -> Json:
        self.advance_to(MARCH)
        self.collect_csv("instalments (CSV)", "2024-03", [instalment(loan, MARCH) for loan in self.loans])
        refunds = {}
        for name, day, what, expected in (
            ("within_window", FEBRUARY, f"after {(MARCH - FEBRUARY).days} days", "applied"),
            ("repeated", FEBRUARY, "a second time", "collection_not_refundable"),
            ("after_window", JANUARY, f"after {(MARCH - JANUARY).days} days", "collection_not_refundable"),
        ):
            refunds[name] = self.refund(day)
            self.expect(f"the refund {what}", refunds[name], expected)
            say(f"  {self.refunded.borrower} takes back the instalment of {day} {what}: {refunds[name]}")
        self.expect_payment(LENDER, self.refunded.borrower, self.refunded.instalment, ASSET)
        return {"refunds": refunds}

    def compare(self, file_totals: list[Decimal]) -> Json:
        """Compares the bank's journal with the sums of the file, and with the expected balance of each account."""
        entries = self.network.run("journal", BANK, "--from", START, "--to", MARCH)["entries"]
        closing = {entry["account"]: Decimal(entry["balance"]) for entry in entries}
        for account in [LENDER, *(loan.borrower for loan in self.loans)]:
            self.expect(f"the {ASSET} balance of {account}", closing.get(account), self.balances[account, ASSET])

        def total(kind: str, day: str = "") -> Decimal:
            own = (entry for entry in entries if entry["account"] == LENDER and entry["kind"] == kind)
            return sum((Decimal(entry["amount"]) for entry in own if entry["time"].startswith(day)), Decimal("0.00"))

        totals = {}
        for day, in_file in zip(MONTH_ENDS, file_totals, strict=True):
            on_ledger = total("direct-debit", str(day))
            self.expect(f"{ASSET} collected on {day}", on_ledger, in_file)
            totals[f"{day:%Y-%m}"] = {"ledger": str(on_ledger), "file": str(in_file)}
        rent_days = [payment["time"][:10] for payment in self.rent_payments()]
        self.expect("the dates of the standing order", rent_days, [str(day) for day in MONTH_ENDS])
        statuses = Counter(
            each["status"] for each in self.network.run("mandate", "list", "--creditor", LENDER)["mandates"]
        )
        self.expect("mandates", statuses, Counter("revoked" if loan.is_revoked else "active" for loan in self.loans))
        return {
            "mandates": statuses,
            "totals": totals,
            "refunded": str(total("direct-debit-refund")),
            "standing_order": {"dates": rent_days, "paid": str(total("standing-order"))},
        }

    def run(self, file_totals: list[Decimal]) -> Json:
        self.lend()
        report = {"loans": len(self.loans), **self.january()}
        self.february()
        report |= self.march()
        report |= self.compare(file_totals)
        return report | {
            "collected": self.outcomes[PAID],
            "paid_before": self.outcomes[PAID_BEFORE],
            "refused": {code: self.outcomes[code] for code in REFUSALS},
            "is_sound": self.audit(),
            "problems": self.problems,
        }


def summary(report: Json) -> str:
    lines = ["", f"{'month':<10}{f'collected ({ASSET})':>18}{f'from the file ({ASSET})':>22}"]
    lines += [f"{month:<10}{sums['ledger']:>18}{sums['file']:>22}" for month, sums in report["totals"].items()]
    lines += ["", f"{report['collected']} instalments of {report['loans']} loans collected. Refused:"]
    lines += [f"{count:>6}  {REFUSALS[code][0]}  {code}" for code, count in report["refused"].items()]
    lines += [
        f"refunded: {report['refunded']} {ASSET}",
        f"standing order: {report['standing_order']['paid']} {ASSET} on {', '.join(report['standing_order']['dates'])}",
        f"audit: {'sound' if report['is_sound'] else 'NOT SOUND'}",
    ]
    return "\n".join(lines) + "\n"


def tell(network: Network, options: argparse.Namespace) -> Json:
    return Demo(network, read_loans(options.loans)).run(options.file_totals) | {"generated": options.generated}


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--loans", type=Path, required=True)
    parser.add_argument("--file-totals", type=Decimal, nargs=len(MONTH_ENDS), required=True)
    parser.add_argument("--generated", action="store_true")
    sys.exit(main(parser, tell, summary))
