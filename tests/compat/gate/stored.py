"""Unpacks the network that a release wrote, and runs recorded commands against it."""

import json
import shlex
from collections.abc import Sequence

from gate import archive
from gate.binaries import Binaries
from gate.clock import Clock
from gate.expect import Json, expect, require
from gate.network import Network
from gate.release import Context


class StoredNetwork:
    """A copy in the check's directory, on the check's ports, with the clock at the end of the recording."""

    def __init__(self, context: Context) -> None:
        self.context = context
        self.expected = context.release.load_answers("expected.json")
        self.workdir = context.binaries.workdir
        self.network = Network(self.workdir, context.base_port)
        self.api = self.network.nodes[0].api
        self.clock = Clock(self.workdir)
        self.clock.set(self.expected["made"])
        self.binaries = context.binaries.with_variables(self.clock.variables)
        (packed,) = context.release.directory.glob("network.tar.*")
        archive.unpack(packed, self.workdir, context.base_port)

    def run_action(self, action: Json, *flags: str) -> Json:
        names = {**self.expected["accounts"], **self.expected["objects"]}
        words = [word.format(**names) for word in shlex.split(action["command"])]
        words = [archive.with_ports(word, self.context.base_port) for word in words]
        return run_action(self.binaries, action, [*words, *flags])


def run_action(binaries: Binaries, action: Json, words: Sequence[str]) -> Json:
    """Runs `syndic WORDS` for an entry of `actions.json`, and returns its JSON answer, if it has one.

    The entry can have the command's `environment`, its exit `status` (0 by default), and either a text that its
    `output` must contain or the fields of its JSON `answer`.
    """
    binaries, status = binaries.with_variables(action.get("environment", {})), action.get("status", 0)
    if "output" in action:
        output = binaries.run("syndic", *words, status=status)
        require(action["output"] in output, f"{action['command']}: no {action['output']!r} in {output[-1000:]}")
        return None
    answer = json.loads(binaries.run("syndic", *words, "--json", status=status))
    expect(action["command"], answer, action.get("answer", {}))
    return answer
