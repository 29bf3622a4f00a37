import json
import tempfile
import unittest
from dataclasses import replace
from pathlib import Path
from subprocess import CompletedProcess

from gate.expect import GateError
from gate.verdicts import all_pairs, records, rule, verdict
from gate.verdicts.pair import Exemption, File, Label, Layout, Pair, Row
from gate.verdicts.verdict import Verdict

PAID = Verdict(0, 300, ("paid", "paid"))
WARNED = replace(PAID, warns=True, warned=(0,))
ADVISED = replace(WARNED, advice="version = 1", advised=(0,))
ASKED = Verdict(2, 0, ("asked", "unpaid"), "similar_order")
CALLED_PAID = Verdict(0, 200, ("paid before", "paid"))
OWED, REPEATED, EXACT = Row(100, True), Row(100, False), Row(100, False, True)


def file(layout: Layout) -> File:
    return File(0, "2.csv", "", layout, {Layout.VERSION_1: "version = 1"}.get(layout, ""), (), 2)


def faults(
    recorded: list[Verdict],
    found: Verdict,
    layout: Layout = Layout.UNVERSIONED,
    first_row: Row = OWED,
    exemption: Exemption | None = None,
) -> list[str]:
    """`recorded` ends with the verdict of 0.5.0."""
    pair = Pair("pair", Label.HONEST, (file(layout),), (first_row, Row(200, True)), exemption)
    return rule.faults(pair, dict(zip(["0.4.0", "0.5.0"][-len(recorded) :], recorded, strict=True)), found)


class RuleTest(unittest.TestCase):
    def test_the_verdict_of_all_releases_passes(self) -> None:
        for each in (PAID, WARNED, ASKED, CALLED_PAID):
            self.assertEqual(faults([each, each], each), [])

    def test_a_stop_that_one_release_lacks_is_reported(self) -> None:
        self.assertEqual(faults([PAID, ASKED], ASKED), ["it stops, but 0.4.0 did not"])
        self.assertEqual(faults([ASKED, WARNED], ASKED), ["it stops, but 0.5.0 did not"])
        self.assertEqual(faults([PAID], ASKED, Layout.VERSION_1), ["it stops, but 0.5.0 did not"])

    def test_a_lost_stop_is_reported(self) -> None:
        lost = ["it does not stop, but every release since its layout did"]
        self.assertEqual(faults([ASKED, ASKED], ADVISED), lost)
        self.assertEqual(faults([ASKED], WARNED, Layout.VERSION_1), lost)
        self.assertEqual(faults([PAID, ASKED], WARNED, Layout.NONE), lost)

    def test_a_stop_for_another_reason_is_reported(self) -> None:
        self.assertEqual(faults([ASKED, ASKED], replace(ASKED, code="")), ["it stops with another code: none"])
        both = replace(ASKED, rows=("asked", "asked"))
        self.assertEqual(faults([ASKED, ASKED], both), ["it stops at other rows: line 3"])

    def test_a_stop_of_one_release_needs_a_warning_in_both_places(self) -> None:
        self.assertEqual(faults([ASKED, PAID], WARNED), [])
        self.assertEqual(
            faults([ASKED, PAID], replace(WARNED, warns=False)), ["--json has no warning, but a release stopped"]
        )
        self.assertEqual(
            faults([ASKED, PAID], replace(WARNED, warned=(1,))),
            ["the result file has no warning where a release stopped"],
        )

    def test_a_later_stop_needs_the_advice_to_upgrade(self) -> None:
        self.assertEqual(faults([PAID, ASKED], ADVISED), [])
        self.assertEqual(
            faults([PAID, ASKED], WARNED),
            ["no warning in --json says `version = 1`", "no warning in the result file says `version = 1`"],
        )
        self.assertEqual(
            faults([WARNED], ADVISED, Layout.VERSION_1), ["it advises `version = 1`, which the layout has"]
        )

    def test_a_warning_may_be_added_but_not_lost(self) -> None:
        self.assertEqual(faults([PAID], WARNED, Layout.VERSION_1), [])
        self.assertEqual(
            faults([WARNED], PAID, Layout.VERSION_1),
            ["the result file has lost its warning: line 2", "--json has lost its warnings"],
        )

    def test_a_row_that_was_wrongly_called_paid_stays_a_question(self) -> None:
        self.assertEqual(faults([CALLED_PAID, ASKED], ASKED), [])
        for each in (CALLED_PAID, ADVISED):
            self.assertEqual(
                faults([CALLED_PAID, ASKED], each), ["a row that was wrongly called paid is no question: line 2"]
            )

    def test_a_row_that_was_rightly_called_paid_is_not_paid(self) -> None:
        self.assertEqual(faults([CALLED_PAID, ASKED], ASKED, first_row=REPEATED), [])
        self.assertEqual(
            faults([CALLED_PAID, ASKED], ADVISED, first_row=REPEATED),
            ["it must have status 0 and the outcomes paid before, paid"],
        )

    def test_a_row_that_was_rightly_called_paid_excuses_no_question_about_a_new_one(self) -> None:
        both = replace(ASKED, rows=("asked", "asked"))
        self.assertEqual(faults([CALLED_PAID, both], both, first_row=REPEATED), ["it stops, but 0.4.0 did not"])

    def test_a_later_guess_needs_the_advice_even_after_a_release_has_given_it(self) -> None:
        pair = Pair("pair", Label.HONEST, (file(Layout.UNVERSIONED),), (OWED, Row(200, True)))
        recorded = {"0.4.0": PAID, "0.5.0": CALLED_PAID, "0.6.0": ADVISED}
        self.assertEqual(rule.faults(pair, recorded, ADVISED), [])
        self.assertIn("no warning in --json says `version = 1`", rule.faults(pair, recorded, WARNED))

    def test_only_an_exempt_stop_becomes_a_warning(self) -> None:
        for each in (ASKED, WARNED):
            self.assertEqual(faults([ASKED], each, Layout.VERSION_1, exemption=Exemption.DISPROVED), [])
        self.assertNotEqual(faults([ASKED], PAID, Layout.VERSION_1, exemption=Exemption.DISPROVED), [])
        date = Exemption.UNRELATED_DATE
        self.assertEqual(faults([ASKED, ASKED], WARNED, exemption=date), [])
        self.assertEqual(faults([ASKED, ASKED], ASKED, exemption=date), ["it must be paid with a warning"])
        self.assertNotEqual(faults([ASKED], WARNED, Layout.VERSION_1, exemption=date), [])

    def test_an_exact_repeat_is_never_paid(self) -> None:
        self.assertEqual(
            faults([PAID, PAID], PAID, first_row=EXACT), ["an exact key or identity is paid twice: line 2"]
        )

    def test_money_that_no_row_reports_is_found(self) -> None:
        self.assertEqual(
            faults([ASKED, ASKED], replace(ASKED, moved=100)), ["1.00 moved, but the paid rows add up to 0.00"]
        )


