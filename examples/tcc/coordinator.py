"""A TCC coordinator: settles each order by try (reserve), then confirm (capture) or cancel (release).

It can be killed at any moment and started again with the same arguments, because it follows three rules:

1. A decision is on disk before its confirm or cancel is sent, and never changes.
2. A try that was refused or has no known outcome is cancelled. If the reserve arrives later, the fence refuses it.
3. A confirm or cancel is repeated until the ledger says that it has taken effect.
"""

import argparse
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from client import APPLIED, UNKNOWN, ApiError, Json, Node, backoff
from journal import Decision, Journal
from orders import ASSET, Order, read_orders
from signer import Signer

CONCURRENT_ORDERS = 32
ATTEMPTS = 20


class UnsettledError(Exception):
    """A decision could not be carried out. The order stays unfinished in the journal."""


@dataclass(frozen=True)
class Bank:
    """A bank's node, and the key that signs for its customers' accounts."""

    node: Node
    signer: Signer

    def execute(self, instruction: Json) -> str:
        return self.node.execute(instruction, self.signer)


@dataclass(frozen=True)
class Coordinator:
    journal: Journal
    payer_bank: Bank
    payee_bank: Bank

    def settle(self, order: Order) -> None:
        """Takes an order from wherever the journal left it to its end."""
        if order.reference not in self.journal.decisions:
            self.journal.decide(order.reference, *self.decide(order))
        match self.journal.decisions[order.reference]:
            case "confirm":
                outcome = self.confirm(order)
            case "cancel":
                outcome = self.cancel(order)
            case "abandon":
                outcome = "left to expire"
        self.journal.finish(order.reference, outcome)

    def decide(self, order: Order) -> tuple[Decision, str]:
        """Runs the try, and returns the decision with its reason."""
        outcome = self.reserve(order)
        if outcome != APPLIED:
            return "cancel", f"try: {outcome}"
        if order.customer == "buys":
            return "confirm", "the customer bought"
        if order.customer == "cancels":
            return "cancel", "the customer cancelled"
        return "abandon", "the customer left"

    def reserve(self, order: Order) -> str:
        expires = int(time.time() + order.hold_seconds) * 1000
        terms = {"asset": ASSET, "amount": str(order.amount), "expires": str(expires)}
        outcome = self.payer_bank.execute({"kind": "hold-reserve", **order.hold(), **terms})
        if outcome != "hold_exists":
            return outcome
        # A try from before a crash succeeded. The refusal does not compare terms, or say that the hold is still open.
        hold = self.payer_bank.node.get("/v1/holds/lookup", **order.hold())
        is_usable = (hold["status"], hold["asset"], hold["remaining"]) == ("open", ASSET, str(order.amount))
        return APPLIED if is_usable else outcome

    def confirm(self, order: Order) -> str:
        # The ledger pays each sequence number once, however often the capture is signed and sent.
        capture = {"kind": "hold-capture", **order.hold(), "sequence": 1, "amount": str(order.final_amount)}
        # The payee's node answers `no_hold` until it has executed the block with the reserve.
        return self.repeat(capture, done={APPLIED, "capture_repeated"}, retry={UNKNOWN, "no_hold"})

    def cancel(self, order: Order) -> str:
        release = {"kind": "hold-release", **order.hold(), "by": "payee"}
        return self.repeat(release, done={APPLIED, "hold_released", "released_before", "hold_expired"}, retry={UNKNOWN})

    def repeat(self, instruction: Json, done: set[str], retry: set[str]) -> str:
        outcome = UNKNOWN
        for _ in backoff(ATTEMPTS):
            outcome = self.payee_bank.execute(instruction)
            if outcome in done:
                return outcome
            if outcome not in retry:
                break
        raise UnsettledError(f"{instruction['kind']} ended with {outcome}")


def main() -> int:
    parser = argparse.ArgumentParser(description="Settles a file of orders with holds.")
    parser.add_argument("--orders", type=Path, required=True, help="file with one JSON order per line")
    parser.add_argument("--journal", type=Path, required=True, help="created if missing, otherwise resumed")
    for party in ("payer", "payee"):
        parser.add_argument(f"--{party}-node", required=True, help=f"URL of the node of the {party}s' bank")
        parser.add_argument(f"--{party}-key", type=Path, required=True, help=f"key file that signs for the {party}s")
    options = parser.parse_args()

    journal = Journal(options.journal)
    coordinator = Coordinator(
        journal,
        Bank(Node(options.payer_node), Signer(options.payer_key)),
        Bank(Node(options.payee_node), Signer(options.payee_key)),
    )
    unfinished = [order for order in read_orders(options.orders) if order.reference not in journal.finished]
    status = 0
    with ThreadPoolExecutor(CONCURRENT_ORDERS) as pool:
        for order, settled in [(order, pool.submit(coordinator.settle, order)) for order in unfinished]:
            try:
                settled.result()
            except (ApiError, UnsettledError) as error:
                print(f"error: {order.reference} is not settled: {error}", file=sys.stderr)
                status = 1
    return status


if __name__ == "__main__":
    sys.exit(main())
