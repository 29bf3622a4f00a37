"""Puts generated blocks into a page, each between `<!-- figures: NAME -->` and `<!-- end of figures -->`."""

import re

from .results import FiguresError

BLOCK = re.compile(r"^<!-- figures: (?P<name>[a-z-]+) -->\n(?:(?!<!--).*\n)*<!-- end of figures -->$", re.MULTILINE)


def fill(page: str, blocks: dict[str, str]) -> str:
    """The page must have exactly one place for each block, and no other, so that no old figure survives."""
    places = BLOCK.findall(page)
    if sorted(places) != sorted(blocks) or len(places) != page.count("<!-- figures:"):
        raise FiguresError(f"the page has complete markers for {sorted(places)}, but the tables are {sorted(blocks)}")
    # Without the empty lines, Markdown would take a marker for a part of the table.
    return BLOCK.sub(
        lambda place: f"<!-- figures: {place['name']} -->\n\n{blocks[place['name']]}\n\n<!-- end of figures -->", page
    )
