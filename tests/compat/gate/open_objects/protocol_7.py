"""Stories of the objects that protocol 7 added."""

from collections.abc import Iterator

from gate.open_objects.case import Case, Story
from gate.scenario.first_day import PAY, date


def dated_key_lasts_until_it_leaves_the_window(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    recent, old = (
        f"transfer {units} DEM {PAY} --idempotency-key {{alice}}/tip --key-date {date(case, days)} @alice"
        for units, days in ((1, 0), (2, -5))
    )
    case.apply(recent, old)
    case.paid("alice", "bob", 3_00)
    yield
    case.text(recent)
    case.text(old)
    case.expect_balances()
    yield
    case.text(recent)
    case.text(old, status=6)


STORIES: tuple[Story, ...] = (dated_key_lasts_until_it_leaves_the_window,)
