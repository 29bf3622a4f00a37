"""Checks that a node accepts the released configuration keys: in its file, in the environment and with `--set`."""

import json
import re
from collections.abc import Mapping
from pathlib import Path

from gate.binaries import Binaries

UNKNOWN_KEY = "no_such_key"


def read_defaults(binaries: Binaries) -> dict[str, str | None]:
    """Every key with its default, or None if it has no default, for recording a release."""
    listing = binaries.run("syndic-node", "check-config", "--keys")
    keys = re.finditer(r'^(\w+) .*\((?:default "(.*)"|must be given)\)$', listing, re.MULTILINE)
    return {key[1]: key[2] for key in keys}


def faults(binaries: Binaries, defaults: Mapping[str, str | None], config: Path) -> list[str]:
    """`config` is the working configuration of a node. It supplies the values that must fit the network."""
    own = dict(re.findall(r'^(\w+) = "(.*)"$', config.read_text(encoding="utf-8"), re.MULTILINE))
    values = {key: own.get(key, default or "") for key, default in defaults.items()}
    complete, unknown = config.with_name("complete.toml"), config.with_name("unknown.toml")
    write_config(complete, values)
    write_config(unknown, {**values, UNKNOWN_KEY: "1"})

    check = ("syndic-node", "check-config", "--config")
    variables = {f"SYNDIC_NODE_{key.upper()}": value for key, value in values.items()}
    attempts = {
        "in the file": binaries.attempt([*check, str(complete)]),
        "in the environment": binaries.with_variables(variables).attempt([*check, str(complete)]),
        "with --set": binaries.attempt([*check, str(complete), *(f"--set={key}={values[key]}" for key in values)]),
    }
    found = [
        f"refused: the released configuration keys {source}: {done.stderr.strip()}"
        for source, done in attempts.items()
        if done.returncode != 0
    ]
    if binaries.attempt([*check, str(unknown)]).returncode == 0:
        found.append(f"accepted: the unknown configuration key {UNKNOWN_KEY}, so a removed key would go unnoticed")
    return found


def write_config(path: Path, values: Mapping[str, str]) -> None:
    path.write_text("".join(f"{key} = {json.dumps(value)}\n" for key, value in values.items()), encoding="utf-8")
