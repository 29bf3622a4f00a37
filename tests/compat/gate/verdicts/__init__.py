"""The `verdicts` check: a saved layout keeps the verdicts that the releases gave to pairs of payment files."""

import shlex
from collections import Counter
from collections.abc import Mapping
from fnmatch import fnmatchcase

from gate.binaries import Binaries
from gate.expect import require
from gate.verdicts import player, records, rule, sequences, unused
from gate.verdicts.pair import Pair, day_text
from gate.verdicts.verdict import Verdict

# Further failures get one line each.
PAIRS_SHOWN_MAX = 10


def all_pairs() -> list[Pair]:
    """Regions overlap, and a pair that two of them have counts once."""
    return list({pair.name: pair for pair in (*sequences.pairs(), *unused.pairs())}.values())


def check(binaries: Binaries, base_port: int, pattern: str | None = None) -> str:
    """With a pattern, plays only the pairs whose names match it, and shows them even if they pass."""
    pairs, columns = all_pairs(), records.load()
    records.require_aligned(columns, pairs)
    # The pairs of a new layout version have no verdicts until its release is recorded.
    pairs = [pair for pair in pairs if records.of_pair(columns, pair) and fnmatchcase(pair.name, pattern or "*")]
    require(bool(pairs), f"no pair is named {pattern}; the names are in tests/compat/verdicts")
    found = player.play(binaries, base_port, pairs)
    failures: list[str] = []
    for pair in pairs:
        recorded = records.of_pair(columns, pair)
        faults = rule.faults(pair, recorded, found[pair.name])
        verdicts = {version: recorded.get(version) for version in columns} | {"now": found[pair.name]}
        if faults:
            is_shown = pattern or len(failures) < PAIRS_SHOWN_MAX
            failures.append(f"{pair.name}: {'; '.join(faults)}" + (describe(pair, verdicts) if is_shown else ""))
        elif pattern:
            print(f"{pair.name}: ok{describe(pair, verdicts)}")
    hint = "`scripts/gate verdicts --pair NAME` plays and shows one"
    require(not failures, "\n".join([f"{len(failures)} of {len(pairs)} pairs; {hint}", *failures]))
    labels = Counter(pair.label.value for pair in pairs)
    return f"{len(pairs)} pairs: {', '.join(f'{count} {label}' for label, count in sorted(labels.items()))}"


def describe(pair: Pair, verdicts: Mapping[str, Verdict | None]) -> str:
    owed = ", ".join("owed" if row.is_owed else "not owed" for row in pair.rows)
    lines = [f"{pair.label.value}{f' ({pair.exemption.value})' if pair.exemption else ''}: {owed}"]
    layout = ""
    for file in pair.files:
        lines.append(f"on {day_text(file.day)}: {shlex.join(pair.command(file))}")
        lines += [f"  {line}" for line in file.text.splitlines()]
        if file.layout != layout:
            lines.append(f"  with the layout: {'; '.join(file.layout.splitlines())}")
        layout = file.layout
    for version, verdict in verdicts.items():
        lines.append(f"{version}: {verdict or 'cannot read the layout'}")
        lines += [f"  {verdict.said[:600]}"] if verdict and verdict.said else []
    return "".join(f"\n    {line}" for line in lines)
