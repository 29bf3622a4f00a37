import unittest

from gate import openapi
from gate.release import RELEASES, Release

RELEASE = Release(RELEASES / "0.1.0")
RELEASED = RELEASE.load("openapi.json")


class OpenApiTest(unittest.TestCase):
    def setUp(self) -> None:
        self.document = RELEASE.load("openapi.json")
        self.schemas = self.document["components"]["schemas"]

    def check(self, fault: str) -> None:
        self.assertIn(fault, openapi.faults(RELEASED, self.document))

    def test_additions_and_renamed_schemas_pass(self) -> None:
        self.document["paths"]["/v1/new"] = self.document["paths"]["/v1/orders"]
        self.schemas["Status"]["properties"]["new"] = {"type": "string"}
        self.schemas["PrepareRequest"]["properties"]["new"] = {"type": "string"}
        self.schemas["ProblemKind"]["enum"].append("new")
        self.schemas["Renamed"] = self.schemas.pop("Peer")
        self.schemas["Status"]["properties"]["peers"]["items"] = {"$ref": "#/components/schemas/Renamed"}
        self.assertEqual(openapi.faults(RELEASED, self.document), [])

    def test_a_removed_route_fails(self) -> None:
        del self.document["paths"]["/v1/gifts/{gift}"]
        self.assertEqual(openapi.faults(RELEASED, self.document), ["removed: GET /v1/gifts/{}"])

    def test_a_removed_query_parameter_fails(self) -> None:
        del self.document["paths"]["/v1/transactions"]["post"]["parameters"]
        self.check("removed: POST /v1/transactions query parameter wait")

    def test_a_removed_answer_field_fails(self) -> None:
        del self.schemas["Peer"]["properties"]["address"]
        self.check("removed: GET /v1/status answer 200 application/json .peers[].address")

    def test_a_removed_request_field_fails(self) -> None:
        del self.schemas["StatusesRequest"]["properties"]["wait"]
        self.check("removed: POST /v1/transactions/query body application/json .wait")

    def test_a_removed_enum_value_fails(self) -> None:
        self.schemas["ProblemKind"]["enum"].remove("expired")
        self.check('removed: error answer application/problem+json .code value "expired"')

    def test_an_answer_field_that_becomes_optional_fails(self) -> None:
        self.schemas["Status"]["required"].remove("height")
        self.check("removed: GET /v1/status answer 200 application/json .height is always present")

    def test_a_newly_required_field_fails(self) -> None:
        self.schemas["StatusesRequest"]["required"].append("wait")
        self.check("newly required: POST /v1/transactions/query body application/json .wait")

    def test_a_changed_type_fails(self) -> None:
        self.schemas["Status"]["properties"]["chain"]["type"] = "integer"
        self.check("changed type: GET /v1/status answer 200 application/json .chain may now be integer")

    def test_a_tighter_bound_fails(self) -> None:
        self.schemas["StatusesRequest"]["properties"]["wait"]["minimum"] = 1
        self.check("tighter bound: POST /v1/transactions/query body application/json .wait minimum was 0, is 1")
