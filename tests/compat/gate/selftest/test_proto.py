import unittest

from gate import proto
from gate.expect import GateError
from gate.release import RELEASES, Release

RELEASED = Release(RELEASES / "0.2.0").text("ledger.proto")


def faults(old: str, new: str) -> list[str]:
    assert old in RELEASED
    return proto.faults(RELEASED, RELEASED.replace(old, new, 1))


class ProtoTest(unittest.TestCase):
    def test_additions_comments_and_deprecations_pass(self) -> None:
        self.assertEqual(faults("uint64 held = 4;", "uint64 held=4 [deprecated = true]; /* ; */ bool new = 5;"), [])
        self.assertEqual(faults("enum State {", "message New {}\n// }\nenum State { STATE_NEW = 6;"), [])

    def test_a_field_that_is_removed_renamed_renumbered_or_retyped_fails(self) -> None:
        for new in ("", "// uint64 held = 4;", "uint64 kept = 4;", "uint64 held = 5;", "optional uint64 held = 4;"):
            self.assertEqual(
                faults("uint64 held = 4;", new), ["changed or removed: gRPC message Balance: uint64 held = 4"]
            )

    def test_every_other_kind_of_declaration_is_compared(self) -> None:
        for old, new in (
            ("package syndic.v1;", "package syndic.v2;"),
            ('"org.syndic.grpc.v1"', '"org.syndic.v1"'),
            ("service Ledger", "service Node"),
            ("rpc GetOutcome(GetOutcomeRequest) returns (Outcome);", ""),
            ("returns (stream Event)", "returns (Event)"),
            ("message BlockEvent", "message Block"),
            ("STATE_EXPIRED = 3", "STATE_EXPIRED = 6"),
            ("BlockEvent block = 5;\n  }", "}\n  BlockEvent block = 5;"),
        ):
            self.assertNotEqual(faults(old, new), [], old)

    def test_unknown_syntax_fails(self) -> None:
        with self.assertRaises(GateError):
            faults("enum State {", "extend State {")
