"""Runs checks and reports each in one line. `scripts/gate` validates the arguments and documents them."""

import argparse
import io
import signal
import sys
import tempfile
import time
import traceback
import unittest
from collections.abc import Callable, Sequence
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from gate import (
    client,
    data,
    digests,
    interbank,
    jobs,
    old_clients,
    resume_bridge,
    sdks,
    semver,
    statuses,
    surface,
    upgrade,
    verdicts,
    wrapped_keys,
)
from gate.binaries import Binaries
from gate.expect import GateError, require
from gate.network import API_PORT_OFFSET
from gate.release import PROJECT, Context, Release, all_releases


@dataclass(frozen=True)
class Check:
    # Checks `context.release`, or all of the given releases at once if `is_shared`.
    run: Callable[[Context, Sequence[Release]], str]
    # From the base port, so that different checks can share a base port at the same time.
    port_offset: int
    # The check applies only to a release that has this file.
    needed_file: str = "commit"
    is_shared: bool = False


def each(check: Callable[[Context], str]) -> Callable[[Context, Sequence[Release]], str]:
    return lambda context, _: check(context)


CHECKS = {
    "digests": Check(each(digests.check), 0),
    "surface": Check(surface.check, 0, is_shared=True),
    # There is one client, and it uses none of the recorded files.
    "client": Check(each(client.check), 10, is_shared=True),
    "data": Check(each(data.check), 20),
    "upgrade": Check(each(upgrade.check), 30),
    "bridge": Check(each(resume_bridge.check), 40, "bridge.json"),
    "sdks": Check(sdks.check, 50, "sdk", is_shared=True),
    "old-clients": Check(each(old_clients.check), 60, "bridge.json"),
    # Its private ledger has the offset 90.
    "gateway": Check(each(interbank.check), 70, interbank.ARCHIVE),
    "statuses": Check(statuses.check, 80, statuses.FILE, is_shared=True),
    "jobs": Check(jobs.check, 83, jobs.FILE, is_shared=True),
    "wrapped-keys": Check(each(wrapped_keys.check), 85, wrapped_keys.ARCHIVE),
    "semver": Check(semver.check, 0, is_shared=True),
}
VERDICTS_PORT_OFFSET = 98


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/gate")
    parser.add_argument("checks", nargs="+", choices=["selftest", "verdicts", *CHECKS])
    parser.add_argument("--bin", type=Path, required=True)
    parser.add_argument("--base-port", type=int, required=True)
    parser.add_argument("--days-ahead", type=float, required=True)
    parser.add_argument("--release")
    parser.add_argument("--old-bin", type=lambda path: Path(path).resolve())
    parser.add_argument("--sdk-dir", type=lambda path: Path(path).resolve(), default=PROJECT / "sdk")
    parser.add_argument("--package")
    parser.add_argument("--pair")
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
        if name == "verdicts":
            results.append(report(name, partial(replay_verdicts, options)))
            continue
        check = CHECKS[name]
        covered = [release for release in releases if release.has(check.needed_file)]
        if not covered:
            print(f"gate: {name}: does not apply to release {options.release}")
            continue
        for group in [covered] if check.is_shared else [[release] for release in covered]:
            title = f"{name} {', '.join(release.version for release in group)}"
            results.append(report(title, partial(run_check, check, group, options)))
    return 0 if all(results) else 1


def run_check(check: Check, releases: Sequence[Release], options: argparse.Namespace) -> str:
    base_port = options.base_port + check.port_offset
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as workdir:
        # SYNDIC_NODE keeps every command away from a node that runs on the default port.
        variables = {"SYNDIC_NODE": f"http://127.0.0.1:{base_port + API_PORT_OFFSET}"}
        binaries = Binaries(options.bin.resolve(), Path(workdir).resolve(), variables)
        context = Context(
            releases[0], binaries, base_port, options.days_ahead, options.old_bin, options.sdk_dir, options.package
        )
        return check.run(context, releases)


def replay_verdicts(options: argparse.Namespace) -> str:
    """Its rule compares several releases, so `--release` does not apply."""
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as workdir:
        binaries = Binaries(options.bin.resolve(), Path(workdir).resolve())
        return verdicts.check(binaries, options.base_port + VERDICTS_PORT_OFFSET, options.pair)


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
