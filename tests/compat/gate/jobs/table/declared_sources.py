"""Files whose layouts declare what they pay, so that each row has a payment identity."""

from gate.jobs.table.job import Job

INVOICES, STAFF, DEBITS = (
    "Supplier no,Invoice no,Account,Amount",
    "Staff no,Account,Amount",
    "Mandate,Payer account,Amount",
)
PAY, COLLECT = (f"{command} {{}} --layout layout.toml @firm" for command in ("pay-file", "mandate collect-file"))


def _declare(job: Job, file: str, declaration: str, role: str = "payer") -> None:
    job.save_layout(file, f"--{role} {job.firm} --asset DEM --pays {declaration}")


def declared_invoices(job: Job) -> None:
    """One invoice is paid by hand first. A later export spells the paid ones differently, and changes an amount."""
    job.write("open.csv", INVOICES, f"41,RE-2027/007,{job.anna},70.00", f"42,880,{job.ben},88.00")
    _declare(job, "open.csv", "invoices")
    job.pay("88.00", job.ben, "--supplier 42 --invoice 880")
    job.run(PAY.format("open.csv"))
    job.pay("70.00", job.anna, "--supplier 41 --invoice RE-2027/007", status=1)
    job.pay("7.00", job.anna, "--supplier 41 --invoice RE-2027/007 --part 2")
    job.wait_until(1)
    job.write(
        "later.csv", INVOICES, f"041,re 2027-7,{job.anna},70.00", f"42,0880,{job.ben},89.00", f"43,880,{job.cleo},88.00"
    )
    job.run(PAY.format("later.csv"), status=2)
    job.run(PAY.format("later.csv --only-new"), status=1)


def returned_invoice(job: Job) -> None:
    """A person decides that it is paid once more."""
    job.write("open.csv", INVOICES, f"41,RE-19,{job.anna},19.00")
    _declare(job, "open.csv", "invoices")
    job.pay("19.00", job.anna, "--supplier 41 --invoice RE-19", payment="transaction")
    job.run("return $payment --code AC04 @anna")
    job.pay_file("open.csv", "again", status=2)
    job.answer("open.csv.again.questions.csv", "pay")
    job.pay_file("open.csv", "again", "--decisions answers.csv @firm")
    job.pay_file("open.csv", "third")


def declared_periods(job: Job) -> None:
    """A salary is split between two accounts. The next period has the same rows."""
    rows = (f"101,{job.anna},90.00", f"101,{job.ben},30.00", f"102,{job.cleo},110.00")
    job.write("wages.csv", STAFF, *rows)
    _declare(job, "wages.csv", "periods --source wages")
    this, following = job.day(0), job.day(7)
    job.run(PAY.format("wages.csv"), status=2)
    job.run(PAY.format(f"wages.csv --period {this}"))
    job.write("copy.csv", STAFF, *(f"0{row}" for row in reversed(rows)))
    job.run(PAY.format(f"copy.csv --period {this.replace('-', '')} --run copy"))
    job.run(PAY.format(f"wages.csv --period {following} --schedule --date {following}"))
    job.wait_until(7)


def scheduled_debits(job: Job) -> None:
    """The second debtor revokes the mandate before the date."""
    for mandate, payer, key in (("GYM-1", job.anna, "anna"), ("GYM-2", job.ben, "ben")):
        job.run(f"mandate grant {mandate} --payer {payer} --creditor {job.firm} --asset DEM --max-each 40.00 @{key}")
    job.write("dues.csv", DEBITS, f"GYM-1,{job.anna},30.00", f"GYM-2,{job.ben},35.00")
    _declare(job, "dues.csv", "periods --source dues", "payee")
    schedule = COLLECT.format(f"dues.csv --period {job.day(2)[:7]} --schedule --date {job.day(2)}")
    job.run(schedule)
    job.run(f"{schedule} --run again")
    job.run(f"scheduled list {job.firm}")
    job.run(f"mandate revoke GYM-2 --payer {job.ben} --creditor {job.firm} @ben")
    job.wait_until(2)
    job.run(f"exceptions {job.firm}")


def approved_debits(job: Job) -> None:
    joint = job.account("joint", "AB", 0, keys=["first", "second"])
    job.run(f"mandate grant GYM-1 --payer {job.anna} --creditor {joint} --asset DEM --max-each 40.00 @anna")
    job.write("dues.csv", DEBITS, f"GYM-1,{job.anna},30.00")
    job.save_layout("dues.csv", f"--payee {joint} --asset DEM --pays periods --source dues")
    job.run(f"mandate collect-file dues.csv --layout layout.toml --period {job.day(0)[:7]} --for-approval @first")
    job.run(f"approval list --owner {joint}", request="requests.0.reference")
    job.run(f"approval approve {joint} $request --yes --count 1 --total '30.00 DEM' @first @second")


JOBS = (declared_invoices, returned_invoice, declared_periods, scheduled_debits, approved_debits)
