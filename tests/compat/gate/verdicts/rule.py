"""The rule: which verdict a pair must get now, given those of the releases.

The *judges* of a saved layout are its own release and every later one. A file stops only where all of them stopped, and
gets a warning where only some did. Without a saved layout, the newest release is the only judge.
"""

from collections.abc import Iterator, Mapping, Sequence

from gate.verdicts.pair import Exemption, Layout, Pair, amount_text
from gate.verdicts.verdict import ASKED, BAD, CALLED_PAID, EARLIER_FILE_UNPAID, PAID, Verdict

# What the advice to upgrade must say for a stop that a release added.
ADVICE = {"0.5.0": "version = 1", "0.6.0": "version = 3"}


def faults(pair: Pair, recorded: Mapping[str, Verdict], found: Verdict) -> list[str]:
    """`recorded` has the releases that can play the pair, the oldest first."""
    if found.code == EARLIER_FILE_UNPAID:
        return [EARLIER_FILE_UNPAID]
    judges = dict(list(recorded.items())[-1:]) if pair.layout is Layout.NONE else recorded
    return [*_money(pair, found), *_outcome(pair, judges, found)]


def _lines(pair: Pair, places: set[int]) -> str:
    return "line " + ", ".join(str(pair.files[-1].first_line + place) for place in sorted(places))


def _money(pair: Pair, found: Verdict) -> Iterator[str]:
    paid = found.places(PAID)
    if twice := {place for place in paid if pair.rows[place].is_exact}:
        yield f"an exact key or identity is paid twice: {_lines(pair, twice)}"
    if found.moved != (reported := sum(pair.rows[place].cents for place in paid)):
        yield f"{amount_text(found.moved)} moved, but the paid rows add up to {amount_text(reported)}"


def _outcome(pair: Pair, judges: Mapping[str, Verdict], found: Verdict) -> Iterator[str]:
    stops = {version: verdict for version, verdict in judges.items() if verdict.stops}
    passes = {version: verdict for version, verdict in judges.items() if not verdict.stops}
    if not passes:
        yield from _after_stops(pair, list(stops.values()), found)
        return
    own, newest = next(iter(judges.values())), list(judges.values())[-1]
    # The layout's release took these rows for earlier payments, and the newest release leaves that to a person.
    if doubted := own.places(*CALLED_PAID) & newest.places(ASKED):
        wrongly = {place for place in doubted if pair.rows[place].is_owed}
        if unasked := wrongly - found.places(ASKED):
            yield f"a row that was wrongly called paid is no question: {_lines(pair, unasked)}"
        # No program can tell a row that was rightly called paid from those, so it may be a question too.
        # That does not hold if the newest release also asked about rows that the layout's release paid.
        if wrongly or (found.stops and found.places(ASKED) == doubted == newest.places(ASKED)):
            return
    if found.stops:
        yield f"it stops, but {' and '.join(passes)} did not"
        return
    # With --only-new, a later guess takes rows for earlier payments instead of asking. It too needs a later layout.
    for version, later in judges.items():
        if not stops and (skipped := own.places(PAID) & later.places(*CALLED_PAID)):
            yield from _same_payments(pair, [own], found)
            yield from _advice(pair, version, skipped, found)
            return
    yield from _same_payments(pair, list(passes.values()), found)
    if not newest.stops and found.rows == newest.rows:
        if lost := set(newest.warned) - set(found.warned):
            yield f"the result file has lost its warning: {_lines(pair, lost)}"
        if newest.warns and not found.warns:
            yield "--json has lost its warnings"
    named = set().union(*(stop.places(ASKED, BAD) for stop in stops.values()))
    # A row that is not paid now needs no warning.
    if stops and (not named or named & found.places(PAID)):
        yield from _warnings(named, found)
        # An upgrade changes nothing where the file disproves the guess.
        if not own.stops and pair.exemption is not Exemption.DISPROVED:
            yield from _advice(pair, next(iter(stops)), named, found)
    if found.advice and pair.layout is not Layout.UNVERSIONED and found.advice in pair.files[-1].layout:
        yield f"it advises `{found.advice}`, which the layout has"


def _after_stops(pair: Pair, stops: Sequence[Verdict], found: Verdict) -> Iterator[str]:
    must_pay = pair.exemption is Exemption.UNRELATED_DATE and pair.layout is Layout.UNVERSIONED
    if must_pay or (pair.exemption is Exemption.DISPROVED and not found.stops):
        if found.status != 0 or set(found.rows) != {PAID}:
            yield "it must be paid with a warning"
        else:
            yield from _warnings(stops[-1].places(ASKED, BAD), found)
    elif not found.stops:
        yield "it does not stop, but every release since its layout did"
    elif found.code not in {stop.code for stop in stops}:
        yield f"it stops with another code: {found.code or 'none'}"
    else:
        named = [stop.places(ASKED, BAD) for stop in stops]
        if other := (set.intersection(*named) - found.places(ASKED, BAD)) | found.places(ASKED, BAD).difference(*named):
            yield f"it stops at other rows: {_lines(pair, other)}"


def _same_payments(pair: Pair, passes: Sequence[Verdict], found: Verdict) -> Iterator[str]:
    """Where releases paid different rows, the one that paid exactly what was owed is right."""
    owed = {place for place, row in enumerate(pair.rows) if row.is_owed}
    wanted = [verdict for verdict in passes if verdict.places(PAID) == owed] or passes
    if (found.status, found.rows) not in {(verdict.status, verdict.rows) for verdict in wanted}:
        yield f"it must have status {wanted[-1].status} and the outcomes {', '.join(wanted[-1].rows)}"


def _warnings(named: set[int], found: Verdict) -> Iterator[str]:
    """`named` has the rows at which a release stopped. A stop at a title names none, so any row will do."""
    if not found.warns:
        yield "--json has no warning, but a release stopped"
    if not any(place in named or not named for place in found.warned):
        yield "the result file has no warning where a release stopped"


def _advice(pair: Pair, version: str, named: set[int], found: Verdict) -> Iterator[str]:
    """Each paid row at which the upgraded layout would stop says so."""
    if found.advice != ADVICE[version]:
        yield f"no warning in --json says `{ADVICE[version]}`"
    if not found.advised:
        yield f"no warning in the result file says `{ADVICE[version]}`"
    elif silent := (named & found.places(PAID)) - set(found.advised):
        yield f"the result file does not say `{ADVICE[version]}` on {_lines(pair, silent)}"
