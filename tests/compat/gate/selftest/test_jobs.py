import copy
import json
import tempfile
import unittest
from collections.abc import Callable
from pathlib import Path

from gate import jobs
from gate.corrections import corrected
from gate.expect import Json
from gate.jobs import files, recording, table
from gate.jobs.ledger import Snapshot
from gate.jobs.placeholders import Placeholders

FIRST, SECOND, THIRD = "a1" * 32, "b2" * 32, "c3" * 32
# 2027-02-01 at 09:00:01.500 and at midnight, in UTC.
RUNNING, MIDNIGHT = 1801472401500, 1801440000000
HEADER, PAID, REFUSED = (
    "order,amount,outcome,transaction,block,detail",
    f"1,5.00,paid,{FIRST},7,",
    "2,6.00,refused,,,No",
)
STEP: Json = {
    "step": "wages/1",
    "command": "syndic pay-file wages.csv --json",
    "status": 1,
    "output": {
        **{"paid": 1, "code": "short", "error": "1 was refused", "warnings": [], "meaning": ["pays", "claims"]},
        **{"transaction": FIRST, "payment": f"{FIRST}:0", "block": SECOND, "height": "7", "milliseconds": 12},
        **{"time": str(RUNNING), "due": str(MIDNIGHT), "booked": "2027-02-01T09:00:01.500+00:00"},
        "exceptions": [{"kind": "returned", "action": "Settle it"}],
        "events": [{"action": "granted"}],
    },
    "files": {
        "result.csv": [HEADER, PAID, REFUSED],
        "status.xml": ["Document", " Cd: AM04", " AddtlInf: insufficient", " AddtlInf: funds"],
        "statement.mt940": [":20:0123456789abcdef\r", f":61:2702010201D5,00NTRF1//{FIRST[:10]}v00000\r"],
        "statement.json": {"closing_balance": "95.00"},
    },
    "moved": {"AB11-1001 DEM": -500, "AB11-1001 DEM reserved": 100, "CD23-2002 DEM": 500},
    "payments": ["transfer AB11-1001 CD23-2002 500 DEM | run=wages | order=1/0123456789abcdef | end_to_end_id=INV-1"],
    "overwritten": [],
}


def job(step: Json, name: str = "wages") -> Json:
    """A job of one step, as the player returns it."""
    placeholders = Placeholders(Path("/jobs/wages"), {})
    step = {
        **step,
        "output": placeholders.value(step["output"]),
        "files": {file: placeholders.file(file, content) for file, content in step["files"].items()},
        "payments": [placeholders.text(payment) for payment in step["payments"]],
    }
    return {"job": name, "steps": [step]}


def faults(step: Json) -> list[str]:
    found = jobs.faults([job(step)], json.loads(recording.text([job(STEP)])))
    return [line.removeprefix("    wages/1: ") for fault in found for line in fault.splitlines()[1:]]


def changed(change: Callable[[Json], object]) -> list[str]:
    step = copy.deepcopy(STEP)
    change(step)
    return faults(step)


def with_output(**fields: Json) -> list[str]:
    return changed(lambda step: step["output"].update(fields))


def with_file(name: str, content: Json) -> list[str]:
    return changed(lambda step: step["files"].update({name: content}))


def replaced(*pairs: tuple[str, str]) -> list[str]:
    text = json.dumps(STEP)
    for old, new in pairs:
        assert old in text
        text = text.replace(old, new)
    return faults(json.loads(text))


