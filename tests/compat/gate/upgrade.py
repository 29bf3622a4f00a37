"""The `upgrade` check: a rolling upgrade from the binaries of a release to the current ones, under load."""

from dataclasses import replace

from gate import metrics, old_build
from gate.expect import expect, require
from gate.load import Load
from gate.network import Network, Node
from gate.release import Context

# Short epochs, so that every mix of versions also passes an election.
EPOCH_SECONDS = 10
PAYMENTS_PER_NODE_AND_STAGE = 20
# A node counts here what it holds against its peers.
PENALTY_METRICS = (
    "syndic_network_violations_total",
    "syndic_network_refused_banned_total",
    "syndic_batches_invalid_total",
    "syndic_messages_invalid_total",
    "syndic_evidence_seen_total",
)


def check(context: Context) -> str:
    current = context.binaries
    old = replace(current, directory=context.old_bin or old_build.build(context.release))
    version = old.run("syndic-node", "--version")
    require(context.release.version in version.split(), f"{old.directory} holds {version.strip()}, not the release")
    network = Network(current.workdir, context.base_port)
    network.create(old, EPOCH_SECONDS)
    load = Load(network)
    with network.running(old):
        load.open_accounts()
        with load.flowing():
            expect_progress(network, load, upgraded=0)
            for upgraded, node in enumerate(network.nodes, start=1):
                # Counters restart with the process, so they are read before it stops.
                expect_no_penalties(node)
                node.stop()
                others = [other for other in network.nodes if other is not node]
                load.wait_for_payments(others, PAYMENTS_PER_NODE_AND_STAGE)
                node.start(current)
                network.wait_until_voting()
                expect_progress(network, load, upgraded)
        payments = load.payments()
        network.expect_agreement(max(payment.height for payment in payments))
        for node in network.nodes:
            load.expect_paid_exactly_once(node.api)
            expect_no_penalties(node)
        network.expect_sound_audit(current)
    for node in network.nodes:
        node.verify(current)
    return f"{len(network.nodes)} nodes upgraded, {len(payments)} payments each made exactly once"


def expect_progress(network: Network, load: Load, upgraded: int) -> None:
    """Every node takes payments and leads a block, an epoch ends, and all agree on the state.

    Three nodes are a quorum, so a growing chain alone would not show that the fourth takes part.
    """
    first = network.nodes[0]
    before = first.status()
    load.wait_for_payments(network.nodes, PAYMENTS_PER_NODE_AND_STAGE)
    leaders: set[str] = set()
    height = int(before["height"])

    def every_node_has_led_and_an_epoch_has_ended() -> None:
        nonlocal height
        status = first.status()
        while height < int(status["height"]):
            height += 1
            leaders.add(first.api.get(f"/v1/blocks/{height}")["block"]["leader"])
        expect("leaders of final blocks", sorted(leaders), sorted(node.institution for node in network.nodes))
        require(int(status["block_epoch"]) > int(before["epoch"]), f"epoch {before['epoch']} has not ended")

    network.eventually(every_node_has_led_and_an_epoch_has_ended)
    network.expect_agreement(height)
    for node in network.nodes:
        expect_no_penalties(node)
    print(f"{upgraded} of {len(network.nodes)} nodes upgraded: height {height}, {len(load.payments())} payments")


def expect_no_penalties(node: Node) -> None:
    totals = metrics.totals(metrics.scrape(node.api))
    expect(f"penalties that {node.name} gave its peers", totals, dict.fromkeys(PENALTY_METRICS, 0.0))
