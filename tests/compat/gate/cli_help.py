"""Reads commands, flags and arguments from the `--help` output of the binaries."""

import re
import subprocess
from collections.abc import Callable, Mapping, Sequence
from typing import TypedDict

# Runs a command line; `Binaries.attempt` outside the unit tests.
Runner = Callable[[Sequence[str]], subprocess.CompletedProcess[str]]

BINARY_NAMES = ("syndic", "syndic-node", "syndic-bridge", "syndic-gateway")


class Flag(TypedDict):
    takes_value: bool
    values: list[str]
    env: list[str]


class Argument(TypedDict):
    name: str
    required: bool
    values: list[str]


class Command(TypedDict):
    """One entry of `cli-help.json`."""

    usage: str
    flags: dict[str, Flag]
    arguments: list[Argument]
    required_flags: list[str]
    required_one_of: list[list[str]]
    needs_subcommand: bool


def read_all(run: Runner) -> dict[str, Command]:
    """Every command that the help pages list, for recording a release."""
    commands: dict[str, Command] = {}
    pending = list(BINARY_NAMES)
    while pending:
        name = pending.pop()
        text = run([*name.split(), "--help"]).stdout
        commands[name] = parse(text)
        pending += [f"{name} {subcommand}" for subcommand in subcommands(text)]
    return commands


def read_released(run: Runner, released: Mapping[str, Command]) -> dict[str, Command]:
    """The released commands that the binaries still accept, under their released names.

    The binaries are asked for each name directly, so a command or flag that lives on as an alias is found even if
    the help pages hide it.
    """
    commands: dict[str, Command] = {}
    for name, before in sorted(released.items()):
        done = run([*name.split(), "--help"])
        if done.returncode != 0:
            continue
        command = parse(done.stdout)
        parent = commands.get(name.rpartition(" ")[0])
        if parent is not None and parent["usage"] == command["usage"]:
            continue  # The parent took the last word as a positional argument and printed its own help.
        for flag in before["flags"].keys() - command["flags"].keys():
            add_unlisted_flag(run, name, command, flag, before["flags"][flag])
        commands[name] = command
    return commands


def add_unlisted_flag(run: Runner, name: str, command: Command, flag: str, before: Flag) -> None:
    """Adds `flag` to `command` if the parser accepts it as an alias or as a hidden flag."""
    # `--help` is given twice so that the command cannot run even if the flag takes the first one as its value.
    done = run([*name.split(), flag, "--help", "--help"])
    if missing_value := re.search(r"a value is required for '(--?[\w-]+)", done.stderr):
        target = missing_value[1]
        command["flags"][flag] = command["flags"].get(target, {**before, "takes_value": True})
        for flags in (command["required_flags"], *command["required_one_of"]):
            flags[:] = [flag if each == target else each for each in flags]
    elif done.returncode == 0 and not before["takes_value"]:
        command["flags"][flag] = before


def subcommands(text: str) -> list[str]:
    """The commands under any heading: a long list is divided into groups."""
    lines = "\n".join(line for section in sections(text).values() for line in section)
    listed = re.findall(r"^  ([a-z][\w-]*)(?:  |$)", lines, re.MULTILINE) if "COMMAND" in usage_line(text) else []
    return [name for name in listed if name != "help"]


def parse(text: str) -> Command:
    flags: dict[str, Flag] = {}
    arguments: list[Argument] = []
    for entry in entries(text):
        head = re.split(r"  +|\n", entry)[0]
        values = possible_values(entry)
        if head.startswith("-"):
            for name in re.findall(r"(?:^|, )(--?[\w-]+)", head):
                flags[name] = {
                    "takes_value": " <" in head,
                    "values": values,
                    "env": re.findall(r"\[env:\s+(\w+)", entry),
                }
        else:
            arguments.append({"name": head, "required": head.startswith("<"), "values": values})
    usage = usage_line(text)
    # Optional parts of the usage line are in square brackets; a required choice is written <--a <A>|--b>.
    required = re.sub(r"\[[^\]]*\]", "", usage)
    choices = re.findall(r"<((?:[^<>]|<[^<>]*>)*\|(?:[^<>]|<[^<>]*>)*)>", required)
    for choice in choices:
        required = required.replace(f"<{choice}>", "")
    return {
        "usage": usage,
        "flags": flags,
        "arguments": arguments,
        "required_flags": sorted(re.findall(r"--[\w-]+", required)),
        "required_one_of": [sorted(part.split()[0] for part in choice.split("|")) for choice in choices],
        "needs_subcommand": "<COMMAND>" in required,
    }


def usage_line(text: str) -> str:
    return "".join(re.findall(r"^Usage: (.*)", text, re.MULTILINE)[:1])


def sections(text: str) -> dict[str, list[str]]:
    """The indented lines under each heading, such as `Options:`."""
    found: dict[str, list[str]] = {}
    current: list[str] = []
    for line in text.splitlines():
        if re.fullmatch(r"[A-Z][\w ]*:", line):
            current = found.setdefault(line[:-1], [])
        elif line[:1].strip():
            current = []
        else:
            current.append(line)
    return found


def entries(text: str) -> list[str]:
    """The text of each flag and positional argument, with its continuation lines."""
    found: list[str] = []
    for heading, lines in sections(text).items():
        if heading == "Commands":
            continue
        for line in lines:
            if re.match(r" {2,6}(--?\w|[<\[][A-Z])", line):
                found.append(line.strip())
            elif found:
                found[-1] += f"\n{line}"
    return found


def possible_values(entry: str) -> list[str]:
    if inline := re.search(r"\[possible values: ([^\]]*)\]", entry):
        return re.split(r",\s+", inline[1])
    return re.findall(r"^\s+- ([\w-]+)", entry.partition("Possible values:")[2], re.MULTILINE)
