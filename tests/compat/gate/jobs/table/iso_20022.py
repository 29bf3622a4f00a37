"""pain.001 and pain.008 files, and their pain.002 status reports."""

from collections.abc import Sequence
from decimal import Decimal

from gate.jobs.table.job import Job

# An end-to-end id, the other party's account, an amount, and a remittance text or a mandate.
Row = tuple[str, str, str, str]


def _party(role: str, account: str) -> str:
    return f"<{role}Acct><Id><Othr><Id>{account}</Id></Othr></Id></{role}Acct>"


def _message(job: Job, kind: str, root: str, message: str, total: Decimal, count: int, body: list[str]) -> list[str]:
    return [
        '<?xml version="1.0" encoding="UTF-8"?>',
        f'<Document xmlns="urn:iso:std:iso:20022:tech:xsd:{kind}"><{root}>',
        f"<GrpHdr><MsgId>{message}</MsgId><CreDtTm>{job.day(0)}T08:00:00</CreDtTm>",
        f"<NbOfTxs>{count}</NbOfTxs><CtrlSum>{total}</CtrlSum><InitgPty><Nm>Firm</Nm></InitgPty></GrpHdr>",
        f"<PmtInf><PmtInfId>{message}-A</PmtInfId>",
        *body,
        f"</PmtInf></{root}></Document>",
    ]


def _sum(rows: Sequence[Row]) -> Decimal:
    return sum((Decimal(row[2]) for row in rows), Decimal())


def _transfers(job: Job, version: str, message: str, rows: Sequence[Row], total: Decimal | None = None) -> list[str]:
    day = job.day(0) if version == "03" else f"<Dt>{job.day(0)}</Dt>"
    body = [
        f"<PmtMtd>TRF</PmtMtd><ReqdExctnDt>{day}</ReqdExctnDt>",
        f"<Dbtr><Nm>Firm</Nm></Dbtr>{_party('Dbtr', job.firm)}<DbtrAgt><FinInstnId/></DbtrAgt>",
    ]
    for reference, payee, amount, text in rows:
        body += [
            f"<CdtTrfTxInf><PmtId><EndToEndId>{reference}</EndToEndId></PmtId>",
            f'<Amt><InstdAmt Ccy="DEM">{amount}</InstdAmt></Amt>{_party("Cdtr", payee)}',
            f"<RmtInf><Ustrd>{text}</Ustrd></RmtInf></CdtTrfTxInf>",
        ]
    return _message(job, f"pain.001.001.{version}", "CstmrCdtTrfInitn", message, total or _sum(rows), len(rows), body)


def debits(job: Job, message: str, rows: Sequence[Row]) -> list[str]:
    body = [
        f"<PmtMtd>DD</PmtMtd><ReqdColltnDt>{job.day(0)}</ReqdColltnDt>",
        f"<Cdtr><Nm>Firm</Nm></Cdtr>{_party('Cdtr', job.firm)}<CdtrAgt><FinInstnId/></CdtrAgt>",
    ]
    for reference, payer, amount, mandate in rows:
        body += [
            f'<DrctDbtTxInf><PmtId><EndToEndId>{reference}</EndToEndId></PmtId><InstdAmt Ccy="DEM">{amount}</InstdAmt>',
            f"<DrctDbtTx><MndtRltdInf><MndtId>{mandate}</MndtId></MndtRltdInf></DrctDbtTx>",
            f"<DbtrAgt><FinInstnId/></DbtrAgt><Dbtr/>{_party('Dbtr', payer)}</DrctDbtTxInf>",
        ]
    return _message(job, "pain.008.001.02", "CstmrDrctDbtInitn", message, _sum(rows), len(rows), body)


def pain_001(job: Job) -> None:
    rows = [("INV-71", job.anna, "71.00", "Paper &amp; ink"), ("NOTPROVIDED", job.ben, "72.00", "Cleaning")]
    job.write("pay.xml", *_transfers(job, "03", "MSG-1", rows))
    job.run("pay-file pay.xml --dry-run @firm")
    job.run("pay-file pay.xml @firm")
    job.run("pay-file pay.xml @firm")


def pain_001_rejections(job: Job) -> None:
    rows = [("INV-81", job.anna, "81.00", "Repairs"), ("INV-82", job.ben, "82.00", "Transport")]
    job.write("wrong.xml", *_transfers(job, "09", "MSG-2", rows, Decimal("136.00")))
    job.run("pay-file wrong.xml @firm", status=2)
    job.run(f"account freeze {job.ben} --grade hold-all @CD")
    job.write("pay.xml", *_transfers(job, "09", "MSG-3", rows))
    job.run("pay-file pay.xml @firm", status=1)


def pain_001_exported_again(job: Job) -> None:
    rows = [("INV-91", job.anna, "91.00", "Licence"), ("INV-92", job.ben, "92.00", "Support")]
    job.write("first.xml", *_transfers(job, "03", "MSG-4", rows[:1]))
    job.run("pay-file first.xml @firm")
    job.write("again.xml", *_transfers(job, "03", "MSG-5", rows))
    job.run("pay-file again.xml @firm", status=2)
    job.run("pay-file again.xml --run MSG-4 @firm")


JOBS = (pain_001, pain_001_rejections, pain_001_exported_again)
