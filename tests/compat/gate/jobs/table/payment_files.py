"""Tables that are paid with a saved layout."""

from gate.jobs.table.job import Job


def id_heading(job: Job) -> None:
    rows = (f"1,{job.anna},12.40,Travel", f"2,{job.ben},7.25,Meals", f"003,{job.cleo},30.00,Hotel")
    job.write("expenses.csv", "Id,Account,Amount,Purpose", *rows)
    job.save_layout("expenses.csv")
    job.run("file inspect expenses.csv --layout layout.toml")
    job.pay_file("expenses.csv", "expenses", "--dry-run @firm")
    job.pay_file("expenses.csv", "expenses")
    job.pay_file("expenses.csv", "expenses")


def reference_heading(job: Job) -> None:
    """Four rows make a payout. The repeat has no journal, as on another machine."""
    rows = (f"S-71,{job.anna},81.00", f"S-72,{job.ben},9.99", f"S-73,{job.cleo},45.10", f"S-74,{job.anna},3.00")
    job.write("sellers.csv", "Reference,Account,Amount", *rows)
    job.save_layout("sellers.csv")
    job.pay_file("sellers.csv", "sellers")
    job.write("copy.csv", "Reference,Account,Amount", *reversed(rows))
    job.pay_file("copy.csv", "sellers")


def invoice_heading(job: Job) -> None:
    """New invoices are paid, although they have the amounts of the earlier ones."""
    job.write("first.csv", "Invoice,Account,Amount", f"INV-1001,{job.anna},120.00", f"20417,{job.ben},64.50")
    job.save_layout("first.csv")
    job.pay_file("first.csv", "suppliers-1")
    job.wait_until(2)
    job.write("second.csv", "Invoice,Account,Amount", f"INV-1002,{job.anna},120.00", f"20458,{job.ben},64.50")
    job.pay_file("second.csv", "suppliers-2")


def id_and_invoice_headings(job: Job) -> None:
    rows = (f"P-1,INV-31,{job.anna},10.00,Paper,RF18539007547034", f"P-2,,{job.ben},20.00,Tools,")
    job.write("bills.csv", "Id,Invoice number,Account,Amount,Description,Creditor reference", *rows)
    job.save_layout("bills.csv")
    job.pay_file("bills.csv", "bills")
    job.run(f"payments --account {job.firm} --end-to-end-id INV-31")


def id_and_reference_headings(job: Job) -> None:
    """The file has two payers with the same id, and names its asset."""
    rows = (f"1,REF-A,{job.firm},{job.anna},14.00,DEM", f"1,REF-B,{job.ben},{job.cleo},16.00,DEM")
    job.write("mixed.csv", "Id,Reference,From,To,Amount,Currency", *rows)
    job.save_layout("mixed.csv", "")
    job.pay_file("mixed.csv", "mixed", "@firm @ben")


def invoice_number_of_two_suppliers(job: Job) -> None:
    """Their order ids gain a hash of the account, which must never change."""
    rows = (f"1001,{job.anna},15.00", f"1001,{job.ben},25.00", f"1002,{job.ben},35.00")
    job.write("invoices.csv", "Invoice,Account,Amount", *rows)
    job.save_layout("invoices.csv")
    job.pay_file("invoices.csv", "invoices")
    job.pay_file("invoices.csv", "invoices")


def semicolons_ibans_and_a_total(job: Job) -> None:
    job.run(f"alias add {job.anna} DE89370400440532013000 @CD")
    rows = ("A-1;DE89 3704 0044 0532 0130 00;112,40;Büromöbel", f'A-2;{job.ben};7,25;"Porto; März"', "Total;;119,65;")
    job.write("orders.csv", "Supplier payments", "Order id;IBAN;Amount (DEM);Verwendungszweck", *rows)
    job.save_layout("orders.csv", f"--payer {job.firm}")
    job.pay_file("orders.csv", "orders")


def workbook(job: Job) -> None:
    rows = (f"101,{job.anna},210.1,Bonus", f"102,{job.ben},99.99,Bonus", f"103,{job.cleo},300,Bonus")
    job.write("bonus.xlsx", "Staff no,Account,Amount,Text", *rows)
    job.save_layout("bonus.xlsx")
    job.pay_file("bonus.xlsx", "bonus")
    job.pay_file("bonus.xlsx", "bonus")


def monthly_payroll(job: Job) -> None:
    """A forgotten employee is added to the run. The next month has the same ids and amounts."""
    staff = (f"101,{job.anna},150.00", f"102,{job.ben},140.00", f"103,{job.cleo},130.00")

    def export(text: str, count: int) -> None:
        job.write("payroll.csv", "Staff no,Account,Amount,Text", *(f"{row},{text}" for row in staff[:count]))

    export("Salary February", 2)
    job.save_layout("payroll.csv")
    job.pay_file("payroll.csv", "payroll-02")
    export("Salary February", 3)
    job.pay_file("payroll.csv", "payroll-02")
    job.wait_until(28)
    export("Salary March", 3)
    job.pay_file("payroll.csv", "payroll-03")


def insufficient_funds(job: Job) -> None:
    """Only the second row exceeds the balance, in whichever order the rows are sent."""
    job.write("rent.csv", "Id,Account,Amount", f"1,{job.anna},10.00", f"2,{job.ben},1050.00")
    job.save_layout("rent.csv")
    job.pay_file("rent.csv", "rent", "--dry-run @firm", status=1)
    job.pay_file("rent.csv", "rent", "--all-or-nothing @firm", status=1)
    job.pay_file("rent.csv", "rent", "--status-report status.xml @firm", status=1)
    job.run(f"transfer 100.00 DEM --from {job.cleo} --to {job.firm} @cleo")
    job.pay_file("rent.csv", "rent")


def bad_rows_are_skipped(job: Job) -> None:
    rows = (f"1,{job.anna},11.00", f"2,{job.ben},twelve", f"3,{job.cleo},13.005")
    job.write("claims.csv", "Id,Account,Amount", rows[0])
    job.save_layout("claims.csv")
    job.write("claims.csv", "Id,Account,Amount", *rows)
    job.pay_file("claims.csv", "claims", status=2)
    job.pay_file("claims.csv", "claims", "--skip-bad bad.csv @firm", status=1)
    job.write("claims.csv", "Id,Account,Amount", rows[0], f"2,{job.ben},12.00", f"3,{job.cleo},13.00")
    job.pay_file("claims.csv", "claims")


def harmless_columns(job: Job) -> None:
    headings = "Id,Account,Net,VAT,Total,Status,Due date,Cost centre"
    first = f"1,{job.anna},100.00,19.00,119.00,Approved,{job.day(20)},4100"
    job.write("approved.csv", headings, first, f"2,{job.ben},50.00,9.50,59.50,Approved,{job.day(30)},4200")
    job.save_layout("approved.csv")
    job.pay_file("approved.csv", "approved", "--all-or-nothing @firm")


JOBS = (
    *(id_heading, reference_heading, invoice_heading, id_and_invoice_headings, id_and_reference_headings),
    *(invoice_number_of_two_suppliers, semicolons_ibans_and_a_total, workbook, monthly_payroll),
    *(insufficient_funds, bad_rows_are_skipped, harmless_columns),
)
