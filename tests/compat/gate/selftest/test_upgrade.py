import unittest
import uuid

from gate import penalties
from gate.expect import GateError
from gate.protocol_3 import needs_protocol_3

CLEAN = dict.fromkeys(penalties.METRICS, 0.0)
LOG = "INFO the node is up\nWARN cannot connect; trying again\n"


class PenaltiesTest(unittest.TestCase):
    def test_a_peer_that_is_down_is_no_penalty(self) -> None:
        self.assertEqual(penalties.faults(CLEAN, LOG), [])

    def test_a_counted_penalty_fails(self) -> None:
        for name in penalties.METRICS:
            self.assertEqual(penalties.faults({**CLEAN, name: 1.0}, LOG), [f"{name} is 1.0"])

    def test_a_missing_metric_fails(self) -> None:
        self.assertEqual(penalties.faults({}, LOG), [f"{name} is missing" for name in penalties.METRICS])

    def test_a_ban_in_the_log_of_either_version_fails(self) -> None:
        for line in ("WARN disconnected and kept out peer=CD", "WARN disconnected and banned a peer peer=CD"):
            self.assertEqual(penalties.faults(CLEAN, LOG + line), [line])

    def test_an_empty_log_fails(self) -> None:
        self.assertEqual(penalties.faults(CLEAN, ""), ["the log is empty"])

    def test_a_reworded_log_message_fails(self) -> None:
        penalties.expect_phrases_in(b"\0banned a peer\0", ("banned a peer",))
        with self.assertRaises(GateError):
            penalties.expect_phrases_in(b"\0blocked a peer\0", ("banned a peer",))


class Protocol3Test(unittest.TestCase):
    def test_a_hold_is_found_behind_another_instruction(self) -> None:
        self.assertTrue(needs_protocol_3({"instructions": [{"kind": "transfer"}, {"kind": "hold-reserve"}]}))

    def test_a_uuid_order_id_is_found(self) -> None:
        self.assertTrue(needs_protocol_3({"instructions": [{"kind": "transfer", "order": str(uuid.uuid4())}]}))

    def test_the_longest_released_order_id_passes(self) -> None:
        self.assertFalse(needs_protocol_3({"instructions": [{"kind": "transfer", "order": "x" * 35}]}))
