"""Uses what protocol 3 adds: holds, and order ids as long as a UUID. Both must be refused until it is active."""

import json
import uuid
from collections.abc import Collection, Iterator, Sequence

from gate import metrics, transactions
from gate.api import Api
from gate.binaries import Binaries
from gate.expect import Json, expect, require
from gate.load import ASSET
from gate.network import Network, Node

PROTOCOL = 3
NOT_ACTIVE = "protocol_not_active"
REFUSED_AT_ENTRY = "syndic_transactions_refused_at_entry_total"
ORDER_ID_BYTES_MAX_BEFORE = 35
KEY_FILE = "keys/customer.key"
OPENING_BALANCE = 100_00


class Customer:
    """A payer and a payee outside the load, so that their balances are known exactly.

    It submits with `syndic`, which builds transactions itself: a node does not prepare inactive instructions.
    """

    def __init__(self, network: Network, binaries: Binaries) -> None:
        self.network, self.binaries = network, binaries
        self.payer, self.payee = (transactions.account_id(node.institution, 2) for node in network.nodes[:2])
        self.refused = 0
        self.applied: list[str] = []

    def before_upgrade(self) -> None:
        """Opens the accounts. Needs the asset of the load."""
        self.binaries.run("syndic", "keys", "new", "--unprotected", "--out", KEY_FILE)
        key, api = self._key(KEY_FILE), self.network.nodes[0].api
        issuer, other = (self._key(f"keys/{node.institution}.key") for node in self.network.nodes[:2])
        transactions.apply(api, other, transactions.open_account(self.payee, key))
        mint = transactions.mint(ASSET, self.payer, OPENING_BALANCE)
        funded = transactions.apply(api, issuer, transactions.open_account(self.payer, key), mint)
        self.network.expect_agreement(int(funded["height"]))

    def before_vote(self, upgraded: Sequence[Node]) -> None:
        """Each of the `upgraded` nodes refuses the same commands that `after_vote` uses later."""
        for node in upgraded:
            for words in (self._reserve(f"early-{self.refused}"), self._transfer()):
                subject, before = f"{' '.join(words)} on {node.name}", refused_at_entry(node)
                answer = json.loads(self.binaries.run("syndic", *words, *self._options(node), "--json", status=2))
                expect(subject, answer, {"code": NOT_ACTIVE})
                require(refused_at_entry(node) > before, f"{subject}: the node did not count a refusal")
                self.refused += 1
        self._expect_balances(available=OPENING_BALANCE, held=0, paid=0)

    def after_vote(self) -> None:
        """Reserves 30.00, captures 12.00, releases the rest and transfers 5.00, each through another node."""
        reference = "after-the-vote"
        steps = (
            (self._reserve(reference), "open", 70_00, 30_00, 0),
            (("hold", "capture", reference, "12.00"), "open", 70_00, 18_00, 12_00),
            (("hold", "release", reference), "released", 88_00, 0, 12_00),
            (self._transfer(), "released", 83_00, 0, 17_00),
        )
        for node, (words, status, available, held, paid) in zip(self.network.nodes, steps, strict=True):
            outcome = self.binaries.syndic_json(*words, *self._options(node))
            expect(" ".join(words), outcome, {"state": "applied"})
            self.applied.append(outcome["transaction"])
            self.network.expect_agreement(int(outcome["height"]))
            self._expect_balances(available, held, paid)
            hold = node.api.get("/v1/holds/lookup", payer=self.payer, payee=self.payee, reference=reference)
            expect(f"the hold after {' '.join(words)}", hold, {"status": status, "remaining": str(held)})

    def conclude(self, payments: Collection[str]) -> str:
        """The chain has the instructions of `after_vote` and no others of protocol 3, neither applied nor refused.

        `payments` are the transaction ids of the load, whose content is known.
        """
        api = self.network.nodes[0].api
        others = [each for each in transaction_ids(api) if each not in payments]
        found = [each for each in others if needs_protocol_3(api.get(f"/v1/transactions/{each}")["content"])]
        expect("transactions in blocks that need protocol 3", found, self.applied)
        return f"{self.refused} early transactions refused"

    def _reserve(self, reference: str) -> tuple[str, ...]:
        return ("hold", "reserve", reference, "30.00", ASSET, "--multiple-captures")

    def _transfer(self) -> tuple[str, ...]:
        return ("transfer", "5.00", ASSET, "--run", "uuid", "--order", str(uuid.uuid4()))

    def _options(self, node: Node) -> tuple[str, ...]:
        return ("--from", self.payer, "--to", self.payee, "--key", KEY_FILE, "--node", node.api.url)

    def _key(self, path: str) -> transactions.Key:
        return transactions.read_key(self.network.workdir / path)

    def _expect_balances(self, available: int, held: int, paid: int) -> None:
        for node in self.network.nodes:
            balance = {"asset": ASSET, "available": str(available), "held": str(held)}
            expect(f"balances of {self.payer} on {node.name}", node.api.balances(self.payer), [balance])
            expect(f"balance of {self.payee} on {node.name}", node.api.available(self.payee, ASSET), paid)


def refused_at_entry(node: Node) -> float:
    return metrics.totals(metrics.scrape(node.api))[REFUSED_AT_ENTRY]


def transaction_ids(api: Api) -> Iterator[str]:
    """The transactions of all blocks in order, whatever their outcome."""
    for height in range(1, int(api.get("/v1/status")["height"]) + 1):
        query: dict[str, int] | None = {}
        while query is not None:
            page = api.get(f"/v1/blocks/{height}", **query)
            yield from (each["id"] for each in page["transactions"])
            query = {"from": page["next"]} if "next" in page else None


def needs_protocol_3(content: Json) -> bool:
    return any(
        each["kind"].startswith("hold-") or len(each.get("order", "").encode()) > ORDER_ID_BYTES_MAX_BEFORE
        for each in content["instructions"]
    )
