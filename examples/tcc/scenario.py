"""Generates the demonstration's orders from a seed, with the fault that each one will meet."""

import random
from dataclasses import dataclass
from typing import Literal

from orders import Order

Step = Literal["reserve", "capture", "release"]
Fault = Literal["lost_request", "lost_response", "duplicate", "delay", "crash"]

STEPS: tuple[Step, ...] = ("reserve", "capture", "release")
MESSAGE_FAULTS: tuple[Fault, ...] = ("lost_request", "lost_response", "duplicate")
PRICE_MAX = 100_00


@dataclass(frozen=True)
class Case:
    """What happens to an order."""

    customer: Literal["buys", "cancels", "leaves"]
    fault: tuple[Step, Fault] | None = None
    is_affordable: bool = True

    def must_be_paid(self) -> bool:
        return self.customer == "buys" and self.is_affordable and self.fault != ("reserve", "delay")


def with_fault(step: Step, fault: Fault) -> Case:
    return Case("cancels" if step == "release" else "buys", (step, fault))


def funds_per_payer(count: int) -> int:
    """Enough for one payer to place all the orders."""
    return count * PRICE_MAX


def generate(count: int, seed: int, payers: list[str], merchants: list[str]) -> dict[Order, Case]:
    chance = random.Random(seed)
    unusual = [with_fault(step, fault) for step in STEPS for fault in MESSAGE_FAULTS]
    unusual += [with_fault("reserve", "delay"), Case("leaves"), Case("buys", is_affordable=False)]
    ordinary = [Case("buys")] * 10 + [Case("cancels")] * 2
    # Every unusual case occurs at least once, whatever the seed.
    cases = unusual + chance.choices(unusual + ordinary, k=count - len(unusual) - len(STEPS))
    chance.shuffle(cases)
    for quarter, step in enumerate(STEPS, start=1):
        cases.insert(count * quarter // 4, with_fault(step, "crash"))

    scenario = {}
    for number, case in enumerate(cases, start=1):
        amount = chance.randint(1_00, PRICE_MAX) + (0 if case.is_affordable else funds_per_payer(count))
        order = Order(
            reference=f"order-{number}",
            payer=chance.choice(payers),
            payee=chance.choice(merchants),
            amount=amount,
            hold_seconds=10 if case.customer == "leaves" else 3600,
            customer=case.customer,
            # One order in five costs less than was reserved.
            final_amount=chance.randint(1, amount) if chance.random() < 0.2 else amount,
        )
        scenario[order] = case
    return scenario
