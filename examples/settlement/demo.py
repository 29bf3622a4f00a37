"""Nets a bank's orders among 14 institutions, pays across borders, sells a bond, and checks every balance."""

import argparse
import sys
from collections import Counter
from decimal import ROUND_DOWN, Decimal
from pathlib import Path

from demokit.accounts import CENT, Account, from_minor_units
from demokit.network import Network
from demokit.steps import Json, concurrently, say, wait_until
from demokit.story import Story, main
from obligations import BANKS, PAYING_BANK, Obligation, net_debits, payable_gross, read_orders, return_flows, write_csv

HERE = Path(__file__).parent
ISSUERS = {"CZK": PAYING_BANK, "EUR": "AB", "USD": "EF"}
SETTLEMENT_ACCOUNTS = {bank: Account(bank, 1, bank) for bank in BANKS}
# One customer has accounts at two banks.
CUSTOMER_AT_AB, CUSTOMER_AT_CD = Account("AB", 4002, "customer"), Account("CD", 4002, "customer")
SUPPLIER = Account("EF", 4003, "supplier")
EURO_DESK, DOLLAR_DESK = Account("AB", 2, "AB"), Account("EF", 2, "EF")
BOND_ISSUER = Account(PAYING_BANK, 4001, PAYING_BANK)
FUNDS = [Account(PAYING_BANK, number, "funds") for number in (4004, 4005)]
# As in bond-sale.toml.
BONDS_SOLD, BOND_PRICE = Decimal("33.34"), Decimal("33506.70")
BONDS_PER_FUND, COUPON = Decimal("33.33"), Decimal("42.57")


