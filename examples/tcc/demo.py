"""The run of `scripts/demo tcc`, which has started the network and opened the accounts: fund, settle, check, report."""

import argparse
import json
import signal
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Callable
from pathlib import Path

import checks
from client import ApiError, Json, Node
from faulty_proxy import FaultyProxy
from orders import ASSET, money, write_orders
from scenario import funds_per_payer, generate
from supervisor import Supervisor

STALL_SECONDS = 120
PROBLEMS_SHOWN = 10


def say(text: str) -> None:
    print(text, file=sys.stderr)


def wait_until(is_done: Callable[[], bool], seconds: float) -> bool:
    deadline = time.monotonic() + seconds
    while not is_done():
        if time.monotonic() > deadline:
            return False
        time.sleep(0.2)
    return True


def catch_up(nodes: list[Node]) -> None:
    """Waits until each node has executed every block that any of them has."""

    def heights() -> list[int]:
        return [int(node.get("/v1/status")["height"]) for node in nodes]

    newest = max(heights())
    if not wait_until(lambda: min(heights()) >= newest, 60):
        raise ApiError(f"a node did not reach block {newest} within 60 s")


def follow(supervisor: Supervisor, journal: Path, count: int) -> list[str]:
    """Prints progress until the coordinator exits or stalls. Returns the problems."""
    finished, progressed = 0, time.monotonic()
    while not wait_until(lambda: supervisor.exit_status() is not None, 3):
        now_finished = sum("outcome" in record for record in checks.read_journal(journal))
        say(f"{now_finished} of {count} orders finished")
        if now_finished > finished:
            finished, progressed = now_finished, time.monotonic()
        elif time.monotonic() - progressed > STALL_SECONDS:
            return [f"the coordinator finished no order for {STALL_SECONDS} s"]
    status = supervisor.exit_status()
    return [f"the coordinator exited with status {status}"] if status else []


def run(options: argparse.Namespace) -> Json:
    started = time.monotonic()
    keys, orders, journal = (options.dir / name for name in ("keys", "orders.jsonl", "journal.jsonl"))
    node, payee_node = Node(options.payer_node), Node(options.payee_node)
    syndic = [options.syndic, "--node", node.url, "--json"]

    funds = funds_per_payer(options.orders)
    say(f"funding {len(options.payers)} payers with {money(funds)} each")
    for payer in options.payers:
        mint = ["asset", "mint", ASSET, money(funds).split()[0], "--to", payer, "--key", options.issuer_key]
        subprocess.run([*syndic, *mint], capture_output=True, text=True, check=True)
    catch_up([node, payee_node])

    scenario = generate(options.orders, options.seed, options.payers, options.merchants)
    write_orders(orders, list(scenario))
    faults = {order.reference: case.fault for order, case in scenario.items() if case.fault}
    supervisor = Supervisor()
    proxy = FaultyProxy({"payer": node.url, "payee": payee_node.url}, faults, supervisor.crash)
    threading.Thread(target=proxy.serve_forever, daemon=True).start()
    command = [sys.executable, "-B", str(Path(__file__).with_name("coordinator.py"))]
    command += [f"--orders={orders}", f"--journal={journal}"]
    for party in ("payer", "payee"):
        command += [f"--{party}-node={proxy.url}/{party}", f"--{party}-key={keys / party}.key"]
    say(f"settling {options.orders} orders (seed {options.seed}), {len(faults)} of them with a fault")
    try:
        supervisor.start(command)
        problems = follow(supervisor, journal, options.orders)
    finally:
        supervisor.stop()

    say("waiting for the abandoned holds to expire")
    wait_until(lambda: not proxy.has_undelivered_reserves(), 30)
    catch_up([node, payee_node])
    abandoned = {order.reference for order in scenario if order.customer == "leaves"}
    wait_until(
        lambda: all(hold["reference"] not in abandoned for hold in node.pages("/v1/holds", "holds", "after")), 90
    )

    say("comparing the ledger with the journal, and running syndic audit")
    ledger, decisions = checks.read_ledger(node, options.payers, options.merchants), checks.read_decisions(journal)
    confirmed = [order for order in scenario if decisions.get(order.reference) == ["confirm"]]
    opening = dict.fromkeys(options.payers, funds) | dict.fromkeys(options.merchants, 0)
    problems += checks.check_orders(scenario, decisions, ledger)
    problems += checks.check_balances(opening, confirmed, ledger)
    problems += checks.check_faults(proxy, supervisor.kills, ledger)
    audit = subprocess.run([*syndic, "audit"], capture_output=True, text=True, check=False)
    is_sound = audit.returncode == 0 and json.loads(audit.stdout)["is_sound"]
    if not is_sound:
        problems.append(f"syndic audit failed: {audit.stdout}{audit.stderr}")

    decided = Counter(each[0] for each in decisions.values())
    return {
        "orders": options.orders,
        "seed": options.seed,
        "confirmed": decided["confirm"],
        "cancelled": decided["cancel"],
        "abandoned": decided["abandon"],
        "paid": money(sum(ledger.available[merchant] for merchant in options.merchants)),
        "held": money(sum(ledger.held.values())),
        "paid_twice": sum(len(payments) > 1 for payments in ledger.payments.values()),
        "holds": dict(sorted(Counter(ledger.statuses.values()).items())),
        "faults": dict(sorted(proxy.injected.items())),
        "refusals": dict(sorted(proxy.refusals.items())),
        "late_reserves_refused": list(proxy.late_reserves.values()).count("released_before"),
        "coordinator_kills": supervisor.kills,
        "is_sound": is_sound,
        "problems": problems,
        "seconds": round(time.monotonic() - started, 1),
    }


