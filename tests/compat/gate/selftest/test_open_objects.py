import unittest

from gate.open_objects.case import Balances, balance_faults

WANTED: Balances = {("alice", "DEM"): (70, 0), ("bob", "DEM"): (30, 0), ("bob", "BOND"): (0, 0)}
FOUND: Balances = {("alice", "DEM"): (70, 0), ("bob", "DEM"): (30, 0)}


class BalanceFaults(unittest.TestCase):
    def test_an_empty_holding_equals_none(self) -> None:
        self.assertEqual(balance_faults(FOUND, WANTED), [])

    def test_a_wrong_total_a_reservation_and_an_unexpected_asset_are_faults(self) -> None:
        changes: Balances = {("alice", "DEM"): (69, 0), ("bob", "DEM"): (30, 1), ("alice", "USD"): (5, 0)}
        for holding, balance in changes.items():
            self.assertEqual(len(balance_faults({**FOUND, holding: balance}, WANTED)), 1)

    def test_a_missing_holding_is_a_fault(self) -> None:
        self.assertEqual(len(balance_faults({("alice", "DEM"): (70, 0)}, WANTED)), 1)
