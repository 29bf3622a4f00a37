"""Founds a consortium as the page for one node says, and gives it the past that a runbook meets in practice.

Afterwards it is eight days old and has over 256 blocks. Every node key, vote key and operator key has been replaced,
GH has taken the place of the founder XY, there has been a recovery, and EF has pruned its history.
"""

import re
from collections.abc import Sequence

import manual
from machines import Case, Machine, all_ready, enact, eventually, found, on_all

AGE_SECONDS = 8 * 24 * 60 * 60
ALICE, BOB = "AB11-1001", "CD23-2002"
# A restart would otherwise jail a validator, because epochs are so short.
DESCRIPTION = """\
name = "Operations"
assets = [{{ asset = "EUR", issuer = "AB", kind = "currency", decimals = 2, name = "Euro" }}]
accounts = [
  {{ account = "AB-1001", keys = ["{alice}"], holdings = {{ EUR = "100.00" }} }},
  {{ account = "CD-2002", keys = ["{bob}"] }},
]
[parameters]
epoch_length = 6000
idle_interval = 100
jail_share = 10000
"""
PROPOSE = "syndic proposal create --by AB --key operator.key"


def initialise(newcomer: Machine, contact: Machine) -> str:
    """Creates a new member's node as the runbook says, and returns what `init` printed."""
    page, heading = "membership.md", "Admit an institution"
    contact.follow(manual.block(page, heading, "syndic-node invite"))
    contact.run(f"mv network.json '{newcomer.directory}'")
    examples = {
        "ZZ --name 'Bank ZZ'": newcomer.code,
        "ed25519:...": newcomer.new_key("operator.key"),
        "0.0.0.0:7000": f"{newcomer.listen} --api {newcomer.api} --reveal-links 65536",
        "zz.example:7000": newcomer.listen,
    }
    return newcomer.follow(manual.block(page, heading, "syndic-node init", examples))


def await_epochs(machine: Machine, count: int) -> None:
    goal = int(machine.status()["epoch"]) + count
    eventually(f"{count} epochs pass", lambda: int(machine.status()["epoch"]) >= goal)


def replace_a_member(members: Sequence[Machine], leaver: Machine) -> None:
    ab, cd, ef, gh = members
    initialise(gh, cd)
    gh.run("syndic-node configure snapshot_every=1")
    gh.send("institution.json", ab, "gh.json")
    enact([ab, cd, ef], f"{PROPOSE} --admit gh.json --stake GH=1")
    gh.start()
    on_all(members, "counts GH as a validator", lambda each: "GH" in each.vote_keys())
    enact(members, f"{PROPOSE} --remove {leaver.code}")
    on_all(members, "has four validators", lambda each: leaver.code not in each.vote_keys())
    leaver.stop()


def replace_all_keys(members: Sequence[Machine]) -> None:
    before = members[0].vote_keys()
    for each in members:
        each.run("syndic-node new-vote-key --while-running")
        each.run(f"syndic institution stand {each.code} --file institution.json --key operator.key --force")
    on_all(members, "has new vote keys", lambda each: not set(each.vote_keys().values()) & set(before.values()))
    changes = ""
    for each in members:
        node_key = re.findall("ed25519:[0-9a-f]{64}", each.run("syndic-node new-node-key"))[0]
        changes += f" --node-key {each.code}={node_key} --operator-key {each.code}={each.new_key('next.key')}"
    # Without --force, a vote stops because no node is connected under its new key yet.
    enact(members[:3], PROPOSE + changes, "--force")
    for each in members:
        each.run("mv next.key operator.key")
    await_epochs(members[0], 2)
    all_ready(members)


def recover(members: Sequence[Machine]) -> None:
    """Halts the chain, applies a recovery, and leaves the nodes stopped."""
    ab, page, heading = members[0], "disaster-recovery.md", "Recover from a lost quorum"
    for each in members[2:]:
        each.environment["SYNDIC_NODE_OBSERVE"] = "true"
        each.restart()
    on_all(members, "has lost the quorum", lambda each: "halted" in str(each.status().get("problem")))
    eventually("all have the same block", lambda: len({each.status().get("block") for each in members}) == 1)
    for each in members:
        each.send("institution.json", ab, f"{each.name}.json")
    ab.follow(manual.block(page, heading, "syndic recovery new"))
    for signer, following in zip(members, [*members[1:], ab], strict=True):
        signer.follow(manual.block(page, heading, "syndic recovery show"))
        signer.send("recovery.json", following)
    for each in members:
        each.stop()
        each.environment.pop("SYNDIC_NODE_OBSERVE", None)
        each.run(f"syndic-node recover '{ab.directory}/recovery.json'")


def consortium(case: Case, office: Machine) -> list[Machine]:
    """Returns the running nodes of AB, CD, EF and GH. The office has the keys of Alice and Bob."""
    ab, cd, ef, gh, xy = machines = [Machine(case, name) for name in ("ab", "cd", "ef", "gh", "xy")]
    members, founders = [ab, cd, ef, gh], [ab, cd, ef, xy]
    office.run(f"cc -shared -fPIC -o clock.so '{manual.PAGES.parents[1]}/scripts/clock.c'")
    office.run(f"ln -s -- -{AGE_SECONDS} clock")
    past = {"LD_PRELOAD": f"{office.directory}/clock.so", "CLOCK_AHEAD_LINK": f"{office.directory}/clock"}
    for each in machines:
        each.environment |= past
    found(founders, DESCRIPTION.format(alice=office.new_key("alice.key"), bob=office.new_key("bob.key")))
    for each in founders:
        each.run("syndic-node configure snapshot_every=1")
        each.follow(manual.block("one-node.md", "Run", "sudo systemctl"))
    all_ready(founders)
    office.send("alice.key", ab)
    ab.run(f"syndic transfer 12.34 EUR --from {ALICE} --to {BOB} --key alice.key --run rent --order 1")

    replace_a_member(members, xy)
    replace_all_keys(members)
    eventually("the chain is long enough for state sync", lambda: int(ab.status()["height"]) > 300)
    enact(members[:3], f"{PROPOSE} --set idle_interval=500")
    recover(members)
    for each in members:
        each.environment = {name: value for name, value in each.environment.items() if name not in past}
        each.start()
    all_ready(members)
    await_epochs(ab, 2)
    ef.run("syndic-node configure keep=10800")
    ef.restart()
    eventually("EF prunes", lambda: ef.get("/v1/history")[1].get("missing_through"))
    all_ready(members)
    case.passed("a consortium of eight days has new keys, another member, a recovery and a pruned node")
    return members
