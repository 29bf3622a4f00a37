"""Signs two agreements and three WebAssembly contracts, lets the nodes carry them out, and checks every balance."""

import argparse
import sys
from decimal import Decimal
from pathlib import Path

from demokit.accounts import Account
from demokit.network import Network
from demokit.steps import Json, concurrently, say, wait_until
from demokit.story import Story, main

HERE = Path(__file__).resolve().parent
CONTRACTS = HERE.parents[1] / "sdk" / "contracts"
ASSET = "EUR"
ATTESTER = "EF"

# The accounts and amounts below repeat those of the TOML files, so that the checks do not depend on reading them.
BUYER, SELLER = Account("AB", 3001, "buyer"), Account("CD", 3002, "seller")
CAFE, BAKERY, CUSTOMER = Account("AB", 1001, "cafe"), Account("CD", 2002, "bakery"), Account("AB", 5001, "customer")
OPENING_BALANCE = Decimal("10000.00")
OVEN, MIXER, PENALTY = Decimal("4800.00"), Decimal("1250.00"), Decimal("50.00")
REWARD, STAMPS = Decimal("6.00"), [CAFE, BAKERY, CAFE, CAFE]
OIL, COFFEE = Decimal("20.00"), Decimal("12.50")
ITEMS_ORDERED = {BAKERY: 2, CUSTOMER: 1}


