"""Files that wait in the ledger for their date or for approval."""

from gate.jobs.table.job import Job


def _write_payroll(job: Job, second_amount: str = "120.00") -> None:
    job.write("payroll.csv", "Staff no,Account,Amount", f"101,{job.anna},130.00", f"102,{job.ben},{second_amount}")


def scheduled_file(job: Job) -> None:
    """Payday is a Saturday, so the file is paid on Friday."""
    _write_payroll(job)
    job.save_layout("payroll.csv")
    flags = f"--schedule --date {job.day(5)} --timezone Europe/Berlin --calendar weekdays --roll preceding @firm"
    job.pay_file("payroll.csv", "payroll", flags)
    job.pay_file("payroll.csv", "payroll", flags)
    job.run(f"scheduled list {job.firm}", file="files.0.file")
    job.wait_until(3)
    job.wait_until(4)
    job.run(f"scheduled show $file --payer {job.firm} --lines")
    job.pay_file("payroll.csv", "payroll", flags)


def approved_file(job: Job) -> None:
    joint = job.account("joint", "AB", 1000, keys=["first", "second"])
    _write_payroll(job)
    job.save_layout("payroll.csv", f"--payer {joint} --asset DEM")
    job.pay_file("payroll.csv", "payroll", "--for-approval @first")
    job.run(f"approval list --owner {joint}", request="requests.0.reference")
    approve = f"approval approve {joint} $request --yes --count 2"
    job.run(f"{approve} --total '205.00 DEM' @first", status=2)
    job.run(f"{approve} --total '250.00 DEM' @first")
    job.run(f"{approve} --total '250.00 DEM' @second")
    job.pay_file("payroll.csv", "payroll", "--for-approval @first")


def replaced_file(job: Job) -> None:
    _write_payroll(job)
    job.save_layout("payroll.csv")
    flags = f"--schedule --date {job.day(2)} @firm"
    job.pay_file("payroll.csv", "payroll", flags)
    job.run(f"scheduled list {job.firm}", file="files.0.file")
    _write_payroll(job, "125.00")
    job.pay_file("payroll.csv", "payroll", flags, status=2)
    job.pay_file("payroll.csv", "payroll", f"--replace $file {flags}")
    job.wait_until(2)


def cancelled_file(job: Job) -> None:
    _write_payroll(job)
    job.save_layout("payroll.csv")
    flags = f"--schedule --date {job.day(2)} @firm"
    job.pay_file("payroll.csv", "payroll", flags)
    job.run(f"scheduled list {job.firm}", file="files.0.file")
    job.run(f"scheduled cancel $file --payer {job.firm} @firm")
    job.wait_until(2)
    job.pay_file("payroll.csv", "payroll", flags, status=1)
    job.pay_file("payroll.csv", "payroll", f"--revive {flags}")


JOBS = (scheduled_file, approved_file, replaced_file, cancelled_file)
