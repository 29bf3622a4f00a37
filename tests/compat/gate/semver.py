"""The `semver` check: cargo-semver-checks finds no break of the newest release's Rust libraries.

The tool gets rustdoc's files instead of making them. By itself it would skip unpublished packages, ignore Cargo.lock,
and compile the dependencies again for each library.
"""

import json
import re
import subprocess
from collections.abc import Collection, Sequence
from pathlib import Path

from gate import old_build, rustdoc
from gate.expect import Json, expect_no_faults, require
from gate.release import CACHE, PROJECT, Context, Release

# The options with which the tool itself runs rustdoc.
RUSTDOC_FLAGS = "--document-private-items --document-hidden-items --cap-lints=allow"
# The tool's exit status if it ran and found breaks.
BREAKS_FOUND = 100


def check(context: Context, releases: Sequence[Release]) -> str:
    release, cache = releases[-1], CACHE / "semver"
    source = cache / release.commit / "source"
    source.parent.mkdir(parents=True, exist_ok=True)
    old_build.export_source(release, source)
    # In one target directory, Cargo could take one checkout's packages for the other's.
    old = rustdoc.describe(source, RUSTDOC_FLAGS, source.with_name("target"), context.package)
    new = {path.name: path for path in rustdoc.describe(PROJECT, RUSTDOC_FLAGS, cache / "current", context.package)}
    found: list[str] = []
    for path in old:
        breaks = compare(path, new[path.name]) if path.name in new else ["the library is gone"]
        found += [f"{path.stem}: {each}" for each in breaks]
    expect_no_faults(found)
    return f"{len(old)} libraries compared with release {release.version}"


def compare(old: Path, new: Path) -> list[str]:
    # From the version numbers, the tool would take 0.3 to 0.4 for a major release and allow every break.
    command = ["cargo-semver-checks", "semver-checks", "--release-type=minor", "--color=never"]
    files = [f"--baseline-rustdoc={old}", f"--current-rustdoc={new}"]
    done = subprocess.run([*command, *files], capture_output=True, encoding="utf-8")
    require(done.returncode in (0, BREAKS_FOUND), f"cargo-semver-checks failed on {new}: {done.stderr[-2000:]}")
    return faults(done.stdout, wire_variants(new.stem, json.loads(new.read_bytes()))) if done.returncode else []


def faults(report: str, allowed: Collection[str]) -> list[str]:
    """The breaks in the report of a failed run, apart from the `allowed` new variants."""
    failures = re.findall(r"(?ms)^--- failure (\w+):(.*?)(?=^--- |\Z)", report)
    places = {lint: re.findall(r"(?m)^  (\S.*)", text.partition("\nFailed in:\n")[2]) for lint, text in failures}
    require(bool(places) and all(places.values()), f"cannot read the report of cargo-semver-checks:\n{report[-2000:]}")
    return [
        f"{lint}: {place}"
        for lint, listed in places.items()
        for place in listed
        if not (lint == "enum_variant_added" and place.split()[1] in allowed)
    ]


def wire_variants(library: str, document: Json) -> set[str]:
    """As `Enum:Variant`, the variants of enums that have a binary encoding or are part of the API's JSON."""
    index, trait = document["index"], "Serialize" if library == "syndic_api_schema" else "Encode"
    wire: set[str] = set()
    other: set[str] = set()
    for item in index.values():
        if enum := item["inner"].get("enum"):
            blocks = (index[str(each)]["inner"]["impl"] for each in enum["impls"])
            traits = [block["trait"]["path"] for block in blocks if block["trait"] and not block["blanket_impl"]]
            variants = wire if trait in (path.rpartition("::")[2] for path in traits) else other
            variants.update(f"{item['name']}:{index[str(each)]['name']}" for each in enum["variants"])
    # The report does not tell enums of the same name apart.
    return wire - other
