"""What a firm owes, and which of those debts each of its exports lists. No story knows how a file looks."""

from collections.abc import Callable
from dataclasses import dataclass, replace

from gate.verdicts.pair import draw


@dataclass(frozen=True)
class Debt:
    """Two rows pay the same debt if they agree in `party`, `serial` and `part`."""

    party: int
    # Counts the party's invoices or paydays.
    serial: int
    cents: int
    day: int
    part: int = 1

    @property
    def subject(self) -> tuple[int, int, int]:
        return (self.party, self.serial, self.part)


# Each export's day and debts.
Exports = list[tuple[int, list[Debt]]]
# Takes the debts of the first export, and the day of the last.
Story = Callable[[list[Debt], int], Exports]


def first_debts(name: str, count: int) -> list[Debt]:
    """No two have the same amount, before or after `_other`."""
    return [Debt(party, 0, 2000 * (party + 1) + draw(900, name, party), 0) for party in range(count)]


def _next(debt: Debt, day: int) -> Debt:
    return replace(debt, serial=debt.serial + 1, day=day)


def _other(debt: Debt) -> Debt:
    return replace(debt, cents=debt.cents + 1000 + debt.party)


def _newcomers(debts: list[Debt], day: int, count: int) -> list[Debt]:
    return [Debt(len(debts) + place, 1, 15_000 + 710 * place, day) for place in range(count)]


def _then(second: Callable[[list[Debt], int], list[Debt]]) -> Story:
    return lambda debts, day: [(0, debts), (day, second(debts, day))]


def _window(debts: list[Debt], _: int) -> Exports:
    """A daily rate, from an export of the last two days."""
    days = [[replace(debt, serial=day, day=day) for debt in debts] for day in range(3)]
    return [(0, days[0]), (1, days[0] + days[1]), (2, days[1] + days[2])]


def _early(debts: list[Debt], day: int) -> Exports:
    """The file is paid before its date, and again on that date."""
    later = [replace(debt, day=day) for debt in debts]
    return [(0, later), (day, later)]


STORIES: dict[str, Story] = {
    # Only new debts.
    "equal-amounts": _then(lambda debts, day: [_next(debt, day) for debt in debts]),
    "other-amounts": _then(lambda debts, day: [_other(_next(debt, day)) for debt in debts]),
    "one-equal-amount": _then(
        lambda debts, day: [_next(debts[0], day), *(_other(_next(debt, day)) for debt in debts[1:])]
    ),
    "chance-amount": _then(lambda debts, day: [*_newcomers(debts, day, 2), _next(debts[0], day)]),
    "instalments": _then(lambda debts, day: [_other(replace(debt, part=2, day=day)) for debt in debts]),
    "one-instalment": _then(
        lambda debts, day: [_other(replace(debts[0], part=2, day=day)), *_newcomers(debts, day, 2)]
    ),
    # Paid debts and new ones.
    "grown": _then(lambda debts, day: [*debts, *_newcomers(debts, day, 2)]),
    "overlap": _then(lambda debts, day: [*debts[-2:], *_newcomers(debts, day, 2)]),
    "one-left-over": _then(lambda debts, day: [debts[0], *_newcomers(debts, day, 2)]),
    "window": _window,
    # Only paid debts.
    "copy": _then(lambda debts, _: debts),
    "reordered": _then(lambda debts, _: debts[::-1]),
    "redated": _then(lambda debts, day: [replace(debt, day=day) for debt in debts]),
    "all-corrected": _then(lambda debts, _: [_other(debt) for debt in debts]),
    "one-corrected": _then(lambda debts, _: [_other(debts[0]), *debts[1:]]),
    "early": _early,
}
