"""Runs the table of situations through each client, and prints where an answer differs."""

import argparse
import json
import os
import shutil
import signal
import sys
import tempfile
import time
import traceback
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass
from decimal import Decimal
from functools import partial
from itertools import groupby
from pathlib import Path

import banks
import failed_returns
import refunds
import routes
import rows
import table as reach
from cast import Cast, let_keys_expire, on_dev_ledger, on_private_ledger, on_shared_ledger
from command_line import CommandLine
from demokit.steps import StepError, concurrently
from network import Api, Json, TlsNetwork, dev_network
from plain_http import PlainHttp
from rows import CLIENTS, SDKS, Client, Row, filled
from screening import blocked_payees
from sdks import Sdk

#: How long a payment may take to reach its payee after its client has reported it.
SETTLING_SECONDS = 60


@dataclass
class Trial:
    """The rows of one client."""

    client: str
    rows: list[Row]
    #: By ledger.
    casts: dict[str, Cast]
    clients: dict[str, Client]

    def run(self) -> list[str]:
        """Returns what differs."""
        before = self.casts["shared"].balances()
        answers: dict[str, Json] = {}
        failures: list[str] = []
        # Starting an SDK's runner is slow, so it gets all consecutive rows at once.
        for performer, group in groupby(self.rows, lambda row: row.by or self.client):
            batch = list(group)
            calls = [self.casts[row.ledger].call(row) for row in batch]
            try:
                results = self.clients[performer].perform(calls)
            except StepError as error:
                return [*failures, f"{performer}, from {batch[0].id} on: {error}"]
            for row, answer in zip(batch, results, strict=True):
                answers[row.id] = {"findings": []} | answer
                failures += self._compare(row, performer, answers)
        failures += self._check_gains(before, 0 if failures else SETTLING_SECONDS)
        http = self.clients["http"]
        if self.client == "http" and isinstance(http, PlainHttp):
            try:
                routes.read_all(http, self.casts["shared"])
            except StepError as error:
                failures.append(str(error))
        return failures

    def _compare(self, row: Row, performer: str, answers: dict[str, Json]) -> list[str]:
        answer = answers[row.id]
        expected = filled(row.expected(performer), self.casts[row.ledger].names)
        if row.repeats:
            expected |= {name: answers[row.repeats][name] for name in row.same}
        differences = [
            f"    {name}: expected {json.dumps(value)}, got {json.dumps(answer.get(name))}"
            for name, value in expected.items()
            if answer.get(name) != value
        ]
        lines = [
            f"{row.id}: {row.situation}",
            *differences,
            f"    the answer of {performer}: {json.dumps(answer):.1200}",
        ]
        return ["\n".join(lines)] if differences else []

    def _check_gains(self, before: dict[str, Decimal], seconds: int) -> list[str]:
        deadline = time.monotonic() + seconds
        while True:
            failures = []
            for name, balance in self.casts["shared"].balances().items():
                parts = {row.id: row.gains[name] for row in self.rows if name in row.gains}
                expected = sum(map(Decimal, parts.values()))
                if balance - before[name] != expected:
                    failures.append(f"${name} has gained {balance - before[name]} DEM instead of {expected}: {parts}")
            if not failures or time.monotonic() >= deadline:
                return failures
            time.sleep(0.5)


def report(heading: str, failures: list[str]) -> bool:
    lines = [f"{heading}: {'FAILED' if failures else 'passed'}", *(f"  {each}" for each in failures)]
    print("\n".join(lines) + "\n", end="", flush=True)
    return not failures


def passes(trial: Trial) -> bool:
    started = time.monotonic()
    try:
        failures = trial.run()
    except StepError as error:
        failures = [str(error)]
    except Exception:
        failures = [traceback.format_exc()]
    return report(f"{trial.client}, {len(trial.rows)} rows in {time.monotonic() - started:.0f} s", failures)


def reach_passes() -> bool:
    started, failures = time.monotonic(), []
    try:
        reach.run_cases()
    except Exception:
        failures = [traceback.format_exc()]
    # scripts/test starts its other steps when it sees this heading.
    return report(f"who can pay whom, in {time.monotonic() - started:.0f} s", failures)


