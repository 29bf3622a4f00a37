"""Two banks on a shared ledger: AB has a private ledger and settles gross, CD has a core system and settles net."""

import json
from collections.abc import Iterator
from contextlib import contextmanager

from gate import metrics, mirror, transactions
from gate.api import Api
from gate.binaries import Binaries
from gate.expect import FatalError, Json, eventually, expect
from gate.interbank.core_system import ALICE, BOB, TOKEN, CoreSystem, gist
from gate.network import API_PORT_OFFSET, POSTGRES_PORT_OFFSET, Network
from gate.scenario import EPOCH_SECONDS
from gate.scenario.session import Session

# `syndic testnet` chooses the ports of the private ledger and its gateway. Metrics are `API_PORT_OFFSET` higher.
PRIVATE_PORT_OFFSET = 20
GATEWAYS = {"AB": ("private-AB/gateway-1", 25), "CD": ("core-CD", 6)}
SCHEMA, DUMP = "syndic_gateway", "core-CD/database.sql"
# The longest lifetime of a bundle, so that neither a slow machine nor the restart lets one expire.
SENDING = "\n[sending]\nexpires_seconds = 3540\nmax_wait_seconds = 3600\n"
OPERATOR = "--key private-AB/keys/AB.key"
# Only line version 2 carries these.
ULTIMATE_PAYEE = "茶馆"
DETAILS = f"--ultimate-payer 'Alice Holding' --ultimate-payee {ULTIMATE_PAYEE}"
CORE_CONFIG = """bank = "CD"
other_banks = ["AB"]
currencies = {{ DEM = 2 }}
metrics = "127.0.0.1:{metrics}"

[shared]
nodes = ["{node}"]
settlement_account = "{account}"
key_file = "../keys/CD-settlement.key"
sealing_key_files = ["../keys/CD-sealing.key"]

[core_banking]
listen = "127.0.0.1:{port}"
token_file = "core.token"
suspense_account = "{suspense}"

[core_banking.database]
url = "postgresql://syndic@127.0.0.1:{postgres}/postgres"
password_file = "../postgres/password"
"""


class Banks:
    def __init__(self, binaries: Binaries, base_port: int, has_line_2: bool) -> None:
        self.details = DETAILS if has_line_2 else ""
        self.binaries, self.base_port, self.workdir = binaries, base_port, binaries.workdir
        self.session = Session(binaries, base_port)
        self.shared = self.session.network
        self.private = Network(self.workdir / "private-AB", base_port + PRIVATE_PORT_OFFSET)
        self.books = self.private.nodes[0].api
        self.core = CoreSystem(base_port + GATEWAYS["CD"][1])

    def create(self) -> None:
        self.shared.create_testnet(self.binaries, EPOCH_SECONDS, "--private", "AB")
        core = CORE_CONFIG.format(
            metrics=self._monitor("CD").port,
            node=self.shared.nodes[1].api.url,
            account=transactions.account_id("CD", 9000),
            port=self.core.port,
            suspense=transactions.account_id("CD", 9999),
            postgres=self.base_port + POSTGRES_PORT_OFFSET,
        )
        (self.workdir / "core-CD").mkdir()
        for path, text in {
            "core-CD/gateway.toml": f'{core}{SENDING}mode = "net"\n',
            "core-CD/core.token": TOKEN,
            "private-AB/gateway-1/gateway.toml": SENDING,
            "private-AB/customers.csv": f"{ALICE},Alice,,,,,\n",
            # No client uses this node, so it can have the store of a validator without indexes.
            "node-4/node.toml": "\nindexes = false\n",
        }.items():
            with (self.workdir / path).open("a", encoding="utf-8") as file:
                file.write(text)

    @contextmanager
    def running(self) -> Iterator[mirror.Database]:
        """Everything but the gateways."""
        with (
            mirror.postgres(self.workdir / "postgres", self.base_port + POSTGRES_PORT_OFFSET) as database,
            self.shared.running(self.binaries),
            self.private.running(self.binaries),
        ):
            yield database

    @contextmanager
    def gateway(self, bank: str) -> Iterator[None]:
        folder = GATEWAYS[bank][0]
        command = ["syndic-gateway", "run", "--config", f"{folder}/gateway.toml"]
        with self.binaries.serving(command, f"{folder}/gateway.log") as process:

            def is_ready() -> None:
                if process.poll() is not None:
                    raise FatalError(f"the gateway of {bank} exited with status {process.returncode}")
                expect(f"readiness of the gateway of {bank}", self._monitor(bank).request("/health/ready")[0], 200)

            eventually(is_ready)
            yield

    def wait_for_line_3(self) -> None:
        """Waits until both gateways have published it. The profiles, which the private ledger copies, then say 2."""

        def copied() -> None:
            profiles = {each["institution"]: each.get("profile") for each in self.books.get("/v1/banks")["banks"]}
            expect("the profiles", profiles, {bank: {"line_version": 2} for bank in GATEWAYS})
            listed = {each["institution"]: each for each in self.session.api.get("/v1/banks")["banks"]}
            expect("the records", listed, {bank: {"resolves_ibans": True} for bank in GATEWAYS})

        self.shared.eventually(copied)

    def metric_families(self) -> dict[str, metrics.Family]:
        return metrics.families(metrics.scrape(self._monitor("AB")))

    def at_ab(self, command: str, status: int = 0) -> Json:
        """Runs `syndic` at the private ledger."""
        return json.loads(self.session.text(f"{command} --node {self.books.url} --json", status))

    def at_shared(self, command: str, status: int = 0) -> Json:
        return json.loads(self.session.text(f"{command} --json", status))

    def pay(self, amount: int, payee: str = BOB, status: int = 0, timeout: int = 120) -> Json:
        """Alice pays whole DEM. The amount is the order id, so a second call is a repeat."""
        order = f"--run gate --order {amount} --timeout {timeout}"
        return self.at_ab(f"transfer {amount} DEM --from {ALICE} --to {payee} {self.details} {order} @alice", status)

    def wait_for(self, balance: int, messages: list[str], after: str = "") -> None:
        """Waits for Alice's balance in whole DEM, and for exactly these messages to the core system, in any order."""

        def arrived() -> None:
            expect("Alice's balance", self.books.available(ALICE, "DEM"), balance * 100)
            found = [gist(message["document"]) for message in self.core.outbox(after)["messages"]]
            expect("the core system's outbox", sorted(found), sorted(messages))

        self.shared.eventually(arrived)

    def _monitor(self, bank: str) -> Api:
        return Api(self.base_port + GATEWAYS[bank][1] + API_PORT_OFFSET)
