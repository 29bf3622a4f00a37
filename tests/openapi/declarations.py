"""Compares the description with the declarations in the Rust source, which covers values that no scenario produces."""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from validation import Description, Schema, Violation, name_of

ROOT = Path(__file__).resolve().parents[2]
#: The head of a type with `#[json]`, or of one in `mirror!`, whose name is followed by `=`.
HEAD = re.compile(
    r"(?P<attributes>(?:#\[[^\n]*\]\s*)*)(?:pub(?:\(\w+\))? )?(?P<form>struct|enum|names) (?P<name>\w+)"
    r"(?P<mirror> = \w+)? \{"
)
#: A list in an example can also end a line with `)]`, but an attribute is never followed by a brace.
ATTRIBUTE = re.compile(r"#\[.*?\)\]$(?!\s*\})", re.DOTALL | re.MULTILINE)
FIELD = re.compile(r"(?:r#)?(\w+): ([\w:<>]+)\s*(?:,|}|$)")
PRIMITIVES = {"String": "string", "bool": "boolean", "u8": "integer", "u16": "integer", "u32": "integer"}


@dataclass(frozen=True)
class Declaration:
    name: str
    source: str
    form: str
    attributes: str
    body: str

    def fields(self) -> list[tuple[str, str]]:
        return FIELD.findall(ATTRIBUTE.sub("", self.body))

    def values(self) -> list[str]:
        """The JSON names of an enum's variants."""
        case = re.search(r'rename_all = "(.*?)"', self.attributes)
        separator = {"lowercase": "", "snake_case": "_", "kebab-case": "-"}.get(case[1]) if case else None
        separator = "-" if self.form == "names" else separator
        body = ATTRIBUTE.sub(lambda found: "".join(re.findall(r'\brename = ("[^"]+")', found[0])), self.body)
        body = re.sub(r"\{[^{}]*\}", ",", body)
        return [
            renamed or (name if separator is None else re.sub(r"(?<=.)(?=[A-Z])", separator, name).lower())
            for renamed, name in re.findall(r'(?:"([^"]+)"\s+)?\b([A-Z]\w*)\s*,', body)
        ]


def declarations() -> Iterator[Declaration]:
    for path in sorted([*ROOT.glob("api/schema/src/**/*.rs"), *ROOT.glob("api/src/**/*.rs")]):
        text = re.sub(r"(?m)^ *//.*", "", path.read_text())
        for name in re.findall(r"(?m)^ +(\w+Text)\(.*\) as ", text):
            yield Declaration(name, str(path.relative_to(ROOT)), "struct", "", "")
        for head in HEAD.finditer(text):
            is_extended = re.search(r"extended! \{\s*$", text[max(0, head.start() - 200) : head.start()])
            if not (head["mirror"] or is_extended or re.search(r"\bjson\]|ToSchema", head["attributes"])):
                continue
            depth, end = 1, head.end()
            while depth:
                depth += {"{": 1, "}": -1}.get(text[end], 0)
                end += 1
            alias = re.search(r"schema\(as = (\w+)", head["attributes"])
            source = f"{path.relative_to(ROOT)}:{text.count(chr(10), 0, head.start('form')) + 1}"
            body = text[head.end() : end - 1]
            yield Declaration(alias[1] if alias else head["name"], source, head["form"], head["attributes"], body)


def schema_of(rust: str) -> Schema:
    if wrapped := re.fullmatch(r"(Option|Box|Vec)<(.*)>", rust):
        return {"type": "array", "items": schema_of(wrapped[2])} if wrapped[1] == "Vec" else schema_of(wrapped[2])
    return {"type": PRIMITIVES[rust]} if rust in PRIMITIVES else {"$ref": rust.split("::")[-1]}


def accepts(description: Description, wide: Schema, narrow: Schema) -> bool:
    """Whether `wide` allows every value of `narrow`. It errs towards no if their patterns differ."""
    wide, narrow = (description.schemas.get(name_of(each.get("$ref", "")), each) for each in (wide, narrow))
    if wide == narrow or not wide.keys() - {"description"}:
        return True
    if members := wide.get("anyOf"):
        return any(accepts(description, member, narrow) for member in members)
    if "type" not in narrow or wide.get("type") != narrow["type"]:
        return False
    if "items" in wide:
        return accepts(description, wide["items"], narrow["items"])
    if "properties" in wide:
        return set(wide.get("required", [])) <= set(narrow.get("required", [])) and all(
            name in wide["properties"] and accepts(description, wide["properties"][name], schema)
            for name, schema in narrow["properties"].items()
        )
    if "enum" in wide:
        return "enum" in narrow and set(narrow["enum"]) <= set(wide["enum"])
    if wide.get("format") == "account-or-institution" and narrow.get("format") in ("account", "institution"):
        return True
    return wide.get("pattern") in (None, narrow.get("pattern"))


def shown(schema: Schema) -> str:
    return (
        f"[{shown(schema['items'])}]" if "items" in schema else name_of(schema.get("$ref") or str(schema.get("type")))
    )


def check_declaration(description: Description, declared: Declaration) -> Iterator[Violation]:
    name = "EventDetail" if declared.name == "EventJson" else declared.name
    if name == "InstructionJson":
        kinds = description.schemas["Instruction"]["discriminator"]["mapping"]
        for kind in set(declared.values()) - kinds.keys():
            yield Violation("Instruction", f"lacks {kind}", declared.source)
    # A type that no operation uses is not described.
    if (schema := description.schemas.get(name)) is None:
        return
    properties = schema.get("properties", {})
    # The contents of a macro's template are not known here.
    if "$" in declared.body:
        return
    if declared.form == "struct":
        if not re.search(r"serde\(.*\b(flatten|rename|skip)\b", declared.body):
            for field in dict(declared.fields()).keys() - properties.keys():
                yield Violation(f"{name}.{field}", "undescribed", declared.source)
        return
    for value in set(declared.values()) - set(properties.get("kind", schema).get("enum", [])):
        yield Violation(name, f"lacks {value}", declared.source)
    # The variants of an enum are described as one object, so fields of the same name share a schema.
    for field, rust in declared.fields():
        if field not in properties:
            yield Violation(f"{name}.{field}", "undescribed", declared.source)
        elif not accepts(description, properties[field], schema_of(rust)):
            message = f"described as {shown(properties[field])}, but {declared.source} writes {rust}"
            yield Violation(f"{name}.{field}", f"excludes {shown(schema_of(rust))}", message)


def violations(description: Description) -> Iterator[Violation]:
    by_name = defaultdict(list)
    for declared in declarations():
        by_name[declared.name].append(declared)
        yield from check_declaration(description, declared)
    assert len(by_name) > 300, "the declarations have changed their form: update HEAD"
    instructions = {name_of(each["$ref"]) for each in description.schemas["Instruction"]["oneOf"]}
    for name in by_name.keys() & description.schemas.keys():
        # `schema(as = ...)` replaces a schema on purpose.
        if sum("schema(as" not in each.attributes for each in by_name[name]) > 1 or name in instructions:
            sources = ", ".join(each.source for each in by_name[name])
            yield Violation(name, "duplicate name", f"one schema replaces the other: {sources}")
    # An instruction must satisfy both the schema of its kind and the flat list of fields.
    flat = description.schemas["InstructionFields"]["properties"]
    for name in sorted(instructions):
        for field, schema in description.schemas[name]["properties"].items():
            if field in flat and not accepts(description, flat[field], schema):
                message = f"described as {shown(flat[field])}, but {name} has {shown(schema)}"
                yield Violation(f"InstructionFields.{field}", f"excludes {shown(schema)}", message)
