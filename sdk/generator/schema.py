"""The wire schema (sdk/schema.json), as the code generators see it."""

import json
import re
from dataclasses import dataclass
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Type:
    """The type of a field. sdk/README.md lists the kinds and their encodings."""

    kind: str
    #: The length of `fixed`, the bound of `bytes`, `text` and `list`, or the number of `version`.
    size: int = 0
    #: The definition that `named` refers to.
    name: str = ""
    #: The element of `list` and `option`, or the members of `tuple`.
    items: tuple[Type, ...] = ()


@dataclass(frozen=True)
class Field:
    name: str
    doc: str
    type: Type


@dataclass(frozen=True)
class Variant:
    name: str
    doc: str
    tag: int
    fields: tuple[Field, ...]


@dataclass(frozen=True)
class Definition:
    """A `struct` with fields, an `enum` with variants, or an `alias`, which is encoded as its only field."""

    name: str
    doc: str
    kind: str
    fields: tuple[Field, ...]
    variants: tuple[Variant, ...]


Schema = dict[str, Definition]


def _type(data: dict[str, Any]) -> Type:
    items = tuple(_type(item) for item in data.get("items", ()))
    return Type(data["kind"], data.get("size", 0), data.get("name", ""), items)


def _fields(data: dict[str, Any]) -> tuple[Field, ...]:
    return tuple(Field(field["name"], field["doc"], _type(field["type"])) for field in data.get("fields", ()))


def load(path: Path) -> Schema:
    """Reads the definitions, sorted by name."""
    schema = {}
    for name, data in sorted(json.loads(path.read_text(encoding="utf-8"))["types"].items()):
        variants = tuple(
            Variant(each["name"], each["doc"], each["tag"], _fields(each)) for each in data.get("variants", ())
        )
        schema[name] = Definition(name, data["doc"], data["kind"], _fields(data), variants)
    return schema


def words(name: str) -> list[str]:
    """Splits a name in snake case or camel case into lower-case words."""
    return [word.lower() for word in re.findall(r"[A-Z]?[a-z0-9]+|[A-Z]", name)]
