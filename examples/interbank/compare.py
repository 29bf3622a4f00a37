"""Compares the three banks' books with the orders, the customers' results and the settlement accounts."""

from collections import Counter, defaultdict
from dataclasses import dataclass, replace

from core_system import NOBODY, CoreSystem, Sent
from demokit.accounts import from_minor_units
from demokit.steps import Json
from ledgers import Consortium
from orders import CORE_BANK, PAYER_BANK, PRIVATE_BANK, SECOND_CORE_BANK, THIRD_BANK, Fate, Order, customers_of

BANKS = (PAYER_BANK, PRIVATE_BANK, CORE_BANK, THIRD_BANK, SECOND_CORE_BANK)
#: An outage can return any payment: its bundle expired, or screening did not answer in time.
TIMEOUTS = ("AB05", "AB06")


@dataclass(frozen=True)
class Positions:
    """The balances of the settlement accounts, and of the position accounts that mirror them."""

    settlement: dict[str, int]
    position: dict[str, int]

    @staticmethod
    def read(consortium: Consortium) -> Positions:
        settlement = {bank: consortium.settlement_cents(bank) for bank in BANKS}
        return Positions(settlement, {bank: consortium.position_cents(bank) for bank in consortium.private})

    def after(self, gains: dict[str, int]) -> Positions:
        settlement = {bank: cents + gains[bank] for bank, cents in self.settlement.items()}
        return Positions(settlement, {bank: cents - gains[bank] for bank, cents in self.position.items()})


