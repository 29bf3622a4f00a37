"""Runs checks and reports each in one line. `scripts/gate` validates the arguments and documents them."""

import argparse
import io
import signal
import sys
import tempfile
import time
import traceback
import unittest
from collections.abc import Callable
from functools import partial
from pathlib import Path

from gate import client, data, digests, old_clients, resume_bridge, sdks, surface, upgrade
from gate.binaries import Binaries
from gate.expect import GateError, require
from gate.network import API_PORT_OFFSET
from gate.release import PROJECT, Context, Release, all_releases

# Each check with its offset from the base port, so that different checks can share a base port at the same time.
CHECKS: dict[str, tuple[Callable[[Context], str], int]] = {
    "digests": (digests.check, 0),
    "surface": (surface.check, 0),
    "client": (client.check, 10),
    "data": (data.check, 20),
    "upgrade": (upgrade.check, 30),
    "bridge": (resume_bridge.check, 40),
    "sdks": (sdks.check, 50),
    "old-clients": (old_clients.check, 60),
}
# These checks apply only to a release that has the file: 0.1.0 had neither a bridge nor SDKs.
NEEDED_FILES = {"bridge": "bridge.json", "sdks": "sdk", "old-clients": "bridge.json"}


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/gate")
    parser.add_argument("checks", nargs="+", choices=["selftest", *CHECKS])
    parser.add_argument("--bin", type=Path, required=True)
    parser.add_argument("--base-port", type=int, required=True)
    parser.add_argument("--days-ahead", type=float, required=True)
    parser.add_argument("--release")
    parser.add_argument("--old-bin", type=lambda path: Path(path).resolve())
    parser.add_argument("--sdk-dir", type=lambda path: Path(path).resolve(), default=PROJECT / "sdk")
    options = parser.parse_args()
    releases = [release for release in all_releases() if options.release in (None, release.version)]
    if not releases:
        parser.error("no such release in tests/compat/releases")
    if options.old_bin and len(releases) > 1:
        parser.error("--old-bin needs --release, because there are several releases")

    results: list[bool] = []
    for name in options.checks:
        if name == "selftest":
            results.append(report(name, selftest))
            continue
        covered = [release for release in releases if release.has(NEEDED_FILES.get(name, "commit"))]
        if not covered:
            print(f"gate: {name}: does not apply to release {options.release}")
        # There is one client, and it uses none of the recorded files.
        for release in covered[:1] if name == "client" else covered:
            results.append(report(f"{name} {release.version}", partial(run_check, name, release, options)))
    return 0 if all(results) else 1


def run_check(name: str, release: Release, options: argparse.Namespace) -> str:
    check, offset = CHECKS[name]
    base_port = options.base_port + offset
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as workdir:
        # SYNDIC_NODE keeps every command away from a node that runs on the default port.
        variables = {"SYNDIC_NODE": f"http://127.0.0.1:{base_port + API_PORT_OFFSET}"}
        binaries = Binaries(options.bin.resolve(), Path(workdir).resolve(), variables)
        return check(Context(release, binaries, base_port, options.days_ahead, options.old_bin, options.sdk_dir))


def selftest() -> str:
    package, output = Path(__file__).parent, io.StringIO()
    suite = unittest.defaultTestLoader.discover(str(package / "selftest"), top_level_dir=str(package.parent))
    result = unittest.TextTestRunner(output).run(suite)
    require(result.wasSuccessful() and result.testsRun > 0, output.getvalue())
    return f"{result.testsRun} tests"


def report(title: str, check: Callable[[], str]) -> bool:
    started = time.monotonic()
    try:
        summary = check()
    except Exception as error:
        # An answer without an expected field raises KeyError, and the traceback shows which answer it was.
        print(f"gate: {title}: FAILED: {error if isinstance(error, GateError) else traceback.format_exc()}")
        return False
    print(f"gate: {title}: ok in {time.monotonic() - started:.0f} s: {summary}")
    return True


if __name__ == "__main__":
    # Unwinding stops the nodes and removes the temporary directory.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        sys.exit(main())
    except KeyboardInterrupt:
        sys.exit("gate: interrupted")
