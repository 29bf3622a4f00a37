import unittest

from gate import digests

DIGEST, VECTOR = "ab" * 32, "0502595a0103435a4b"
EFFECTS = f"| instruction | program | digest |\n| --- | --- | --- |\n| transfer | `pay A B 5` | `{DIGEST}` |\n"
VECTORS = f"| value | bytes |\n| --- | --- |\n| state key | `{VECTOR}` |\n"
CHANGED_DIGEST = f"changed or removed in docs/: transfer, released as {DIGEST}"
CHANGED_VECTOR = f"changed or removed in docs/: state key, released as {VECTOR}"


def faults(*pages: str) -> list[str]:
    return digests.faults(digests.rows([EFFECTS, VECTORS]), digests.rows(pages))


class DigestsTest(unittest.TestCase):
    def test_moved_renamed_and_added_rows_pass(self) -> None:
        self.assertEqual(faults(VECTORS + EFFECTS.replace("transfer", "payment"), f"| new | `{'cd' * 32}` |"), [])

    def test_a_changed_digest_fails(self) -> None:
        self.assertEqual(faults(EFFECTS.replace("ab`", "ac`"), VECTORS), [CHANGED_DIGEST])

    def test_a_removed_vector_fails(self) -> None:
        self.assertEqual(faults(EFFECTS), [CHANGED_VECTOR])

    def test_a_vector_with_appended_bytes_fails(self) -> None:
        self.assertEqual(faults(EFFECTS, VECTORS.replace(VECTOR, f"{VECTOR}00")), [CHANGED_VECTOR])

    def test_a_digest_that_is_only_mentioned_in_prose_fails(self) -> None:
        self.assertEqual(faults(f"The digest of a transfer was `{DIGEST}`.", VECTORS), [CHANGED_DIGEST])
