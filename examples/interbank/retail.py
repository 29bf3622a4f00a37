"""Private customers of AB deal with two shops of CD: one on its private ledger, and one on the shared ledger."""

from collections import Counter

import privacy
from demokit.accounts import from_minor_units
from demokit.network import REFUSED
from demokit.steps import PATIENCE_SECONDS, Json, concurrently, require, say, wait_until
from ledgers import CUSTOMERS_KEY, Consortium, Ledger
from orders import CURRENCY, PAYER_BANK, PRIVATE_BANK, Customer, Order

PRIVATE_SHOP, SHARED_SHOP = Customer(PRIVATE_BANK, 800_000_001), Customer(PRIVATE_BANK, 4004)
#: Each customer's first payment. The shop pays a part back, and the customer spends that.
ORDERS = [
    Order(f"order-advance-{number}", Customer(PAYER_BANK, 800_000_000 + number), shop, 100_00, "Advance for a bicycle")
    for number, shop in enumerate((PRIVATE_SHOP, SHARED_SHOP), 2)
]
REBATE_CENTS, PURCHASE_CENTS, DEBIT_CENTS, RECALLED_CENTS = 60_00, 4_50, 35_00, 25_00
REBATE_TEXT, DEBIT_TEXT, MANDATE = "Rebate for the old bicycle", "Bicycle insurance for May", "insurance-contract-17"


def secrets() -> dict[bytes, str]:
    """What no third member may see. The shared shop's account is public."""
    texts = {text.encode(): "remittance" for text in (REBATE_TEXT, DEBIT_TEXT, MANDATE)}
    public = privacy.identity_of(SHARED_SHOP)
    return texts | {secret: kind for secret, kind in privacy.secrets_of(ORDERS).items() if secret not in public}


def act(ledger: Ledger, *command: object) -> Json:
    return ledger.cli.run(*command, "--key", ledger.cli.key(CUSTOMERS_KEY), "--timeout", PATIENCE_SECONDS)


class Dealings:
    """One customer and one shop. Each step returns the cents that it moved, once both balances show them."""

    def __init__(self, order: Order, home: Ledger, away: Ledger) -> None:
        self.order, self.home, self.away = order, home, away
        self.customer, self.shop = order.payer.account, order.payee.account
        self.shop_cents = 0

    def _await_gain(self, cents: int) -> int:
        self.shop_cents += cents
        expected = self.order.cents - self.shop_cents, self.shop_cents
        wait_until(
            lambda: (self.home.cents(self.customer), self.away.cents(self.shop)) == expected,
            f"{self.customer} and {self.shop} have {expected} cents",
        )
        return abs(cents)

    def _advance_on(self, ledger: Ledger, account: str) -> Json:
        payments = ledger.items("/v1/payments", account=account)
        return next(each for each in payments if each["beneficiary"] == self.shop)

    def pay_advance(self) -> int:
        order, accounts = self.order, ("--from", self.customer, "--to", self.shop)
        texts = ("--remittance", order.remittance, "--end-to-end-id", order.id)
        act(self.home, "transfer", from_minor_units(order.cents), CURRENCY, *accounts, *texts)
        return self._await_gain(order.cents)

    def pay_rebate(self) -> int:
        accounts = ("--from", self.shop, "--to", self.customer)
        texts = ("--remittance", REBATE_TEXT, "--payee-name", self.order.payer.name)
        act(self.away, "transfer", from_minor_units(REBATE_CENTS), CURRENCY, *accounts, *texts)
        return self._await_gain(-REBATE_CENTS)

    def buy_at_till(self) -> int:
        """A till shows the link of a payment request as a QR code, and watches that request."""
        created = act(self.away, "request", "create", CURRENCY, from_minor_units(PURCHASE_CENTS), "--to", self.shop)
        request, pages = f"{created['transaction']}:0", (self.away.directory / "public-url").read_text()
        act(self.home, "request", "pay", f"{pages}/wallet#pay={request}", "--by", self.customer)
        cents = self._await_gain(PURCHASE_CENTS)
        status = self.away.get(f"/v1/requests/{request}")["status"]
        require(status == "paid", f"{self.shop} has the money, but its till's request is {status}")
        return cents

    def collect(self) -> int:
        """The shop repeats its command, and must be paid once."""
        amount = from_minor_units(DEBIT_CENTS)
        mandate = (MANDATE, "--payer", self.customer, "--creditor", self.shop, "--asset", CURRENCY)
        act(self.home, "mandate", "grant", *mandate, "--max-each", amount)
        # The shared ledger shows the order id, which would otherwise be the mandate's reference.
        collection = (amount, "--run", "may", "--order", "1", "--remittance", DEBIT_TEXT)
        repeats = [act(self.away, "mandate", "collect", *mandate, *collection)["is_repeat"] for _ in range(2)]
        require(repeats == [False, True], f"{self.shop} collected twice, and `is_repeat` was {repeats}")
        return self._await_gain(DEBIT_CENTS)

    def recall(self) -> int:
        """The customer recalls the advance. The shop sees that, and returns a part."""
        act(self.home, "recall", self._advance_on(self.home, self.customer)["id"], "--code", "CUST")
        received = self._advance_on(self.away, self.shop)["id"]
        listing = ("exceptions",) if self.order.payee.is_shared else ("interbank", "recalls")
        wait_until(
            lambda: "CUST" in self.away.cli.text("--json", *listing, self.shop, tolerated=(REFUSED,)),
            f"{self.shop} sees the recall",
        )
        act(self.away, "return", received, from_minor_units(RECALLED_CENTS), "--code", "FOCR")
        return self._await_gain(-RECALLED_CENTS)

    def run(self) -> Counter[str]:
        place = "shared" if self.order.payee.is_shared else "private"
        steps = {
            f"to_{place}_account": self.pay_advance,
            f"from_{place}_account": self.pay_rebate,
            "till_purchase": self.buy_at_till,
            "direct_debit": self.collect,
            "recall": self.recall,
        }
        moved = Counter({name: step() for name, step in steps.items()})
        say(f"  the {place} shop {self.shop}: a transfer each way, a purchase at its till, a direct debit and a recall")
        return moved


def deal(consortium: Consortium) -> tuple[Json, dict[str, int]]:
    """The cents that each use moved, and what each settlement account must have gained."""
    home, shared = consortium.private[PAYER_BANK], consortium.shared
    shared.open_account(SHARED_SHOP)
    in_private = Dealings(ORDERS[0], home, consortium.private[PRIVATE_BANK])
    in_public = Dealings(ORDERS[1], home, shared)
    moved = sum(concurrently(Dealings.run, (in_private, in_public)), Counter[str]())
    return dict(moved), {PAYER_BANK: -in_private.shop_cents - in_public.shop_cents, PRIVATE_BANK: in_private.shop_cents}
