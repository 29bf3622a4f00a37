"""Statements of the same bookings in each format."""

from gate.jobs.table.job import Job


def _book(job: Job) -> str:
    """Makes a debit, a credit and a return on days 1 and 2, and returns the options for that period."""
    job.wait_until(1)
    order = "--run bills --order 7 --end-to-end-id INV-7 --remittance 'Paper, ink'"
    job.pay("120.50", job.anna, order, payment="transaction")
    job.run(f"transfer 35.00 DEM --from {job.ben} --to {job.firm} --remittance 'RF18539007547034 Rent' @ben")
    job.wait_until(2)
    job.run("return $payment 20.50 --code AM05 @anna")
    job.wait_until(3)
    return f"--from {job.day(1)} --to {job.day(2)}"


def csv_and_json_statements(job: Job) -> None:
    period = _book(job)
    job.run(f"statement {job.firm} {period} --format csv --out statement.csv")
    job.run(f"statement {job.firm} {period} --no-evidence")
    # Under this name, the file and its Merkle proofs are not recorded.
    job.run(f"statement {job.firm} {period} --format json --out statement.proved")
    job.run("verify statement.proved --genesis ../dev/genesis.json")
    job.run(f"journal CD {period} --format csv --out journal.csv")


def camt_statements(job: Job) -> None:
    period = _book(job)
    job.run(f"statement {job.firm} {period} --format camt.053 --out statement.xml")
    job.run(f"statement {job.firm} --from {job.day(2)} --to {job.day(2)} --format camt.054 --out notification.xml")
    job.run(f"reconcile statement.xml --account {job.firm} --strict")


def mt940_and_bai2_statements(job: Job) -> None:
    period = _book(job)
    for name in ("mt940", "bai2"):
        job.run(f"statement {job.firm} {period} --format {name} --out statement.{name}")
        job.run(f"reconcile statement.{name} --account {job.firm} --strict")


JOBS = (csv_and_json_statements, camt_statements, mt940_and_bai2_statements)
