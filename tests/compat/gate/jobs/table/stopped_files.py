"""Files that must stop, because paying them would pay twice or pay what is not owed."""

from gate.jobs.table.job import Job


def edited_row(job: Job) -> None:
    headings, first = "Id,Account,Amount", f"1,{job.anna},40.00"
    job.write("fees.csv", headings, first, f"2,{job.ben},50.00")
    job.save_layout("fees.csv")
    job.pay_file("fees.csv", "fees")
    job.write("fees.csv", headings, first, f"2,{job.ben},55.00", f"3,{job.cleo},60.00")
    job.pay_file("fees.csv", "fees", status=2)
    job.pay_file("fees.csv", "fees", "--accept-changes @firm", status=1)


def corrected_copy_of_a_run(job: Job) -> None:
    """The copy has another run label and one other amount. The ledger remembers the answers."""
    headings = "Staff no,Account,Amount,Text"
    rows = (f"101,{job.anna},150.00,Wages week 9", f"102,{job.ben},140.00,Wages week 9")
    job.write("wages.csv", headings, *rows, f"103,{job.cleo},13.00,Wages week 9")
    job.save_layout("wages.csv")
    job.pay_file("wages.csv", "wages")
    job.write("copy.csv", headings, *rows, f"103,{job.cleo},117.00,Wages week 9")
    job.pay_file("copy.csv", "corrected", status=2)
    job.answer("copy.csv.corrected.questions.csv", "same", "same", "pay")
    job.pay_file("copy.csv", "corrected", "--decisions answers.csv @firm")
    job.pay_file("copy.csv", "corrected")


def only_new_rows(job: Job) -> None:
    """One invoice was paid by an earlier run, and one by hand."""
    headings, first = "Invoice,Account,Amount", f"INV-51,{job.anna},51.00"
    job.write("open.csv", headings, first)
    job.save_layout("open.csv")
    job.pay_file("open.csv", "monday")
    job.pay("52.00", job.ben, "--run by-hand --order 1 --end-to-end-id INV-52")
    job.wait_until(1)
    job.write("open.csv", headings, first, f"INV-52,{job.ben},52.00", f"INV-53,{job.cleo},53.00")
    job.pay_file("open.csv", "tuesday", status=2)
    job.pay_file("open.csv", "tuesday", "--only-new --dry-run @firm")
    job.pay_file("open.csv", "tuesday", "--only-new @firm")


def unique_references(job: Job) -> None:
    """An invoice stops the file after any time and with any amount."""
    job.write("bills.csv", "Invoice,Account,Amount", f"INV-61,{job.anna},61.00", f"INV-62,{job.ben},62.00")
    job.save_layout("bills.csv", settings=["unique_references = true"])
    job.pay_file("bills.csv", "early")
    job.wait_until(35)
    job.write("bills.csv", "Invoice,Account,Amount", f"INV-61,{job.anna},61.00", f"INV-63,{job.cleo},63.00")
    job.pay_file("bills.csv", "late", status=2)
    job.write("other.csv", "Invoice,Account,Amount", f"INV-62,{job.ben},26.00")
    job.pay_file("other.csv", "other", status=2)
    job.pay_file("bills.csv", "late", "--only-new @firm")


def _write_with_column(job: Job, heading: str, *cells: str) -> None:
    rows = (f"1,{job.anna},21.00", f"2,{job.ben},22.00", f"3,{job.cleo},23.00")
    job.write("items.csv", f"Id,Account,Amount,{heading}", *map(",".join, zip(rows, cells, strict=True)))


def _second_row_stops(job: Job, heading: str, *cells: str) -> None:
    """Only the file of skipped rows says which row and column stopped the command."""
    _write_with_column(job, heading, *cells)
    job.pay_file("items.csv", "items", status=2)
    job.pay_file("items.csv", "items", "--skip-bad bad.csv @firm", status=1)


def status_column(job: Job) -> None:
    _write_with_column(job, "Status", "Approved", "Approved", "Approved")
    job.save_layout("items.csv")
    _second_row_stops(job, "Status", "Approved", "Cancelled", "Approved")
    _second_row_stops(job, "Payment status", "Approved", "On hold", "Approved")


def rows_marked_as_paid(job: Job) -> None:
    _write_with_column(job, "Paid", "No", "No", "No")
    job.save_layout("items.csv")
    _second_row_stops(job, "Paid", "No", "Yes", "No")
    _second_row_stops(job, "Amount paid", "0.00", "22.00", "0.00")


def row_marked_as_a_credit(job: Job) -> None:
    _write_with_column(job, "Dr/Cr", "DR", "DR", "DR")
    job.save_layout("items.csv")
    _second_row_stops(job, "Dr/Cr", "DR", "CR", "DR")
    job.pay_file("items.csv", "items", "--ignore-column Dr/Cr @firm")


def wrong_total_and_later_date(job: Job) -> None:
    job.write("due.csv", "Id,Account,Amount", f"1,{job.anna},31.00", f"2,{job.ben},32.00")
    job.save_layout("due.csv")
    job.write("due.csv", "Id,Account,Amount", f"1,{job.anna},31.00", f"2,{job.ben},32.00", "Total,,96.00")
    job.pay_file("due.csv", "due", status=2)
    job.write("due.csv", "Id,Account,Amount,Execution date", f"1,{job.anna},31.00,", f"2,{job.ben},32.00,{job.day(3)}")
    job.pay_file("due.csv", "due", status=2)
    job.pay_file("due.csv", "due", "--early @firm")


JOBS = (
    *(edited_row, corrected_copy_of_a_run, only_new_rows, unique_references),
    *(status_column, rows_marked_as_paid, row_marked_as_a_credit, wrong_total_and_later_date),
)
