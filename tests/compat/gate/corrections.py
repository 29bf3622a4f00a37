"""Answers of a release that were wrong. The recording stays as it is, and the gate requires the corrected value."""

from collections.abc import Sequence

from gate.expect import Json


def corrected(value: Json, corrections: Sequence[Json]) -> Json:
    """A recording in which each object that has all fields of a correction's `where` has those of its `set`."""
    if isinstance(value, list):
        return [corrected(item, corrections) for item in value]
    if not isinstance(value, dict):
        return value
    result = {name: corrected(item, corrections) for name, item in value.items()}
    for correction in corrections:
        if all(name in value and value[name] == wanted for name, wanted in correction["where"].items()):
            result.update(correction["set"])
    return result
