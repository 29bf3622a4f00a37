"""Writes tables, their layouts and ISO 20022 messages."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from gate.jobs.files import row as csv_row
from gate.verdicts.pair import ASSET, PARTIES, Layout, amount_text, day_text, mandate_of

VERSION_LINES = {
    Layout.VERSION_1: ["version = 1"],
    Layout.VERSION_2: ["version = 2"],
    Layout.VERSION_3: ["version = 3"],
}
DECLARES_IDS = ("[pays]", 'kind = "ids"')


def table(rows: Sequence[Mapping[str, str]], titles: Sequence[str] = (), footer: Sequence[str] = ()) -> str:
    lines = [*titles, csv_row(list(rows[0])), *(csv_row(list(row.values())) for row in rows), *footer]
    return "".join(f"{line}\n" for line in lines)


def layout(
    kind: Layout,
    firm: str,
    columns: Mapping[str, str],
    declaration: Sequence[str] = DECLARES_IDS,
    settings: Sequence[str] = (),
) -> str:
    """In the form in which `file inspect` saves it. `columns` has the heading of each section."""
    own, other = ("payee", "payer") if "mandate" in columns else ("payer", "payee")
    lines = [*VERSION_LINES.get(kind, []), 'delimiter = ","', 'encoding = "utf-8"', 'decimal = "."', *settings]
    lines += [f"[{own}]", f'account = "{firm}"', f"[{other}]", 'account_column = "Account"']
    for section, heading in {"amount": "Amount", **columns}.items():
        lines += [f"[{section}]", f'column = "{heading}"', *([f'asset = "{ASSET}"'] if section == "amount" else [])]
    return "".join(f"{line}\n" for line in [*lines, *(declaration if kind.is_declared else ())])


@dataclass(frozen=True)
class Transaction:
    end_to_end_id: str
    party: int
    cents: int
    text: str
    day: int


def message(message_id: str, firm: str, day: int, transactions: Sequence[Transaction], collects: bool) -> str:
    """A pain.001, or a pain.008 if the firm collects, with one batch for each run of equal dates."""
    kind, root = ("008.001.02", "CstmrDrctDbtInitn") if collects else ("001.001.03", "CstmrCdtTrfInitn")
    method, date, role = ("DD", "ReqdColltnDt", "Cdtr") if collects else ("TRF", "ReqdExctnDt", "Dbtr")
    total = amount_text(sum(each.cents for each in transactions))
    lines = [
        '<?xml version="1.0" encoding="UTF-8"?>',
        f'<Document xmlns="urn:iso:std:iso:20022:tech:xsd:pain.{kind}"><{root}>',
        f"<GrpHdr><MsgId>{message_id}</MsgId><CreDtTm>{day_text(day)}T08:00:00</CreDtTm>",
        f"<NbOfTxs>{len(transactions)}</NbOfTxs><CtrlSum>{total}</CtrlSum><InitgPty><Nm>Firm</Nm></InitgPty></GrpHdr>",
    ]
    for place, each in enumerate(transactions):
        if place == 0 or each.day != transactions[place - 1].day:
            lines += [
                f"{'</PmtInf>' if place else ''}<PmtInf><PmtInfId>B{place}</PmtInfId><PmtMtd>{method}</PmtMtd>",
                f"<{date}>{day_text(each.day)}</{date}><{role}><Nm>Firm</Nm></{role}>",
                f"{_account(role, firm)}<{role}Agt><FinInstnId/></{role}Agt>",
            ]
        lines.append(_transaction(each, collects))
    return "".join(f"{line}\n" for line in [*lines, f"</PmtInf></{root}></Document>"])


def _account(role: str, account: str) -> str:
    return f"<{role}Acct><Id><Othr><Id>{account}</Id></Othr></Id></{role}Acct>"


def _transaction(each: Transaction, collects: bool) -> str:
    ids = f"<PmtId><EndToEndId>{each.end_to_end_id}</EndToEndId></PmtId>"
    amount = f'<InstdAmt Ccy="{ASSET}">{amount_text(each.cents)}</InstdAmt>'
    text = f"<RmtInf><Ustrd>{each.text}</Ustrd></RmtInf>" if each.text else ""
    if not collects:
        return f"<CdtTrfTxInf>{ids}<Amt>{amount}</Amt>{_account('Cdtr', PARTIES[each.party])}{text}</CdtTrfTxInf>"
    mandate = f"<DrctDbtTx><MndtRltdInf><MndtId>{mandate_of(each.party)}</MndtId></MndtRltdInf></DrctDbtTx>"
    debtor = f"<DbtrAgt><FinInstnId/></DbtrAgt><Dbtr/>{_account('Dbtr', PARTIES[each.party])}"
    return f"<DrctDbtTxInf>{ids}{amount}{mandate}{debtor}{text}</DrctDbtTxInf>"
