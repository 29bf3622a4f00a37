"""Events that a webhook refused, and that a release's bridge stored as dead letters."""

from gate import bridge
from gate.bridge import Bridge
from gate.expect import Json, eventually, expect

CONFIG, SINK = "bridge/refusing.toml", "refusing"
OPTIONS = ("--config", CONFIG, "--sink", SINK)


def store(sinks: Bridge, account: str) -> None:
    """`account` has one credit. The network must be running, and no other bridge."""
    binaries = sinks.binaries
    sink = bridge.webhook(sinks.base_port, SINK)
    sink += f'accounts = ["{account}"]\ntypes = ["org.syndic.booking.credit"]\ndead_letter_after = 1\n'
    (binaries.workdir / CONFIG).write_text(bridge.source(sinks.base_port, SINK) + sink, encoding="utf-8")
    with sinks.receiving(status=422), binaries.serving(["syndic-bridge", "run", "--config", CONFIG], "bridge.log"):
        eventually(lambda: expect("dead letters", count(sinks), 1))


def replay(sinks: Bridge) -> list[Json]:
    """Returns the events that arrived. The receiver must be running."""
    expect("stored dead letters", count(sinks), 1)
    sinks.binaries.run("syndic-bridge", "replay", "--dead-letters", *OPTIONS)
    expect("dead letters after the replay", count(sinks), 0)
    return sinks.events(SINK)


def count(sinks: Bridge) -> int:
    return len(sinks.binaries.run("syndic-bridge", "dead-letters", *OPTIONS).splitlines())