class PermittedChanges(unittest.TestCase):
    def test_another_run_passes(self) -> None:
        hashes = ((FIRST[:10], THIRD[:10]), (SECOND, "d4" * 32), ("v00000", "12345u"), (":20:0123", ":20:ffff"))
        times = ((str(RUNNING), str(RUNNING + 90_000)), ("09:00:01.500", "09:02:00"), (",7,", ",81,"))
        self.assertEqual(replaced(*hashes, *times), [])
        self.assertEqual(with_output(height="81", milliseconds=900), [])

    def test_new_fields_pass_even_if_they_renumber_the_hashes(self) -> None:
        self.assertEqual(changed(lambda step: step.update(output={"receipt": THIRD, **step["output"]})), [])
        self.assertEqual(with_output(events=[{"action": "granted", "by": "payer"}]), [])
        self.assertEqual(with_file("statement.json", {"closing_balance": "95.00", "fees": "0.00"}), [])

    def test_an_appended_column_and_a_new_file_pass(self) -> None:
        self.assertEqual(with_file("result.csv", [f"{HEADER},fee", f"{PAID},0.10", f"{REFUSED},"]), [])
        self.assertEqual(with_file("fees.csv", ["fee"]), [])

    def test_reworded_and_new_messages_pass(self) -> None:
        self.assertEqual(with_output(error="refused: 1", meaning=["pays and claims"], warnings=["similar"]), [])
        self.assertEqual(replaced(("Settle it", "Book it"), (",No", ",Never"), (",7,", ",7,Paid late")), [])
        self.assertEqual(with_file("status.xml", ["Document", " Cd: AM04", " AddtlInf: no funds"]), [])

    def test_a_correction_replaces_a_result(self) -> None:
        recorded = corrected([job(STEP)], [{"where": {"step": "wages/1"}, "set": {"status": 0}}])
        self.assertEqual(jobs.faults([job({**STEP, "status": 0})], recorded), [])
        self.assertEqual(len(jobs.faults([job(STEP)], recorded)), 1)


