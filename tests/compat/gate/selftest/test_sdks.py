import sys
import tempfile
import unittest
from pathlib import Path

from gate.binaries import output
from gate.expect import GateError
from gate.sdks import name_faults
from gate.sdks.languages import HERE, java_names

PYTHON = """
import os
LIMIT = 5
class Client:
    def __init__(self): self.cursor = None
    def pay(self, amount, *, run=None): ...
    def _retry(self): ...
"""
JAVA = """public final class a.Client implements java.lang.AutoCloseable {
  public final void pay(long);
}
public class a.Client$Builder {
}
class a.Hidden {
  public void run();
}
public class a.Hidden$Part {
}
"""


def python_names(source: str) -> list[str]:
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as directory:
        Path(directory, "sample").mkdir()
        Path(directory, "sample", "__init__.py").write_text(source)
        command: list[str | Path] = [sys.executable, "-B", HERE / "python_names.py", "sample"]
        return output(command, variables={"PYTHONPATH": directory}).splitlines()


class NamesTest(unittest.TestCase):
    def test_only_a_removed_name_fails(self) -> None:
        self.assertEqual(name_faults("go", ["A", "B"], ["A", "C"]), ["removed or changed in the go SDK: B"])

    def test_an_empty_recording_fails(self) -> None:
        with self.assertRaises(GateError):
            name_faults("go", [], ["A"])

    def test_python_lists_constants_attributes_and_keywords_but_nothing_private(self) -> None:
        changed = PYTHON
        for name in ("LIMIT", "cursor", "run", "_retry"):
            changed = changed.replace(name, f"{name}2")
        gone = set(python_names(PYTHON)) - set(python_names(changed.replace("import os", "")))
        keyword = {"sample.Client.pay(run=)", "sample.Client.pay(run is optional)"}
        self.assertEqual(gone, {"sample.LIMIT", "sample.Client.cursor", *keyword})

    def test_java_lists_what_another_package_can_reach(self) -> None:
        wanted = ["a.Client", "a.Client is a java.lang.AutoCloseable", "a.Client: public void pay(long)"]
        self.assertEqual(list(java_names(JAVA)), [*wanted, "a.Client$Builder"])
