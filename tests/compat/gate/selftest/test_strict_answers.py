import unittest

from gate import strict_answers
from gate.release import RELEASES, Release

RELEASE = Release(RELEASES / "0.2.0")
RELEASED = RELEASE.load("openapi.json")
TEXT = {"type": "string"}


class StrictAnswersTest(unittest.TestCase):
    def setUp(self) -> None:
        self.document = RELEASE.load("openapi.json")
        self.schemas = self.document["components"]["schemas"]

    def faults(self, allowed: dict[str, str]) -> list[str]:
        rules = strict_answers.rules(RELEASE)
        assert rules is not None
        return strict_answers.faults(RELEASED, self.document, {**rules, "allowed": allowed})

    def check(self, *additions: str) -> None:
        found = [fault.split(": ")[1].partition(" (")[0] for fault in self.faults({})]
        self.assertEqual(found, sorted(additions))

    def test_additions_to_tolerant_answers_and_to_requests_pass(self) -> None:
        self.schemas["Status"]["properties"]["new"] = TEXT
        self.schemas["PrepareRequest"]["properties"]["new"] = TEXT
        self.schemas["RefusalCode"]["enum"].append("new")
        self.check()

    def test_a_new_field_fails_even_if_the_current_clients_tolerate_it(self) -> None:
        names = ("Booking", "EventDetail", "ProofDocument", "ReceiptEvent", "TransferInstruction")
        for name in names:
            self.schemas[name]["properties"]["new"] = TEXT
            self.schemas[name].pop("additionalProperties", None)
        self.check(*(f"{name}.new" for name in names))

    def test_a_renamed_schema_is_still_compared(self) -> None:
        self.schemas["Renamed"] = self.schemas.pop("EventDetail")
        self.schemas["ReceiptEvent"]["properties"]["detail"] = {"$ref": "#/components/schemas/Renamed"}
        self.schemas["Renamed"]["properties"]["new"] = TEXT
        self.check("EventDetail.new")

    def test_a_new_value_or_variant_fails(self) -> None:
        self.schemas["BookingKind"]["enum"].append("fee")
        self.schemas["EventDetail"]["properties"]["kind"]["enum"].append("fee-paid")
        self.schemas["Instruction"]["oneOf"].append({"properties": {"kind": {"enum": ["fee-pay"]}}})
        del self.schemas["HoldStatus"]["enum"]
        self.check(
            "BookingKind = fee",
            "EventDetail.kind = fee-paid",
            "HoldStatus = any value",
            "InstructionFields.kind = fee-pay",
        )

    def test_an_allowed_addition_needs_a_reason_and_must_exist(self) -> None:
        self.assertRegex(self.faults({"Booking.fee": "on request"})[0], "not an addition")
        self.schemas["Booking"]["properties"]["fee"] = TEXT
        self.assertRegex(self.faults({"Booking.fee": ""})[0], "no reason")
        self.assertEqual(self.faults({"Booking.fee": "only with ?fees=true"}), [])
