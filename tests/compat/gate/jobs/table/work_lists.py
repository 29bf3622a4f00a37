"""Lists of what needs a person, and the bank's own jobs."""

from gate.jobs.table.job import Job


def exceptions_of_a_return(job: Job) -> None:
    """Paying the invoice again takes it off the list."""
    job.pay("30.00", job.anna, "--run bills --order 1 --end-to-end-id INV-1", payment="transaction")
    job.run("return $payment --code MS02 --reason 'Not ordered' @anna")
    job.run(f"exceptions {job.firm}")
    job.pay("30.00", job.anna, "--run bills --order 2 --end-to-end-id INV-1")
    job.run(f"exceptions {job.firm}")


def exceptions_of_scheduled_payments(job: Job) -> None:
    """A shortfall comes first, and then a refused line and a failed standing order."""
    job.write("due.csv", "Invoice,Account,Amount", f"INV-1,{job.anna},10.00", f"INV-2,{job.ben},1200.00")
    job.save_layout("due.csv")
    job.pay_file("due.csv", "due", f"--schedule --date {job.day(2)} @firm")
    dates = f"--every month --first {job.day(3)} --count 1"
    job.run(f"standing-order create RENT 995.00 DEM --from {job.firm} --to {job.cleo} {dates} @firm")
    job.run(f"exceptions {job.firm}")
    job.wait_until(2)
    job.wait_until(3)
    job.run(f"exceptions {job.firm}")


def approvals(job: Job) -> None:
    """One request is approved, one is rejected, and one expires."""
    joint = job.account("joint", "AB", 1000, keys=["first", "second"])
    for name, amount, payee in (("desk", "25.00", job.anna), ("lamp", "35.00", job.ben), ("sofa", "45.00", job.cleo)):
        request = f"--for-approval {name} --approval-within 1d"
        job.run(f"transfer {amount} DEM --from {joint} --to {payee} --run office --order {name} {request} @first")
    job.run(f"approval approve {joint} desk --yes @first")
    job.run(f"approval list --owner {joint} --key first.key")
    job.run(f"approval approve {joint} desk --yes @second")
    job.run(f"approval reject {joint} lamp @second")
    job.run(f"exceptions {joint}")
    job.wait_until(2)
    job.run(f"exceptions {joint}")


def closing_an_account(job: Job) -> None:
    """It is refused while the account has money, and while its scheduled file would stay unpaid."""
    job.run(f"account close {job.firm} @AB", status=2)
    job.write("due.csv", "Id,Account,Amount", f"1,{job.anna},10.00")
    job.save_layout("due.csv")
    job.pay_file("due.csv", "due", f"--schedule --date {job.day(1)} @firm")
    job.pay("all", job.ben)
    job.run(f"account close {job.firm} @AB", status=1)
    job.run(f"account close {job.firm} --allow-unpaid @AB")
    job.wait_until(1)


def fees(job: Job) -> None:
    """The fees are 0.90 DEM and the maximum of 1.00 DEM. A return of half of the first sale credits 0.45 DEM."""
    account = job.account("fees", "AB", 0, keys=["AB"])
    job.run(f"billing offer DEM --account {account} --rate 2 --fixed 0.10 --max 1 --limit 100 @AB")
    job.run(f"billing accept DEM --shop {job.firm} @firm")
    job.run(f"transfer 40.00 DEM --from {job.anna} --to {job.firm} --end-to-end-id S-1 @anna", sale="transaction")
    job.run(f"transfer 90.00 DEM --from {job.ben} --to {job.firm} --end-to-end-id S-2 @ben")
    job.run("return $sale 20.00 @firm")
    collect = f"billing {job.day(0)} --collect @AB"
    job.run(collect, status=2)
    job.wait_until(1)
    job.run(f"billing {job.day(0)} --csv fees.csv")
    job.run(collect)
    job.run(collect)


JOBS = (exceptions_of_a_return, exceptions_of_scheduled_payments, approvals, closing_an_account, fees)
