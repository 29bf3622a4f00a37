"""Records a release: `python -m gate.record VERSION COMMIT BIN_DIR`. BIN_DIR must hold the binaries of COMMIT.

Each part is recorded unless the release's folder has it already, so a recorded file is never replaced.
"""

import argparse
import gzip
import json
import signal
import tempfile
from collections.abc import Callable, Mapping
from pathlib import Path

from gate import (
    cli_help,
    config_keys,
    digests,
    interbank,
    jobs,
    metrics,
    old_build,
    proto,
    record_network,
    sdks,
    statuses,
    wrapped_keys,
)
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries, output
from gate.expect import Json, require
from gate.network import API_PORT_OFFSET, Network
from gate.release import PROJECT, RELEASES, Release

# The last metrics to appear after a node starts.
LATE_METRICS = {"syndic_last_vote_view", "syndic_clock_offset_seconds", "syndic_peer_round_trip_seconds"}

# The SDK programs of the next release. Any folder in `releases/` would count as a release.
NEXT_PROGRAMS = RELEASES.parent / "next-sdk"

# Files by name. Bytes are written as they are, and anything else as JSON.
Files = Mapping[str, Json]


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version")
    parser.add_argument("commit")
    parser.add_argument("bin_dir", type=Path)
    parser.add_argument("--source", type=Path, help="a writable copy of COMMIT's tree, instead of one from git")
    options = parser.parse_args()
    release = Release(RELEASES / options.version)
    commit = output(["git", "-C", PROJECT, "rev-parse", f"{options.commit}^{{commit}}"])
    if not release.has("commit"):
        write(release, {"commit": commit.encode()})
    require(release.commit == commit.strip(), f"release {release.version} is commit {release.commit}")
    if not release.has("sdk"):
        require(NEXT_PROGRAMS.is_dir(), f"write the four SDK programs in {NEXT_PROGRAMS} first")
        NEXT_PROGRAMS.rename(release.directory / "sdk")
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
        scratch = Path(name).resolve()
        source = options.source.resolve() if options.source else scratch / "source"
        if not options.source:
            old_build.export_source(release, source)

        def binaries(folder: str) -> Binaries:
            (scratch / folder).mkdir()
            node = f"http://127.0.0.1:{RECORDED_BASE_PORT + API_PORT_OFFSET}"
            return Binaries(options.bin_dir.resolve(), scratch / folder, {"SYNDIC_NODE": node})

        # Each part under the name of one of its files.
        parts: dict[str, Callable[[], Files]] = {
            "openapi.json": lambda: read_interface(binaries("interface"), source),
            "expected.json": lambda: record_network.record(binaries("network"), source, release.protocol),
            "sdk/python.names": lambda: sdks.record_names(source / "sdk", scratch),
            "dev.json": lambda: sdks.record_tasks(release, source / "sdk", binaries("tasks")),
            interbank.ARCHIVE: lambda: interbank.record(binaries("interbank")),
            wrapped_keys.ARCHIVE: lambda: wrapped_keys.record(binaries("wrapped-keys")),
            statuses.FILE: lambda: statuses.record(binaries("statuses")),
            jobs.FILE: lambda: jobs.record(binaries("jobs")),
        }
        for marker, part in parts.items():
            if release.has(marker):
                print(f"kept the part with {marker}")
            else:
                write(release, part())


def write(release: Release, files: Files) -> None:
    for name, value in files.items():
        data = value if isinstance(value, bytes) else (json.dumps(value, indent=1, sort_keys=True) + "\n").encode()
        path = release.directory / name
        path.parent.mkdir(parents=True, exist_ok=True)
        with path.open("xb") as file:
            file.write(gzip.compress(data, mtime=0) if name.endswith(".gz") else data)
        print(f"recorded {name}")


def read_interface(binaries: Binaries, source: Path) -> Files:
    network = Network(binaries.workdir, RECORDED_BASE_PORT)
    network.create(binaries)
    api = network.nodes[0].api

    def all_metrics() -> dict[str, metrics.Family]:
        families = metrics.families(metrics.scrape(api))
        require(families.keys() >= LATE_METRICS, f"metrics are missing: {LATE_METRICS - families.keys()}")
        return families

    pages = (page.read_text(encoding="utf-8") for page in sorted((source / "docs").rglob("*.md")))
    with network.running(binaries):
        return {
            "release.json": {
                "protocol": api.get("/v1/status")["protocol"]["known"],
                "reported_version": binaries.run("syndic-node", "--version").split()[1],
            },
            "openapi.json.gz": api.get("/openapi.json"),
            "metrics.json": network.eventually(all_metrics),
            "cli-help.json.gz": cli_help.read_all(binaries.attempt),
            "config-keys.json": config_keys.read_defaults(binaries),
            "digests.json": digests.rows(pages),
            **{path.name: path.read_bytes() for path in (source / proto.FOLDER).glob("*.proto")},
        }


if __name__ == "__main__":
    # Unwinding stops the servers and removes the temporary directory.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    main()