class Breaks(unittest.TestCase):
    def test_another_status(self) -> None:
        self.assertEqual(
            faults({**STEP, "status": 2, "said": "similar"}),
            ["syndic pay-file wages.csv --json exits with 2, not 1: similar"],
        )

    def test_a_changed_field(self) -> None:
        self.assertEqual(with_output(code="frozen"), ['output.code is "frozen", not "short"'])
        changes: list[Json] = [
            *({"paid": 2}, {"paid": "1"}, {"paid": True}, {"height": 7}, {"time": RUNNING}, {"block": "none"}),
            *({"events": [{"action": "revoked"}]}, {"events": []}, {"events": [{"action": "granted"}] * 2}),
            *({"due": str(MIDNIGHT + 1)}, {"time": str(RUNNING + 86_400_000)}, {"payment": f"{FIRST}:1"}),
            *({"booked": "2027-02-02T09:00:01.500+00:00"}, {"booked": "2027-02-01T09:00:01.500+01:00"}),
        ]
        for fields in changes:
            with self.subTest(fields):
                self.assertEqual(len(with_output(**fields)), 1)

    def test_a_missing_field_or_message(self) -> None:
        for name in STEP["output"]:
            step = copy.deepcopy(STEP)
            del step["output"][name]
            self.assertEqual(faults(step), [f"output.{name} is missing"])
        self.assertEqual(len(with_output(error="", meaning=[])), 2)
        self.assertEqual(replaced((",No", ",")), ['result.csv line 3, detail is "", not "<text>"'])
        self.assertEqual(len(faults({**STEP, "output": "not JSON"})), 1)

    def test_hashes_that_no_longer_correspond(self) -> None:
        self.assertEqual(len(with_output(payment=f"{THIRD}:0")), 1)
        self.assertEqual(len(with_output(block=FIRST)), 1)

    def test_a_changed_table(self) -> None:
        self.assertEqual(replaced(("5.00,paid", "5.01,paid")), ['result.csv line 2, amount is "5.01", not "5.00"'])
        tables = {
            "an inserted column": [f"fee,{line}" for line in (HEADER, PAID, REFUSED)],
            "a removed column": [line.rpartition(",")[0] for line in (HEADER, PAID, REFUSED)],
            "a renamed column": [HEADER.replace("outcome", "status"), PAID, REFUSED],
            "other line ends": [f"{line}\r" for line in (HEADER, PAID, REFUSED)],
            "a short row": [HEADER, PAID, "2,6.00"],
            "a removed row": [HEADER, PAID],
            "an added row": [HEADER, PAID, REFUSED, REFUSED],
            "swapped rows": [HEADER, REFUSED, PAID],
        }
        for name, lines in tables.items():
            with self.subTest(name):
                self.assertNotEqual(with_file("result.csv", lines), [])

    def test_another_changed_file(self) -> None:
        self.assertEqual(replaced(("AM04", "NARR")), ['status.xml line 2 is " Cd: NARR", not " Cd: AM04"'])
        self.assertEqual(
            with_file("status.xml", ["Document", " Cd: AM04"]), ['status.xml lacks the line " AddtlInf: <text>"']
        )
        self.assertEqual(len(replaced(("D5,00", "C5,00"))), 1)
        self.assertEqual(with_file("statement.json", {}), ["statement.json.closing_balance is missing"])

    def test_a_missing_or_overwritten_file(self) -> None:
        self.assertEqual(changed(lambda step: step["files"].pop("result.csv")), ["result.csv is not written"])
        self.assertEqual(faults({**STEP, "overwritten": ["wages.csv", "result.csv"]}), ["wages.csv is overwritten"])

    def test_other_money_moves(self) -> None:
        self.assertEqual(
            faults({**STEP, "moved": {"AB11-1001 DEM": -500, "CD23-2002 DEM": 400, "EF35-3003 DEM": 100}}),
            [
                "AB11-1001 DEM reserved changes by 0 minor units, not 100",
                "CD23-2002 DEM changes by 400 minor units, not 500",
                "EF35-3003 DEM changes by 100 minor units, not 0",
            ],
        )

    def test_other_references_reach_the_ledger(self) -> None:
        for pair in (("run=wages", "run=wage"), ("order=1/0123", "order=1/3210"), (" | end_to_end_id=INV-1", "")):
            self.assertEqual(len(replaced(pair)), 1)
        self.assertEqual(len(faults({**STEP, "payments": []})), 1)

    def test_every_job_that_differs_or_stops_is_named(self) -> None:
        played = [job({**STEP, "status": 0}, "a"), job(STEP, "b"), {"job": "c", "steps": [], "stopped": "no id"}]
        found = jobs.faults(played, [job(STEP, name) for name in "abc"])
        self.assertEqual([fault.splitlines()[0] for fault in found], ["changed: job a", "changed: job c"])

    def test_only_jobs_with_the_same_inputs_share_a_run(self) -> None:
        same = jobs.inputs(job(STEP, "a"))
        self.assertEqual(jobs.inputs(job({**STEP, "status": 0, "output": {}, "payments": []}, "a")), same)
        for change in ({"command": "syndic status"}, {"lines": ["version = 1"]}, {"clock": "2027-02-02T09:00"}):
            self.assertNotEqual(jobs.inputs(job({**STEP, **change}, "a")), same)
        self.assertNotEqual(jobs.inputs({**job(STEP, "a"), "start": "2027-02-08T09:00"}), same)


class Observations(unittest.TestCase):
    def test_changes_include_accounts_that_gain_or_lose_their_whole_balance(self) -> None:
        earlier = Snapshot({"a": 5, "b": 1}, {"1": "old"})
        later = Snapshot({"b": 1, "c": 5}, {"1": "old", "2": "new", "3": "new"})
        self.assertEqual(later.changes_since(earlier), {"moved": {"a": -5, "c": 5}, "payments": ["new", "new"]})

    def test_the_outline_of_xml_has_namespaces_attributes_and_nesting(self) -> None:
        with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
            path = Path(name) / "statement.xml"
            files.write(path, ['<A xmlns="urn:1"><B>', '  <Amt Ccy="DEM">5</Amt></B><B/></A>'])
            self.assertEqual(files.read(path), ["{urn:1}A", " B", "  Amt Ccy=DEM: 5", " B"])

    def test_the_jobs_of_the_table_share_no_name_and_no_account(self) -> None:
        planned = table.jobs()
        names = [each["job"] for each in planned] + [own["account"] for each in planned for own in each["accounts"]]
        self.assertEqual(len(names), len(set(names)))
