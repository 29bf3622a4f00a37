"""Patterns that an observation must match."""

from dataclasses import dataclass


@dataclass(frozen=True)
class Present:
    """Matches any value but null."""


@dataclass(frozen=True)
class Containing:
    """Matches a text that has this part."""

    part: str


class Either:
    """Matches what one of its patterns matches."""

    def __init__(self, *patterns: object) -> None:
        self.patterns = patterns

    def __repr__(self) -> str:
        return " or ".join(map(repr, self.patterns))


def matches(pattern: object, value: object) -> bool:
    """An object may have more fields than its pattern, but no unexpected `error`. All else must be equal."""
    match pattern, value:
        case Present(), _:
            return value is not None
        case Containing(part=part), str() as text:
            return part in text
        case Either(patterns=patterns), _:
            return any(matches(each, value) for each in patterns)
        case dict() as wanted, dict() as found:
            return all(matches(each, found.get(name)) for name, each in ({"error": None} | wanted).items())
        case list() as items, list() as values:
            return len(items) == len(values) and all(map(matches, items, values, strict=True))
        case _:
            return type(pattern) is type(value) and pattern == value
