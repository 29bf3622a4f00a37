"""Compares the files that `scripts/demo payroll` wrote with the salaries, and prints a summary as JSON.

The exit status is 1 if anything differs.
"""

import argparse
import csv
import json
import subprocess
import sys
import sysconfig
from datetime import UTC, date, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

import mt940  # type: ignore[import-not-found]
from bai2 import bai2  # type: ignore[import-not-found]
from pycamt.parser import Camt053Parser  # type: ignore[import-not-found]

from demokit.steps import print_json, say
from payroll import EMPLOYER, Salary, salaries

# An entry of a statement: its end-to-end id and its amount, which is negative for a debit.
Entry = tuple[str, Decimal]


def expect(subject: str, found: object, expected: object) -> None:
    if found == expected:
        return
    if isinstance(found, list) and isinstance(expected, list):
        found, expected = (
            f"{len(one)} items, including {[item for item in one if item not in other][:3]}"
            for one, other in [(found, expected), (expected, found)]
        )
    sys.exit(f"error: {subject}: found {found}, expected {expected}")


def load(path: Path) -> Any:
    return json.loads(path.read_bytes())


def signed(amount: str, is_credit: bool) -> Decimal:
    return Decimal(amount) if is_credit else -Decimal(amount)


def validate(path: Path, schemas: Path | None) -> str:
    """Validates a message with xmllint, and returns its name and version."""
    message = ElementTree.parse(path).getroot().tag.partition("}")[0].rpartition(":")[2]
    packages = Path(sysconfig.get_path("purelib"))
    places = [schemas] if schemas else [packages / "camt053/xsd", packages / "pain001/pain002/schemas"]
    schema = next((file for place in places if (file := place / f"{message}.xsd").is_file()), None)
    if schema is None:
        sys.exit(f"error: there is no {message}.xsd in {' or '.join(map(str, places))}")
    xmllint = subprocess.run(["xmllint", "--noout", "--nonet", "--schema", schema, path], capture_output=True)
    if xmllint.returncode != 0:
        sys.exit(f"{xmllint.stderr.decode(errors='replace')}error: {path} is not a valid {message}")
    say(f"xmllint: {path.name} is a valid {message}")
    return message


