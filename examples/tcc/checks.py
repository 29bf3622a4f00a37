"""Compares the ledger with the journal's decisions and with the scenario. Each check yields the problems it finds.

The expected values come from the orders and the decisions alone, never from an outcome that the coordinator reported.
"""

import json
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from client import Json, Node
from faulty_proxy import FaultyProxy
from orders import ASSET, Order, money
from scenario import MESSAGE_FAULTS, STEPS, Case

# The statuses that a hold may end with after each decision.
STATUSES = {"confirm": {"captured"}, "cancel": {"released", "fenced", "expired"}, "abandon": {"expired"}}


@dataclass(frozen=True)
class Ledger:
    """What a node reports after the run. Amounts are in cents."""

    available: Counter[str]
    held: Counter[str]
    # By reference: the hold's status, and the payer, payee and amount of each payment in the merchants' histories.
    statuses: dict[str, str]
    payments: dict[str, list[tuple[str, str, int]]]


def read_ledger(node: Node, payers: list[str], merchants: list[str]) -> Ledger:
    holds = node.pages("/v1/holds", "holds", "after", closed="true")
    ledger = Ledger(Counter(), Counter(), {hold["reference"]: hold["status"] for hold in holds}, defaultdict(list))
    for account in payers + merchants:
        for balance in node.get(f"/v1/accounts/{account}/balances")["balances"]:
            if balance["asset"] == ASSET:
                ledger.available[account], ledger.held[account] = int(balance["available"]), int(balance["held"])
    for merchant in merchants:
        for entry in node.pages(f"/v1/accounts/{merchant}/history", "entries", "before"):
            for paid in entry.get("payments", []) if entry["state"] == "applied" else []:
                ledger.payments[paid.get("end_to_end_id", "")].append((paid["from"], paid["to"], int(paid["amount"])))
    return ledger


def read_journal(path: Path) -> list[Json]:
    """Reads the complete lines, also while the coordinator is writing."""
    return [json.loads(line) for line in path.read_text().split("\n")[:-1]] if path.exists() else []


def read_decisions(path: Path) -> dict[str, list[str]]:
    decisions = defaultdict(list)
    for record in read_journal(path):
        if "decision" in record:
            decisions[record["order"]].append(record["decision"])
    return decisions


def check_orders(scenario: dict[Order, Case], decisions: dict[str, list[str]], ledger: Ledger) -> Iterator[str]:
    """Each order has one decision, the right one. It was paid once if confirmed, and otherwise not at all."""
    for order, case in scenario.items():
        decided = decisions.get(order.reference, [])
        if len(decided) != 1:
            yield f"{order.reference} has {len(decided)} decisions in the journal, expected 1"
            continue
        decision, status = decided[0], ledger.statuses.get(order.reference, "missing")
        if (decision == "confirm") != case.must_be_paid():
            yield f"{order.reference}: the decision is {decision}, which contradicts the scenario"
        if status not in STATUSES[decision]:
            yield f"{order.reference}: the decision is {decision}, but the hold is {status}"
        expected = [(order.payer, order.payee, order.final_amount)] if decision == "confirm" else []
        found = ledger.payments.get(order.reference, [])
        if found != expected:
            yield f"{order.reference}: expected {describe(expected)}, found {describe(found)}"
    for reference in ledger.payments.keys() - {order.reference for order in scenario}:
        yield f"a payment belongs to no order: {describe(ledger.payments[reference])}"


def describe(payments: list[tuple[str, str, int]]) -> str:
    return " and ".join(f"{money(cents)} from {payer} to {payee}" for payer, payee, cents in payments) or "no payment"


def check_balances(opening: dict[str, int], confirmed: list[Order], ledger: Ledger) -> Iterator[str]:
    """Nothing is held, and only the confirmed orders have changed the opening balances."""
    expected = dict(opening)
    for order in confirmed:
        expected[order.payer] -= order.final_amount
        expected[order.payee] += order.final_amount
    for account, cents in expected.items():
        if ledger.available[account] != cents:
            yield f"{account} has {money(ledger.available[account])} available, expected {money(cents)}"
        if ledger.held[account] != 0:
            yield f"{account} still has {money(ledger.held[account])} held"


def check_faults(proxy: FaultyProxy, kills: int, ledger: Ledger) -> Iterator[str]:
    """Every kind of fault occurred, and provoked the refusal that guards against it."""
    faults = [f"{step}.{fault}" for step in STEPS for fault in (*MESSAGE_FAULTS, "crash")]
    yield from (f"the fault {name} never occurred" for name in [*faults, "reserve.delay"] if not proxy.injected[name])
    for name in ("reserve.hold_exists", "reserve.short", "capture.capture_repeated", "release.hold_released"):
        if not proxy.refusals[name]:
            yield f"the refusal {name} never occurred"
    if proxy.has_undelivered_reserves():
        yield "a delayed reserve was never delivered, because no release overtook it"
    for reference, outcome in proxy.late_reserves.items():
        if outcome != "released_before":
            yield f"{reference}: the late reserve ended with {outcome}, expected the refusal released_before"
    if kills != len(STEPS):
        yield f"the coordinator was killed {kills} times, expected {len(STEPS)}"
    if "expired" not in ledger.statuses.values():
        yield "no hold expired"
