"""Banks with one node each, on an aged consortium: they watch, back up and repair it, and admit a fifth member."""

import re
import time

import aged
import manual
from aged import ALICE, BOB
from machines import Case, Machine, all_ready, enact, eventually, main, on_all

PAGE, FIRST_PAGE, REPAIRS = "membership.md", "one-node.md", "backup-and-restore.md"
COMMANDS_MAX = 10


def fingerprint(printed: str) -> str:
    [found] = re.findall("(?m)^fingerprint +(.+)$", printed)
    return str(found)


def is_ok(machine: Machine, *names: str) -> bool:
    checks = machine.checks()
    return all(checks.get(name, {}).get("result") == "ok" for name in names)


def watch_and_back_up(members: list[Machine]) -> str:
    # The coordinator's command replaces the one of the others.
    assert manual.count_commands(FIRST_PAGE) - 1 <= COMMANDS_MAX
    on_all(members, "passes doctor", lambda each: each.attempt("syndic-node doctor").returncode == 0)
    for each in members:
        each.follow(manual.block(FIRST_PAGE, "Watch", "syndic-node doctor"))
        each.run("mkdir ../backups-$(basename $PWD); echo 'a passphrase' > ../passphrase")
        each.environment["SYNDIC_PASSPHRASE_FILE"] = str(each.case.directory / "passphrase")
        place = {"/var/backups/syndic": f"../backups-{each.name}"}
        each.follow(manual.block(FIRST_PAGE, "Back up", "syndic-node backup-keys", place))
    return "each bank watches and backs up its node"


def await_history(bank: Machine, order: int) -> None:
    """The payment of the first day is back, and so a new one can be checked against it."""
    eventually("the history is back", lambda: bank.get("/v1/history")[1].get("is_complete"))
    assert "state sync complete" in bank.read("node.log"), "the node has executed the chain instead"
    since = time.strftime("%F", time.gmtime(time.time() - 2 * aged.AGE_SECONDS))
    assert "12.34" in bank.run(f"syndic statement {ALICE} --from {since}")
    bank.run(
        f"syndic transfer {order} EUR --from {ALICE} --to {BOB} --key ../office/alice.key --run rent --order {order}"
    )
    eventually("doctor is content", lambda: is_ok(bank, "node", "seat", "history"))


def repair_the_chain(bank: Machine) -> str:
    bank.stop()
    bank.run("rm node.log\n" + manual.block(REPAIRS, "Restore the chain", "mv data/chain").splitlines()[0])
    bank.start()
    await_history(bank, 2)
    return "a bank's only node gets its history back after a repair without a backup"


def lose_the_disk(members: list[Machine]) -> str:
    bank, contact = members[0], members[2]
    bank.stop()
    bank.run("find . -mindepth 1 -delete; cp ../backups-ab/keys.age .")
    contact.run(f"syndic-node invite --member --out '{bank.directory}/network.json'")
    commands = manual.block(REPAIRS, "Restore after losing the disk", "syndic-node restore-keys")
    bank.follow("\n".join(line for line in commands.splitlines() if "$backup" not in line))
    bank.start()
    all_ready([bank])
    report = bank.attempt("syndic-node doctor")
    assert report.returncode == 1, report.stdout
    assert re.search("FAILED +seat +AB has a seat, but none of its machines votes", report.stdout), report.stdout
    bank.run("syndic institution stand AB --file institution.json --key operator.key")
    await_history(bank, 3)
    return "a node is rebuilt from its key backup, and doctor fails until its new vote key is registered"


def await_full_membership(members: list[Machine], newcomer: Machine) -> None:
    eventually("ZZ is connected to all", lambda: newcomer.connected() == {"AB", "CD", "EF", "GH"})
    on_all(members, "is connected to ZZ", lambda member: "ZZ" in member.connected())
    eventually("ZZ votes", lambda: newcomer.metric("voting") == 1)
    on_all(members, "counts ZZ as a validator", lambda member: "ZZ" in member.vote_keys())


def admit(members: list[Machine], newcomer: Machine) -> str:
    """The newcomer dials only CD, so its other links prove that the members dialled it."""
    ab, cd, ef, _ = members
    printed = aged.initialise(newcomer, cd)
    assert fingerprint(printed) == fingerprint(ef.run("syndic-node invite --member"))
    newcomer.run(f"syndic-node configure dial_published=none peers=CD={newcomer.case.address()},EF={ab.listen}")
    newcomer.start()

    def await_cause(code: str, cause: str) -> None:
        eventually(
            f"doctor says {cause}", lambda: cause in newcomer.checks().get(f"link to {code}", {}).get("detail", "")
        )
        eventually(f"the status says {cause}", lambda: cause in newcomer.attempt("syndic status").stderr)

    await_cause("CD", "refused")
    await_cause("EF", "a different node answers")
    newcomer.run(f"syndic-node configure peers=CD={cd.listen}")
    newcomer.reload()
    await_cause("CD", "turns this node away")

    newcomer.send("institution.json", ab, "zz.json")
    enact([ab, cd, ef], manual.block(PAGE, "Admit an institution", "syndic proposal create"))
    await_full_membership(members, newcomer)
    assert "state sync complete" in newcomer.read("node.log")
    eventually("ZZ has the days that payments need", lambda: is_ok(newcomer, "history"))
    return "a newcomer joins with a network file, and corrects a wrong address with a reload"


def move(members: list[Machine], newcomer: Machine) -> str:
    def follow(listen: str, advertise: str) -> None:
        examples = {"0.0.0.0:7001": listen, "zz-2.example:7001": advertise}
        newcomer.follow(manual.block(PAGE, "Change a node's address", "syndic-node configure", examples))

    settings = [member.read("node.toml") for member in members]
    second = newcomer.case.address()
    follow(second, newcomer.listen)
    eventually("ZZ dials CD", lambda: "CD" in newcomer.connected())
    time.sleep(2)
    assert newcomer.connected() == {"CD"}, "ZZ has links that its published address cannot explain"
    newcomer.run(f"syndic-node configure advertise={second}")
    newcomer.reload()
    await_full_membership(members, newcomer)

    third = newcomer.case.address()
    follow(third, third)
    await_full_membership(members, newcomer)
    assert [member.read("node.toml") for member in members] == settings
    assert all(member.node and member.node.poll() is None for member in members)
    return "the members follow a move that a reload or a restart publishes, with no change on their machines"


def test(case: Case) -> None:
    members, newcomer = aged.consortium(case, Machine(case, "office")), Machine(case, "zz")
    case.passed(watch_and_back_up(members))
    case.passed(repair_the_chain(members[0]))
    case.passed(lose_the_disk(members))
    case.passed(admit(members, newcomer))
    case.passed(move(members, newcomer))


if __name__ == "__main__":
    main("newcomer", test)
