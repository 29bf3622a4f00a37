"""Validates HTTP answers against an OpenAPI 3.1 description.

description = Description(httpx.get(f"{node}/openapi.json").json())
assert not description.violations("GET", "/v1/status", answer.status_code, answer.json())
"""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import urlsplit

from jsonschema import Draft202012Validator, ValidationError, validators

Schema = dict[str, Any]


@dataclass(frozen=True, order=True)
class Violation:
    """Violations are equal if they break the same rule of the description, so a set has one example of each."""

    #: The innermost named schema and the field in it, such as `EventDetail.status`; or else the operation.
    place: str
    #: A keyword of JSON Schema, or `undescribed` for a field, status or operation that the description lacks.
    rule: str
    message: str = field(compare=False)

    def __str__(self) -> str:
        return f"{self.place} ({self.rule}): {self.message}"


def name_of(reference: str) -> str:
    return reference.rsplit("/", 1)[-1]


class Description:
    def __init__(self, document: dict[str, Any]) -> None:
        self.schemas: dict[str, Schema] = document["components"]["schemas"]
        #: By method and path template, such as `GET /v1/assets/{asset}`.
        self.operations: dict[str, Schema] = {
            f"{method.upper()} {path}": operation
            for path, methods in document["paths"].items()
            for method, operation in methods.items()
        }
        # A literal segment takes precedence over a parameter.
        by_precedence = sorted(self.operations, key=lambda name: name.count("{"))
        self._patterns = {name: re.compile(re.sub(r"\\{\w+\\}", "[^/]+", re.escape(name))) for name in by_precedence}
        keywords = {"$ref": self._check_reference, "oneOf": self._check_union}
        self._validator: Any = validators.extend(Draft202012Validator, keywords)({})  # type: ignore[no-untyped-call]

    def operation(self, method: str, path: str) -> str | None:
        """The key in `operations` for a request. `path` may be a URL, and may have a query."""
        request = f"{method.upper()} {urlsplit(path).path}"
        return next((name for name, pattern in self._patterns.items() if pattern.fullmatch(request)), None)

    def violations(
        self, method: str, path: str, status: int, body: Any, media_type: str | None = None
    ) -> list[Violation]:
        """`body` is the parsed JSON, the text of a text answer, or the parsed data of one event of a stream."""
        operation = self.operation(method, path)
        if operation is None:
            return [Violation(f"{method} {urlsplit(path).path}", "undescribed", "there is no such operation")]
        content = self.operations[operation]["responses"].get(str(status), {}).get("content", {})
        described = content.get(media_type.split(";")[0]) if media_type else next(iter(content.values()), None)
        if described is None:
            return [Violation(f"{operation} {status}", "undescribed", f"there is no such response ({media_type})")]
        schema = described.get("schema", {})
        found = [
            (getattr(error, "place", operation), str(error.validator), f"{error.message:.200} at {error.json_path}")
            for error in self._validator.descend(body, schema)
        ]
        found += [(place, "undescribed", text) for place, text in self._undescribed(body, schema, operation)]
        return sorted({Violation(place, rule, f"{text} in {method} {path}") for place, rule, text in found})

    def _check_reference(self, validator: Any, reference: str, value: Any, _: Schema) -> Iterator[ValidationError]:
        name = name_of(reference)
        for error in validator.descend(value, self.schemas[name]):
            if isinstance(value, dict) and not hasattr(error, "place"):
                error.place = ".".join([name, *(step for step in error.path if isinstance(step, str))])
            yield error

    def _check_union(self, validator: Any, members: Any, value: Any, schema: Schema) -> Iterator[ValidationError]:
        """Follows the discriminator, which is faster than trying each member, and names the field at fault."""
        if member := self._member(value, schema):
            yield from validator.descend(value, member)
        else:
            yield from Draft202012Validator.VALIDATORS["oneOf"](validator, members, value, schema)

    def _member(self, value: Any, schema: Schema) -> Schema | None:
        if "discriminator" not in schema or not isinstance(value, dict):
            return None
        discriminator = schema["discriminator"]
        reference = discriminator["mapping"].get(str(value.get(discriminator["propertyName"])))
        return {"$ref": reference} if reference else None

    def _parts(self, value: Any, schema: Schema) -> Iterator[Schema]:
        """The schema and all others that it applies to the same value."""
        yield schema
        parts = [self.schemas[name_of(schema["$ref"])]] if "$ref" in schema else []
        member = self._member(value, schema)
        parts += [member] if member else schema.get("oneOf", [])
        for part in parts + schema.get("allOf", []) + schema.get("anyOf", []):
            yield from self._parts(value, part)

    def _undescribed(self, value: Any, schema: Schema, place: str) -> Iterator[tuple[str, str]]:
        """Fields that no schema names. JSON Schema allows them, but a generated client drops them."""
        if not isinstance(value, dict | list):
            return
        parts = list(self._parts(value, schema))
        if isinstance(value, list):
            items = {"allOf": [part["items"] for part in parts if "items" in part]}
            for item in value:
                yield from self._undescribed(item, items, place)
        elif objects := [part for part in parts if "properties" in part or part.get("additionalProperties")]:
            place = next((name_of(part["$ref"]) for part in parts if "$ref" in part), place)
            for name, each in value.items():
                found = [part.get("properties", {}).get(name, part.get("additionalProperties")) for part in objects]
                if not any(one is True or isinstance(one, dict) for one in found):
                    yield f"{place}.{name}", f"the answer has this field, with the value {each!r:.100}"
                schemas = [one for one in found if isinstance(one, dict)]
                yield from self._undescribed(each, {"allOf": schemas}, f"{place}.{name}")
