"""Payments whose idempotency key has a date."""

from gate.jobs.table.job import Job


def dated_key(job: Job) -> None:
    """The key is on the last day of its window. A day later, its repeat is refused."""
    flags = f"--idempotency-key {job.firm}/tip --key-date {job.day(-7)}"
    job.pay("5.00", job.anna, flags)
    job.pay("5.00", job.anna, flags)
    job.pay("6.00", job.anna, flags, status=2)
    job.wait_until(1)
    job.pay("5.00", job.anna, flags, status=6)


JOBS = (dated_key,)
