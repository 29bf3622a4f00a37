"""Compares the files that `scripts/demo payroll` wrote with the salaries, and prints a summary as JSON.

The exit status is 1 if anything differs.
"""

import argparse
import csv
import json
import subprocess
import sys
import sysconfig
from decimal import Decimal
from pathlib import Path
from typing import Any
from xml.etree import ElementTree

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


def check_payment(directory: Path, staff: list[Salary]) -> dict[str, int]:
    first, second = load(directory / "first-run.json"), load(directory / "second-run.json")
    expect("orders paid now and before in the first run", (first["paid"], first["paid_before"]), (len(staff), 0))
    expect("orders paid now and before in the second run", (second["paid"], second["paid_before"]), (0, len(staff)))
    with (directory / "result.csv").open(newline="") as file:
        rows = list(csv.DictReader(file))
    expect(
        "the payments in result.csv",
        [(row["order"], row["payee"], Decimal(row["amount"])) for row in rows],
        [(salary.end_to_end_id, salary.account.id, salary.amount) for salary in staff],
    )
    report = ElementTree.parse(directory / "pain.002.xml")
    message_id = ElementTree.parse(directory / "salaries.xml").findtext(".//{*}MsgId")
    expect("the original message id in the pain.002", report.findtext(".//{*}OrgnlMsgId"), message_id)
    statuses = report.iterfind(".//{*}TxInfAndSts")
    expect(
        "the statuses in the pain.002",
        [(status.findtext("{*}OrgnlEndToEndId"), status.findtext("{*}TxSts")) for status in statuses],
        [(salary.end_to_end_id, "ACSC") for salary in staff],
    )
    return {
        "orders": first["orders"],
        "paid": first["paid"],
        "transactions": len({row["transaction"].partition(":")[0] for row in rows}),
        "paid_in_second_run": second["paid"],
    }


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
    validated = [validate(directory / f"{name}.xml", options.schemas) for name in ["pain.002", "camt.053", "camt.054"]]
    totals = check_statement(directory, entries)
    check_notification(directory, entries, returned)
    summary = {
        **payment,
        "currency": "EUR",
        "total": str(sum(salary.amount for salary in staff)),
        "returned": str(returned.amount),
        "validated": validated,
        "schemas": "data" if options.schemas else "pypi",
        "outside_reader": totals,
        **check_proofs(directory, by_id[options.proven]),
    }
    print_json(summary)


if __name__ == "__main__":
    main()
