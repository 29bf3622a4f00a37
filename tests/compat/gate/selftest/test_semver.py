import unittest

from gate.expect import GateError, Json
from gate.semver import faults, wire_variants

NEW = "variant Key:New in src/a.rs:7"


def report(lint: str, *places: str, level: str = "failure") -> str:
    heading = f"\n--- {level} {lint}: a title ---\n\nDescription:\nText.\n        ref: a link\n\nFailed in:\n"
    return heading + "".join(f"  {place}\n" for place in places)


def library(*traits: str) -> Json:
    """For each trait, an enum `Key` with the variant `New` that implements it."""
    index: Json = {"0": {"name": "New", "inner": {"variant": {}}}}
    for number, trait in enumerate(traits, start=1):
        index[str(number)] = {"inner": {"impl": {"trait": {"path": trait}, "blanket_impl": None}}}
        index[str(number + 10)] = {"name": "Key", "inner": {"enum": {"impls": [number], "variants": [0]}}}
    return {"index": index}


class SemverTest(unittest.TestCase):
    def test_only_a_new_variant_of_a_wire_enum_passes(self) -> None:
        other = "variant Error:New in src/b.rs:9"
        text = report("enum_variant_added", NEW, other) + report("enum_variant_marked_non_exhaustive", NEW)
        self.assertEqual(
            faults(text + report("advice", other, level="warning"), {"Key:New"}),
            [f"enum_variant_added: {other}", f"enum_variant_marked_non_exhaustive: {NEW}"],
        )

    def test_an_unreadable_report_fails(self) -> None:
        for text in ("", report("struct_missing") + report("enum_variant_added", NEW)):
            with self.assertRaises(GateError):
                faults(text, {"Key:New"})

    def test_a_wire_enum_is_known_by_its_encoding(self) -> None:
        self.assertEqual(wire_variants("syndic_types", library("::bincode::Encode")), {"Key:New"})
        self.assertEqual(wire_variants("syndic_api_schema", library("Serialize")), {"Key:New"})
        self.assertEqual(wire_variants("syndic_client", library("Serialize")), set())
        self.assertEqual(wire_variants("syndic_types", library("Encode", "Debug")), set())
