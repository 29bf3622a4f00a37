"""Breaks one part at a time while orders are being paid, and requires the bridge's metrics to show it."""

from collections.abc import Callable
from dataclasses import dataclass
from functools import partial

from bridge import SINKS, Bridge
from common import wait_until
from demokit.steps import Json, require, say
from network import KILLED_NODE, Consortium
from orders import Payer
from receiver import Fault, Receiver
from services import Broker, Database

#: One portion is in flight when an outage begins, and another is paid while it lasts.
PORTIONS_PER_OUTAGE = 2


@dataclass(frozen=True)
class Outage:
    name: str
    begin: Callable[[], None]
    end: Callable[[], None]
    #: The sinks of which one must count failures, and the sinks that cannot deliver meanwhile.
    failing: tuple[str, ...]
    blocked: tuple[str, ...]


def plan(network: Consortium, bridge: Bridge, broker: Broker, database: Database, receiver: Receiver) -> list[Outage]:
    def misbehave(fault: Fault | None) -> None:
        receiver.fault = fault

    kill_node, start_node = (partial(network.testnet, action, KILLED_NODE) for action in ("kill", "start"))
    webhook = ("webhook",)
    return [
        Outage("the bridge is killed", bridge.kill, bridge.start, failing=(), blocked=SINKS),
        # After its restart, the bridge reads from this node.
        Outage("a node is killed", kill_node, start_node, failing=SINKS, blocked=()),
        Outage("the broker is killed", broker.kill, broker.start, failing=("kafka",), blocked=("kafka",)),
        Outage("the database is killed", database.kill, database.start, failing=("postgres",), blocked=("postgres",)),
        *(
            Outage(f"the webhook {fault.value}", partial(misbehave, fault), partial(misbehave, None), webhook, webhook)
            for fault in Fault
        ),
    ]


def endure(outage: Outage, network: Consortium, bridge: Bridge, payer: Payer) -> Json:
    failures, delivered = bridge.metric("failures_total"), bridge.metric("delivered_total")

    def new_failures() -> dict[str, int]:
        return {sink: count - failures[sink] for sink, count in bridge.metric("failures_total").items()}

    def is_visible() -> bool:
        counts, up = new_failures(), bridge.metric("up")
        return any(counts[sink] > 0 for sink in outage.failing) and not any(up[sink] for sink in outage.blocked)

    with payer.paying_portion() as paying:
        wait_until(
            lambda: bridge.metric("delivered_total")["postgres"] > delivered["postgres"] or paying.poll() is not None,
            "the bridge delivers the first orders of a portion",
        )
        outage.begin()
        began_at = network.height()
    payer.pay_portion()
    # This payment is one of the webhook's institution, whichever banks the portions pay to.
    payer.pay_awkward_text()
    paid = sum(height > began_at for height in payer.heights)
    require(paid > 0, f"no order was paid while {outage.name}")

    height = network.mark()
    if outage.failing:
        wait_until(is_visible, f"the metrics show that {outage.name}")
        bridge.await_height(height, (sink for sink in SINKS if sink not in outage.blocked))
        heights, counts = bridge.metric("height"), new_failures()
        for sink in outage.blocked:
            require(heights[sink] < height, f"the cursor of the sink {sink} has advanced although {outage.name}")
        seen = "failures counted: " + ", ".join(f"{sink} {counts[sink]}" for sink in outage.failing)
    else:
        require(not bridge.serves_metrics(), f"the metrics are still served although {outage.name}")
        counts, seen = {}, "the metrics cannot be scraped"
    outage.end()
    bridge.await_height(network.mark())
    say(f"  {outage.name:<31} {paid:>4} orders paid meanwhile; {seen}")
    return {"outage": outage.name, "paid_meanwhile": paid, "failures": counts}
