import unittest

from gate.expect import GateError, Json, expect
from gate.load import Payment, debit_faults

RECORDED = {"height": "7", "postings": [{"amount": "5", "is_final": True}]}


class RecordedAnswersTest(unittest.TestCase):
    def check(self, postings: Json, fault: str) -> None:
        with self.assertRaises(GateError) as raised:
            expect("answer", {"height": "7", "postings": postings}, RECORDED)
        self.assertIn(fault, str(raised.exception))

    def test_an_added_field_passes(self) -> None:
        expect("answer", {**RECORDED, "new": 1}, RECORDED)

    def test_a_missing_field_fails(self) -> None:
        self.check([{"amount": "5"}], ".postings[0].is_final is missing")

    def test_a_changed_value_or_type_fails(self) -> None:
        self.check([{"amount": "6", "is_final": True}], '.postings[0].amount is "6", expected "5"')
        self.check([{"amount": "5", "is_final": 1}], ".postings[0].is_final is 1, expected true")

    def test_an_added_list_item_fails(self) -> None:
        self.check([{"amount": "5", "is_final": True}] * 2, ".postings is [")


class ExactlyOnceTest(unittest.TestCase):
    def check(self, debits: list[str], *wanted: str) -> None:
        posting = {"account": "AB", "direction": "debit", "amount": "1"}
        history = [{"transaction": each, "postings": [posting]} for each in debits]
        self.assertEqual(debit_faults("AB", [Payment(1, "aa", 5, "node-1")], history), list(wanted))

    def test_one_debit_per_payment_passes(self) -> None:
        self.check(["aa"])

    def test_a_lost_payment_fails(self) -> None:
        self.check([], "lost: order 1, transaction aa")

    def test_a_payment_that_is_made_twice_fails(self) -> None:
        self.check(["aa", "aa"], "extra debit: 1 minor units, transaction aa")
        self.check(["aa", "bb"], "extra debit: 1 minor units, transaction bb")
