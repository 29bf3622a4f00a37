"""Reads and compares the keys of the bridge's and the gateway's configuration files."""

import re
from collections.abc import Mapping, Sequence

from gate.binaries import Binaries
from gate.config_keys import UNKNOWN_KEY
from gate.expect import require

TABLES = {
    "bridge": ("", "[[webhook]]", "[[kafka]]", "[[postgres]]"),
    "gateway": (
        *("", "[shared]", "[sending]", "[screening]", "[enquiries]", "[private]", "[api]"),
        *("[core_banking]", "[core_banking.database]", "[core_banking.banks.AB]"),
    ),
}


def read(binaries: Binaries, program: str) -> dict[str, list[str]]:
    """The keys of each table. The program lists them when it refuses an unknown one."""
    keys: dict[str, list[str]] = {}
    for table in TABLES[program]:
        (binaries.workdir / "unknown-key.toml").write_text(f"{table}\n{UNKNOWN_KEY} = 1\n", encoding="utf-8")
        error = binaries.attempt([f"syndic-{program}", "run", "--config", "unknown-key.toml"]).stderr
        keys[table] = re.findall(r"`(\w+)`", error.partition(f"`{UNKNOWN_KEY}`, expected")[2].partition("\n")[0])
        require(bool(keys[table]), f"the {program} does not list the keys of {table or 'the top level'}: {error}")
    return keys


def faults(program: str, old: Mapping[str, Sequence[str]], new: Mapping[str, Sequence[str]]) -> list[str]:
    return [
        f"removed: the {program}'s configuration key {table} {key}".replace("  ", " ")
        for table, keys in old.items()
        for key in keys
        if key not in new.get(table, [])
    ]
