"""The command scripts/generate-sdks: writes the generated files of each language, or compares them."""

import argparse
import importlib
import os
import re
import sys
from collections.abc import Iterator
from pathlib import Path

import schema

LANGUAGES = ("go", "java", "python", "typescript")
#: Every generated file says this in its first lines. It is how left-over files are recognised.
MARKER = re.compile(r"scripts/generate-sdks.*do not edit|do not edit.*scripts/generate-sdks", re.IGNORECASE | re.DOTALL)
HEADER_LENGTH = 400
BUILD_DIRECTORIES = frozenset({"node_modules", "target", "dist", "build", "__pycache__"})


def is_generated(text: str) -> bool:
    return MARKER.search(text[:HEADER_LENGTH]) is not None


def generated_files(directory: Path) -> Iterator[Path]:
    """Finds the files that have the generator's header, except in build products."""
    for parent, directories, names in os.walk(directory):
        directories[:] = [name for name in directories if name not in BUILD_DIRECTORIES and not name.startswith(".")]
        for path in (Path(parent, name) for name in names):
            with path.open(encoding="utf-8", errors="replace") as file:
                if is_generated(file.read(HEADER_LENGTH)):
                    yield path


def synchronize(root: Path, language: str, files: dict[str, str], *, write: bool) -> list[str]:
    """Lists the differences between `files` and the checkout. With `write`, also removes them."""
    differences = []
    for name, text in sorted(files.items()):
        if not is_generated(text):
            raise SystemExit(f'error: the header of {name} must contain "scripts/generate-sdks" and "do not edit"')
        path, content = root / name, text.encode()
        if path.exists() and path.read_bytes() == content:
            continue
        differences.append(f"{'wrote' if write else 'stale:' if path.exists() else 'missing:'} {name}")
        if write:
            path.parent.mkdir(parents=True, exist_ok=True)
            path.write_bytes(content)
    for path in sorted(generated_files(root / "sdk" / language)):
        name = path.relative_to(root).as_posix()
        if name not in files:
            differences.append(f"{'removed' if write else 'left over:'} {name}")
            if write:
                path.unlink()
    return differences


def main(root: Path, arguments: list[str]) -> int:
    parser = argparse.ArgumentParser(
        prog="scripts/generate-sdks", description="Generate the SDKs' types and codecs from sdk/schema.json."
    )
    parser.add_argument("--check", action="store_true", help="write nothing; fail if a file is stale or left over")
    parser.add_argument("languages", nargs="*", metavar="LANGUAGE", help=f"{', '.join(LANGUAGES)} (default: all)")
    options = parser.parse_args(arguments)
    for language in set(options.languages).difference(LANGUAGES):
        parser.error(f"unknown language {language!r}: choose from {', '.join(LANGUAGES)}")

    definitions = schema.load(root / "sdk" / "schema.json")
    differences = []
    for language in options.languages or LANGUAGES:
        files = importlib.import_module(language).files(definitions)
        differences += synchronize(root, language, files, write=not options.check)
    for line in differences:
        print(line)
    if options.check and differences:
        print("error: generated code is out of date; run scripts/generate-sdks", file=sys.stderr)
        return 1
    return 0
