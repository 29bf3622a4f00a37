"""Writes files for `syndic pay-file` and `syndic mandate collect-file`, and reads their results."""

import csv
from collections.abc import Iterable
from dataclasses import dataclass
from datetime import date
from pathlib import Path
from xml.etree import ElementTree
from xml.etree.ElementTree import Element, SubElement

from loans import ASSET, Collection


def write_csv(path: Path, headings: list[str], rows: Iterable[Iterable[object]]) -> Path:
    with path.open("w", newline="", encoding="utf-8") as file:
        csv.writer(file).writerows([headings, *rows])
    return path


def write_debits_csv(path: Path, creditor: str, collections: list[Collection]) -> Path:
    rows = ((each.order, each.loan.borrower, creditor, each.amount, each.loan.mandate) for each in collections)
    return write_csv(path, ["id", "payer", "payee", "amount", "mandate"], rows)


def add(parent: Element, path: str, text: object = "") -> Element:
    """Appends nested elements, such as `DbtrAcct/Id/Othr/Id`, and returns the innermost."""
    for name in path.split("/"):
        parent = SubElement(parent, name)
    parent.text = str(text)
    return parent


def write_pain008(path: Path, run: str, day: date, creditor: str, collections: list[Collection]) -> Path:
    document = Element("Document", xmlns="urn:iso:std:iso:20022:tech:xsd:pain.008.001.08")
    message = add(document, "CstmrDrctDbtInitn")
    header = add(message, "GrpHdr")
    add(header, "MsgId", run)
    add(header, "CreDtTm", f"{day}T08:00:00Z")
    add(header, "NbOfTxs", len(collections))
    add(header, "CtrlSum", sum(each.amount for each in collections))
    add(header, "InitgPty/Nm", "Loans")
    batch = add(message, "PmtInf")
    add(batch, "PmtInfId", run)
    add(batch, "PmtMtd", "DD")
    add(batch, "ReqdColltnDt", day)
    add(batch, "Cdtr/Nm", "Loans")
    add(batch, "CdtrAcct/Id/Othr/Id", creditor)
    add(batch, "CdtrAgt/FinInstnId")
    for each in collections:
        debit = add(batch, "DrctDbtTxInf")
        add(debit, "PmtId/EndToEndId", each.order)
        add(debit, "InstdAmt", each.amount).set("Ccy", ASSET)
        add(debit, "DrctDbtTx/MndtRltdInf/MndtId", each.loan.mandate)
        add(debit, "DbtrAgt/FinInstnId")
        add(debit, "Dbtr")
        add(debit, "DbtrAcct/Id/Othr/Id", each.loan.borrower)
    ElementTree.indent(document)
    ElementTree.ElementTree(document).write(path, encoding="utf-8", xml_declaration=True)
    return path


@dataclass(frozen=True)
class Result:
    outcome: str
    detail: str
    iso_code: str


def read_results(result_file: Path, status_report: Path) -> dict[str, Result]:
    """Joins the result file and the pain.002 status report by order id."""
    iso_codes = {}
    for status in ElementTree.parse(status_report).iterfind(".//{*}TxInfAndSts"):
        order = status.findtext("{*}OrgnlInstrId") or status.findtext("{*}OrgnlEndToEndId")
        iso_codes[order] = status.findtext("{*}StsRsnInf/{*}Rsn/{*}Cd", "")
    with result_file.open(newline="", encoding="utf-8") as file:
        return {
            row["order"]: Result(row["outcome"], row["detail"], iso_codes.get(row["order"], ""))
            for row in csv.DictReader(file)
        }
