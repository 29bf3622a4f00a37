"""Compares two OpenAPI descriptions. Additions pass, unless the caller is required to send them."""

import json
import re

from gate.expect import Json

METHODS = ("get", "put", "post", "delete", "patch", "head", "options")
BOUNDS = ("maximum", "maxLength", "maxItems", "minimum", "minLength", "minItems")


def faults(old_document: Json, new_document: Json) -> list[str]:
    return changes(Description(old_document), Description(new_document))


def changes(old: Description, new: Description) -> list[str]:
    found = [f"removed: {fact}" for fact in outermost(old.offered - new.offered)]
    found += [
        f"newly required: {place}"
        for place, parent in sorted(new.required.items())
        if place not in old.required and parent in old.offered
    ]
    typed = {place for place, _ in old.answer_types}
    found += [
        f"changed type: {place} may now be {name}"
        for place, name in sorted(new.answer_types - old.answer_types)
        if place in typed
    ]
    for (place, keyword), bound in sorted(new.bounds.items()):
        # A bound that the release enforced without documenting it may be documented later.
        before = old.bounds.get((place, keyword), bound)
        if bound < before if keyword.startswith("max") else bound > before:
            found.append(f"tighter bound: {place} {keyword} was {before}, is {bound}")
    return found


def outermost(facts: set[str]) -> list[str]:
    """Leaves out the facts inside another one, so that a removed route is one fault and not one per field."""
    kept: list[str] = []
    for fact in sorted(facts):
        if not any(fact.startswith(outer) and fact[len(outer)] in " .[<" for outer in kept):
            kept.append(fact)
    return kept


class Description:
    """An OpenAPI document as flat facts, so that renaming or moving a schema changes nothing.

    A place is a route followed by the path to a value, such as `GET /v1/status answer 200 application/json .height`.
    """

    def __init__(self, document: Json) -> None:
        self.document = document
        # Routes, places, enum values and guarantees that callers can rely on.
        self.offered: set[str] = set()
        # Each place that a request must fill, with the place that contains it.
        self.required: dict[str, str] = {}
        # Limits on requests, by place and keyword.
        self.bounds: dict[tuple[str, str], float] = {}
        # The JSON types that each place of an answer can have.
        self.answer_types: set[tuple[str, str]] = set()
        # A schema is reached from thousands of places, so it is read once. The document keeps each `id` in use.
        self._read: dict[int, tuple[list[str], list[tuple[str, Json]]]] = {}
        for path, item in document["paths"].items():
            for method in METHODS:
                if method in item:
                    self._add_operation(path, method, item)

    def _add_operation(self, path: str, method: str, item: Json) -> None:
        operation = item[method]
        # Path parameters are identified by position: their names are not sent.
        path_parameters = re.findall(r"{(\w+)}", path)
        route = method.upper() + " " + re.sub(r"{\w+}", "{}", path)
        self.offered.add(route)
        for parameter in map(self._resolve, item.get("parameters", []) + operation.get("parameters", [])):
            name = parameter["name"]
            if parameter["in"] == "path" and name in path_parameters:
                name = path_parameters.index(name)
            place = f"{route} {parameter['in']} parameter {name}"
            if parameter.get("required"):
                self.required[place] = route
            self._add_schema(parameter.get("schema"), place, is_request=True)
        body = self._resolve(operation.get("requestBody"))
        if body.get("required"):
            self.required[f"{route} body"] = route
        for media, content in body.get("content", {}).items():
            self._add_schema(content.get("schema"), f"{route} body {media} ", is_request=True)
        for status, response in operation.get("responses", {}).items():
            # Release 0.1.0 lists every error at every route and describes /openapi.json as a string. Correcting
            # either breaks no caller, so errors are compared once for the whole API and that schema not at all.
            place = f"{route} answer {status}" if status < "400" else "error answer"
            self.offered.add(place)
            if path != "/openapi.json":
                for media, content in self._resolve(response).get("content", {}).items():
                    self._add_schema(content.get("schema"), f"{place} {media} ", is_request=False)

    def _add_schema(self, schema: Json, place: str, is_request: bool, references: tuple[str, ...] = ()) -> None:
        self.offered.add(place)
        if isinstance(schema, dict) and "$ref" in schema:
            if schema["$ref"] in references:
                return
            references += (schema["$ref"],)
        schema = self._resolve(schema)
        if not schema:
            return
        if id(schema) not in self._read:
            values = [f" value {json.dumps(value)}" for value in allowed_values(schema)]
            self._read[id(schema)] = (values, self._children(schema))
        values, children = self._read[id(schema)]
        self.offered.update([place + value for value in values])
        self._add_constraints(schema, place, is_request)
        for suffix, child in children:
            self._add_schema(child, place + suffix, is_request, references)

    def _add_constraints(self, schema: Json, place: str, is_request: bool) -> None:
        declared = schema.get("type", [])
        types = [declared] if isinstance(declared, str) else declared
        if is_request:
            self.offered.update(f"{place} may be {name}" for name in types)
            self.bounds.update({(place, keyword): schema[keyword] for keyword in BOUNDS if keyword in schema})
            self.required.update({f"{place}.{name}": place for name in schema.get("required", [])})
        else:
            self.answer_types.update((place, name) for name in types)
            self.offered.update(f"{place}.{name} is always present" for name in schema.get("required", []))

    def _children(self, schema: Json) -> list[tuple[str, Json]]:
        """The schemas inside a schema, each with the suffix that it adds to the place."""
        children = [(f".{name}", child) for name, child in schema.get("properties", {}).items()]
        for keyword, suffix in (("items", "[]"), ("additionalProperties", ".*")):
            if isinstance(schema.get(keyword), dict):
                children.append((suffix, schema[keyword]))
        children += [(f"[{index}]", child) for index, child in enumerate(schema.get("prefixItems", []))]
        children += [("", child) for child in schema.get("allOf", [])]
        variants = schema.get("oneOf", []) + schema.get("anyOf", [])
        is_union = sum(self._resolve(variant).get("type") != "null" for variant in variants) > 1
        return children + [(self._discriminator(variant) if is_union else "", variant) for variant in variants]

    def _discriminator(self, variant: Json) -> str:
        """Identifies a variant of a union by its tag, or else by its only field."""
        variant = self._resolve(variant)
        parts = [variant, *map(self._resolve, variant.get("allOf", []))]
        fields = {name: self._resolve(field) for part in parts for name, field in part.get("properties", {}).items()}
        for name in sorted(fields):
            if len(values := allowed_values(fields[name])) == 1:
                return f"<{name}={values[0]}>"
        return f"<{next(iter(fields))}>" if len(fields) == 1 else ""

    def _resolve(self, node: Json) -> Json:
        return resolve(self.document, node)


def resolve(document: Json, node: Json) -> Json:
    """Follows references. Whatever is not an object, such as a missing schema, becomes the empty one."""
    while isinstance(node, dict) and "$ref" in node:
        parts = node["$ref"].split("/")[1:]
        node = document
        for part in parts:
            node = node[part]
    return node if isinstance(node, dict) else {}


def allowed_values(schema: Json) -> list[Json]:
    return [schema["const"]] if "const" in schema else list(schema.get("enum", []))
