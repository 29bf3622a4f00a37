"""Reads a node's event stream, and compares events with recorded ones."""

import json
from collections import Counter
from collections.abc import Sequence

from gate.api import Api
from gate.expect import GateError, Json, difference, require

# The fields of a node's event that strict clients reject if anything is added to them.
STRICT_FIELDS = ("bookings", "events")


def read(api: Api, query: str, height: int) -> list[Json]:
    """The events from the start of the chain to `height`. `query` must not exclude the events of blocks."""
    events: list[Json] = []
    with api.open(f"/v1/events?after=0:0&{query}") as stream:
        require(stream.status == 200, f"/v1/events?{query}: status {stream.status}")
        for line in stream:
            if line.startswith(b"data:"):
                events.append(json.loads(line.removeprefix(b"data:")))
                if events[-1]["kind"] == "block" and int(events[-1]["height"]) >= height:
                    return events
    raise GateError(f"/v1/events?{query} ended before block {height}")


def faults(subject: str, old: Sequence[Json], new: Sequence[Json], key: str, is_strict: bool = False) -> list[str]:
    """`new` must have each event of `old` once, in the same order. The field `key` identifies an event."""
    wanted, found = Counter(event[key] for event in old), Counter(event[key] for event in new)
    problems = [f"lost: {subject} {each}" for each in wanted - found]
    problems += [f"{'repeated' if each in wanted else 'unexpected'}: {subject} {each}" for each in found - wanted]
    if problems:
        return problems
    if [event[key] for event in old] != [event[key] for event in new]:
        return [f"reordered: {subject}"]
    for before, now in zip(old, new, strict=True):
        if fault := difference(now, before):
            problems.append(f"changed: {subject} {before[key]}: {fault}")
        elif is_strict:
            grown = [name for name in STRICT_FIELDS if name in before and now[name] != before[name]]
            problems += [f"added to: {subject} {before[key]}: .{name}, which is read strictly" for name in grown]
    return problems
