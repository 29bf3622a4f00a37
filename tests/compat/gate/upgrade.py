"""The `upgrade` check: a rolling upgrade from a release under load, and then the vote for the next protocol."""

import re
import time
from collections.abc import Collection, Sequence
from typing import Protocol

from gate import old_build, open_objects, penalties, protocol_3
from gate.activation import Activation
from gate.binaries import Binaries
from gate.clock import DAY_MILLISECONDS, Clock
from gate.expect import expect, require
from gate.load import Load
from gate.network import Network, Node
from gate.open_hold import OpenHold
from gate.open_objects import OpenObjects
from gate.release import Context

# Short epochs, so that every mix of versions also passes an election.
EPOCH_SECONDS = 10
PAYMENTS_PER_NODE_AND_STAGE = 20


class Customer(Protocol):
    """Transactions beside the load, at each stage of the upgrade."""

    def before_upgrade(self) -> None: ...

    def before_vote(self, upgraded: Sequence[Node]) -> None: ...

    def after_vote(self) -> None: ...

    def conclude(self, payments: Collection[str]) -> str:
        """Makes the last checks, and returns a summary. `payments` are the transaction ids of the load."""


def check(context: Context) -> str:
    release, current, old = context.release, context.binaries, old_build.binaries(context)
    protocol = release.protocol + 1
    for binaries, phrases in ((old, penalties.released_phrases(release.version)), (current, penalties.CURRENT_PHRASES)):
        penalties.expect_phrases_in((binaries.directory / "syndic-node").read_bytes(), phrases)
    network = Network(current.workdir, context.base_port)
    network.create(old, EPOCH_SECONDS)
    load = Load(network)
    customer: Customer = (
        protocol_3.Customer(network, current) if protocol == protocol_3.PROTOCOL else OpenHold(network, old)
    )
    has_stories = release.protocol >= min(open_objects.STORIES)
    objects = OpenObjects(network, old, context.base_port, release.protocol) if has_stories else None
    with network.running(old):
        # Releases 0.1.0 and 0.2.0 report the same version number, so only this tells them apart.
        released = {"known": release.protocol, "in_force": release.protocol}
        expect(f"protocol of {old.directory}", network.nodes[0].status()["protocol"], released)
        load.open_accounts()
        customer.before_upgrade()
        if objects:
            objects.open()
        with load.flowing():
            expect_progress(network, load, "before the upgrade")
            upgrade_nodes(network, load, customer, current)
            # Until a rule changes, the newest release has no next protocol.
            has_next = int(network.nodes[0].status()["protocol"]["known"]) >= protocol
            if has_next:
                activate(network, load, customer, current, protocol)
            else:
                customer.after_vote()
        if objects:
            objects.use(current)
        payments = load.payments()
        height = max(payment.height for payment in payments)
        network.expect_agreement(height)
        summary = customer.conclude({payment.transaction for payment in payments})
        if objects:
            objects.audit("after the activation", current)
        else:
            network.expect_sound_audit(current)
        for node in network.nodes:
            load.expect_paid_exactly_once(node.api)
        for node in network.nodes:
            penalties.expect_none(node)
    if objects:
        current = days_later(current, open_objects.PAUSE_DAYS)
        end_objects(network, objects, current)
        height = max(height, objects.height())
        summary += f", {len(objects.cases)} stories of open objects ended rightly"
    for node in network.nodes:
        penalties.expect_none_logged(node)
        expect_verified(node, current, height)
    activation = f"protocol {protocol} activated" if has_next else "no later protocol to activate"
    return (
        f"{len(network.nodes)} nodes upgraded, {summary}, "
        f"{activation}, {len(payments)} payments each made exactly once, {height} blocks verified"
    )


def upgrade_nodes(network: Network, load: Load, customer: Customer, current: Binaries) -> None:
    for upgraded, node in enumerate(network.nodes, start=1):
        penalties.expect_none(node)
        node.stop()
        others = [other for other in network.nodes if other is not node]
        load.wait_for_payments(others, PAYMENTS_PER_NODE_AND_STAGE)
        node.start(current)
        network.wait_until_voting()
        customer.before_vote(network.nodes[:upgraded])
        expect_progress(network, load, f"{upgraded} of {len(network.nodes)} nodes upgraded")


def activate(network: Network, load: Load, customer: Customer, current: Binaries, protocol: int) -> None:
    activation = Activation(network, current, protocol)
    activation.propose()
    # By now all nodes have reported support and an epoch has ended: only the vote is missing.
    customer.before_vote(network.nodes)
    activation.approve()
    activation.wait_until_active()
    customer.after_vote()
    expect_progress(network, load, f"protocol {protocol} active")


def days_later(binaries: Binaries, days: int) -> Binaries:
    clock = Clock(binaries.workdir)
    clock.set(int(time.time() * 1000) + days * DAY_MILLISECONDS)
    return binaries.with_variables(clock.variables)


def end_objects(network: Network, objects: OpenObjects, later: Binaries) -> None:
    """Restarts the nodes with a later clock, so that dates and deadlines fall due under the new protocol."""
    with network.running(later):
        objects.end(later)
        network.expect_agreement(max(objects.height(), int(network.nodes[0].status()["height"])))
        objects.audit("at the end", later)
        for node in network.nodes:
            penalties.expect_none(node)
    objects.expect_no_faults()


def expect_verified(node: Node, current: Binaries, height: int) -> None:
    """The replay must cover all blocks from genesis to `height`, which is after the activation."""
    report = node.verify(current)
    blocks = re.search(r"verified (\d+) blocks", report)
    require(blocks is not None and int(blocks[1]) >= height, f"{node.name} did not verify {height} blocks: {report}")


def expect_progress(network: Network, load: Load, stage: str) -> None:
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
        penalties.expect_none(node)
    print(f"{stage}: height {height}, {len(load.payments())} payments")