class ReadingTest(unittest.TestCase):
    def test_outcomes_warnings_and_advice_are_read(self) -> None:
        with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
            result = "line,outcome,detail\n2,paid,warning: set version = 1\n3,paid,as before\n"
            (Path(name) / "2.csv.pay.result.csv").write_text(result)
            output = json.dumps({"warnings": ["line 2: set version = 1"]})
            found = verdict.read(Path(name), file(Layout.UNVERSIONED), 2, CompletedProcess([], 0, output, ""), 300)
        self.assertEqual(replace(found, said=""), ADVISED)
        self.assertEqual(Verdict.of_json(json.loads(json.dumps(found.as_json()))), ADVISED)


class RecordsTest(unittest.TestCase):
    def test_a_changed_new_or_removed_pair_is_reported(self) -> None:
        columns, (first, *rest) = records.load(), all_pairs()
        records.require_aligned(columns, [first, *rest])
        edited = replace(first, files=(*first.files[:-1], replace(first.files[-1], text="")))
        for pairs in ([edited, *rest], [first, replace(first, name="new"), *rest], rest):
            with self.assertRaisesRegex(GateError, "1 pairs are not those that"):
                records.require_aligned(columns, pairs)

    def test_the_verdicts_of_0_5_0_break_the_rule_for_unversioned_layouts_only(self) -> None:
        columns = {version: column for version, column in records.load().items() if version in ("0.4.0", "0.5.0")}
        broken = {
            pair.name: pair.layout
            for pair in all_pairs()
            if records.can_play("0.5.0", pair)
            and rule.faults(pair, records.of_pair(columns, pair), columns["0.5.0"][pair.name][1])
        }
        self.assertEqual(set(broken.values()), {Layout.UNVERSIONED})
        for name in ("column/further-refund", "column/check-in", "title/counts-sales", "other-amounts/", "window/"):
            self.assertTrue(any(each.startswith(name) for each in broken), name)
