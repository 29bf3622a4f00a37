import unittest

from gate import events
from gate.expect import Json

FIRST, SECOND = {"id": "a", "bookings": [{"amount": "5"}]}, {"id": "b"}


def faults(*found: Json, is_strict: bool = False) -> list[str]:
    return events.faults("event", [FIRST, SECOND], found, "id", is_strict)


class EventsTest(unittest.TestCase):
    def test_an_added_field_passes(self) -> None:
        self.assertEqual(faults({**FIRST, "new": 1}, SECOND, is_strict=True), [])

    def test_a_lost_repeated_unexpected_or_reordered_event_fails(self) -> None:
        self.assertEqual(faults(FIRST), ["lost: event b"])
        self.assertEqual(faults(FIRST, FIRST, SECOND), ["repeated: event a"])
        self.assertEqual(faults(FIRST, SECOND, {"id": "c"}), ["unexpected: event c"])
        self.assertEqual(faults(SECOND, FIRST), ["reordered: event"])

    def test_a_changed_payload_fails(self) -> None:
        self.assertEqual(faults({"id": "a"}, SECOND), ["changed: event a: .bookings is missing"])

    def test_an_addition_to_a_booking_fails_only_for_strict_clients(self) -> None:
        grown = {"id": "a", "bookings": [{"amount": "5", "fee": "1"}]}
        self.assertEqual(faults(grown, SECOND), [])
        self.assertRegex(faults(grown, SECOND, is_strict=True)[0], "^added to: event a: .bookings")
