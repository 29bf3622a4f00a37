"""The `surface` check: every released route, field, gRPC message, command, flag, metric and setting is still there."""

from collections.abc import Sequence
from contextlib import suppress
from subprocess import CompletedProcess

from gate import bridge_config, cli_help, commands, config_keys, metrics, openapi, proto, strict_answers
from gate.expect import GateError, expect_no_faults
from gate.network import Network
from gate.release import PROJECT, Context

# Some metrics appear only after the first vote or the first probe of a peer. A removed metric costs this whole wait.
METRICS_WAIT_SECONDS = 120
# The help pages that were read so far. Releases share most of their commands, and each page costs a process.
HELP_PAGES: dict[tuple[str, ...], CompletedProcess[str]] = {}


def check(context: Context) -> str:
    release, binaries = context.release, context.binaries
    old_api, old_commands = release.load("openapi.json"), release.load("cli-help.json")
    old_metrics, old_keys = release.load("metrics.json"), release.load("config-keys.json")

    def read_help(words: Sequence[str]) -> CompletedProcess[str]:
        key = (str(binaries.directory), *words)
        if key not in HELP_PAGES:
            HELP_PAGES[key] = binaries.attempt(words)
        return HELP_PAGES[key]

    # Creating a network uses released commands, so a fault in them is reported first.
    expect_no_faults(commands.faults(old_commands, cli_help.read_released(read_help, old_commands)))

    network = Network(binaries.workdir, context.base_port)
    network.create(binaries)
    node = network.nodes[0]
    faults = config_keys.faults(binaries, old_keys, node.config)
    if release.has("bridge.json"):
        faults += bridge_config.faults(release.load("bridge.json")["config_keys"], bridge_config.read_keys(binaries))
    if release.has(proto.PATH.name):
        faults += proto.faults(release.text(proto.PATH.name), (PROJECT / proto.PATH).read_text(encoding="utf-8"))

    def metric_faults() -> list[str]:
        return metrics.faults(old_metrics, metrics.families(metrics.scrape(node.api)))

    with network.running(binaries):
        new_api = node.api.get("/openapi.json")
        faults += openapi.faults(old_api, new_api)
        if rules := strict_answers.rules(release):
            faults += strict_answers.faults(old_api, new_api, rules)
        with suppress(GateError):
            network.eventually(lambda: expect_no_faults(metric_faults()), METRICS_WAIT_SECONDS)
        faults += network.eventually(metric_faults)
    expect_no_faults(faults)

    flags = sum(len(command["flags"]) for command in old_commands.values())
    return (
        f"{len(old_api['paths'])} paths, {len(old_commands)} commands, {flags} flags, {len(old_metrics)} metrics, "
        f"{len(old_keys)} configuration keys"
    )
