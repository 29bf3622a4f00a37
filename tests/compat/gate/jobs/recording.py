"""Writes the recording as JSON that can be read and compared line by line."""

import json
from collections.abc import Sequence

from gate.expect import Json

WIDTH = 120
# These fields of a played step only serve to find and explain differences.
UNRECORDED = ("overwritten", "said")


def text(jobs: Sequence[Json]) -> str:
    def recorded(step: Json) -> Json:
        return {name: value for name, value in step.items() if name not in UNRECORDED}

    return _indented([{**job, "steps": [recorded(step) for step in job["steps"]]} for job in jobs], "") + "\n"


def _indented(value: Json, margin: str) -> str:
    """A short value takes one line, but the lines of a file stay apart."""
    flat, inner = json.dumps(value, ensure_ascii=False), f"{margin} "
    if isinstance(value, list) and (len(value) > 1 or len(flat) > WIDTH):
        items = ",\n".join(f"{inner}{_indented(item, inner)}" for item in value)
        return f"[\n{items}\n{margin}]"
    if isinstance(value, dict) and len(flat) > WIDTH:
        items = ",\n".join(f"{inner}{json.dumps(name)}: {_indented(item, inner)}" for name, item in value.items())
        return f"{{\n{items}\n{margin}}}"
    return flat
