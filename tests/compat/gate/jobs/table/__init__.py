"""The jobs that the next release records. A check never reads this table: its recording has the inputs too."""

from datetime import date

from gate.expect import Json
from gate.jobs.table import (
    dated_keys,
    declared_sources,
    direct_debits,
    doubts,
    iso_20022,
    payment_files,
    reconciliations,
    single_payments,
    statements,
    stopped_files,
    stored_files,
    work_lists,
)
from gate.jobs.table.job import Job

FIRST_MONDAY = date(2027, 2, 1)
SUBJECTS = (
    *(payment_files, stopped_files, iso_20022, stored_files, single_payments),
    *(direct_debits, statements, reconciliations, work_lists, declared_sources, doubts, dated_keys),
)


def jobs() -> list[Json]:
    """Each function of a subject's `JOBS` is one job. It starts on the first Monday that no earlier job has passed."""
    planned: list[Json] = []
    monday = FIRST_MONDAY
    for number, describe in enumerate((each for subject in SUBJECTS for each in subject.JOBS), 1):
        job = Job(describe.__name__.replace("_", "-"), number, monday)
        describe(job)
        planned.append(job.as_json())
        monday = job.next_monday()
    return planned
