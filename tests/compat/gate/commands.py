"""Compares two sets of commands. Additions pass, unless the caller is required to give them."""

from collections.abc import Iterator, Mapping

from gate.cli_help import Command


def faults(old: Mapping[str, Command], new: Mapping[str, Command]) -> list[str]:
    found: list[str] = []
    for name, before in old.items():
        if name not in new:
            found.append(f"removed: command {name}")
            continue
        for compare in (flag_faults, requirement_faults, argument_faults):
            found += compare(name, before, new[name])
    return found


def flag_faults(name: str, old: Command, new: Command) -> Iterator[str]:
    for flag, before in old["flags"].items():
        now = new["flags"].get(flag)
        if now is None:
            yield f"removed: {name} {flag}"
            continue
        if now["takes_value"] != before["takes_value"]:
            yield f"changed: whether {name} {flag} takes a value"
        yield from (f"removed: {name} {flag} {value}" for value in before["values"] if value not in now["values"])
        yield from (f"removed: variable {each} of {name} {flag}" for each in before["env"] if each not in now["env"])


def requirement_faults(name: str, old: Command, new: Command) -> Iterator[str]:
    yield from (f"newly required: {name} {flag}" for flag in new["required_flags"] if flag not in old["required_flags"])
    # A choice is harmless if every released invocation already satisfies it.
    satisfied = [{flag} for flag in old["required_flags"]] + [set(choice) for choice in old["required_one_of"]]
    for choice in new["required_one_of"]:
        if not any(before <= set(choice) for before in satisfied):
            yield f"newly required: {name} one of {' '.join(choice)}"
    if new["needs_subcommand"] and not old["needs_subcommand"]:
        yield f"newly required: a subcommand of {name}"


def argument_faults(name: str, old: Command, new: Command) -> Iterator[str]:
    """Positional arguments are compared by position: their names are not typed."""
    yield from (f"removed: {name} {argument['name']}" for argument in old["arguments"][len(new["arguments"]) :])
    for index, now in enumerate(new["arguments"]):
        before = old["arguments"][index] if index < len(old["arguments"]) else None
        if now["required"] and not (before and before["required"]):
            yield f"newly required: {name} {now['name']}"
        if before:
            yield from (f"removed: {name} {value}" for value in before["values"] if value not in now["values"])
