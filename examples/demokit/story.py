"""A demonstration that keeps its own books: expected outcomes and balances, the comparison, and the report."""

import argparse
import sys
import time
from collections import defaultdict
from collections.abc import Callable
from datetime import UTC, datetime, timedelta
from decimal import Decimal
from pathlib import Path
from textwrap import indent

from .accounts import Account, from_minor_units, to_minor_units
from .network import NOT_SENT, REFUSED, Network
from .steps import PATIENCE_SECONDS, Json, StepError, concurrently, print_json, say

PROBLEMS_SHOWN = 20


class Story:
    def __init__(self, network: Network) -> None:
        self.network, self.files = network, network.directory / "files"
        self.files.mkdir(exist_ok=True)
        # What each account must own of each asset, computed without the ledger.
        self.balances: defaultdict[tuple[Account | str, str], Decimal] = defaultdict(Decimal)
        self.problems: list[str] = []

    def expect(self, what: str, found: object, expected: object) -> None:
        if found != expected:
            self.problems.append(f"{what}: expected {expected}, found {found}")

    def expect_payment(self, payer: Account | str, payee: Account | str, amount: Decimal, asset: str) -> None:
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

    def show(self, *arguments: object) -> None:
        say(indent(f"$ syndic {' '.join(map(str, arguments))}\n{self.network.text(*arguments)}", "    "))

    def make_key(self, name: str) -> None:
        key = self.network.key(name)
        if not key.exists():
            public = self.network.text("keys", "new", "--unprotected", "--out", key)
            key.with_suffix(".public").write_text(public + "\n")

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

    def balance(self, account: Account | str, asset: str) -> tuple[Decimal, Decimal]:
        """The available and the reserved amount, according to the ledger."""
        for found in self.network.run("balance", account, asset)["balances"]:
            return from_minor_units(found["available"]), from_minor_units(found["held"])
        return from_minor_units(0), from_minor_units(0)

    def skip_days(self, days: int) -> None:
        # `date.today` reads the machine's clock by a call that scripts/clock.c does not replace.
        self.network.turn_clock_to(datetime.now(UTC).date() + timedelta(days))

    def audit(self) -> bool:
        audit = self.network.run("audit", tolerated=(REFUSED,))
        self.expect(f"the audit is sound (findings: {audit['findings']})", audit["is_sound"], True)
        return bool(audit["is_sound"])

    def conclude(self) -> Json:
        """Compares every balance with the expected one, requires that nothing is still reserved, and audits."""
        found = concurrently(lambda holding: self.balance(*holding), self.balances)
        for ((account, asset), expected), (available, reserved) in zip(self.balances.items(), found, strict=True):
            self.expect(f"{asset} available in {account}", available, expected)
            self.expect(f"{asset} reserved in {account}", reserved, 0)
        is_sound = self.audit()
        say(f"\ncompared {len(found)} balances; audit: {'sound' if is_sound else 'NOT SOUND'}")
        return {"balances_compared": len(found), "is_sound": is_sound, "problems": self.problems}


def main(
    parser: argparse.ArgumentParser,
    tell: Callable[[Network, argparse.Namespace], Json],
    summary: Callable[[Json], str] | None = None,
) -> int:
    """Adds the options that every such demonstration takes, runs `tell`, and prints its report."""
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
    if summary:
        print(summary(report), file=sys.stderr if options.json else sys.stdout, flush=True)
    if options.json:
        print_json(report)
    problems = report["problems"]
    for problem in problems[:PROBLEMS_SHOWN]:
        say(f"error: {problem}")
    if len(problems) > PROBLEMS_SHOWN:
        say(f"error: {len(problems) - PROBLEMS_SHOWN} more problems; --json lists all of them")
    return 1 if problems else 0
