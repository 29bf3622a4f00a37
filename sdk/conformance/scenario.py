"""The steps of the scenario for one language, and what its runner must observe."""

import time
from collections.abc import Callable
from contextlib import ExitStack
from dataclasses import dataclass

from expectations import Either, Present, matches
from fixtures import ASSET, FUNDS, LARGEST_AMOUNT, Customer, ProofFiles
from network import Json, TlsNetwork
from proxy import Fault, Proxy, dead_url, running_proxy

#: Long enough for a busy machine. A step takes this long only if it fails.
TIMEOUT_MS = 60_000
#: For the steps that must time out.
SHORT_TIMEOUT_MS = 3_000
HOLD_AMOUNT = 700
#: The sum of the branches that the Java runner commits.
SEATA_AMOUNT = 3700
APPLIED = {"state": "applied", "height": Present()}
ERROR = {"error": Present()}


@dataclass(frozen=True)
class Step:
    fields: Json
    #: The pattern of the observation, or a function that computes it after the run.
    expected: object | Callable[[], object]
    proxy: Proxy | None = None


@dataclass(frozen=True)
class Payment:
    """A transfer that the ledger must have made exactly once."""

    step: str
    asset: str
    amount: int
    remittance: str


class Scenario:
    def __init__(self, network: TlsNetwork, customer: Customer, resources: ExitStack) -> None:
        self.network = network
        self.customer = customer
        self.resources = resources
        self.steps: dict[str, Step] = {}
        self.payments: list[Payment] = []
        #: The balances in `ASSET` that the ledger must have afterwards, by account.
        self.final_balances: dict[str, Json] = {}
        #: The runner's observations by step, once it has run.
        self.observed: dict[str, Json] = {}
        self.dead = resources.enter_context(dead_url())
        self.client = self.client_of(network.tls_url)

    def client_of(self, *nodes: str) -> Json:
        return {"nodes": list(nodes), "token": self.customer.token, "ca": str(self.network.tls / "ca.pem")}

    def proxy(self, fault: Fault) -> Proxy:
        return self.resources.enter_context(running_proxy(self.network, fault))

    def add(self, name: str, op: str, expected: object, proxy: Proxy | None = None, **fields: object) -> None:
        client = {} if op == "verify" else {"client": self.client_of(proxy.url) if proxy else self.client}
        self.steps[name] = Step({"name": name, "op": op} | client | fields, expected, proxy)

    def transfer(self, amount: int, remittance: str, asset: str = ASSET) -> Json:
        accounts = {"from": self.customer.payer, "to": self.customer.payee}
        return {"kind": "transfer", **accounts, "asset": asset, "amount": str(amount), "remittance": remittance}

    def payment(self, step: str, amount: int, asset: str = ASSET, remittance: str = "") -> Json:
        """A transfer that must be made."""
        self.payments.append(Payment(step, asset, amount, remittance or step))
        return self.transfer(amount, remittance or step, asset)

    def submit(
        self, name: str, instruction: Json, expected: object, proxy: Proxy | None = None, **fields: object
    ) -> None:
        client = fields.get("client", self.client_of(proxy.url) if proxy else self.client)
        fields.setdefault("submissions", [submission(client)])
        self.add(
            name, "submit", expected, proxy, key_file=str(self.customer.key_file), instructions=[instruction], **fields
        )

    def transaction_of(self, step: str) -> object:
        return self.observed.get(step, {}).get("transaction") or f"the transaction of the step {step}"

    def applied(self, step: str, count: int = 1) -> Callable[[], object]:
        """Expects outcomes with the height at which the ledger made the step's payment."""

        def pattern() -> object:
            heights = {each["payment"].partition(":")[0]: each["height"] for each in self.payee_bookings()}
            height = heights.get(self.transaction_of(step), "the height of a booking")
            return outcomes(*[APPLIED | {"height": height}] * count)

        return pattern

    def payee_bookings(self) -> list[Json]:
        return self.network.bookings(self.customer.payee)

    def add_payments(self) -> None:
        first = self.payment("first-payment", 1250, remittance='Faktura č. 17 <b>"a" & \\b</b>\u2028💶')
        self.submit("first-payment", first, self.applied("first-payment"))
        twice = [submission(self.client)] * 2
        self.submit("repeat", self.payment("repeat", 251), self.applied("repeat", 2), submissions=twice)
        for name, amount in (("above-2-53", 2**53 + 1), ("above-2-63", 2**63 + 1)):
            self.submit(name, self.payment(name, amount, self.customer.large_asset), self.applied(name))

        self.submit("refused", self.transfer(FUNDS + 1, "refused"), outcomes({"state": "refused", "code": "short"}))
        past = minutes_from_now(-1)
        self.submit("expired", self.transfer(1, "expired"), outcomes({"state": "expired"}), valid_until=past)

        key = {"by": self.customer.payer, "key": "invoice-117"}
        once = self.payment("idempotent", 65_536)
        self.submit("idempotent", once, self.applied("idempotent"), idempotency_key=key)

        def repeated() -> object:
            earlier = {"first": self.transaction_of("idempotent")}
            refused = {"state": "refused", "code": "idempotency_key_repeated"}
            return outcomes(Either(refused | earlier, {"state": "applied"} | earlier))

        self.submit("idempotent-repeated", once, repeated, idempotency_key=key)
        conflict = outcomes({"state": "refused", "code": "idempotency_key_conflict"})
        self.submit("idempotent-conflict", self.transfer(2, "conflict"), conflict, idempotency_key=key)

    def add_faults(self) -> None:
        for name, fault in (
            ("lost-answer", Fault.LOSE_ANSWER),
            ("bad-gateway", Fault.BAD_GATEWAY),
            ("lost-answer-then-refusal", Fault.LOSE_THEN_REFUSE),
        ):
            self.submit(name, self.payment(name, 300), self.applied(name), self.proxy(fault))

        silent = self.proxy(Fault.SILENCE)
        attempts = [submission(self.client_of(silent.url), SHORT_TIMEOUT_MS), submission(self.client)]
        unknown = {"state": "unknown"}
        payment = self.payment("unknown", 400)
        self.submit("unknown", payment, outcomes(unknown, APPLIED), silent, client=self.client, submissions=attempts)
        nowhere = [submission(self.client_of(self.dead), 500)]
        self.submit("no-node", self.transfer(3, "no-node"), Either(outcomes(unknown), ERROR), submissions=nowhere)

        failover = self.client_of(self.dead, self.network.tls_url)
        self.submit("failover", self.payment("failover", 500), self.applied("failover"), client=failover)

    def add_access(self) -> None:
        wrong = self.client | {"token": self.customer.token[:-8] + "00000000"}
        unauthorized = ERROR | {"status": 401, "code": "not-allowed"}
        forbidden = ERROR | {"status": 403, "code": "not-allowed"}
        balance: Json = {"account": self.customer.payer, "asset": ASSET}
        self.add("wrong-token", "balance", unauthorized, client=wrong, **balance)
        self.submit("wrong-token-submit", self.transfer(4, "token"), unauthorized, submissions=[submission(wrong)])
        self.add("out-of-scope", "balance", forbidden, account=self.customer.example_payer, asset=ASSET)
        foreign = self.transfer(5, "scope") | {"from": self.customer.example_payer}
        self.submit("out-of-scope-submit", foreign, forbidden)
        without_ca = {name: value for name, value in self.client.items() if name != "ca"}
        self.add("untrusted-ca", "balance", ERROR, client=without_ca, **balance)

    def add_extensions(self) -> None:
        """The steps that not every runner supports."""
        with_certificate = {name: value for name, value in self.client.items() if name != "token"}
        with_certificate["certificate"] = str(self.customer.certificate)
        self.submit("certificate", self.payment("certificate", 600), outcomes(APPLIED), client=with_certificate)

        # Each of these payments passes the dry run, but the ledger refuses the second one.
        asset, rest = self.customer.large_asset, self.available(self.customer.large_asset)
        late = self.transfer(1, "late") | {"valid_until": minutes_from_now(-1)}
        transfers = [self.payment("batch", rest, asset), self.transfer(rest, "batch", asset), late]
        expected = [APPLIED, {"state": "refused", "code": "short", "height": Present()}, {"state": "expired"}]
        fields: Json = {"key_file": str(self.customer.key_file), "instructions": transfers, "timeout_ms": TIMEOUT_MS}
        self.add("batch", "batch", {"outcomes": expected}, self.proxy(Fault.LOSE_ANSWER), **fields)

        balance: Json = {"account": self.customer.payee, "asset": asset}
        proven = balance | {"available": str(LARGEST_AMOUNT), "has_advanced": True}
        self.add("advance", "prove", proven, checkpoint=str(self.network.checkpoint), advance=True, **balance)

    def add_seata(self) -> None:
        """The Java runner drives its TCC participant through commits, rollbacks and their repeats."""
        lossy, key_file = self.proxy(Fault.LOSE_ANSWER), str(self.customer.key_file)
        payer, payee = self.customer.seata_payer, self.customer.seata_payee
        fields: Json = {"payer": payer, "payer_key_file": key_file, "payee": payee, "payee_key_file": key_file}
        fields |= {"asset": ASSET, "client": self.client, "lossy_client": self.client_of(lossy.url)}
        self.add("seata", "seata", {"passed": Present()}, lossy, **fields)
        self.final_balances[payer] = {"available": str(FUNDS - SEATA_AMOUNT), "held": "0"}
        self.final_balances[payee] = {"available": str(SEATA_AMOUNT), "held": "0"}

    def add_hold(self) -> None:
        parties = {"payer": self.customer.payer, "payee": self.customer.payee, "reference": "booking-1"}
        terms = {"asset": ASSET, "amount": str(HOLD_AMOUNT), "expires": minutes_from_now(60)}
        self.submit("hold", {"kind": "hold-reserve"} | parties | terms, outcomes(APPLIED))

    def available(self, asset: str) -> int:
        """The payer's balance after the payments so far, without the hold."""
        spent = sum(payment.amount for payment in self.payments if payment.asset == asset)
        return (FUNDS if asset == ASSET else LARGEST_AMOUNT) - spent

    def payer_balance(self) -> Json:
        return {"available": str(self.available(ASSET) - HOLD_AMOUNT), "held": str(HOLD_AMOUNT)}

    def add_reads(self) -> None:
        payer, payee, large_asset = self.customer.payer, self.customer.payee, self.customer.large_asset
        self.final_balances[payer] = self.payer_balance()
        self.add("balance", "balance", self.payer_balance(), account=payer, asset=ASSET)
        received = {"available": str(LARGEST_AMOUNT - self.available(large_asset)), "held": "0"}
        failover = self.client_of(self.dead, self.network.tls_url)
        self.add("balance-large", "balance", received, client=failover, account=payee, asset=large_asset)
        self.add("pagination", "bookings", lambda: {"bookings": self.expected_bookings()}, account=payee, page_size=3)

        checkpoint = str(self.network.checkpoint)
        proven = self.payer_balance() | {"account": payer, "asset": ASSET, "height": Present()}
        self.add("prove-balance", "prove", proven, checkpoint=checkpoint, account=payer, asset=ASSET)
        funding = self.customer.funding
        receipt = {"transaction": funding["id"], "height": funding["height"], "state": "applied"}
        self.add("prove-receipt", "prove", receipt, checkpoint=checkpoint, transaction=funding["id"])

    def add_events(self) -> None:
        account, after, count = self.customer.payee, self.customer.cursor, len(self.payments)

        def expected() -> object:
            # If payments are missing, do not wait for their events.
            events = self.network.events(account, after, min(count, len(self.payee_bookings())))
            return {"events": [{"cursor": each["cursor"], "transaction": each["transaction"]} for each in events]}

        stream: Json = {"account": account, "after": after, "count": count}
        self.add("events", "events", expected, client=self.client_of(self.dead, self.network.tls_url), **stream)
        self.add("events-cut", "events", expected, self.proxy(Fault.CUT_EVENTS), **stream)
        self.add("events-unknown-cursor", "events", ERROR | {"status": 404}, self.proxy(Fault.FOREIGN_CURSOR), **stream)

    def add_offline_proofs(self, files: ProofFiles) -> None:
        checkpoint, genesis = str(self.network.checkpoint), str(self.network.genesis)
        for name, (path, proven) in files.genuine.items():
            self.add(f"verify-{name}", "verify", proven, proof=str(path), checkpoint=checkpoint)
        for name, path in files.forged.items():
            self.add(f"forged-{name}", "verify", ERROR, proof=str(path), checkpoint=checkpoint)
        path, proven = files.genuine["balance"]
        self.add("mislabelled", "verify", Either(ERROR, proven), proof=str(files.mislabelled), checkpoint=checkpoint)
        self.add("foreign-checkpoint", "verify", ERROR, proof=str(path), checkpoint=str(files.foreign_checkpoint))
        self.add("verify-from-genesis", "verify", proven, proof=str(path), genesis=genesis)
        self.add("foreign-genesis", "verify", ERROR, proof=str(path), genesis=str(files.foreign_genesis))

    def expected_bookings(self) -> list[Json]:
        return [
            {
                "transaction": self.transaction_of(payment.step),
                "direction": "credit",
                "amount": str(payment.amount),
                "remittance": payment.remittance,
            }
            for payment in self.payments
        ]

    def check_steps(self) -> list[str]:
        """Compares the observations with the expectations, and returns the failures."""
        failures = []
        for name, step in self.steps.items():
            expected = step.expected() if callable(step.expected) else step.expected
            if not matches(expected, self.observed.get(name)):
                failures.append(f"{name}:\n    expected {expected}\n    observed {self.observed.get(name)}")
            elif step.proxy and step.proxy.faults_injected < (2 if step.proxy.fault is Fault.CUT_EVENTS else 1):
                failures.append(f"{name}: the proxy never injected its fault")
            elif step.proxy and step.fields["op"] == "submit" and len(set(step.proxy.submissions)) != 1:
                failures.append(f"{name}: the repeated submissions differ from the first one")
        return failures

    def check_ledger(self) -> list[str]:
        """Checks, without the SDK, that each payment was made exactly once and nothing else happened."""
        failures = []
        bookings = [each | {"transaction": each["payment"].partition(":")[0]} for each in self.payee_bookings()]
        if not matches(self.expected_bookings(), bookings):
            made = [(each.get("remittance"), each["amount"], each["transaction"]) for each in bookings]
            failures.append(f"ledger: expected the payments {self.expected_bookings()}\n    but found {made}")
        for account, expected in self.final_balances.items():
            if not matches(expected, balance := self.network.balance(account, ASSET)):
                failures.append(f"ledger: expected {account} to have {expected}, but found {balance}")
        return failures


def minutes_from_now(minutes: int) -> str:
    return str(time.time_ns() // 10**6 + minutes * 60_000)


def submission(client: object, timeout_ms: int = TIMEOUT_MS) -> Json:
    return {"client": client, "timeout_ms": timeout_ms}


def outcomes(*patterns: object) -> Json:
    return {"transaction": Present(), "outcomes": list(patterns)}


def build(language: str, network: TlsNetwork, customer: Customer, files: ProofFiles, resources: ExitStack) -> Scenario:
    scenario = Scenario(network, customer, resources)
    scenario.add_payments()
    scenario.add_faults()
    scenario.add_access()
    if language in ("java", "python"):
        scenario.add_extensions()
    if language == "java":
        scenario.add_seata()
    scenario.add_hold()
    scenario.add_reads()
    scenario.add_events()
    scenario.add_offline_proofs(files)
    return scenario
