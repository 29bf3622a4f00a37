"""Finds out from a node's metrics and log whether it has banned or penalised a peer."""

from collections.abc import Mapping

from gate import metrics
from gate.expect import require
from gate.network import Node

# A node counts here what it holds against its peers.
METRICS = (
    "syndic_network_violations_total",
    "syndic_network_refused_banned_total",
    "syndic_batches_invalid_total",
    "syndic_messages_invalid_total",
    "syndic_evidence_seen_total",
)
# One log holds the lines of both binaries, and release 0.1.0 words the same events differently.
PHRASES_OF_0_1_0 = (
    "disconnected and kept out",
    "a batch of a peer is invalid",
    "signed an invalid batch",
    "a validator contradicted itself",
    "a peer is not asked again",
)
CURRENT_PHRASES = (
    "disconnected and banned a peer",
    "a peer sent an invalid batch",
    "signed an invalid batch",
    "a validator equivocated",
    "excluding a peer from state sync",
)


def released_phrases(version: str) -> tuple[str, ...]:
    return PHRASES_OF_0_1_0 if version == "0.1.0" else CURRENT_PHRASES


def faults(totals: Mapping[str, float], log: str) -> list[str]:
    """A missing metric or an empty log is a fault too: it could hide a penalty."""
    found = [f"{name} is {totals.get(name, 'missing')}" for name in METRICS if totals.get(name) != 0]
    if not log.strip():
        found.append("the log is empty")
    phrases = PHRASES_OF_0_1_0 + CURRENT_PHRASES
    return found + [line for line in log.splitlines() if any(phrase in line for phrase in phrases)]


def expect_none(node: Node) -> None:
    """Counters restart with the process, so call this before the node stops."""
    found = faults(metrics.totals(metrics.scrape(node.api)), node.log())
    require(not found, f"penalties that {node.name} gave its peers: {found[:10]}")


def expect_none_logged(node: Node) -> None:
    """For a stopped node: its log also covers the time after its counters were last read."""
    found = faults(dict.fromkeys(METRICS, 0), node.log())
    require(not found, f"penalties that {node.name} logged: {found[:10]}")


def expect_phrases_in(program: bytes, phrases: tuple[str, ...]) -> None:
    """Fails if a log message was reworded, because the search of the logs would then pass whatever happened."""
    missing = [phrase for phrase in phrases if phrase.encode() not in program]
    require(not missing, f"syndic-node no longer logs {missing}: update tests/compat/gate/penalties.py")
