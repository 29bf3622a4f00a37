"""The questions of layout version 3, with each of their answers."""

from gate.jobs.table.job import Job

STAFF = "Staff no,Account,Amount"


def _declare(job: Job) -> None:
    job.save_layout("wages.csv", f"--payer {job.firm} --asset DEM --pays periods --source wages")


def second_half_of_a_month(job: Job) -> None:
    """All three identities are used. Only the answer `pay` leaves a trace, so the other rows are asked again."""
    job.write("wages.csv", STAFF, f"101,{job.anna},90.00", f"102,{job.ben},80.00", f"103,{job.cleo},70.00")
    _declare(job)
    period = f"--period {job.day(0)[:7]} @firm"
    job.pay_file("wages.csv", "first", period)
    job.write("rest.csv", STAFF, f"101,{job.anna},95.00", f"102,{job.ben},81.00", f"103,{job.cleo},75.00")
    job.pay_file("rest.csv", "second", period, status=2)
    job.answer("rest.csv.second.questions.csv", "pay", "same", "skip")
    job.pay_file("rest.csv", "second", f"--decisions answers.csv {period}", status=1)
    job.pay_file("rest.csv", "third", period, status=2)


def dropped_row(job: Job) -> None:
    """A new export lacks a row of the waiting file, and replaces that file."""
    job.write("wages.csv", STAFF, f"101,{job.anna},90.00", f"102,{job.ben},80.00")
    _declare(job)
    flags = f"--period {job.day(2)[:7]} --schedule --date {job.day(2)} @firm"
    job.pay_file("wages.csv", "first", flags)
    job.write("new.csv", STAFF, f"101,{job.anna},90.00")
    job.pay_file("new.csv", "second", flags, status=2)
    job.answer("new.csv.second.questions.csv", "skip")
    job.pay_file("new.csv", "second", f"--decisions answers.csv {flags}")
    job.wait_until(2)


JOBS = (second_half_of_a_month, dropped_row)
