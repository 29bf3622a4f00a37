import tempfile
import unittest
from pathlib import Path

from gate import statuses
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.statuses.table import STEPS


def faults(*rows: tuple[int, int]) -> list[str]:
    """Each row has the status with which `syndic` exits, and the recorded one."""
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
        directory = Path(name)
        (directory / "syndic").write_text('#!/bin/sh\necho why >&2; exit "$1"\n')
        (directory / "syndic").chmod(0o755)
        steps = [{"command": f"syndic {found}", "status": recorded} for found, recorded in rows]
        return statuses.faults(Binaries(directory, directory), RECORDED_BASE_PORT, steps)


class StatusesTest(unittest.TestCase):
    def test_the_recorded_statuses_pass(self) -> None:
        self.assertEqual(faults((0, 0), (4, 4)), [])

    def test_every_other_status_is_reported(self) -> None:
        self.assertEqual(
            faults((2, 0), (3, 3), (4, 1), (0, 5)),
            [
                "changed: syndic 2 exits with 2, not 0: why",
                "changed: syndic 4 exits with 4, not 1: why",
                "changed: syndic 0 exits with 0, not 5: why",
            ],
        )

    def test_a_table_contains_another_only_with_all_its_steps_in_order_and_with_their_statuses(self) -> None:
        first, second, added = ({"command": name, "status": 0} for name in ("first", "second", "added"))
        self.assertTrue(statuses.contains([first, added, second], [first, second]))
        for table in ([first, added], [second, first], [first, {**second, "status": 1}]):
            self.assertFalse(statuses.contains(table, [first, second]))
        self.assertFalse(statuses.contains([first, second], [first, first]))

    def test_the_table_for_the_next_release_has_every_documented_status(self) -> None:
        found: dict[str, set[int]] = {}
        for step in STEPS:
            if "command" in step:
                found.setdefault(step["command"].split()[0], set()).add(step["status"])
        servers = {f"syndic-{name}": {0, 1, 2} for name in ("node", "bridge", "gateway")}
        self.assertEqual(found, {"syndic": {0, 1, 2, 3, 4, 5, 6}, **servers})
