"""Runs the conformance scenario against the SDKs, on one real network."""

import argparse
import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, suppress
from pathlib import Path

import scenario
from fixtures import ASSET, Customer, ProofFiles, create_asset, create_customer, create_proof_files
from network import Network, ScenarioError, clean_environment

SDK = Path(__file__).resolve().parent.parent
LANGUAGES = ("go", "java", "python", "typescript")
RUNNER_TIMEOUT_SECONDS = 300
BUILD_TIMEOUT_SECONDS = 1200
EXAMPLE_AMOUNT = "1250"


def run_runner(language: str, argument: str, directory: Path, log: str, variables: dict[str, str]) -> str:
    """Runs a language's `conformance` command, keeps its output in `directory`, and returns its standard output."""
    output, errors = directory / f"{language}-{log}.out", directory / f"{language}-{log}.log"
    command = [str(SDK / language / "conformance"), argument]
    with output.open("wb") as stdout, errors.open("wb") as stderr:
        environment = clean_environment() | variables
        process = subprocess.Popen(command, stdout=stdout, stderr=stderr, env=environment, start_new_session=True)
    try:
        process.wait(BUILD_TIMEOUT_SECONDS if argument == "--build" else RUNNER_TIMEOUT_SECONDS)
        problem = f"exited with {process.returncode}"
    except subprocess.TimeoutExpired:
        problem = "timed out"
    finally:
        if process.returncode is None:
            os.killpg(process.pid, signal.SIGKILL)
            process.wait()
    text = output.read_text(encoding="utf-8", errors="replace")
    if process.returncode != 0:
        details = errors.read_text(encoding="utf-8", errors="replace")[-3000:]
        raise ScenarioError(f"{' '.join(command)} {problem}; its output ends with:\n{text[-500:]}\n{details}")
    return text


def check_example(language: str, network: Network, customer: Customer, directory: Path) -> list[str]:
    variables = {
        "SYNDIC_NODE": network.open_url,
        "SYNDIC_KEY_FILE": str(customer.key_file),
        "SYNDIC_FROM": customer.example_payer,
        "SYNDIC_TO": customer.example_payee,
    }
    output = run_runner(language, "--example", directory, "example", variables)
    bookings = network.bookings(customer.example_payee)
    payments = [(each["counterparty"], each["amount"], each["asset"]) for each in bookings]
    if payments != [(customer.example_payer, EXAMPLE_AMOUNT, ASSET)]:
        return [f"example: expected one payment of 12.50 {ASSET}, but the ledger has {payments}"]
    if "applied" not in output.lower() or bookings[0]["payment"].partition(":")[0] not in output:
        return [f"example: expected `applied` and the transaction id, but it printed {output!r}"]
    return []


def check_language(language: str, network: Network, customer: Customer, files: ProofFiles, directory: Path) -> bool:
    started = time.monotonic()
    failures: list[str] = []
    with ExitStack() as resources:
        run = scenario.build(language, network, customer, files, resources)
        setup = directory / f"{language}-setup.json"
        setup.write_text(json.dumps({"steps": [step.fields for step in run.steps.values()]}, indent=2))
        try:
            for line in filter(None, run_runner(language, str(setup), directory, "steps", {}).split("\n")):
                try:
                    observation = json.loads(line)
                    run.observed[observation["name"]] = observation
                except (ValueError, KeyError, TypeError):
                    failures.append(f"the runner printed a line that is no observation: {line!r}")
            failures += run.check_steps() + run.check_ledger()
            failures += check_example(language, network, customer, directory)
        except ScenarioError as error:
            failures.append(str(error))
    verdict = "FAILED" if failures else f"passed {len(run.steps)} steps, the ledger check and the example"
    lines = [f"{language}: {verdict} ({time.monotonic() - started:.1f} s)", *(f"  {each}" for each in failures)]
    print("\n".join(lines) + "\n", end="", flush=True)
    return not failures


def run(languages: list[str], binaries: Path, directory: Path, base_port: int) -> bool:
    for language in languages:
        run_runner(language, "--build", directory, "build", {})
    network = Network(binaries, directory / "network", base_port)
    with network.running(), ThreadPoolExecutor(len(languages)) as pool:
        create_asset(network)
        customers = {language: create_customer(network, language, index) for index, language in enumerate(languages)}
        files = create_proof_files(network, directory / "proofs")
        results = [pool.submit(check_language, each, network, customers[each], files, directory) for each in languages]
        return all(result.result() for result in results)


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
        except (ScenarioError, OSError) as error:
            print(f"error: {error}", file=sys.stderr)
    return 1


if __name__ == "__main__":
    sys.exit(main())
