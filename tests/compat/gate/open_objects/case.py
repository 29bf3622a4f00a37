"""One story, with accounts and a directory of its own, and with the balances that it expects."""

import json
import shutil
from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from itertools import count

from gate import transactions
from gate.binaries import Binaries
from gate.expect import GateError, Json, eventually, expect, require
from gate.scenario.session import Session

# A generator of up to three parts: before the upgrade, after the activation, and some days later.
type Story = Callable[[Case], Iterator[None]]

MONEY = "DEM"
OPENING_BALANCE = 1000_00
# The limit for what nodes do by themselves. It is short because every failing story may wait this long.
PATIENCE_SECONDS = 60
# An account's name decides its institution.
INSTITUTIONS = {
    "alice": "AB",
    "bob": "CD",
    "carol": "AB",
    "alice_cd": "CD",
    "treasury": "EF",
    "shop": "GH",
    "desk_ab": "AB",
    "desk_cd": "CD",
}


class Case(Session):
    """Amounts are in minor units. The expected balances follow from the story alone, never from a node's answer."""

    def __init__(self, story: Story, index: int, binaries: Binaries, base_port: int) -> None:
        self.name = story.__name__
        workdir = binaries.workdir / "stories" / self.name
        shutil.copytree(binaries.workdir / "keys", workdir / "keys")
        (workdir / "files").mkdir()
        super().__init__(replace(binaries, workdir=workdir), base_port)
        self.first_number = 10_000 + 10 * index
        self.expected: dict[str, Counter[str]] = {}
        self.parts = story(self)

    def advance(self, binaries: Binaries | None = None) -> None:
        """Plays the next part, if there is one."""
        if binaries is not None:
            self.binaries = replace(binaries, workdir=self.binaries.workdir)
        next(self.parts, None)

    def finish(self, binaries: Binaries) -> None:
        self.advance(binaries)
        require(not list(self.parts), "the story has more than three parts")
        self.expect_balances()

    def open(self, *names: str, numbers: Iterable[int] | None = None) -> None:
        """Opens accounts, each with a key of its own and `OPENING_BALANCE`."""
        for name, number in zip(names, numbers or count(self.first_number), strict=False):
            self.open_account(name, INSTITUTIONS[name], number)
            self.expected[name] = Counter({MONEY: OPENING_BALANCE})
        self.submit("AB", *(transactions.mint(MONEY, self.accounts[name], OPENING_BALANCE) for name in names))

    def issue(self, asset: str, flags: str, holder: str, units: int) -> None:
        """EF creates an asset without decimals."""
        self.apply(f"asset create {asset} --issuer EF --name {asset} --decimals 0 {flags} @EF")
        self.mint(asset, holder, units)

    def mint(self, asset: str, holder: str, units: int) -> None:
        self.submit("EF", transactions.mint(asset, self.accounts[holder], units))
        self.expected[holder][asset] += units

    def refuse(self, command: str, code: str) -> None:
        answer = json.loads(self.text(f"{command} --json", status=2))
        expect(command, answer, {"code": code})

    def paid(self, payer: str, payee: str | None, amount: int, asset: str = MONEY) -> None:
        """Notes a payment that must have been made. Without a payee, the units must have been burned."""
        self.expected[payer][asset] -= amount
        if payee is not None:
            self.expected[payee][asset] += amount

    def expect_balances(self, *reserved: tuple[str, int, str]) -> None:
        """Waits for exactly the expected balances, with only `reserved` (account, amount, asset) reserved."""
        held = {(name, asset): amount for name, amount, asset in reserved}
        wanted = {
            (name, asset): (total, held.get((name, asset), 0))
            for name, totals in self.expected.items()
            for asset, total in totals.items()
        }

        def compare() -> None:
            found = {
                (name, each["asset"]): (int(each["available"]) + int(each["held"]), int(each["held"]))
                for name in self.expected
                for each in self.api.balances(self.accounts[name])
            }
            if faults := balance_faults(found, wanted):
                raise GateError("; ".join(faults))

        eventually(compare, PATIENCE_SECONDS)

    def expect_shown(self, command: str, wanted: Json) -> None:
        eventually(lambda: expect(command, self.json(command), wanted), PATIENCE_SECONDS)

    def expect_gone(self, path: str) -> None:
        eventually(lambda: expect(f"status of {path}", self.api.call(path)[0], 404), PATIENCE_SECONDS)


# The total and the reserved part, by account and asset.
type Balances = dict[tuple[str, str], tuple[int, int]]


def balance_faults(found: Balances, wanted: Balances) -> list[str]:
    faults = []
    for name, asset in sorted({*found, *wanted}):
        has, should = (balances.get((name, asset), (0, 0)) for balances in (found, wanted))
        if has != should:
            faults.append(f"{name} has {has[0]} {asset} ({has[1]} reserved), not {should[0]} ({should[1]} reserved)")
    return faults