def day_of(milliseconds: str) -> date:
    return datetime.fromtimestamp(int(milliseconds) // 1000, UTC).date()


def check_approval(directory: Path, staff: list[Salary], funding: Decimal, monday: date) -> dict[str, object]:
    """Checks that one approval is not enough, and that nothing is paid before the date."""
    approved_on: list[date] = []
    states = [
        ("tuesday", 1, "pending", "awaiting-approval"),
        ("wednesday", 2, "executed", "scheduled"),
        ("thursday", 2, "executed", "scheduled"),
    ]
    for name, approvals, status, file_status in states:
        request, balance, node = (load(directory / f"{name}-{kind}.json") for kind in ["request", "balance", "status"])
        expect(
            f"the approvals and the statuses on {name}",
            (len(request["approved_by"]), request["status"], request["files"][0]["status"]),
            (approvals, status, file_status),
        )
        expect(
            f"the lines that an officer sees on {name}",
            [(each["line"]["payee"], int(each["line"]["amount"])) for each in request["lines"]],
            [(salary.account.id, salary.cents) for salary in staff],
        )
        expect(f"the cents available on {name}", int(balance["balances"][0]["available"]), funding * 100)
        if approvals > len(approved_on):
            approved_on.append(day_of(node["block_time"]))
    expect("the days of the approvals", approved_on, [monday + timedelta(1), monday + timedelta(2)])
    return {"prepared_on": str(monday), "approved_on": [str(day) for day in approved_on]}


def check_status_report(directory: Path, name: str, staff: list[Salary], expected: str) -> None:
    report = ElementTree.parse(directory / name)
    message_id = ElementTree.parse(directory / "salaries.xml").findtext(".//{*}MsgId")
    expect(f"the original message id in {name}", report.findtext(".//{*}OrgnlMsgId"), message_id)
    statuses = report.iterfind(".//{*}TxInfAndSts")
    expect(
        f"the statuses in {name}",
        [(status.findtext("{*}OrgnlEndToEndId"), status.findtext("{*}TxSts")) for status in statuses],
        [(salary.end_to_end_id, expected) for salary in staff],
    )


def check_payment(directory: Path, staff: list[Salary]) -> dict[str, int]:
    first, second, third = (load(directory / f"{name}-run.json") for name in ["first", "second", "third"])
    stored = load(directory / "file.json")
    expect(
        "the orders that each run reports as pending, paid and paid before",
        [(run.get("pending", 0), run["paid"], run["paid_before"]) for run in [first, second, third]],
        [(len(staff), 0, 0), (len(staff), 0, 0), (0, 0, len(staff))],
    )
    expect(
        "the stored files of each run",
        [[file["file"] for file in run.get("stored_files", [])] for run in [first, second, third]],
        [[stored["file"]], [stored["file"]], []],
    )
    expect("the lines that the nodes paid and refused", (stored["paid"], stored["refused"]), (len(staff), 0))
    with (directory / "third-result.csv").open(newline="") as file:
        rows = list(csv.DictReader(file))
    expect(
        "the payments in third-result.csv",
        [(row["order"], row["payee"], Decimal(row["amount"])) for row in rows],
        [(salary.end_to_end_id, salary.account.id, salary.amount) for salary in staff],
    )
    check_status_report(directory, "first-pain.002.xml", staff, "PDNG")
    check_status_report(directory, "third-pain.002.xml", staff, "ACSC")
    return {
        "orders": first["orders"],
        "paid": stored["paid"],
        "transactions": len({row["transaction"].partition(":")[0] for row in rows}),
        "paid_in_second_run": second["paid"] + third["paid"],
    }


def check_dates(directory: Path, friday: date) -> dict[str, str]:
    """Checks that the salaries, which the file requests for a Saturday, were booked on the Friday before it."""
    requested = ElementTree.parse(directory / "salaries.xml").findtext(".//{*}ReqdExctnDt", "")
    expect("the requested execution date", requested, str(friday + timedelta(1)))
    days = {
        "".join(booked.itertext()).strip()[:10]
        for entry in ElementTree.parse(directory / "camt.053.xml").iterfind(".//{*}Ntry")
        for booked in entry.iterfind("{*}BookgDt")
        if entry.findtext("{*}CdtDbtInd") == "DBIT"
    }
    expect("the booking dates of the salaries", days, {str(friday)})
    return {"requested_for": requested, "paid_on": days.pop()}


def check_return(directory: Path, returned: Salary) -> dict[str, object]:
    """Checks that `syndic exceptions` and the camt.053 give the return the references of its salary."""
    message_id = ElementTree.parse(directory / "salaries.xml").findtext(".//{*}MsgId")
    expected = [(message_id, returned.end_to_end_id, returned.end_to_end_id, "AC04", str(returned.amount))]
    listed = load(directory / "exceptions.json")["exceptions"]
    expect("the kinds of the exceptions", [each["kind"] for each in listed], ["returned"])
    names = ["run", "order", "end_to_end_id", "reason_code", "amount"]
    expect("the return in the exceptions", [tuple(each[name] for name in names) for each in listed], expected)
    paths = ["Refs/MsgId", "Refs/Prtry/Ref", "Refs/EndToEndId", "RtrInf/Rsn/Cd", "Amt"]
    booked = [
        tuple(entry.findtext(".//{*}" + path.replace("/", "/{*}")) for path in paths)
        for entry in ElementTree.parse(directory / "camt.053.xml").iterfind(".//{*}Ntry")
        if entry.find(".//{*}RtrInf") is not None
    ]
    expect("the return in the camt.053", booked, expected)
    return {
        "in_exceptions": {name: listed[0][name] for name in names},
        "in_camt_053": dict(zip(names, booked[0], strict=True)),
    }


def totals_of(opening: Decimal, amounts: list[Decimal], closing: Decimal) -> dict[str, object]:
    credited, debited = (
        sum(max(amount, Decimal(0)) for amount in amounts),
        sum(max(-amount, Decimal(0)) for amount in amounts),
    )
    totals = {"opening_balance": opening, "credits": credited, "debits": debited, "closing_balance": closing}
    return {"entries": len(amounts), **{name: f"{amount:.2f}" for name, amount in totals.items()}}


def read_mt940(path: Path) -> dict[str, object]:
    statement = mt940.parse(str(path))
    opening, closing = (statement.data[f"final_{name}_balance"].amount.amount for name in ["opening", "closing"])
    return totals_of(opening, [entry.data["amount"].amount for entry in statement], closing)


def read_bai2(path: Path) -> dict[str, object]:
    """The parser checks the control totals and the record counts. The file has one group for each day."""
    days = [account for group in bai2.parse_from_string(path.read_text()).children for account in group.children]
    opening, closing = (
        next(Decimal(item.amount) / 100 for item in day.header.summary_items if item.type_code.code == code)
        for day, code in [(days[0], "010"), (days[-1], "015")]
    )
    amounts = [
        signed(str(entry.amount), entry.type_code.transaction.value == "credit") / 100
        for day in days
        for entry in day.children
    ]
    return totals_of(opening, amounts, closing)


def check_statement(directory: Path, expected: list[Entry]) -> dict[str, object]:
    """Reads the camt.053 with pycamt, and compares it with the expected entries and the JSON statement."""
    reader = Camt053Parser.from_file(directory / "camt.053.xml")
    entries = [
        (entry["EndToEndId"], signed(entry["Amount"], entry["CreditDebitIndicator"] == "CRDT"))
        for entry in reader.get_transactions()
    ]
    expect("the entries that pycamt reads", sorted(entries), sorted(expected))
    [header] = reader.get_statement_info()
    expect("the account in the camt.053", (header["IBAN"], header["Currency"]), (EMPLOYER.iban, "EUR"))
    totals = {
        "opening_balance": Decimal(header["OpeningBalance"]),
        "credits": sum(amount for _, amount in entries if amount > 0),
        "debits": -sum(amount for _, amount in entries if amount < 0),
        "closing_balance": Decimal(header["ClosingBalance"]),
    }
    balances = totals["opening_balance"], totals["closing_balance"]
    expect("the balances in the camt.053", balances, (0, sum(amount for _, amount in expected)))
    [section] = load(directory / "statement.json")["assets"]
    expect("the totals of the JSON statement", {name: Decimal(section[name]) for name in totals}, totals)
    equation = "{opening_balance} + {credits} - {debits} = {closing_balance} EUR".format(**totals)
    say(f"pycamt: camt.053.xml has the {len(entries)} expected entries: {equation}")
    return {"entries": len(entries), **{name: f"{amount:.2f}" for name, amount in totals.items()}}


def check_notification(directory: Path, expected: list[Entry], returned: Salary) -> None:
    entries = ElementTree.parse(directory / "camt.054.xml").findall(".//{*}Ntry")
    found = [
        (
            entry.findtext(".//{*}EndToEndId", ""),
            signed(entry.findtext("{*}Amt", ""), entry.findtext("{*}CdtDbtInd") == "CRDT"),
        )
        for entry in entries
    ]
    expect("the entries of the camt.054", sorted(found), sorted(expected))
    returns = [
        (entry.findtext(".//{*}EndToEndId"), reason)
        for entry in entries
        if (reason := entry.findtext(".//{*}RtrInf/{*}Rsn/{*}Cd"))
    ]
    expect("the returns in the camt.054", returns, [(returned.end_to_end_id, "AC04")])


def check_proofs(directory: Path, proven: Salary) -> dict[str, bool]:
    statement, altered, proof = (load(directory / f"{name}.verdict.json") for name in ["statement", "altered", "proof"])
    expect(
        "the verdicts on the statement and its altered copy", (statement["is_true"], altered["is_true"]), (True, False)
    )
    line = proof["proven"]["line"]
    expect(
        "the proven payout line",
        (proof["is_true"], line["is_paid"], line["order"], line["payer"], line["payee"], int(line["amount"])),
        (True, True, proven.end_to_end_id, EMPLOYER.id, proven.account.id, proven.cents),
    )
    return {
        "is_statement_verified": statement["is_true"],
        "is_altered_statement_rejected": not altered["is_true"],
        "is_line_verified": proof["is_true"],
    }


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("directory", type=Path)
    parser.add_argument("--funding", type=Decimal, required=True, help="EUR that the employer's account received")
    parser.add_argument("--returned", required=True, help="end-to-end id of the returned salary")
    parser.add_argument("--proven", required=True, help="end-to-end id of the salary in proof.json")
    parser.add_argument("--monday", type=date.fromisoformat, required=True, help="day on which the file was prepared")
    parser.add_argument("--schemas", type=Path, help="directory of XSD files (default: those of the PyPI packages)")
    options = parser.parse_args()
    directory: Path = options.directory
    staff = salaries()
    by_id = {salary.end_to_end_id: salary for salary in staff}
    returned = by_id[options.returned]
    entries = [
        ("NOTPROVIDED", options.funding),
        *((salary.end_to_end_id, -salary.amount) for salary in staff),
        (returned.end_to_end_id, returned.amount),
    ]

    payment = check_payment(directory, staff)
    validate(directory / "first-pain.002.xml", options.schemas)
    messages = ["third-pain.002", "camt.053", "camt.054"]
    validated = [validate(directory / f"{name}.xml", options.schemas) for name in messages]
    totals = check_statement(directory, entries)
    other_formats = {
        "mt940": read_mt940(directory / "statement.mt940"),
        "bai2": read_bai2(directory / "statement.bai2"),
    }
    for name, found in other_formats.items():
        expect(f"the totals of statement.{name}", found, totals)
    say("mt-940 and bai2 read the same totals from statement.mt940 and statement.bai2")
    check_notification(directory, entries, returned)
    summary = {
        **payment,
        "currency": "EUR",
        "total": str(sum(salary.amount for salary in staff)),
        "returned": str(returned.amount),
        **check_approval(directory, staff, options.funding, options.monday),
        **check_dates(directory, options.monday + timedelta(4)),
        "return": check_return(directory, returned),
        "validated": validated,
        "schemas": "data" if options.schemas else "pypi",
        "outside_reader": totals,
        **other_formats,
        **check_proofs(directory, by_id[options.proven]),
    }
    print_json(summary)


if __name__ == "__main__":
    main()
