"""A hold that the release's nodes reserve, and that the release's CLI captures at every stage of an upgrade."""

from collections.abc import Collection, Sequence

from gate import transactions
from gate.binaries import Binaries
from gate.expect import expect
from gate.load import ASSET
from gate.network import Network, Node

KEY_FILE = "keys/customer.key"
REFERENCE = "across-the-upgrade"
OPENING_BALANCE, RESERVED, CAPTURE = 100_00, 30_00, 1_00


class OpenHold:
    """A payer and a payee outside the load, so that their balances are known exactly."""

    def __init__(self, network: Network, binaries: Binaries) -> None:
        self.network, self.binaries = network, binaries
        self.payer, self.payee = (transactions.account_id(node.institution, 2) for node in network.nodes[:2])
        self.captures = 0

    def before_upgrade(self) -> None:
        self.binaries.run("syndic", "keys", "new", "--unprotected", "--out", KEY_FILE)
        first, second = self.network.nodes[:2]
        key, issuer, other = (
            transactions.read_key(self.network.workdir / path)
            for path in (KEY_FILE, f"keys/{first.institution}.key", f"keys/{second.institution}.key")
        )
        transactions.apply(first.api, other, transactions.open_account(self.payee, key))
        mint = transactions.mint(ASSET, self.payer, OPENING_BALANCE)
        transactions.apply(first.api, issuer, transactions.open_account(self.payer, key), mint)
        self._apply(first, RESERVED, "reserve", REFERENCE, "30.00", ASSET, "--multiple-captures", "--for", "1d")

    def before_vote(self, upgraded: Sequence[Node]) -> None:
        self._capture(upgraded[-1])

    def after_vote(self) -> None:
        self._capture(self.network.nodes[0])
        self._apply(self.network.nodes[1], 0, "release", REFERENCE)

    def conclude(self, payments: Collection[str]) -> str:
        for node in self.network.nodes:
            hold = node.api.get("/v1/holds/lookup", payer=self.payer, payee=self.payee, reference=REFERENCE)
            expect(f"the hold on {node.name}", hold, {"status": "released", "remaining": "0"})
        return f"an old hold captured {self.captures} times"

    def _capture(self, node: Node) -> None:
        self.captures += 1
        held = RESERVED - self.captures * CAPTURE
        self._apply(node, held, "capture", REFERENCE, "1.00", "--sequence", str(self.captures))

    def _apply(self, node: Node, held: int, *words: str) -> None:
        """Runs `syndic hold WORDS`. Every node must then show `held` and the captures so far."""
        options = ("--from", self.payer, "--to", self.payee, "--key", KEY_FILE, "--node", node.api.url)
        outcome = self.binaries.syndic_json("hold", *words, *options)
        expect(f"hold {' '.join(words)}", outcome, {"state": "applied"})
        self.network.expect_agreement(int(outcome["height"]))
        paid = self.captures * CAPTURE
        balance = {"asset": ASSET, "available": str(OPENING_BALANCE - paid - held), "held": str(held)}
        for each in self.network.nodes:
            expect(f"balances of {self.payer} on {each.name}", each.api.balances(self.payer), [balance])
            expect(f"balance of {self.payee} on {each.name}", each.api.available(self.payee, ASSET), paid)
