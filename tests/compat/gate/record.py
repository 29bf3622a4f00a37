"""Records the interface of a new release: `python -m gate.record VERSION COMMIT BIN_DIR`.

BIN_DIR must hold the binaries of COMMIT. A file that exists is never overwritten.
"""

import argparse
import json
import subprocess
import tempfile
from pathlib import Path

from gate import cli_help, config_keys, digests, metrics
from gate.binaries import Binaries
from gate.expect import Json, require
from gate.network import Network
from gate.release import PROJECT, RELEASES

# The last metrics to appear after a node starts.
LATE_METRICS = {"syndic_last_vote_view", "syndic_clock_offset_seconds", "syndic_peer_round_trip_seconds"}


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("version")
    parser.add_argument("commit")
    parser.add_argument("bin_dir", type=Path)
    parser.add_argument("--base-port", type=int, default=21000)
    options = parser.parse_args()
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as workdir:
        recorded = read_interface(Binaries(options.bin_dir.resolve(), Path(workdir)), options.base_port)
    pages = [
        path for path in git("ls-tree", "-r", "--name-only", options.commit, "docs").split() if path.endswith(".md")
    ]
    recorded["digests.json"] = digests.rows(git("show", f"{options.commit}:{page}") for page in pages)

    files = {name: json.dumps(value, indent=1, sort_keys=True) + "\n" for name, value in recorded.items()}
    files["commit"] = git("rev-parse", f"{options.commit}^{{commit}}")
    directory = RELEASES / options.version
    directory.mkdir(exist_ok=True)
    for name, text in files.items():
        if (directory / name).exists():
            print(f"kept {name}")
        else:
            (directory / name).write_text(text, encoding="utf-8")
            print(f"recorded {name}")


def read_interface(binaries: Binaries, base_port: int) -> dict[str, Json]:
    network = Network(binaries.workdir, base_port)
    network.create(binaries)
    api = network.nodes[0].api

    def all_metrics() -> dict[str, metrics.Family]:
        families = metrics.families(metrics.scrape(api))
        require(families.keys() >= LATE_METRICS, f"metrics are missing: {LATE_METRICS - families.keys()}")
        return families

    with network.running(binaries):
        return {
            "openapi.json": api.get("/openapi.json"),
            "metrics.json": network.eventually(all_metrics),
            "cli-help.json": cli_help.read_all(binaries.attempt),
            "config-keys.json": config_keys.read_defaults(binaries),
        }


def git(*words: str) -> str:
    return subprocess.check_output(["git", "-C", str(PROJECT), *words], encoding="utf-8")


if __name__ == "__main__":
    main()
