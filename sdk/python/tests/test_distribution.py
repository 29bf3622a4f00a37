"""The wheel, the generator, and the examples in the documentation."""

import json
import re
import shutil
import subprocess
import sys
from pathlib import Path

import pytest
from support import ROOT

EXAMPLES = {
    "python": "sdk/python/examples/first_payment.py",
    "js": "sdk/typescript/examples/first-payment.mjs",
    "go": "sdk/go/examples/first-payment/main.go",
    "java": "sdk/java/examples/src/main/java/org/syndic/examples/FirstPayment.java",
}


def run(*command: str | Path, directory: Path) -> subprocess.CompletedProcess[str]:
    return subprocess.run(command, cwd=directory, capture_output=True, text=True, check=False)


@pytest.mark.parametrize(
    ("page", "language"), [*(("docs/integrate/sdks.md", each) for each in EXAMPLES), ("sdk/python/README.md", "python")]
)
def test_a_page_shows_the_example_that_the_conformance_scenario_runs(page: str, language: str) -> None:
    blocks = re.findall(rf"^```{language}\n(.*?)^```$", (ROOT / page).read_text(), re.MULTILINE | re.DOTALL)
    assert blocks[0] == (ROOT / EXAMPLES[language]).read_text()


def test_the_wheel_installs_with_its_type_marker(tmp_path: Path) -> None:
    assert run(ROOT / "sdk/python/conformance", "--build", directory=tmp_path).returncode == 0
    installed = ROOT / "sdk/python/dist/installed"
    imported = run(sys.executable, "-c", "import syndic.proofs; print(syndic.__file__)", directory=installed)
    assert Path(imported.stdout.strip()).parent.samefile(installed / "syndic")
    assert (installed / "syndic/py.typed").exists()


def test_the_generator_reports_stale_files_and_adds_a_new_instruction(tmp_path: Path) -> None:
    def generate(*options: str) -> tuple[int, str]:
        result = run(sys.executable, "scripts/generate-sdks", *options, "python", directory=tmp_path)
        return result.returncode, result.stdout

    for directory in ("sdk/generator", "sdk/python/src"):
        shutil.copytree(ROOT / directory, tmp_path / directory)
    (tmp_path / "scripts").mkdir()
    shutil.copy(ROOT / "scripts/generate-sdks", tmp_path / "scripts")
    schema = json.loads((ROOT / "sdk/schema.json").read_text())
    field = {"name": "from", "doc": "", "type": {"kind": "institution"}}
    schema["types"]["Instruction"]["variants"].append({"name": "Greet", "doc": "", "tag": 300, "fields": [field]})
    (tmp_path / "sdk/schema.json").write_text(json.dumps(schema))
    package = "sdk/python/src/syndic"
    shutil.copy(tmp_path / package / "wire.py", tmp_path / package / "old.py")

    assert generate("--check") == (1, f"stale: {package}/wire.py\nleft over: {package}/old.py\n")
    assert generate() == (0, f"wrote {package}/wire.py\nremoved {package}/old.py\n")
    assert generate("--check") == (0, "")
    program = "from syndic import wire; print(wire.INSTRUCTION.encode(wire.InstructionGreet('AB')).hex())"
    assert run(sys.executable, "-c", program, directory=tmp_path / "sdk/python/src").stdout == "fb2c01024142\n"
