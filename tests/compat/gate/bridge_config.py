"""Reads and compares the keys of the bridge's configuration file."""

import re
from collections.abc import Mapping, Sequence

from gate.binaries import Binaries
from gate.config_keys import UNKNOWN_KEY
from gate.expect import require

TABLES = ("", "[[webhook]]", "[[kafka]]", "[[postgres]]")


def read_keys(binaries: Binaries) -> dict[str, list[str]]:
    """The keys of each table. The bridge lists them when it refuses an unknown one."""
    keys: dict[str, list[str]] = {}
    for table in TABLES:
        (binaries.workdir / "unknown-key.toml").write_text(f"{table}\n{UNKNOWN_KEY} = 1\n", encoding="utf-8")
        error = binaries.attempt(["syndic-bridge", "run", "--config", "unknown-key.toml"]).stderr
        keys[table] = re.findall(r"`(\w+)`", error.partition(f"`{UNKNOWN_KEY}`, expected")[2])
        require(bool(keys[table]), f"the bridge does not list the keys of {table or 'the top level'}: {error}")
    return keys


def faults(old: Mapping[str, Sequence[str]], new: Mapping[str, Sequence[str]]) -> list[str]:
    return [
        f"removed: the bridge's configuration key {table} {key}".replace("  ", " ")
        for table, keys in old.items()
        for key in keys
        if key not in new.get(table, [])
    ]
