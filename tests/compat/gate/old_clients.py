"""The `old-clients` check: a release's CLI and bridge work with a new network of the current nodes.

They reject unknown fields in several answers, so an addition that `surface` cannot see would stop them.
"""

from dataclasses import replace

from gate import bridge, events, old_build
from gate.expect import expect, require
from gate.release import Context
from gate.scenario import Scenario
from gate.scenario.session import Session
from gate.stored import run_action

ACTION_GROUPS = (
    *("offline", "transaction_files", "payments", "repetitions", "reads"),
    *("approvals", "open_objects", "afterwards"),
)
READS = """
    status; validators; candidates; proposal list; audit; asset list; asset show BOND; asset holder STARS {alice};
    account list; account show {alice}; balance {alice}; history {alice} --limit 100; payments --account {bob};
    journal AB --from {first_date} --format json; hold list --from {alice} --closed; restricted-key list {alice};
    mandate list --payer {alice}; standing-order list {alice}; agreement list {alice}; agreement show {escrow};
    contract list {alice}; contract show {card}; attestation show delivery-1 --by EF; alias show COBADEFF;
    settlement positions DEM; settlement queue DEM AB; settlement report DEM 1; fx quotes; kyc show {alice};
    sealing-key list; gift show {gift}; verify files/proof-balance.json --genesis genesis.json;
    verify files/proof-from-checkpoint.json --checkpoint files/checkpoint.json
"""
READS_OF_PROTOCOL_4 = """
    approval list --owner {firm}; approval show {firm} executed; scheduled list {employer}; exceptions {firm};
    account consents {robbed}; distribution claims {dealer}; staff list AB; institution standby list; interbank status
"""
READS_OF_PROTOCOL_5 = """
    card list {cafe}; card show {used_card}; request outcome {paid_checkout}; request outcome {room_checkout};
    shop list AB; directory list; billing {billing_date}; approval show AB over-limit; history {cafe} --limit 100;
    restricted-key list {cafe}; exceptions {guest}
"""
READS_OF_PROTOCOL_6 = """
    scheduled list {pool}; request outcome {mixed_order}; request outcome {new_plan}; voucher check BOOKSIX;
    mandate list --payer {subscriber}; history {bookshop} --limit 100; payments --account {mill}; exceptions {mill}
"""
READS_OF_PROTOCOL_7 = "history {grocer} --limit 100; payments --account {grocer}; exceptions {grocer}"


def check(context: Context) -> str:
    workdir = context.binaries.workdir / "network"
    workdir.mkdir()
    current, old = (replace(each, workdir=workdir) for each in (context.binaries, old_build.binaries(context)))
    scenario = Scenario(current, old, context.base_port, context.release.protocol)
    scenario.play()
    session, actions = scenario.session, context.release.load("actions.json")
    with scenario.network.running(scenario.servers):
        protocol = session.api.get("/v1/status")["protocol"]["known"]
        expect("protocol of a new network", session.api.get("/v1/status")["protocol"], {"in_force": protocol})
        stream = events.read(session.api, "details=true", scenario.height)
        bookings = sum(len(event.get("bookings", [])) for event in stream)
        delivered = [each for each in scenario.bridge.events(bridge.WEBHOOK) if ".booking." in each["type"]]
        require(bookings > 0, "the node's events have no bookings")
        expect("bookings as CloudEvents and rows", [len(delivered), len(scenario.rows["postings"])], [bookings] * 2)
        for action in actions.get("instructions", []):
            session.submit(action["signer"], action["instruction"])
        for action in (action for group in ACTION_GROUPS for action in actions.get(group, [])):
            run_action(session.binaries, action, session.words(action["command"]))
        for command in READS_OF_PROTOCOL_4.split(";") if scenario.has_protocol_4 else []:
            session.text(command)
        for command in READS_OF_PROTOCOL_5.split(";") if scenario.has_protocol_5 else []:
            session.text(command)
        for command in READS_OF_PROTOCOL_6.split(";") if scenario.has_protocol_6 else []:
            session.text(command)
        for command in READS_OF_PROTOCOL_7.split(";") if scenario.has_protocol_7 else []:
            session.text(command)
        transactions = read_everything(session)
    return f"protocol {protocol}: {transactions} transactions made and read, {bookings} bookings delivered and mirrored"


def read_everything(session: Session) -> int:
    """Returns the number of transactions. The CLI reads one of each sequence of instruction kinds and events."""
    for command in READS.split(";"):
        session.text(command)
    stream = events.read(session.api, "details=true", int(session.api.get("/v1/status")["height"]))
    session.text(f"watch --transactions --after 0:0 --count {len(stream)}")
    made = [event for event in stream if event["kind"] == "transaction"]
    for event in {(*event["kinds"], len(event.get("events", []))): event for event in made}.values():
        session.text(f"tx {event['transaction']}", status=0 if event["state"] == "applied" else 1)
        session.text(f"block {event['height']}")
    return len(made)
