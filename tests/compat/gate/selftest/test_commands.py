import unittest
from collections.abc import Mapping, Sequence
from subprocess import CompletedProcess

from gate import cli_help, commands

ROOT = """\
Usage: syndic <COMMAND>

Commands:
  pay   Pay an amount
  help  Print this message
"""
PAY = """\
Usage: syndic pay [OPTIONS] --key <FILE> <AMOUNT> [ASSET]

Arguments:
  <AMOUNT>  The amount
  [ASSET]   The asset

Options:
      --key <FILE>       The key [env: SYNDIC_KEY=]
      --format <FORMAT>  The output format [possible values: text, json]
  -w, --wait             Wait for the outcome
"""


class FakeBinary:
    """Answers as clap does. `aliases` maps a hidden flag to the listed flag whose value it sets."""

    def __init__(self, pages: Mapping[str, str], aliases: Mapping[str, str]) -> None:
        self.pages = pages
        self.aliases = aliases

    def __call__(self, words: Sequence[str]) -> CompletedProcess[str]:
        *name, last = [word for word in words if word != "--help"]
        if page := self.pages.get(" ".join([*name, last])):
            return CompletedProcess(words, 0, page, "")
        if last in self.aliases:
            return CompletedProcess(words, 2, "", f"error: a value is required for '{self.aliases[last]} <FILE>'")
        return CompletedProcess(words, 2, "", f"error: unexpected argument '{last}' found")


def faults(pay: str, aliases: Mapping[str, str] | None = None) -> list[str]:
    """The faults after the help page of `syndic pay` has become `pay`."""
    released = {"syndic": cli_help.parse(ROOT), "syndic pay": cli_help.parse(PAY)}
    binary = FakeBinary({"syndic": ROOT, "syndic pay": pay}, aliases or {})
    return commands.faults(released, cli_help.read_released(binary, released))


class CommandsTest(unittest.TestCase):
    def check(self, before: str, after: str, *wanted: str) -> None:
        self.assertEqual(faults(PAY.replace(before, after)), list(wanted))

    def test_an_added_flag_passes(self) -> None:
        self.assertEqual(faults(PAY + "      --new <NEW>  A new flag\n"), [])

    def test_a_removed_command_fails(self) -> None:
        self.assertEqual(faults(""), ["removed: command syndic pay"])

    def test_a_command_that_its_parent_takes_as_an_argument_fails(self) -> None:
        self.assertEqual(faults(ROOT), ["removed: command syndic pay"])

    def test_a_removed_flag_fails(self) -> None:
        self.check("--format", "--output", "removed: syndic pay --format")
        self.check("-w, ", "    ", "removed: syndic pay -w")

    def test_a_renamed_flag_passes_only_with_an_alias(self) -> None:
        renamed = PAY.replace("--key", "--signer")
        self.assertEqual(faults(renamed, {"--key": "--signer"}), [])
        self.assertEqual(faults(renamed), ["removed: syndic pay --key", "newly required: syndic pay --signer"])

    def test_a_removed_value_or_variable_fails(self) -> None:
        self.check("text, json", "text", "removed: syndic pay --format json")
        self.check("SYNDIC_KEY", "KEY", "removed: variable SYNDIC_KEY of syndic pay --key")

    def test_a_flag_that_starts_to_take_a_value_fails(self) -> None:
        self.check(
            "-w, --wait ",
            "-w, --wait <S>",
            *(f"changed: whether syndic pay {f} takes a value" for f in ("-w", "--wait")),
        )

    def test_a_newly_required_flag_fails(self) -> None:
        self.check("[OPTIONS]", "--format <FORMAT>", "newly required: syndic pay --format")
        self.check("[OPTIONS]", "<--format <FORMAT>|--wait>", "newly required: syndic pay one of --format --wait")

    def test_a_removed_or_newly_required_argument_fails(self) -> None:
        self.check("  [ASSET]   The asset\n", "", "removed: syndic pay [ASSET]")
        self.check("[ASSET]", "<ASSET>", "newly required: syndic pay <ASSET>")
