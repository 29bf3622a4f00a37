"""The firm's own books against its account."""

from gate.jobs.table.job import Job


def _pay_invoices(job: Job) -> str:
    """Pays four invoices on day 7, long after the account was funded, and returns that day."""
    job.wait_until(7)
    rows = (f"INV-1,{job.anna},10.00", f"INV-2,{job.ben},20.00", f"INV-3,{job.cleo},35.00", f"INV-4,{job.anna},47.00")
    job.write("bills.csv", "Invoice,Account,Amount", *rows)
    job.save_layout("bills.csv")
    job.pay_file("bills.csv", "bills")
    return job.day(7)


def books_that_match(job: Job) -> None:
    """By reference, by a reference in the text, by amount and date, and as one total of the run."""
    day, reconcile = _pay_invoices(job), f"reconcile books.csv --account {job.firm}"
    rows = (f"{day},inv 1,-10.00,", f"{day},INV-2,-20.00,", f"{day},,-35.00,Invoice INV-3", f"{day},,-47.00,Sundry")
    job.write("books.csv", "Date,Reference,Amount,Description", *rows)
    job.run(reconcile)
    job.run(f"{reconcile} --strict", status=1)
    job.write("books.csv", "Date;Reference;Debit;Credit", f"{day};bills;112,00;")
    job.run(f"{reconcile} --strict")


def books_with_breaks(job: Job) -> None:
    day, reconcile = _pay_invoices(job), f"reconcile books.csv --account {job.firm}"
    rows = [f"INV-1,-10.00,{job.anna}", f"INV-1,-10.00,{job.anna}", f"INV-2,-20.05,{job.ben}"]
    rows += [f"INV-3,-35.00,{job.ben}", f"INV-9,-99.00,{job.cleo}"]
    job.write("books.csv", "Date,Reference,Amount,Counterparty", *(f"{day},{row}" for row in rows))
    job.run(reconcile, status=1)
    job.run(f"{reconcile} --amount-tolerance 0.05", status=1)
    job.write(
        "books.mt940",
        *(":20:BOOKS", f":25:{job.firm}", ":28C:1/1", f":60F:C{_short(day)}DEM1000,00"),
        *(f":61:{_short(day)}D{amount},00NTRFINV-{number}" for number, amount in ((1, 10), (2, 20), (3, 53), (4, 47))),
        *(f":62F:C{_short(day)}DEM870,00", "-"),
    )
    job.run(f"reconcile books.mt940 --account {job.firm}", status=1)


def _short(day: str) -> str:
    return day.replace("-", "")[2:]


JOBS = (books_that_match, books_with_breaks)
