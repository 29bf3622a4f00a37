"""The `surface` check: every released route, field, gRPC message, command, flag, metric and setting is still there.

All releases are compared with one network and one reading of the help pages.
"""

from collections.abc import Callable, Iterable, Iterator, Sequence
from contextlib import suppress
from functools import cache
from pathlib import Path

from gate import cli_help, commands, config_keys, metrics, openapi, proto, strict_answers, table_keys
from gate.binaries import Binaries
from gate.expect import GateError, expect_no_faults
from gate.network import Network
from gate.release import PROJECT, Context, Release

# Some metrics appear only after the first vote or the first probe of a peer. A removed metric costs this whole wait.
METRICS_WAIT_SECONDS = 120


def check(context: Context, releases: Sequence[Release]) -> str:
    binaries = context.binaries
    network = Network(binaries.workdir, context.base_port)
    node, read_help = network.nodes[0], cache(binaries.attempt)

    def of_each(compare: Callable[[Release], Iterable[str]]) -> list[str]:
        return [f"{release.version}: {fault}" for release in releases for fault in compare(release)]

    def command_faults(release: Release) -> list[str]:
        released = release.load("cli-help.json")
        return commands.faults(released, cli_help.read_released(lambda words: read_help(tuple(words)), released))

    def metric_faults() -> list[str]:
        current = metrics.families(metrics.scrape(node.api))
        return of_each(lambda release: metrics.faults(release.load("metrics.json"), current))

    # Creating a network uses released commands, so a fault in them is reported first.
    expect_no_faults(of_each(command_faults))
    network.create(binaries)
    faults = of_each(lambda release: setting_faults(release, binaries, node.config))
    with network.running(binaries):
        document = node.api.get("/openapi.json")
        with suppress(GateError):
            network.eventually(lambda: expect_no_faults(metric_faults()), METRICS_WAIT_SECONDS)
        faults += network.eventually(metric_faults)
    description = openapi.Description(document)
    expect_no_faults(faults + of_each(lambda release: api_faults(release, description)))
    return "; ".join(map(summary, releases))


def setting_faults(release: Release, binaries: Binaries, config: Path) -> Iterator[str]:
    yield from config_keys.faults(binaries, release.load("config-keys.json"), config)
    for program in table_keys.TABLES:
        if release.has(f"{program}.json"):
            released = release.load(f"{program}.json")["config_keys"]
            yield from table_keys.faults(program, released, table_keys.read(binaries, program))


def api_faults(release: Release, description: openapi.Description) -> Iterator[str]:
    released = release.load("openapi.json")
    yield from openapi.changes(openapi.Description(released), description)
    if rules := strict_answers.rules(release):
        yield from strict_answers.faults(released, description.document, rules)
    for name in sorted(path.name for path in release.directory.glob("*.proto")):
        yield from proto.faults(release.text(name), (PROJECT / proto.FOLDER / name).read_text(encoding="utf-8"))


def summary(release: Release) -> str:
    released = release.load("cli-help.json")
    flags = sum(len(command["flags"]) for command in released.values())
    return (
        f"{len(release.load('openapi.json')['paths'])} paths, {len(released)} commands, {flags} flags, "
        f"{len(release.load('metrics.json'))} metrics, {len(release.load('config-keys.json'))} configuration keys"
    )
