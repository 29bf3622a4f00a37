"""Records the public Rust items of a release as code that compiles only while all of them exist.

Usage: python -m gate.rust_api VERSION CHECKOUT

CHECKOUT is a checkout of the release. Items that are marked #[doc(hidden)] are internal and are left out.
So are those that an earlier release names, which need not be compiled twice.
"""

import json
import sys
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from gate import rustdoc
from gate.release import RELEASES, all_releases

Item = dict[str, Any]


def kind_of(item: Item) -> str:
    return str(next(iter(item["inner"])))


def has_type_parameters(generics: Item) -> bool:
    return any("lifetime" not in parameter["kind"] for parameter in generics["params"])


def identifier(name: str) -> str:
    return f"r#{name}" if name in {"type", "ref", "match", "final", "in", "move", "use", "box", "override"} else name


class Library:
    """The statements that name each public item of one library."""

    def __init__(self, document: Item) -> None:
        self.index: dict[str, Item] = document["index"]
        self.root = self.index[str(document["root"])]
        self.described: set[int] = set()
        # Members that cannot be named without choosing their type parameters.
        self.generic: list[str] = []

    def items(self, ids: list[int | None]) -> Iterator[Item]:
        return (self.index[str(each)] for each in ids if str(each) in self.index)

    def module(self, module: Item, path: str) -> Iterator[str]:
        for item in self.items(module["inner"]["module"]["items"]):
            name, target = item["name"], item
            if kind_of(item) == "use":
                name = item["inner"]["use"]["name"]
                # An item of another library is described there.
                target = next(self.items([item["inner"]["use"]["id"]]), item)
                if item["inner"]["use"]["is_glob"]:
                    yield from self.module(target, path)
                    continue
            yield f"{{ use {path}::{identifier(name)}; }}"
            yield from self.members(target, f"{path}::{identifier(name)}")

    def members(self, item: Item, path: str) -> Iterator[str]:
        kind = kind_of(item)
        inner = item["inner"][kind]
        if kind == "module":
            yield from self.module(item, path)
        if kind not in {"struct", "enum"} or item["id"] in self.described:
            return
        self.described.add(item["id"])
        yield from self.variants(inner, path) if kind == "enum" else self.fields(inner["kind"], path, path, inner)
        for implementation in self.items(inner["impls"]):
            block = implementation["inner"]["impl"]
            for member in self.items(block["items"] if block["trait"] is None else []):
                function = member["inner"].get("function")
                if has_type_parameters(inner["generics"]) or (function and has_type_parameters(function["generics"])):
                    self.generic.append(f"{path}::{member['name']}")
                else:
                    yield f"let _ = {path}::{identifier(member['name'])};"

    def variants(self, enum: Item, path: str) -> Iterator[str]:
        for variant in self.items(enum["variants"]):
            name = f"{path}::{variant['name']}"
            yield f"{{ use {name}; }}"
            yield from self.fields(variant["inner"]["variant"]["kind"], name, path, enum)

    def fields(self, shape: Item | str, path: str, owner: str, definition: Item) -> Iterator[str]:
        if isinstance(shape, str):
            return
        ids = shape["tuple"] if "tuple" in shape else (shape.get("plain") or shape["struct"])["fields"]
        names = [identifier(field["name"]) for field in self.items(ids)]
        if has_type_parameters(definition["generics"]):
            self.generic += [f"{path}.{name}" for name in names]
        elif names:
            pattern = ", ".join(f"{name}: _" for name in names)
            yield f"let _ = |value: {owner}| matches!(value, {path} {{ {pattern}, .. }});"


def main() -> int:
    if len(sys.argv) != 3:
        print(__doc__, file=sys.stderr)
        return 2
    version, checkout = sys.argv[1], Path(sys.argv[2])
    lines = [f"// The public items that release {version} added, recorded by gate/rust_api.py. Do not edit."]
    earlier = [each for each in all_releases() if each.version < version and each.has("rust-api.rs")]
    known = {line.strip() for each in earlier for line in each.text("rust-api.rs").splitlines()}
    for library in (Library(json.loads(path.read_bytes())) for path in rustdoc.describe(checkout)):
        name = library.root["name"]
        statements = sorted(set(library.module(library.root, name)) - known)
        lines += [f"fn {name}() {{", *(f"    {statement}" for statement in statements), "}"]
        print(f"{name}: {len(statements)} statements; {len(library.generic)} generic members are not checked")
    (RELEASES / version / "rust-api.rs").write_text("\n".join(lines) + "\n")
    return 0


if __name__ == "__main__":
    sys.exit(main())
