"""Objects of every family that a release opens under its protocol, and that must end rightly under the next."""

import traceback
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

from gate import transactions
from gate.binaries import Binaries
from gate.expect import GateError, require
from gate.network import Network
from gate.open_objects import accounts, agreements, payments, protocol_4, protocol_6, protocol_7, securities
from gate.open_objects.case import MONEY, Case

# Long enough for a key recovery. Whatever else should fall due does so after two days.
PAUSE_DAYS = 4
# By the first protocol that can open their objects.
STORIES = {
    3: (*payments.STORIES, *agreements.STORIES, *securities.STORIES, *accounts.STORIES),
    4: protocol_4.STORIES,
    6: protocol_6.STORIES,
    7: protocol_7.STORIES,
}
THREADS = 8


class OpenObjects:
    """Plays all stories part by part. A story that fails is left out of the later parts, and the others go on."""

    def __init__(self, network: Network, old: Binaries, base_port: int, protocol: int) -> None:
        stories = [story for since, listed in STORIES.items() if since <= protocol for story in listed]
        self.network = network
        self.cases = [Case(story, index, old, base_port) for index, story in enumerate(stories)]
        self.faults: dict[str, str] = {}

    def open(self) -> None:
        """With the release's nodes and CLI."""
        first = self.network.nodes[0]
        issuer = transactions.read_key(self.network.workdir / f"keys/{first.institution}.key")
        transactions.apply(first.api, issuer, transactions.create_currency(MONEY, first.institution))
        self._play("before the upgrade", Case.advance)
        self.expect_no_faults()

    def use(self, current: Binaries) -> None:
        """Once the next protocol is active."""
        self._play("after the activation", partial(Case.advance, binaries=current))

    def end(self, current: Binaries) -> None:
        """`PAUSE_DAYS` later."""
        self._play(f"{PAUSE_DAYS} days later", partial(Case.finish, binaries=current))

    def audit(self, stage: str, current: Binaries) -> None:
        """A finding is reported with the stories' faults, so that it does not hide them."""
        try:
            self.network.expect_sound_audit(current)
        except GateError as error:
            self.faults[f"audit {stage}"] = str(error)
            print(f"FAILED: audit {stage}: {error}")

    def height(self) -> int:
        return max(case.height for case in self.cases)

    def expect_no_faults(self) -> None:
        listed = "".join(f"\n  {name}: {fault}" for name, fault in self.faults.items())
        require(not self.faults, f"faults of open objects: {len(self.faults)}{listed}")

    def _play(self, stage: str, part: Callable[[Case], None]) -> None:
        cases = [case for case in self.cases if case.name not in self.faults]
        with ThreadPoolExecutor(THREADS) as pool:
            for case, fault in zip(cases, pool.map(partial(fault_of, part), cases), strict=True):
                if fault is not None:
                    self.faults[case.name] = f"{stage}: {fault}"
                    # Printed at once, in case the network fails before the final report.
                    print(f"FAILED: {case.name}: {stage}: {fault}")
        right = sum(case.name not in self.faults for case in self.cases)
        print(f"open objects {stage}: {right} of {len(self.cases)} stories are right")


def fault_of(part: Callable[[Case], None], case: Case) -> str | None:
    try:
        part(case)
    except GateError as error:
        return str(error)
    except Exception:
        return traceback.format_exc()
    return None
