import tempfile
import unittest
from pathlib import Path

from gate import cli_help
from gate.binaries import Binaries
from gate.expect import GateError, Json
from gate.stored import run_action


def run(wanted: Json) -> None:
    """Runs an action with a `syndic` that refuses everything."""
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
        directory = Path(name)
        (directory / "syndic").write_text("""#!/bin/sh\necho '{"code": "short"}'; exit 2\n""")
        (directory / "syndic").chmod(0o755)
        run_action(Binaries(directory, directory), {"command": "transfer", **wanted}, ["transfer"])


class ActionsTest(unittest.TestCase):
    def test_the_recorded_result_passes(self) -> None:
        run({"status": 2, "answer": {"code": "short"}})
        run({"status": 2, "output": "short"})

    def test_another_status_answer_or_output_fails(self) -> None:
        for wanted in ({}, {"status": 2, "answer": {"code": "frozen"}}, {"status": 2, "output": "frozen"}):
            with self.assertRaises(GateError):
                run(wanted)


class RecordingTest(unittest.TestCase):
    def test_commands_are_found_in_every_group(self) -> None:
        text = "Usage: syndic <COMMAND>\n\nPay:\n  transfer  Pay\n\nVerify:\n  proof  Prove\n  help  Help\n"
        self.assertEqual(cli_help.subcommands(text + "\nExamples:\n  syndic status\n"), ["transfer", "proof"])
