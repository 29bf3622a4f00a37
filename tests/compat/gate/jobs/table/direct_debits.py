"""The firm collects from its customers."""

from gate.jobs.table.iso_20022 import debits
from gate.jobs.table.job import Job


def _grant(job: Job, mandate: str, payer: str, key: str) -> str:
    parties = f"--payer {payer} --creditor {job.firm}"
    job.run(f"mandate grant {mandate} {parties} --asset DEM --max-each 40.00 @{key}")
    return parties


def mandate(job: Job) -> None:
    parties = _grant(job, "GYM-1", job.anna, "anna")
    job.run(f"mandate collect GYM-1 35.00 {parties} --run dues --end-to-end-id DUE-1 @firm", debit="transaction")
    job.run(f"mandate collect GYM-1 41.00 {parties} --run extras @firm", status=2)
    job.run(f"mandate refund GYM-1 $debit {parties} @anna")
    job.run(f"exceptions {job.firm}")
    job.run(f"mandate revoke GYM-1 {parties} @anna")
    job.run(f"mandate collect GYM-1 5.00 {parties} --run towels @firm", status=2)
    # Only a private ledger has this list.
    job.run("mandate owed", status=2)


def collect_file(job: Job) -> None:
    """The second debit exceeds its mandate, and is corrected."""
    _grant(job, "GYM-1", job.anna, "anna")
    _grant(job, "GYM-2", job.ben, "ben")
    headings, first = "Order id,Mandate,Payer account,Amount,Text", f"F-1,GYM-1,{job.anna},30.00,Membership"
    job.write("debits.csv", headings, first, f"F-2,GYM-2,{job.ben},45.00,Membership")
    job.save_layout("debits.csv", f"--payee {job.firm} --asset DEM")
    collect = "mandate collect-file debits.csv --layout layout.toml --run dues @firm"
    job.run(f"{collect} --dry-run", status=1)
    job.run(collect, status=1)
    job.write("debits.csv", headings, first, f"F-2,GYM-2,{job.ben},40.00,Membership")
    job.run(f"{collect} --accept-changes")


def pain_008(job: Job) -> None:
    """The second debtor has granted no mandate."""
    _grant(job, "GYM-1", job.anna, "anna")
    job.write("debits.xml", *debits(job, "DD-1", [("D-1", job.anna, "19.90", "GYM-1"), ("D-2", job.ben, "9.90", "X")]))
    job.run("mandate collect-file debits.xml @firm", status=1)
    job.run("mandate collect-file debits.xml @firm", status=1)


JOBS = (mandate, collect_file, pain_008)