class Demo(Story):
    def prepare(self) -> None:
        def create(currency: str) -> None:
            issuer = ISSUERS[currency]
            self.send(issuer, "asset", "create", currency, "--issuer", issuer, "--name", currency)

        def join(bank: str) -> None:
            self.send(bank, "settlement", "join", "CZK", "--account", SETTLEMENT_ACCOUNTS[bank])

        say(f"{len(BANKS)} banks join the clearing of CZK, whose cycles close at midnight")
        concurrently(create, ISSUERS)
        others = [CUSTOMER_AT_AB, CUSTOMER_AT_CD, SUPPLIER, EURO_DESK, DOLLAR_DESK, BOND_ISSUER, *FUNDS]
        self.open_accounts([*SETTLEMENT_ACCOUNTS.values(), *others])
        self.send(PAYING_BANK, "settlement", "open", "CZK", "--every", "1d")
        concurrently(join, BANKS)
        self.mint(ISSUERS["CZK"], "CZK", dict.fromkeys([CUSTOMER_AT_CD, BOND_ISSUER], Decimal("100000.00")))

    def simulate(self, file: Path, liquidity: dict[str, int]) -> Json:
        amounts = ",".join(f"{name}={amount}" for name, amount in liquidity.items())
        return self.network.run("settlement", "simulate", file, "--liquidity", amounts)

    def small_gridlock(self) -> Json:
        """README.md derives the expected result."""
        found = self.simulate(HERE / "gridlock.csv", {"A": 2, "B": 6, "C": 11, "D": 4, "E": 7})
        balances = [int(each["balance"]) for each in found["participants"]]
        self.expect("the result for gridlock.csv", (found["queued"], balances), ([2, 7, 8], [17, 1, 1, 9, 2]))
        say(f"\na small gridlock, offline: rows {found['queued']} stay queued, and the balances end at {balances}")
        # Programs that read the report know the result by this name.
        return {"published_example": {"queued": found["queued"], "balances": balances}}

    def queue(self, obligations: list[Obligation]) -> None:
        def queue_own(bank: str) -> None:
            self.send(bank, "settlement", "owe-file", file, "CZK", "--from", bank, "--run", "day-1")

        file = write_csv(self.files / "obligations.csv", obligations, in_minor_units=False)
        concurrently(queue_own, BANKS)
        self.show("settlement", "positions", "CZK")
        members = self.network.run("settlement", "positions", "CZK")["members"]
        lacks = {member["institution"]: int(member["lacks"]) for member in members}
        debits = net_debits(obligations)
        self.expect("the liquidity that each bank lacks", lacks, {bank: max(debits[bank], 0) for bank in BANKS})

    def close_cycle(self) -> Json:
        self.skip_days(1)
        wait_until(
            lambda: self.network.run("settlement", "positions", "CZK")["cycle"] != "1", "the nodes close the cycle"
        )
        say("  at midnight the nodes close the cycle")
        self.show("settlement", "report", "CZK", 1)
        return self.network.run("settlement", "report", "CZK", 1)

    def compare_cycle(self, report: Json, settling: list[Obligation], simulated: Json) -> None:
        """Compares the ledger's report with the sums of the obligations, and with `syndic settlement simulate`."""
        positions = {each["account"]: each for each in report["positions"]}
        participants = {each["name"]: each for each in simulated["participants"]}
        counts, debits = Counter(each.debtor for each in settling), net_debits(settling)
        self.expect("the rows that settle in the simulation", simulated["settled"], list(range(1, len(settling) + 1)))
        for bank, account in SETTLEMENT_ACCOUNTS.items():
            paid = sum(each.amount for each in settling if each.debtor == bank)
            for source, found in (("the report", positions[str(account)]), ("the simulation", participants[bank])):
                sums = int(found["paid"]), int(found["received"])
                self.expect(f"what {bank} paid and received in {source}", sums, (paid, paid - debits[bank]))
            self.expect(f"settled obligations of {bank}", positions[str(account)]["settled"], counts[bank])
            self.balances[account, "CZK"] -= from_minor_units(debits[bank])

    def prove(self, report: Json) -> bool:
        file = self.files / "cycle-1.proof.json"
        file.write_text(self.network.text("proof", "receipt", report["transaction"]))
        verdict = self.network.run("verify", file, "--genesis", self.network.directory / "genesis.json")
        events = [event["detail"] for event in verdict["proven"]["events"]]
        proved = [event["positions"] for event in events if event["kind"] == "settlement-closed"]
        self.expect("the positions in the proof", proved, [report["positions"]])
        say(f"  `syndic verify` checks the proof of the report offline: files/{file.name}")
        return proved == [report["positions"]]

    def clearing(self, orders: list[Obligation]) -> Json:
        settling = orders + return_flows(orders)
        # The last bank does not fund its last obligation.
        unfunded = Obligation(BANKS[-1], PAYING_BANK, sum(order.amount for order in orders) // 10, "unfunded")
        obligations = [*settling, unfunded]
        returns = len(obligations) - len(orders)
        say(f"\nclearing: {PAYING_BANK} queues {len(orders)} orders, and the other banks queue {returns} return flows")
        self.queue(obligations)

        debits = net_debits(settling)
        liquidity = {bank: max(debits[bank], 0) for bank in BANKS}
        funding = {SETTLEMENT_ACCOUNTS[bank]: from_minor_units(units) for bank, units in liquidity.items() if units}
        self.mint(ISSUERS["CZK"], "CZK", funding)
        funded, payable = sum(funding.values()), payable_gross(obligations, liquidity)
        self.expect("banks that could pay their first obligation gross", payable, [])
        say(f"  the banks add {funded} CZK: what they lack, except for the last obligation of {unfunded.debtor}")
        say(f"  gridlock: {len(payable)} of {len(BANKS)} banks could pay the first obligation of their queue gross")

        report = self.close_cycle()
        file = write_csv(self.files / "obligations-in-minor-units.csv", obligations, in_minor_units=True)
        self.compare_cycle(report, settling, self.simulate(file, liquidity))
        settled, queued, paid = (
            sum(int(each[name]) for each in report["positions"]) for name in ("settled", "queued", "paid")
        )
        self.expect("obligations that stay queued", queued, 1)
        say(f"  {settled} obligations of {from_minor_units(paid)} CZK are settled with {funded} CZK of liquidity")
        return {
            "institutions": len(report["positions"]),
            "orders": len(orders),
            "cycle": {
                "payable_gross": len(payable),
                "settled": settled,
                "queued": queued,
                "value": from_minor_units(paid),
                "liquidity": funded,
                "is_proved": self.prove(report),
            },
        }

    def cross_border(self) -> Json:
        say("\ncross-border payment: nobody quotes CZK to USD, so the payment goes through EUR")
        paid, fee_percent = Decimal("25000.00"), Decimal("0.25")
        hops = [(EURO_DESK, "CZK", "EUR", Decimal("0.0397")), (DOLLAR_DESK, "EUR", "USD", Decimal("1.0842"))]

        def quote(hop: tuple[Account, str, str, Decimal]) -> None:
            desk, gets, pays, rate = hop
            self.mint(ISSUERS[pays], pays, {desk: Decimal("5000.00")})
            terms = ["--provider", desk, "--limit", "5000.00", "--fee-percent", fee_percent, "--for", "8h"]
            self.send(desk.holder, "fx", "quote", gets, pays, rate, *terms)

        concurrently(quote, hops)
        self.show("fx", "quotes")
        payer, amount = CUSTOMER_AT_CD, paid
        for desk, gets, _, rate in hops:
            self.expect_payment(payer, desk, amount, gets)
            after_fee = (amount * (100 - fee_percent) / 100).quantize(CENT, ROUND_DOWN)
            payer, amount = desk, (after_fee * rate).quantize(CENT, ROUND_DOWN)
        self.expect_payment(payer, SUPPLIER, amount, "USD")

        pay = ["fx", "pay", paid, "CZK", "--into", "USD", "--from", CUSTOMER_AT_CD, "--to", SUPPLIER, "--worst-rate"]
        what = "a payment at no less than 0.045 USD per CZK"
        self.expect_refusal(what, "fx_rate_worse", *pay, "0.045", *self.signed_by("customer"))
        self.send("customer", *pay, "0.042")
        received = self.balance(SUPPLIER, "USD")[0]
        say(f"  at no less than 0.042, {CUSTOMER_AT_CD} pays {paid} CZK and {SUPPLIER} receives {received} USD")
        return {"cross_border": {"paid": paid, "received": received, "computed": amount}}

    def publish_sealing_key(self, bank: str) -> None:
        self.make_key(f"{bank}-sealing")
        public = self.network.run("sealing-key", "show", self.network.key(f"{bank}-sealing"))["public"]
        self.send(bank, "sealing-key", "publish", public, "--institution", bank)

    def attest(self, account: Account) -> Path:
        """The account's bank records its check of a made-up document. Returns the document."""
        document = self.files / f"identity-{account}.txt"
        document.write_text(f"A stand-in for the identity document of the holder of {account}.\n")
        dossier = ["--level", 2, "--dossier", self.files / f"dossier-{account}.json"]
        self.send(account.institution, "kyc", "attest", account, document, *dossier)
        return document

    def shared_check(self, document: Path) -> Json:
        """CD relies on AB's check of the customer."""
        sealed, opened = self.files / "dossier-for-CD.sealed", self.files / "opened-by-CD"
        dossier = self.files / f"dossier-{CUSTOMER_AT_AB}.json"
        share = ["kyc", "share", CUSTOMER_AT_AB, "--to", CUSTOMER_AT_CD, "--dossier", dossier, "--out", sealed]
        self.expect_refusal("sharing the documents without consent", "no_kyc_consent", *share)
        self.send("customer", "kyc", "consent", CUSTOMER_AT_AB, "--to", CUSTOMER_AT_CD)
        self.network.run(*share)
        self.network.run("kyc", "open", sealed, "--sealing-key", self.network.key("CD-sealing"), "--out", opened)
        self.expect(
            "the document that CD opened", (opened / "documents" / document.name).read_text(), document.read_text()
        )
        self.send("CD", "kyc", "rely", CUSTOMER_AT_CD, "--on", CUSTOMER_AT_AB, "--dossier", opened / "dossier.json")
        say("  the customer consents, AB seals its documents for CD, and CD opens them and relies on AB's check")
        self.show("kyc", "show", CUSTOMER_AT_CD)
        found = self.network.run("kyc", "show", CUSTOMER_AT_CD)
        check = {"level": found["level"], "relies_on": found["check"].get("relies_on")}
        self.expect(f"the check of {CUSTOMER_AT_CD}", check, {"level": 2, "relies_on": str(CUSTOMER_AT_AB)})
        return check

    def bond(self) -> Json:
        say("\nbond: only checked customers can hold it; AB has checked the customer, who wants to hold it at CD")
        terms = ["--issuer", PAYING_BANK, "--name", "Bond", "--kind", "security", "--kyc-level", 2]
        self.send(PAYING_BANK, "asset", "create", "BOND", *terms)
        document, *_ = concurrently(self.attest, [CUSTOMER_AT_AB, BOND_ISSUER, *FUNDS])
        self.mint(PAYING_BANK, "BOND", {BOND_ISSUER: BONDS_SOLD} | dict.fromkeys(FUNDS, BONDS_PER_FUND))
        transfer = ["transfer", 1, "BOND", "--from", BOND_ISSUER, "--to", CUSTOMER_AT_CD, *self.signed_by(PAYING_BANK)]
        self.expect_refusal(f"a transfer to {CUSTOMER_AT_CD}", "kyc_level_too_low", *transfer)
        check = self.shared_check(document)

        sale = self.send(PAYING_BANK, "agreement", "sign", HERE / "bond-sale.toml", "--as", "seller", "--yes")[
            "agreement"
        ]
        self.send("customer", "agreement", "sign", sale, "--as", CUSTOMER_AT_CD, "--yes")
        wait_until(lambda: self.network.run("agreement", "show", sale)["status"] == "completed", "the sale is settled")
        self.expect_payment(BOND_ISSUER, CUSTOMER_AT_CD, BONDS_SOLD, "BOND")
        self.expect_payment(CUSTOMER_AT_CD, BOND_ISSUER, BOND_PRICE, "CZK")
        say(f"  the customer buys {BONDS_SOLD} BOND for {BOND_PRICE} CZK, delivery versus payment")
        return {"customer_check": check, "coupon": self.coupon()}

    def coupon(self) -> Json:
        """No holder's share is a whole number of minor units, but the payments must add up to the exact total."""
        holdings = {CUSTOMER_AT_CD: BONDS_SOLD} | dict.fromkeys(FUNDS, BONDS_PER_FUND)
        terms = ["--from", BOND_ISSUER, "--per-unit", COUPON, "--record-date", "7d"]
        self.send(PAYING_BANK, "distribution", "announce", "BOND", "CZK", *terms)
        self.skip_days(8)
        wait_until(lambda: self.balance(BOND_ISSUER, "CZK")[1] == 0, "the nodes pay the coupon")
        say(f"  8 days later the nodes have paid a coupon of {COUPON} CZK per unit:")
        total, due = Decimal(0), (sum(holdings.values()) * COUPON).quantize(CENT)
        for holder, units in holdings.items():
            received = self.balance(holder, "CZK")[0] - self.balances[holder, "CZK"]
            self.expect(
                f"{received} CZK is within {CENT} of {units * COUPON}", abs(received - units * COUPON) < CENT, True
            )
            self.expect_payment(BOND_ISSUER, holder, received, "CZK")
            total += received
            say(f"    {holder} holds {units} BOND and receives {received} CZK (exactly: {units * COUPON} CZK)")
        self.expect("the sum of the coupon payments", total, due)
        say(f"    together {total} CZK, of {due} CZK due")
        return {"paid": total, "due": due}

    def sealed_payment(self) -> Json:
        say("\nsealed payment: only the payer's and the payee's bank can read its text")
        amount, secret = Decimal("1200.00"), "Invoice 117, dental treatment"
        payment = [amount, "CZK", "--from", CUSTOMER_AT_CD, "--to", SUPPLIER, "--remittance", secret]
        self.send("customer", "transfer", *payment, "--seal", "--payer-name", "Customer", "--payee-name", "Supplier")
        self.expect_payment(CUSTOMER_AT_CD, SUPPLIER, amount, "CZK")
        statement = ["statement", SUPPLIER, "--asset", "CZK"]
        keys = {bank: ["--sealing-key", self.network.key(f"{bank}-sealing")] for bank in ("AB", "CD", "EF")}
        self.expect("the text is readable without a key", secret in self.network.text(*statement), False)
        readers = [bank for bank, key in keys.items() if secret in self.network.text(*statement, *key)]
        self.expect("the readers of the sealed text", readers, ["CD", "EF"])
        self.show(*statement, *keys["EF"])
        say(f"  of the sealing keys of {', '.join(keys)}, those of {' and '.join(readers)} open it")
        return {"sealed_text_readers": readers}

    def run(self, orders: list[Obligation]) -> Json:
        self.prepare()
        report = self.small_gridlock() | self.clearing(orders) | self.cross_border()
        concurrently(self.publish_sealing_key, ["AB", "CD", "EF"])
        return report | self.bond() | self.sealed_payment() | self.conclude()


def tell(network: Network, options: argparse.Namespace) -> Json:
    return Demo(network).run(read_orders(options.orders)) | {"generated": options.generated}


if __name__ == "__main__":
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--orders", type=Path, required=True)
    parser.add_argument("--generated", action="store_true")
    sys.exit(main(parser, tell))
