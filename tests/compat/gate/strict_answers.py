"""Finds additions to answers that a release's CLI, bridge and Rust client would reject.

Those programs refuse an unknown field in some objects, and an unknown value of almost every enum. The comparison
follows both OpenAPI descriptions from each route's answers, and names what it finds after the released schema.
"""

import json
import re
from collections.abc import Iterator
from typing import TypedDict

from gate.expect import Json
from gate.openapi import METHODS, allowed_values, resolve
from gate.release import RELEASES, Release

RULES = RELEASES.parent / "strict-answers.json"


class Rules(TypedDict):
    """One release's entry of `strict-answers.json`."""

    # Schemas that are read strictly, although the description lacks `additionalProperties: false`.
    strict_schemas: list[str]
    # Enums that are read as text.
    open_enums: list[str]
    # Each reviewed addition, with the reason why a released client never receives it.
    allowed: dict[str, str]


def rules(release: Release) -> Rules | None:
    """None if the release makes no such demand."""
    by_release: dict[str, Rules] = json.loads(RULES.read_text(encoding="utf-8"))
    return by_release.get(release.version)


def faults(old: Json, new: Json, rules: Rules) -> list[str]:
    added, allowed = Comparison(old, new, rules).additions, rules["allowed"]
    found = [
        f"added to an answer that released clients read strictly: {each} (see {RULES.name})"
        for each in sorted(added - allowed.keys())
    ]
    found += [f"{RULES.name} allows {each}, which is not an addition" for each in allowed if each not in added]
    return found + [f"{RULES.name} gives no reason for {each}" for each, reason in allowed.items() if not reason]


class Comparison:
    def __init__(self, old: Json, new: Json, rules: Rules) -> None:
        self.old, self.new, self.rules = old, new, rules
        self.additions: set[str] = set()
        self._seen: set[tuple[int, int]] = set()
        current = dict(answers(new))
        for place, schema in answers(old):
            self._compare(schema, current.get(place), place)

    def _compare(self, before: Json, now: Json, name: str) -> None:
        while isinstance(before, dict) and "$ref" in before:
            name = before["$ref"].rpartition("/")[2]
            before = self.old["components"]["schemas"][name]
        before, now = resolve(self.old, before), resolve(self.new, now)
        # The comparison of `openapi.py` reports what has gone.
        if not before or not now or (id(before), id(now)) in self._seen:
            return
        self._seen.add((id(before), id(now)))

        if (values := allowed_values(before)) and name not in self.rules["open_enums"]:
            possible = allowed_values(now) or ["any value"]
            self.additions.update(f"{name} = {value}" for value in possible if value not in values)
        old_fields, new_fields = fields(self.old, before), fields(self.new, now)
        if before.get("additionalProperties") is False or name in self.rules["strict_schemas"]:
            self.additions.update(f"{name}.{field}" for field in new_fields if field not in old_fields)
        for field, schema in old_fields.items():
            self._compare(schema, new_fields.get(field), f"{name}.{field}")
        for keyword in ("items", "additionalProperties"):
            self._compare(before.get(keyword), now.get(keyword), f"{name}[]")
        old_variants, new_variants = variants(self.old, before), variants(self.new, now)
        if old_variants:
            self.additions.update(f"{name}.kind = {kind}" for kind in new_variants if kind not in old_variants)
        for kind, schema in old_variants.items():
            self._compare(schema, new_variants.get(kind), f"{name}<{kind}>")


def answers(document: Json) -> Iterator[tuple[str, Json]]:
    """The schema of each answer, by route, status and media type."""
    for path, item in document["paths"].items():
        route = re.sub(r"{\w+}", "{}", path)
        for method in (method for method in METHODS if method in item):
            for status, response in item[method].get("responses", {}).items():
                for media, content in resolve(document, response).get("content", {}).items():
                    yield f"{method.upper()} {route} {status} {media}", content.get("schema")


def parts(document: Json, schema: Json) -> list[Json]:
    """A schema and those that it includes with `allOf`."""
    schema = resolve(document, schema)
    return [schema, *(part for each in schema.get("allOf", []) for part in parts(document, each))]


def fields(document: Json, schema: Json) -> dict[str, Json]:
    return {name: field for part in parts(document, schema) for name, field in part.get("properties", {}).items()}


def variants(document: Json, schema: Json) -> dict[str, Json]:
    """The variants of a union by their `kind`, or else by their position."""
    listed = [each for part in parts(document, schema) for each in part.get("oneOf", []) + part.get("anyOf", [])]
    kinds = (allowed_values(resolve(document, fields(document, each).get("kind"))) for each in listed)
    return {str(kind[0] if kind else index): listed[index] for index, kind in enumerate(kinds)}
