"""Takes commands from the pages of docs/operate, so that a test runs what a reader would type."""

import re
import textwrap
from collections.abc import Mapping
from pathlib import Path

PAGES = Path(__file__).resolve().parents[2] / "docs" / "operate"


def block(page: str, heading: str, beginning: str, examples: Mapping[str, str] | None = None) -> str:
    """Returns the section's one code block that has this beginning, with the keys of `examples` replaced."""
    _, found, rest = (PAGES / page).read_text().partition(f"\n## {heading}\n")
    assert found, f"{page} has no heading {heading!r}"
    section = rest.partition("\n## ")[0]
    blocks = [textwrap.dedent(each) for each in re.findall(r"(?ms)^ *```\w+\n(.*?)^ *```$", section)]
    matching = [re.sub(r" *\\\n *", " ", each) for each in blocks if each.startswith(beginning)]
    assert len(matching) == 1, f"{page}, {heading}: {len(matching)} code blocks begin with {beginning!r}"
    text = matching[0]
    for example, value in (examples or {}).items():
        assert example in text, f"{page}, {heading}: {example!r} is not in\n{text}"
        text = text.replace(example, value)
    # No command may listen on or connect to anything but loopback, or use a default port that another test could have.
    left = re.search(r"\.example\b|0\.0\.0\.0|:7\d{3}\b", text)
    assert not left, f"{page}, {heading}: an example address is left in\n{text}"
    return text


def count_commands(page: str) -> int:
    blocks = re.findall(r"(?ms)^ *```sh\n(.*?)^ *```$", (PAGES / page).read_text())
    return sum(len(each.replace("\\\n", "").splitlines()) for each in blocks)
