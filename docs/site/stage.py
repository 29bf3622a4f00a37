"""Prepares the pages of the manual for mdBook: stage.py CHECKOUT DESTINATION.

The pages in docs/ are written to be read in a checkout, so some of their links lead to other files of the repository.
Each such file becomes a page of the site under repository/, and the links are rewritten to match. A link to a missing
file is left as it is, for check.py to report.
"""

import os
import re
import shutil
import sys
from pathlib import Path

# Code comes first, so that text inside it is never taken for a link.
CODE_OR_LINK = re.compile(
    r"^ *(?P<fence>```+).*?^ *(?P=fence)|`[^`\n]*`|(?P<before>\]\(|<img src=\")(?P<target>[^)\"\s]+)",
    re.DOTALL | re.MULTILINE,
)
# The site serves these as they are. Any other file is shown as a listing.
SERVED_SUFFIXES = {".png", ".svg", ".jpg", ".json", ".wasm"}
LANGUAGES = {".rs": "rust", ".py": "python", ".yml": "yaml", ".conf": "nginx", ".proto": "protobuf", ".sql": "sql"}


class Stage:
    """Copies the table of contents and everything that it leads to."""

    def __init__(self, checkout: Path, destination: Path) -> None:
        self.checkout = checkout
        self.docs = checkout / "docs"
        self.destination = destination
        self.found: list[Path] = []

    def place(self, source: Path) -> Path:
        """Returns the path of a file or folder of the checkout in the staged book."""
        if source.is_relative_to(self.docs):
            path = source.relative_to(self.docs)
        else:
            path = "repository" / source.relative_to(self.checkout)
        if source.is_dir():
            return path / "index.md"
        if source.name == "README.md":
            return path.with_name("index.md")
        if source.suffix == ".md" or source.suffix in SERVED_SUFFIXES:
            return path
        return path.with_name(f"{path.name}.md")

    def link(self, page: Path, target: str) -> str:
        """Returns a link's target in the staged book, and notes the file that it leads to."""
        name, separator, anchor = target.partition("#")
        source = (page.parent / name).resolve()
        if not name or ":" in name or not source.exists() or not source.is_relative_to(self.checkout):
            return target
        if (source / "README.md").exists():
            source /= "README.md"
        if source not in self.found:
            self.found.append(source)
        return os.path.relpath(self.place(source), self.place(page).parent) + separator + anchor

    def rewrite(self, page: Path, text: str) -> str:
        def replace(match: re.Match[str]) -> str:
            return match["before"] + self.link(page, match["target"]) if match["target"] else match[0]

        return CODE_OR_LINK.sub(replace, text)

    def markdown(self, source: Path) -> str:
        """Returns the page that shows a Markdown file, a folder or a source file."""
        if source.suffix == ".md":
            return self.rewrite(source, source.read_text(encoding="utf-8"))
        title = f"# {source.relative_to(self.checkout)}"
        if source.is_dir():
            return f"{title}/\n" + "".join(f"- {self.entry(entry)}\n" for entry in sorted(source.iterdir()))
        language = LANGUAGES.get(source.suffix, "text")
        return f"{title}\n``````{language}\n{source.read_text(encoding='utf-8')}\n``````\n"

    def entry(self, entry: Path) -> str:
        """Returns a line of a folder's page. Only documentation is linked, to keep the source tree out of the site."""
        page = entry / "README.md" if entry.is_dir() else entry
        name = f"`{entry.name}/`" if entry.is_dir() else f"`{entry.name}`"
        if page.suffix != ".md" or not page.exists():
            return name
        return f"[{name}]({self.link(entry.parent / 'README.md', str(page))})"

    def run(self) -> None:
        contents = self.docs / "SUMMARY.md"
        summary = self.markdown(contents)
        chapters = len(self.found)
        # The list grows while it is read, as each page adds the files that it links to.
        for source in self.found:
            staged = self.destination / self.place(source)
            staged.parent.mkdir(parents=True, exist_ok=True)
            if staged.suffix == ".md":
                staged.write_text(self.markdown(source), encoding="utf-8")
            else:
                shutil.copyfile(source, staged)
        # mdBook renders only the pages in its table of contents.
        summary += "- [Files of the repository]()\n"
        for source in sorted(self.found[chapters:]):
            if self.place(source).suffix == ".md":
                summary += f"  - [{source.relative_to(self.checkout)}]({self.place(source)})\n"
        (self.destination / "SUMMARY.md").write_text(summary, encoding="utf-8")


if __name__ == "__main__":
    Stage(Path(sys.argv[1]).resolve(), Path(sys.argv[2])).run()
