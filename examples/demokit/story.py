"""What the demonstrations `contracts` and `settlement` share: accounts, expected balances, waiting, and the report."""

import argparse
import json
import subprocess
import sys
import time
from collections import defaultdict
from collections.abc import Callable, Iterable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from datetime import date, timedelta
from decimal import Decimal
from pathlib import Path
from textwrap import indent
from typing import TypeVar

from loans import account_id
from network import NOT_SENT, REFUSED, Json, Network, StepError

Item = TypeVar("Item")
Result = TypeVar("Result")

PATIENCE_SECONDS = 120


def say(text: str) -> None:
    print(text, file=sys.stderr, flush=True)


def concurrently(action: Callable[[Item], Result], items: Iterable[Item]) -> list[Result]:
    with ThreadPoolExecutor(16) as pool:
        return list(pool.map(action, items))


def wait_until(what: str, has_happened: Callable[[], bool]) -> None:
    deadline = time.monotonic() + PATIENCE_SECONDS
    while not has_happened():
        if time.monotonic() > deadline:
            raise StepError(f"waited {PATIENCE_SECONDS} s in vain until {what}")
        time.sleep(0.2)


# Every asset of these demonstrations has two decimals.


def to_minor_units(amount: Decimal) -> int:
    return int(amount.scaleb(2))


def from_minor_units(units: int | str) -> Decimal:
    return Decimal(units).scaleb(-2)


@dataclass(frozen=True)
class Account:
    institution: str
    number: int
    # The name of the holder's key file.
    holder: str

    def __str__(self) -> str:
        return account_id(self.institution, str(self.number))


class Story:
    def __init__(self, network: Network) -> None:
        self.network, self.files = network, network.directory / "files"
        self.files.mkdir(exist_ok=True)
        # What each account must own of each asset, computed without the ledger.
        self.balances: defaultdict[tuple[Account, str], Decimal] = defaultdict(Decimal)
        self.problems: list[str] = []

    def expect(self, what: str, found: object, expected: object) -> None:
        if found != expected:
            self.problems.append(f"{what}: expected {expected}, found {found}")

    def expect_payment(self, payer: Account, payee: Account, amount: Decimal, asset: str) -> None:
        self.balances[payer, asset] -= amount
        self.balances[payee, asset] += amount

    def signed_by(self, *signers: str) -> list[object]:
        keys = (word for signer in signers for word in ("--key", self.network.key(signer)))
        return [*keys, "--timeout", PATIENCE_SECONDS]

    def send(self, signer: str, *arguments: object) -> Json:
        """Runs a command that sends a transaction, which must be applied."""
        return self.network.run(*arguments, *self.signed_by(signer))

    def expect_refusal(self, what: str, code: str, *arguments: object) -> str:
        found = str(self.network.run(*arguments, tolerated=(REFUSED, NOT_SENT)).get("code"))
        self.expect(f"the refusal of {what}", found, code)
        say(f"  {what} is refused: {found}")
        return found

    def text(self, *arguments: object) -> str:
        """Runs `syndic` without `--json`, and returns its standard output."""
        words = [str(argument) for argument in arguments]
        command = [self.network.program, "--node", self.network.node, *words]
        ended = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        if ended.returncode != 0:
            raise StepError(f"syndic {' '.join(words)} exited with status {ended.returncode}:\n{ended.stderr}")
        return ended.stdout.rstrip()

    def show(self, *arguments: object) -> None:
        say(indent(f"$ syndic {' '.join(map(str, arguments))}\n{self.text(*arguments)}", "    "))

    def make_key(self, name: str) -> None:
        key = self.network.key(name)
        if not key.exists():
            key.with_suffix(".public").write_text(self.text("keys", "new", "--unprotected", "--out", key) + "\n")

    def open_accounts(self, accounts: list[Account]) -> None:
        def open_account(account: Account) -> None:
            self.send(account.institution, "account", "open", account, "--holder", public_key(account.holder))

        public_key = self.network.public_key
        concurrently(self.make_key, {account.holder for account in accounts})
        concurrently(open_account, accounts)

    def mint(self, issuer: str, asset: str, amounts: dict[Account, Decimal]) -> None:
        mints = [
            {"kind": "asset-mint", "asset": asset, "to": str(account), "amount": str(to_minor_units(amount))}
            for account, amount in amounts.items()
        ]
        self.network.execute(f"mint-{asset}-{time.monotonic_ns()}", mints, issuer)
        for account, amount in amounts.items():
            self.balances[account, asset] += amount

    def balance(self, account: Account, asset: str) -> tuple[Decimal, Decimal]:
        """The available and the reserved amount, according to the ledger."""
        for found in self.network.run("balance", account, asset)["balances"]:
            return from_minor_units(found["available"]), from_minor_units(found["held"])
        return from_minor_units(0), from_minor_units(0)

    def skip_days(self, days: int) -> None:
        self.network.turn_clock_to(date.today() + timedelta(days))

    def conclude(self) -> Json:
        """Compares every balance with the expected one, requires that nothing is still reserved, and audits."""
        found = concurrently(lambda holding: self.balance(*holding), self.balances)
        for ((account, asset), expected), (available, reserved) in zip(self.balances.items(), found, strict=True):
            self.expect(f"{asset} available in {account}", available, expected)
            self.expect(f"{asset} reserved in {account}", reserved, 0)
        audit = self.network.run("audit", tolerated=(REFUSED,))
        self.expect(f"the audit is sound (findings: {audit['findings']})", audit["is_sound"], True)
        say(f"\ncompared {len(found)} balances; audit: {'sound' if audit['is_sound'] else 'NOT SOUND'}")
        return {"balances_compared": len(found), "is_sound": audit["is_sound"], "problems": self.problems}


def main(parser: argparse.ArgumentParser, tell: Callable[[Network, argparse.Namespace], Json]) -> int:
    for name in ("--dir", "--clock-link"):
        parser.add_argument(name, type=Path, required=True)
    for name in ("--syndic", "--node"):
        parser.add_argument(name, required=True)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()

    started = time.monotonic()
    try:
        report = tell(Network(options.syndic, options.node, options.dir, options.clock_link), options)
    except StepError as error:
        say(f"error: {error}")
        return 1
    report["seconds"] = round(time.monotonic() - started, 1)
    if options.json:
        print(json.dumps(report, separators=(",", ":"), default=str))
    for problem in report["problems"]:
        say(f"error: {problem}")
    return 1 if report["problems"] else 0