def summary(report: Json) -> str:
    def count(fault: str) -> int:
        return sum(number for name, number in report["faults"].items() if name.endswith(f".{fault}"))

    return f"""
{report["orders"]} orders in {report["seconds"]} s
  decisions    {report["confirmed"]} confirmed, {report["cancelled"]} cancelled, {report["abandoned"]} abandoned
  holds        {", ".join(f"{number} {status}" for status, number in report["holds"].items())}
  lost         {count("lost_request")} requests, {count("lost_response")} responses
  duplicated   {count("duplicate")} requests
  reordered    {count("delay")} reserves arrived after their release; {report["late_reserves_refused"]} were refused
  coordinator  killed {report["coordinator_kills"]} times
  money        {report["paid"]} paid, {report["held"]} still held, {report["paid_twice"]} orders paid twice
  audit        {"sound" if report["is_sound"] else "NOT SOUND"}
"""


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--dir", type=Path, required=True)
    for name in ("--syndic", "--issuer-key", "--payer-node", "--payee-node"):
        parser.add_argument(name, required=True)
    for name in ("--payers", "--merchants"):
        parser.add_argument(name, nargs="+", required=True)
    for name in ("--orders", "--seed"):
        parser.add_argument(name, type=int, required=True)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    # Exit through `finally`, so that the coordinator does not outlive the demonstration.
    for number in (signal.SIGINT, signal.SIGTERM):
        signal.signal(number, lambda received, _: sys.exit(128 + received))

    try:
        report = run(options)
    except ApiError as error:
        say(f"error: {error}")
        return 1
    except subprocess.CalledProcessError as error:
        say(f"{error.stderr}error: the payers could not be funded")
        return 1
    print(summary(report), file=sys.stderr if options.json else sys.stdout, flush=True)
    if options.json:
        print(json.dumps(report, separators=(",", ":")))
    problems = report["problems"]
    for problem in problems[:PROBLEMS_SHOWN]:
        say(f"error: {problem}")
    if len(problems) > PROBLEMS_SHOWN:
        say(f"error: {len(problems) - PROBLEMS_SHOWN} more problems; --json lists all of them")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(main())
