"""The verdicts of the releases: one file for each, with one line for each pair."""

import json
from collections.abc import Mapping, Sequence
from pathlib import Path

from gate.expect import require
from gate.release import PROJECT, all_releases
from gate.verdicts.pair import Layout, Pair
from gate.verdicts.verdict import Verdict

DIRECTORY = PROJECT / "tests" / "compat" / "verdicts"
# The oldest release that reads each kind of layout, and whose verdicts it keeps.
FIRST_RELEASES = {
    Layout.UNVERSIONED: "0.4.0",
    Layout.VERSION_1: "0.5.0",
    Layout.VERSION_2: "0.5.0",
    Layout.VERSION_3: "0.6.0",
}

# A release's verdicts by the name of the pair, each with the digest of the pair that got it.
Column = dict[str, tuple[str, Verdict]]


def number(version: str) -> tuple[int, ...]:
    return tuple(map(int, version.split(".")))


def can_play(version: str, pair: Pair) -> bool:
    """Whether a release reads the layouts of all of the pair's files."""
    layouts = {file.layout_kind for file in pair.files} - {Layout.NONE}
    return all(number(FIRST_RELEASES[layout]) <= number(version) for layout in layouts)


def load(directory: Path = DIRECTORY) -> dict[str, Column]:
    """By version, the oldest first."""
    columns: dict[str, Column] = {}
    for path in sorted(directory.glob("*.jsonl"), key=lambda path: number(path.stem)):
        lines = map(json.loads, path.read_text(encoding="utf-8").splitlines())
        columns[path.stem] = {name: (digest, Verdict.of_json(fields)) for name, digest, fields in lines}
    return columns


def save(version: str, column: Column, directory: Path = DIRECTORY) -> None:
    lines = ([name, digest, verdict.as_json()] for name, (digest, verdict) in sorted(column.items()))
    text = "".join(json.dumps(line, separators=(",", ":")) + "\n" for line in lines)
    (directory / f"{version}.jsonl").write_text(text, encoding="utf-8")


def require_aligned(columns: Mapping[str, Column], pairs: Sequence[Pair]) -> None:
    """Each release has recorded exactly the pairs that it can play, with the files that they have now."""
    released = {release.version for release in all_releases()}
    missing = (set(FIRST_RELEASES.values()) & released) - set(columns)
    require(not missing, f"no verdicts are recorded for {', '.join(sorted(missing))}")
    for version, column in columns.items():
        wanted = {(pair.name, pair.digest) for pair in pairs if can_play(version, pair)}
        names = sorted({name for name, _ in wanted ^ {(name, digest) for name, (digest, _) in column.items()}})
        require(not names, f"{len(names)} pairs are not those that {version} recorded: {', '.join(names[:5])}")


def of_pair(columns: Mapping[str, Column], pair: Pair) -> dict[str, Verdict]:
    return {version: column[pair.name][1] for version, column in columns.items() if pair.name in column}