class Demo(Story):
    def __init__(self, network: Network, second_node: str) -> None:
        super().__init__(network)
        # The first node is AB's, and the second is CD's.
        self.nodes = {"AB": network, "CD": Network(network.program, second_node, network.directory)}

    def prepare(self) -> None:
        accounts = [BUYER, SELLER, CAFE, BAKERY, CUSTOMER]
        say(f"opening {len(accounts)} accounts at AB and CD, each with its own key and {OPENING_BALANCE} {ASSET}")
        self.send("AB", "asset", "create", ASSET, "--issuer", "AB", "--name", "Euro")
        self.open_accounts(accounts)
        self.mint("AB", ASSET, dict.fromkeys(accounts, OPENING_BALANCE))

    def catch_up(self, height: int) -> None:
        def has_block() -> bool:
            return all(int(node.run("status")["height"]) >= height for node in self.nodes.values())

        wait_until(has_block, f"both nodes have block {height}")

    def sign(self, kind: str, file: Path, parties: list[Account]) -> str:
        """The first party signs the file and the others sign its id, each on the node of its own institution."""
        source = str(file)
        for party in parties:
            signing = ["--as", party, "--yes", *self.signed_by(party.holder)]
            answer = self.nodes[party.institution].run(kind, "sign", source, *signing)
            self.catch_up(int(answer["height"]))
            source = answer[kind]
        return source

    def wait_for_completion(self, kind: str, identifier: str) -> Json:
        def read() -> Json:
            return self.network.run(kind, "show", identifier)

        wait_until(lambda: read()["status"] == "completed", f"the nodes complete {kind} {identifier}")
        return read()

    def available(self, account: Account) -> Decimal:
        return self.balance(account, ASSET)[0]

    def agreements(self) -> Json:
        say("\nagreements: a buyer signs two purchases on AB's node, and the seller signs them on CD's")
        files = [HERE / "delivered.toml", HERE / "not-delivered.toml"]
        oven, mixer = concurrently(lambda file: self.sign("agreement", file, [BUYER, SELLER]), files)
        self.show("agreement", "show", oven)
        reserved = self.balance(BUYER, ASSET)[1]
        self.expect("reserved for the two purchases", reserved, OVEN + MIXER)
        say(f"  {reserved} {ASSET} of the buyer are reserved; from here on, neither firm sends a transaction")

        self.send(ATTESTER, "attestation", "publish", "delivery-4711", "--by", ATTESTER)
        performed = self.wait_for_completion("agreement", oven)["clauses"][0]["outcome"]
        paid = sum(self.balance(SELLER, ASSET)) - OPENING_BALANCE
        self.expect("the purchase that was delivered", (performed, paid), ("performed", OVEN))
        self.expect_payment(BUYER, SELLER, OVEN, ASSET)
        say(f"  {ATTESTER} attests the delivery of the oven, and the nodes pay the seller {paid} {ASSET}")

        before = self.available(BUYER)
        self.skip_days(6)
        lapsed = self.wait_for_completion("agreement", mixer)["clauses"][0]["outcome"]
        returned = self.available(BUYER) - before
        self.expect("the purchase that was not delivered", (lapsed, returned), ("lapsed", MIXER + PENALTY))
        self.expect_payment(SELLER, BUYER, PENALTY, ASSET)
        say(f"  6 days later the mixer has not come, and the buyer gets {returned} {ASSET}: the price and a penalty")
        return {
            "delivered": {"id": oven, "outcome": performed, "paid": paid},
            "not_delivered": {"id": mixer, "outcome": lapsed, "returned": returned},
        }

    def stamp_card(self) -> Json:
        say("\nstamp card: a cafe at AB and a bakery at CD sign one WebAssembly contract")
        card = self.sign("contract", CONTRACTS / "stamp-card", [CAFE, BAKERY])
        opening, reward = self.available(CUSTOMER), Decimal(0)
        for number, merchant in enumerate(STAMPS, 1):
            self.send(merchant.holder, "contract", "call", card, "stamp", "--as", merchant, "--for", CUSTOMER)
            reward = self.available(CUSTOMER) - opening
            self.expect(f"the reward after stamp {number}", reward, REWARD if number == len(STAMPS) else 0)
            self.expect_payment(merchant, CUSTOMER, REWARD / len(STAMPS), ASSET)
            say(f"  stamp {number}, from the {merchant.holder}: the customer has received {reward} {ASSET}")
        shares = {merchant.holder: OPENING_BALANCE - self.available(merchant) for merchant in (CAFE, BAKERY)}
        say(f"  the cafe has paid {shares['cafe']} {ASSET} of it, and the bakery {shares['bakery']} {ASSET}")
        return {"stamp_card": {"id": card, "reward": reward, "shares": shares}}

    def group_purchases(self) -> Json:
        def offer_and_order(offer: tuple[Path, Decimal]) -> str:
            file, price = offer
            purchase = self.sign("contract", file, [CAFE])
            for buyer, items in ITEMS_ORDERED.items():
                deposit = f"{items * price} {ASSET}"
                self.send(buyer.holder, "contract", "call", purchase, "join", "--as", buyer, "--deposit", deposit)
            return purchase

        def deposited() -> Decimal:
            return sum((self.balance(buyer, ASSET)[1] for buyer in ITEMS_ORDERED), Decimal(0))

        def available_to_buyers() -> Decimal:
            return sum(map(self.available, ITEMS_ORDERED), Decimal(0))

        say("\ngroup purchases: the cafe sells olive oil if 3 bottles are ordered, and coffee if 10 bags are")
        offers = [(CONTRACTS / "group-purchase", OIL), (HERE / "coffee-purchase.toml", COFFEE)]
        purchases, items = concurrently(offer_and_order, offers), sum(ITEMS_ORDERED.values())
        deposits = deposited()
        self.expect("the deposits", deposits, items * (OIL + COFFEE))
        say(f"  {len(ITEMS_ORDERED)} buyers order {items} of each, and deposit {deposits} {ASSET}")

        seller_before, buyers_before = self.available(CAFE), available_to_buyers()
        self.skip_days(8)
        for purchase in purchases:
            self.wait_for_completion("contract", purchase)
        paid, refunded = self.available(CAFE) - seller_before, available_to_buyers() - buyers_before
        self.expect("paid for the oil", paid, items * OIL)
        self.expect("refunded for the coffee", refunded, items * COFFEE)
        for buyer, count in ITEMS_ORDERED.items():
            self.expect_payment(buyer, CAFE, count * OIL, ASSET)
        say(f"  8 days later the nodes have paid {paid} {ASSET} for oil, and refunded {refunded} {ASSET} for coffee")
        return {"group_purchases": {"paid": paid, "refunded": refunded}}

    def run(self) -> Json:
        self.prepare()
        report = self.agreements()
        modules = [CONTRACTS / "stamp-card", CONTRACTS / "group-purchase"]
        concurrently(lambda project: self.send("AB", "contract", "deploy", project, "--by", "AB"), modules)
        return report | self.stamp_card() | self.group_purchases() | self.conclude()


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--second-node", required=True)
    sys.exit(main(parser, lambda network, options: Demo(network, options.second_node).run()))
