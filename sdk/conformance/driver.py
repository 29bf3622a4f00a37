"""Runs the conformance scenario against the SDKs and the Rust client, on real networks."""

import argparse
import os
import signal
import sys
import tempfile
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from functools import partial
from pathlib import Path

import scenario
import tasks
from demokit.steps import StepError
from fixtures import ASSET, Customer, ProofFiles, create_asset, create_customer, create_proof_files
from network import TlsNetwork
from runner import Runner

LANGUAGES = ("go", "java", "python", "rust", "typescript")
EXAMPLE_AMOUNT = "1250"


def check_example(runner: Runner, network: TlsNetwork, customer: Customer) -> list[str]:
    variables = {
        "SYNDIC_NODE": network.open_url,
        "SYNDIC_KEY_FILE": str(customer.key_file),
        "SYNDIC_FROM": customer.example_payer,
        "SYNDIC_TO": customer.example_payee,
    }
    outputs = [runner.run("--example", f"example-{number}", variables) for number in (1, 2)]
    bookings = network.bookings(customer.example_payee)
    payments = [(each["counterparty"], each["amount"], each["asset"]) for each in bookings]
    if payments != [(customer.example_payer, EXAMPLE_AMOUNT, ASSET)]:
        return [f"example: expected one payment of 12.50 {ASSET} from two runs, but the ledger has {payments}"]
    transaction = bookings[0]["payment"].partition(":")[0]
    expected = [f"done {transaction}", f"already_done {transaction}"]
    if [output.strip().lower() for output in outputs] != expected:
        return [f"example: expected {expected}, but it printed {outputs}"]
    return []


def check_calls(runner: Runner, network: TlsNetwork, customer: Customer, files: ProofFiles) -> list[str]:
    with ExitStack() as resources:
        run = scenario.build(runner.language, network, customer, files, resources)
        run.observed.update(runner.observe([step.fields for step in run.steps.values()], "steps"))
        return run.check_steps() + run.check_ledger() + check_example(runner, network, customer)


def report(runner: Runner, part: str, check: Callable[[], list[str]]) -> bool:
    started = time.monotonic()
    try:
        failures = check()
    except StepError as error:
        failures = [str(error)]
    heading = f"{runner.language}, {part}: {'FAILED' if failures else 'passed'} ({time.monotonic() - started:.1f} s)"
    print("\n".join([heading, *(f"  {each}" for each in failures)]) + "\n", end="", flush=True)
    return not failures


def run_calls(runners: list[Runner], binaries: Path, directory: Path, base_port: int) -> bool:
    network = TlsNetwork(binaries, directory / "network", base_port)
    with network.running(), ThreadPoolExecutor(len(runners)) as pool:
        create_asset(network)
        customers = [create_customer(network, runner.language, index) for index, runner in enumerate(runners)]
        files = create_proof_files(network, directory / "proofs")
        checks = [partial(check_calls, each, network, own, files) for each, own in zip(runners, customers, strict=True)]
        results = [pool.submit(report, each, "calls", check) for each, check in zip(runners, checks, strict=True)]
        return all(result.result() for result in results)


def run(languages: list[str], binaries: Path, directory: Path, base_port: int) -> bool:
    runners = [Runner(language, binaries, directory) for language in languages]
    sdks = [runner for runner in runners if runner.language != "rust"]
    for runner in sdks:
        runner.run("--build", "build")
    with ThreadPoolExecutor(len(runners)) as pool:
        results = [pool.submit(report, each, "tasks", partial(tasks.check, each, binaries)) for each in runners]
    have_calls_passed = not sdks or run_calls(sdks, binaries, directory, base_port)
    return all(result.result() for result in results) and have_calls_passed


def main() -> int:
    parser = argparse.ArgumentParser(prog="sdk/conformance/run", description=__doc__)
    parser.add_argument("--dir", type=Path, help="a new or empty directory in which to keep the network and the logs")
    parser.add_argument("--base-port", type=int, default=26000, help="uses 151 ports from this one (default: 26000)")
    parser.add_argument("languages", nargs="*", metavar="LANGUAGE", help=f"{', '.join(LANGUAGES)} (default: all)")
    options = parser.parse_args()
    for language in set(options.languages).difference(LANGUAGES):
        parser.error(f"unknown language {language!r}: choose from {', '.join(LANGUAGES)}")
    binaries = Path(os.environ.get("SYNDIC_BIN", "")).resolve()
    if not all((binaries / program).is_file() for program in ("syndic", "syndic-node")):
        parser.error("set SYNDIC_BIN to the directory that contains syndic and syndic-node")
    if options.dir and options.dir.exists() and any(options.dir.iterdir()):
        parser.error(f"{options.dir} is not empty")

    # Stops the network on SIGTERM too.
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    with ExitStack() as cleanup, suppress(KeyboardInterrupt):
        directory = options.dir or Path(cleanup.enter_context(tempfile.TemporaryDirectory(prefix="syndic-sdk-")))
        directory.mkdir(parents=True, exist_ok=True)
        languages = [language for language in LANGUAGES if language in (options.languages or LANGUAGES)]
        try:
            return 0 if run(languages, binaries, directory.resolve(), options.base_port) else 1
        except (StepError, OSError) as error:
            print(f"error: {error}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
