import base64
import hmac
import unittest

from gate import bridge, mirror, table_keys
from gate.expect import GateError

COLUMNS = {"postings": ["height bigint NOT NULL", "run text"]}
ROW = {"height": 7, "position": 0, "line": 1, "amount": -5}


class MirrorTest(unittest.TestCase):
    def test_a_new_table_or_last_column_passes(self) -> None:
        self.assertEqual(mirror.column_faults(COLUMNS, {"postings": [*COLUMNS["postings"], "new text"], "new": []}), [])

    def test_a_removed_changed_or_moved_column_fails(self) -> None:
        fault = "changed, moved or removed: mirror column postings.run text"
        for rest in ([], ["run integer"], ["new text", "run text"]):
            self.assertEqual(mirror.column_faults(COLUMNS, {"postings": ["height bigint NOT NULL", *rest]}), [fault])
        self.assertIn(fault, mirror.column_faults(COLUMNS, {}))

    def test_a_lost_repeated_or_changed_row_fails(self) -> None:
        for rows, fault in (([], "lost"), ([ROW, ROW], "repeated"), ([{**ROW, "amount": 5}], "changed")):
            (found,) = mirror.row_faults("s", {"postings": [ROW]}, {"postings": rows})
            self.assertRegex(found, f"^{fault}: row of s.postings 7:0:1")


class BridgeTest(unittest.TestCase):
    def test_a_removed_configuration_key_fails(self) -> None:
        released = {"[[kafka]]": ["topic"]}
        self.assertEqual(table_keys.faults("bridge", released, {"[[kafka]]": ["new", "topic"]}), [])
        found = table_keys.faults("bridge", released, {"[[kafka]]": ["new"], "": ["topic"]})
        self.assertEqual(found, ["removed: the bridge's configuration key [[kafka]] topic"])

    def test_cursors_are_compared_as_numbers(self) -> None:
        events = [{"cursor": each} for each in ("9:0", "9:2", "9:10", "10:0")]
        self.assertEqual(bridge.after(events, "9:2"), events[2:])

    def test_a_webhook_that_its_secret_did_not_sign_fails(self) -> None:
        body = b'{"id": "a"}'
        headers = {
            "content-type": "application/cloudevents+json; charset=utf-8",
            "webhook-id": "a",
            "webhook-timestamp": "1",
            "webhook-signature": "v1," + base64.b64encode(hmac.digest(b"key", b"a.1." + body, "sha256")).decode(),
        }
        delivery = bridge.Delivery("shop", headers, body)
        self.assertEqual(delivery.event("whsec_a2V5"), {"id": "a"})
        with self.assertRaises(GateError):
            delivery.event("whsec_a2V6")