def timed_report(heading: str, find_failures: Callable[[], list[str]]) -> bool:
    started = time.monotonic()
    failures = find_failures()
    return report(f"{heading} in {time.monotonic() - started:.0f} s", failures)


def audit(bank: str) -> list[str]:
    command = f"syndic --node {banks.url(100)} interbank audit {bank} --sealing-key testnet/keys/{bank}-sealing.key"
    if bank not in banks.CORES:
        command += f" --private-node {banks.Account(banks.PRIVATE, bank, 1).node}"
    try:
        banks.run(command)
    except StepError as error:
        return [str(error)]
    return []


def run(names: list[str], binaries: Path, with_reach: bool) -> bool:
    table = rows.load()
    own_rows = {name: [row for row in table if name in row.clients] for name in names}
    performers = {row.by or name for name in names for row in own_rows[name]}
    sdks = {language: Sdk(language, binaries) for language in SDKS if language in performers}
    for sdk in sdks.values():
        sdk.build()

    consortium = banks.running() if with_reach else banks.running(private=["AB"], cores=["EF"])
    with consortium, dev_network(binaries) as dev, ExitStack() as stack:
        results = [reach_passes()] if with_reach else []
        shared = TlsNetwork(binaries, Path.cwd() / "testnet", banks.BASE_PORT)
        private = Api(binaries, banks.BASE_PORT + 120)
        shared.open_tls_api()
        on_shared = concurrently(lambda name: on_shared_ledger(shared, private, name), names)
        on_dev = concurrently(lambda name: on_dev_ledger(dev, name), names)
        let_keys_expire(dev, on_dev)

        http = PlainHttp(shared.open_url)
        clients: dict[str, Client] = {"cli": CommandLine(), "http": http, **sdks}
        trials = [
            Trial(name, own_rows[name], {"shared": first, "private": on_private_ledger(first), "dev": second}, clients)
            for name, first, second in zip(names, on_shared, on_dev, strict=True)
        ]
        results += concurrently(passes, trials)
        if "python" in names:
            # Last, because the gateway of AB sends nothing once its screening hook has ended.
            blocked = stack.enter_context(blocked_payees("AB"))
            results.append(timed_report("failed returns", partial(failed_returns.run, http, blocked)))
            results.append(timed_report("the table of refunds", partial(refunds.run, http, blocked)))
        audited = ["AB", "CD", "EF", "GH"] if with_reach else ["AB", "EF"]
        findings = [finding for own in concurrently(audit, audited) for finding in own]
        results.append(report(f"the audits of {', '.join(audited)}", findings))
    if "http" in performers or "python" in names:
        results.append(report("the OpenAPI description", [str(each) for each in sorted(http.violations)]))
    return all(results)


def main() -> int:
    parser = argparse.ArgumentParser(prog="tests/situations/run", description=__doc__)
    parser.add_argument("clients", nargs="*", metavar="CLIENT", help=f"{', '.join(CLIENTS)} (default: all)")
    parser.add_argument("--reach", action="store_true", help="first run the cases of tests/reach, on the same network")
    options = parser.parse_args()
    chosen = options.clients or CLIENTS
    for name in set(chosen).difference(CLIENTS):
        parser.error(f"unknown client {name!r}: choose from {', '.join(CLIENTS)}")
    binaries = Path(os.environ.get("SYNDIC_BIN", "")).resolve()
    if not all((binaries / program).is_file() for program in ("syndic", "syndic-node", "syndic-gateway")):
        parser.error("set SYNDIC_BIN to the directory that contains syndic, syndic-node and syndic-gateway")
    os.environ["SYNDIC_BIN"] = str(binaries)
    os.environ["PATH"] = f"{binaries}{os.pathsep}{os.environ['PATH']}"

    # Stops the network on SIGTERM too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    directory = Path(tempfile.mkdtemp(prefix="situations-", dir=Path.cwd()))
    os.chdir(directory)
    try:
        if run([name for name in CLIENTS if name in chosen], binaries, options.reach):
            shutil.rmtree(directory)
            return 0
    except StepError as error:
        print(f"error: {error}", file=sys.stderr)
    print(f"The logs, and each runner's steps and observations, are in {directory}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
