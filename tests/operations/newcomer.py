"""A fifth member joins, is elected and changes its address, while the others do nothing but vote.

The newcomer has CD's address and dials no published one, so its links to AB, EF and GH prove that they dialled it.
"""

import time

import manual
from machines import Case, Machine, all_ready, eventually, found, main, on_all

PAGE = "membership.md"
DESCRIPTION = 'name = "Newcomer"\n[parameters]\nepoch_length = 6000\nidle_interval = 1000\n'


def admit(members: list[Machine], newcomer: Machine) -> None:
    ab, cd, ef, _ = members
    cd.send("genesis.json", newcomer)
    examples = {
        "ed25519:...": newcomer.new_key("operator.key"),
        "0.0.0.0:7000": f"{newcomer.listen} --api {newcomer.api} --reveal-links 65536",
        "zz.example:7000": newcomer.listen,
        "AB=ab.example:7000": f"CD={cd.listen}",
    }
    newcomer.follow(manual.block(PAGE, "Admit an institution", "syndic-node init", examples))
    newcomer.run("syndic-node configure dial_published=none")
    newcomer.send("institution.json", ab, "zz.json")
    ab.follow(manual.block(PAGE, "Admit an institution", "syndic proposal create"))
    [proposal] = ab.get("/v1/proposals")[1]["proposals"]
    newcomer.start(is_admitted=False)
    for voter in (cd, ef):
        height = ab.get("/v1/status")[1]["height"]
        vote = f"proposal vote {proposal['number']} --approve --by {voter.name.upper()} --key operator.key"
        voter.run(f"syndic --min-height {height} {vote}")


def validators(machine: Machine) -> set[str]:
    return {each["institution"] for each in machine.get("/v1/validators")[1]["validators"]}


def await_full_membership(members: list[Machine], newcomer: Machine) -> None:
    eventually("ZZ is connected to all", lambda: newcomer.connected() == {"AB", "CD", "EF", "GH"})
    on_all(members, "is connected to ZZ", lambda member: "ZZ" in member.connected())
    eventually("ZZ votes", lambda: newcomer.metric("voting") == 1)
    on_all(members, "counts ZZ as a validator", lambda member: "ZZ" in validators(member))


def test(case: Case) -> None:
    members = [Machine(case, name) for name in ("ab", "cd", "ef", "gh")]
    found(members, DESCRIPTION)
    for member in members:
        member.start()
    all_ready(members)
    settings = [member.read("node.toml") for member in members]

    newcomer = Machine(case, "zz")
    admit(members, newcomer)
    await_full_membership(members, newcomer)
    known = newcomer.read("data/peer-addresses.json")
    assert all(member.listen in known for member in members), f"ZZ has not learnt every address: {known}"
    case.passed("a newcomer that knows one address is dialled by the others, and is elected")

    def move(listen: str, advertise: str) -> None:
        examples = {"0.0.0.0:7001": listen, "zz-2.example:7001": advertise}
        newcomer.follow(manual.block(PAGE, "Change a node's address", "syndic-node configure", examples))

    second = case.address()
    move(second, newcomer.listen)
    eventually("ZZ dials CD", lambda: "CD" in newcomer.connected())
    time.sleep(2)
    assert newcomer.connected() == {"CD"}, "ZZ has links that its published address cannot explain"
    newcomer.run(f"syndic-node configure advertise={second}")
    newcomer.reload()
    await_full_membership(members, newcomer)
    case.passed("the members lose a node that moves silently, and find it when a reload publishes its address")

    third = case.address()
    move(third, third)
    await_full_membership(members, newcomer)
    assert [member.read("node.toml") for member in members] == settings
    assert all(member.node and member.node.poll() is None for member in members)
    case.passed("the members follow a move at a restart, with no change on their machines")


if __name__ == "__main__":
    main("newcomer", test)