class Comparison:
    """One reading of all books. It has problems while a payment is still in transit."""

    def __init__(self, consortium: Consortium, core: CoreSystem, orders: list[Order], told: dict[str, str]) -> None:
        self.consortium, self.orders = consortium, orders
        self.problems: list[str] = []
        #: By end-to-end id, each as (payer, payee, cents, remittance).
        self.debits: defaultdict[str, list[tuple[object, ...]]] = defaultdict(list)
        self.credits: defaultdict[str, list[tuple[object, ...]]] = defaultdict(list)
        #: By end-to-end id, the returns that reached the payer.
        self.returns: defaultdict[str, list[Json]] = defaultdict(list)
        #: What each customer must have, and how many orders ended in which way.
        self.balances: Counter[str] = Counter()
        self.endings: Counter[tuple[str, str]] = Counter()
        self.credited: list[Order] = []
        self.settlement: dict[str, int] = {}

        self._read_private_ledgers()
        with core.lock:
            self.core_balances = dict(core.balances)
            self.sent = [replace(each, statuses=list(each.statuses)) for each in core.sent.values()]
            for credit in core.credits:
                self.credits[credit.end_to_end_id].append((credit.payer, credit.payee, credit.cents, credit.remittance))
                name = core.orders[credit.end_to_end_id].payer.name
                self.expect(f"the payer's name in the pacs.008 of {credit.end_to_end_id}", credit.payer_name, name)
        self.expect("the core system has sent all its messages", core.has_sent_everything, True)
        sent_back = Counter(each.order.id for each in self.sent if each.is_return and each.is_settled)
        for order in orders:
            self._check_order(order, sent_back[order.id], told[order.id])
        for each in self.sent:
            self._check_sent(each)

    def expect(self, what: str, found: object, expected: object) -> None:
        if found != expected:
            self.problems.append(f"{what}: expected {expected}, found {found}")

    def _read_private_ledgers(self) -> None:
        def entry(payment: Json) -> tuple[object, ...]:
            return payment.get("originator"), payment["beneficiary"], int(payment["amount"]), payment.get("remittance")

        ids = {order.id for order in self.orders}
        order_of: dict[str, str] = {}
        for payment in self.consortium.private[PAYER_BANK].items("/v1/payments", limit=1000):
            if payment.get("returns"):
                original = str(payment["returns"]).removesuffix(".0")
                self.returns[order_of.get(original, original)].append(payment)
            elif payment.get("end_to_end_id") in ids:
                order_of[payment["id"].removesuffix(".0")] = payment["end_to_end_id"]
                self.debits[payment["end_to_end_id"]].append(entry(payment))
        for payment in self.consortium.private[PRIVATE_BANK].items("/v1/payments", limit=1000):
            if payment.get("end_to_end_id") in ids:
                self.credits[payment["end_to_end_id"]].append(entry(payment))

    def _check_order(self, order: Order, sent_back: int, told: str) -> None:
        entry = (order.payer.account, order.payee.account, order.cents, order.remittance)
        returns, fate = self.returns[order.id], order.payee.fate
        self.expect(f"the debits of {order.id}", self.debits[order.id], [entry])
        # The customer is told `paid` once the payee's bank has accepted, even if that bank sends the money back later.
        is_accepted = told in ("paid", "paid before")
        self.expect(f"the outcome of {order.id} is final ({told})", is_accepted or told == "returned", True)
        self.expect(f"the credits of {order.id}", self.credits[order.id], [entry] * is_accepted)
        self.expect(f"the settled pacs.004 of {order.id}", sent_back, int(is_accepted and fate is Fate.CLOSED_LATE))
        if is_accepted and fate is not Fate.CLOSED_LATE:
            self.expect(f"the payee of {order.id}, which was credited", fate, Fate.OPEN)
            self.expect(f"the returns of {order.id}", returns, [])
            self.balances[order.payee.account] += order.cents
            self.endings[order.payee.bank, Fate.OPEN.value] += 1
            self.credited.append(order)
            return
        found = [(each["beneficiary"], int(each["amount"])) for each in returns]
        self.expect(f"the returns of {order.id}", found, [(order.payer.account, order.cents)])
        self.balances[order.payer.account] += order.cents
        for reason in (each.get("reason_code") for each in returns):
            if reason not in TIMEOUTS:
                self.expect(f"the reason for returning {order.id}", reason, fate.reason or "a timeout")
            self.endings[order.payee.bank, "timed_out" if reason in TIMEOUTS else fate.value] += 1

    def _check_sent(self, sent: Sent) -> None:
        what = f"the core system's {'return of' if sent.is_return else 'rebate for'} {sent.order.id}"
        self.expect(f"the number of final statuses of {what}", len(sent.statuses), 1)
        for status in sent.statuses:
            if sent.is_return or not set(status.reasons) & set(TIMEOUTS):
                expected = ("RJCT", ["AC01"]) if sent.payee == NOBODY else ("ACSC", [])
                self.expect(f"the status of {what}", (status.code, status.reasons), expected)
        if sent.is_settled and not sent.is_return:
            self.balances[sent.order.payee.account] -= sent.cents
            self.balances[sent.payee.account] += sent.cents

    def check_balances(self, before: Positions) -> None:
        """Each bank's customers must have gained exactly what its settlement account has."""
        after = Positions.read(self.consortium)
        for bank in BANKS:
            ledger = self.consortium.private.get(bank)
            gained = -sum(order.cents for order in self.orders if order.payer.bank == bank)
            for account in (customer.account for customer in customers_of(bank, self.orders)):
                cents = ledger.cents(account) if ledger else self.core_balances.get(account, 0)
                self.expect(f"the balance of {account} in cents", cents, self.balances[account])
                gained += cents
            self.settlement[bank] = after.settlement[bank] - before.settlement[bank]
            self.expect(f"the change of {bank}'s settlement account in cents", self.settlement[bank], gained)
            # Nothing is minted meanwhile, so this leaves nothing in proxy accounts or in suspense.
            if ledger:
                change = after.position[bank] - before.position[bank]
                self.expect(f"the change of {bank}'s position account in cents", change, -gained)

    def missing_endings(self) -> list[str]:
        """The endings that the demonstration is meant to show, and that no order had."""
        fates = {(order.payee.bank, order.payee.fate.value) for order in self.orders} | {(PRIVATE_BANK, "timed_out")}
        return [f"{ending} at {bank}" for bank, ending in sorted(fates) if not self.endings[bank, ending]]

    def report(self) -> Json:
        endings: defaultdict[str, dict[str, int]] = defaultdict(dict)
        for (bank, ending), count in sorted(self.endings.items()):
            endings[bank]["credited" if ending == Fate.OPEN.value else ending] = count
        rebates = [each for each in self.sent if not each.is_return]
        return {
            "credited": len(self.credited),
            "returned": sum(len(self.returns[order.id]) for order in self.orders),
            "by_payee_bank": endings,
            "core_payments": {"sent": len(rebates), "settled": sum(each.is_settled for each in rebates)},
            "settlement_accounts": {bank: from_minor_units(cents) for bank, cents in self.settlement.items()},
        }
