import tempfile
import unittest
from pathlib import Path

from gate import config_keys
from gate.binaries import Binaries


def faults(node_script: str) -> list[str]:
    """The faults of a `syndic-node` that runs `node_script`; `$3` is its configuration file."""
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as name:
        directory = Path(name)
        (directory / "syndic-node").write_text(f"#!/bin/sh\n{node_script}\n")
        (directory / "syndic-node").chmod(0o755)
        (directory / "node.toml").write_text('institution = "AB"\n')
        released = {"institution": None, "keep": "0"}
        return config_keys.faults(Binaries(directory, directory), released, directory / "node.toml")


class ConfigKeysTest(unittest.TestCase):
    def test_a_node_that_knows_every_key_passes(self) -> None:
        self.assertEqual(faults("""! grep -vx -e 'institution = "AB"' -e 'keep = "0"' "$3" """), [])

    def test_a_removed_key_fails(self) -> None:
        found = faults("""! grep -v ^institution "$3" >&2""")
        self.assertIn('refused: the released configuration keys in the file: keep = "0"', found)

    def test_a_removed_environment_variable_fails(self) -> None:
        found = faults("""[ -z "$SYNDIC_NODE_KEEP" ] && ! grep no_such_key "$3" """)
        self.assertEqual(found, ["refused: the released configuration keys in the environment: "])

    def test_a_node_that_ignores_unknown_keys_fails(self) -> None:
        self.assertRegex("\n".join(faults("true")), "^accepted: the unknown configuration key")
