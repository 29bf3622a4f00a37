"""Commands that make one payment, or undo one."""

from gate.jobs.table.job import Job


def transfer_with_order_key(job: Job) -> None:
    order = "--run shop --order 17 --end-to-end-id INV-17 --remittance 'Two chairs'"
    job.pay("20.00", job.anna, order)
    job.pay("20.00", job.anna, order)
    job.pay("25.00", job.anna, order, status=1)
    job.pay("2000.00", job.ben, "--run shop --order 18", status=2)
    job.pay("20.00", job.anna, "--run shop --order 19 --end-to-end-id INV-19")


def transfer_of_a_paid_invoice(job: Job) -> None:
    """The payee, the invoice and the amount are the same, and only the key differs."""
    first = f"--idempotency-key {job.firm}/invoice-21 --end-to-end-id INV-21"
    job.pay("21.00", job.anna, first)
    job.pay("21.00", job.anna, first)
    job.pay("21.00", job.anna, "--run again --order 1 --end-to-end-id INV-21", status=2)
    job.pay("21.00", job.anna, "--run again --order 1 --end-to-end-id INV-21 --allow-similar")


def refunds(job: Job) -> None:
    job.pay("50.00", job.anna, "--run shop --order 1 --end-to-end-id INV-31 --refundable-days 30", sale="transaction")
    job.run("refund $sale 20.00 --reason Damaged @anna")
    job.run("refund $sale 20.00 --reason Damaged @anna", status=2)
    job.run("refund $sale 31.00 --sequence 2 @anna", status=2)
    job.run("refund $sale 30.00 --sequence 2 @anna")


def recall_and_return(job: Job) -> None:
    job.pay("40.00", job.anna, "--run shop --order 1 --end-to-end-id INV-41", payment="transaction")
    job.run("recall $payment --code DUPL --reason 'Paid twice' @firm")
    job.run(f"exceptions {job.anna}")
    part = f"return $payment 15.00 --code FOCR --idempotency-key {job.anna}/part-1 @anna"
    job.run(part)
    job.run(part)
    job.run(f"return $payment --code FOCR --idempotency-key {job.anna}/part-2 @anna")
    job.run(f"payments --account {job.firm} --end-to-end-id INV-41")


def holds(job: Job) -> None:
    """One hold is captured in part, one is released, and one expires."""
    parties = f"--from {job.firm} --to {job.anna}"
    job.run(f"hold reserve room-1 25.00 DEM {parties} @firm")
    job.run(f"hold reserve room-1 25.00 DEM {parties} @firm")
    job.run(f"hold capture room-1 20.00 {parties} @anna")
    job.run(f"hold capture room-1 20.00 {parties} @anna")
    job.run(f"hold reserve room-2 35.00 DEM {parties} @firm")
    job.run(f"hold release room-2 {parties} @anna")
    job.run(f"hold reserve room-3 45.00 DEM {parties} --for 1d @firm")
    job.wait_until(2)


def payment_request(job: Job) -> None:
    job.run(f"request create DEM 18.00 --to {job.firm} --invoice INV-51 --note Lunch @firm", made="transaction")
    job.run(f"request pay $made:0 --by {job.anna} @anna")
    job.run(f"request pay $made:0 --by {job.ben} @ben", status=2)


JOBS = (transfer_with_order_key, transfer_of_a_paid_invoice, refunds, recall_and_return, holds, payment_request)
