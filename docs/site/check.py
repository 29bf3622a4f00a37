"""Checks the built manual: check.py DOCS SITE.

Every page in DOCS must be in the table of contents. Every link, anchor, image, script and style sheet of the site must
exist inside the site; only links may lead to other hosts.
"""

import re
import sys
from html.parser import HTMLParser
from pathlib import Path
from urllib.parse import unquote, urlsplit


class Page(HTMLParser):
    """The anchors of an HTML page, and the addresses that it links to or loads."""

    def __init__(self, path: Path) -> None:
        super().__init__()
        self.anchors: set[str] = set()
        self.addresses: set[tuple[str, str]] = set()
        self.feed(path.read_text(encoding="utf-8"))

    def handle_starttag(self, tag: str, attrs: list[tuple[str, str | None]]) -> None:
        for name, value in attrs:
            if value and name == "id":
                self.anchors.add(value)
            elif value and name in ("href", "src") and tag != "base":
                self.addresses.add((tag, value))


def unlisted_pages(docs: Path) -> list[str]:
    contents = docs / "SUMMARY.md"
    listed = {docs / target for target in re.findall(r"\]\(([^)]+)\)", contents.read_text(encoding="utf-8"))}
    return [f"{page} is not in {contents}" for page in sorted(set(docs.rglob("*.md")) - listed - {contents})]


def fault(site: Path, pages: dict[Path, Page], path: Path, tag: str, address: str) -> str | None:
    """Returns what is wrong with an address on the page at `path`, if anything."""
    parts = urlsplit(address)
    if parts.scheme or parts.netloc:
        return None if tag == "a" else "is loaded from the network"
    target = (path.parent / unquote(parts.path)).resolve() if parts.path else path
    if not target.is_relative_to(site) or not target.is_file():
        return "is not a file of the site"
    if parts.fragment and (target not in pages or unquote(parts.fragment) not in pages[target].anchors):
        return "has no such anchor"
    return None


def main(docs: Path, site: Path) -> int:
    pages = {path: Page(path) for path in sorted(site.rglob("*.html"))}
    errors = unlisted_pages(docs)
    if site / "index.html" not in pages:
        errors.append(f"{site} has no index.html")
    for path, page in pages.items():
        for tag, address in sorted(page.addresses):
            if reason := fault(site, pages, path, tag, address):
                errors.append(f"{path.relative_to(site)}: {address} {reason}")
    for error in errors:
        print(f"error: {error}", file=sys.stderr)
    addresses = sum(len(page.addresses) for page in pages.values())
    print(f"{len(pages)} pages, {addresses} links and resources, {len(errors)} errors")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2]).resolve()))
