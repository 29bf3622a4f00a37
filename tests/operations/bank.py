"""Extends bank AB as the production guide says, and then loses, restores, moves and fails over its database."""

import json
import re
import secrets
import signal
import ssl
import time
from http.client import HTTPSConnection
from typing import Any

import aged
import manual
from blake3 import blake3
from machines import PATIENCE_SECONDS, Case, Machine, all_ready, enact, eventually, main, on_all
from postgres import Server

from syndic import Key

GUIDE, PAGE = "production.md", "bank-database.md"
ALICE, CAROL, BOB = "AB11-1001", "AB33-7007", "CD23-2002"
CONNECTION = "dbname=bank user=syndic_ab sslmode=verify-full sslrootcert=database-ca.pem"


def now() -> int:
    return time.time_ns() // 1_000_000


def sign_up(machine: Machine) -> tuple[int, Any]:
    """Sends a new customer's request for an account."""
    key, chain = Key(secrets.token_bytes(32)), machine.get("/v1/status")[1]["chain"]
    fields = {
        "kind": "account",
        "bank": "AB",
        "name": "Customer",
        "created": str(now()),
        "nonce": secrets.token_hex(16),
    }
    content = json.dumps(fields)
    message = "\n".join(["POST", "/v1/bank-requests", chain, str(key.public_key), content])
    signature = key.sign(blake3(message.encode(), derive_key_context="syndic 2026 signed read v1").digest())
    body = {"content": content, "key": str(key.public_key), "signature": f"ed25519:{signature.hex()}"}
    return machine.post("/v1/bank-requests", body)


def stored_request(machine: Machine) -> str:
    """Signs up until the machine takes it, and returns the request's reference."""

    def reference() -> str | None:
        status, answer = sign_up(machine)
        assert status in (200, 201, 202, 503), f"{machine.name} answered {status}: {answer}"
        return None if status == 503 else str(answer["reference"])

    return eventually(f"{machine.name} stores a request", reference)


def complete_requests(machine: Machine) -> set[str] | None:
    """The references of all requests, unless the machine refuses or marks the list."""
    status, answer = machine.get("/v1/bank-requests")
    assert status in (200, 503), f"{machine.name} answered {status}: {answer}"
    return {each["reference"] for each in answer["requests"]} if status == 200 and not answer.get("partial") else None


def name_customer(machine: Machine, account: str, name: str) -> int:
    return machine.post(f"/v1/bank/customers/{account}", {"names": [name]})[0]


def finds(machine: Machine, name: str) -> bool:
    status, answer = machine.post("/v1/bank/customers/query", {"name": name})
    return status == 200 and bool(answer["customers"])


def is_down(machine: Machine) -> bool:
    return machine.metric("bank_store_up") == 0


def warnings(machine: Machine) -> str:
    return str(machine.get("/v1/status")[1].get("warnings"))


def advice(machine: Machine) -> list[str]:
    return [machine.attempt(command).stdout for command in ("syndic status", "syndic-node doctor")]


class Bank:
    def __init__(self, case: Case) -> None:
        self.case = case
        self.office = office = Machine(case, "office")
        self.members = aged.consortium(case, office)
        # With short epochs, every restart would make the standby take over.
        enact(self.members[:3], f"{aged.PROPOSE} --set epoch_length=3600000 --set idle_interval=2000")
        self.validator, self.standby, self.replica = self.members[0], Machine(case, "standby"), Machine(case, "replica")
        self.machines = [self.validator, self.standby, self.replica]
        self.tls_port = case.port()
        office.run(
            "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=127.0.0.1"
            " -addext subjectAltName=IP:127.0.0.1 -keyout database.key -out database-ca.pem"
        )
        self.first, self.second = Server(office, "first"), Server(office, "second")
        office.environment |= {"database": self.first.url, "new_database": self.second.url}
        self.password = secrets.token_hex(8)
        self.requests: set[str] = set()

    def await_service(self, machines: list[Machine] | None = None) -> None:
        """Waits until the machines list exactly the expected requests, without a mark."""
        machines = machines or self.machines
        on_all(machines, "can use the store", lambda machine: machine.metric("bank_store_up") == 1)
        on_all(machines, "lists all requests", lambda machine: complete_requests(machine) == self.requests)

    def await_refusal(self, machines: list[Machine]) -> None:
        """Also checks that payments go on."""
        on_all(machines, "reports the store as down", is_down)
        for machine in machines:
            assert sign_up(machine)[0] == 503, f"{machine.name} took a request"
            assert name_customer(machine, ALICE, "Refused") == 503, f"{machine.name} took a name"
        payment = f"transfer 0.01 EUR --from {ALICE} --to {BOB} --key alice.key --allow-similar"
        self.office.run(f"syndic --node http://{machines[0].api} {payment}")

    def has_the_sale(self) -> bool:
        status, answer = self.validator.get(f"/v1/till-records?account={ALICE}")
        assert status == 200, answer
        return bool(answer["records"])

    def restore(self) -> None:
        for statement in ("ALTER", "DROP"):
            self.office.follow(manual.block(PAGE, "Restore", f'psql --dbname "$database" --command \'{statement}'))

    def start_the_validator(self) -> str:
        validator = self.validator
        self.first.initialise()
        self.first.create_bank(self.password)
        self.office.send("database-ca.pem", validator)
        validator.run(f"umask 077; echo {self.password} > database.password")
        embedded = stored_request(validator)
        examples = {"db.ab.example": f"127.0.0.1 port={self.first.port}", "0.0.0.0:7300": validator.metrics}
        validator.follow(manual.block(GUIDE, "Start the validator", "syndic-node configure", examples))
        all_ready(self.members)

        self.requests |= {embedded, stored_request(validator)}
        self.await_service([validator])
        assert name_customer(validator, ALICE, "Alice Example") == 200
        till = validator.new_key("till.key")
        sale = {"account": ALICE, "till": till, "kind": "sale", "id": "1", "version": 1, "body": "{}"}
        assert validator.post("/v1/till-records", {**sale, "time": str(now() - 3 * 3_600_000)})[0] == 200
        # A node copies a closed account from the chain into the store, where it could collide with a restored row.
        validator.run(f"syndic staff add AB {validator.new_key('teller.key')} --key operator.key")
        validator.run(f"syndic account open {CAROL} --holder {validator.new_key('carol.key')} --key operator.key")
        validator.run(f"syndic account close {CAROL} --key carol.key --key operator.key")
        eventually("the store has the closing", lambda: "closed" in str(validator.get(f"/v1/bank/customers/{CAROL}")))
        return "a running validator moves to PostgreSQL with TLS, and keeps its records"

    def add_the_standby(self) -> str:
        validator, standby, heading = self.validator, self.standby, "Add the standby"
        validator.follow(manual.block(GUIDE, heading, "syndic-node invite"))
        assert (validator.directory / "standby.invitation").stat().st_mode & 0o077 == 0
        validator.send("standby.invitation", standby)
        examples = {
            "0.0.0.0:7000": standby.listen,
            "ab-2.example:7000": standby.listen,
            "0.0.0.0:7300": f"{standby.metrics} --api {standby.api}",
            # It serves no API before it is registered.
            "sudo systemctl enable --now syndic-node\n": "",
        }
        standby.follow(manual.block(GUIDE, heading, "syndic-node join", examples))
        standby.start(is_admitted=False)
        standby.send("standby.json", validator)
        validator.follow(manual.block(GUIDE, heading, "syndic institution standby set"))
        all_ready([standby])
        on_all([validator, standby], "is connected to its partner", lambda each: each.metric("standby_connected") == 1)
        eventually("the standby is connected to all members", lambda: standby.connected() >= {"CD", "EF", "GH"})
        return "a standby joins with one invitation"

    def add_the_replicas(self) -> str:
        validator, replica, heading = self.validator, self.replica, "Add the replicas"
        printed = validator.follow(manual.block(GUIDE, heading, "syndic-node invite"))
        keys = re.findall(r"configure replicas\+=(ed25519:[0-9a-f]{64})", printed)
        assert len(keys) == 2, printed
        self.standby.follow(manual.block(GUIDE, heading, "syndic-node configure", {"REPLICA_KEYS": ",".join(keys)}))

        def join(machine: Machine, tls_port: int) -> str:
            examples = {
                "127.0.0.1:7100,0.0.0.0:7443": f"{machine.api},https://127.0.0.1:{tls_port} --listen {machine.listen}",
                "ledger.ab.example": "127.0.0.1",
                "0.0.0.0:7200": self.case.address(),
                "pay.example": "127.0.0.1",
                "0.0.0.0:7300": machine.metrics,
                "NGINX_IP_ADDRESS": "127.0.0.1",
            }
            return manual.block(GUIDE, heading, "syndic-node join", examples)

        # To save time, the second replica is created but never started.
        unused = Machine(self.case, "replica-2")
        validator.send("replica-2.invitation", unused, "replica-1.invitation")
        unused.run(join(unused, self.case.port()).splitlines()[0])
        validator.run(f"syndic-node configure replicas-={keys[1]}")
        self.standby.run(f"syndic-node configure replicas-={keys[1]}")
        validator.reload()
        self.standby.reload()

        validator.send("replica-1.invitation", replica)
        # Its first sweep would delete the sale, if one machine's retention counted.
        replica.environment |= {"SYNDIC_NODE_BANK_RETENTION": "120m", "SYNDIC_NODE_BANK_RETENTION_CONFIRMED": "true"}
        replica.follow(join(replica, self.tls_port))
        assert replica.read("tls/ca.pem") == unused.read("tls/ca.pem") != ""
        all_ready([replica])
        eventually("the replica follows both machines", lambda: replica.metric("upstreams_connected") == 2)
        self.await_service()
        return "a replica joins with one invitation, and shares the store"

    def share_a_token(self) -> str:
        def status_of(token: str) -> int:
            context = ssl.create_default_context(cadata=self.replica.read("tls/ca.pem"))
            connection = HTTPSConnection("127.0.0.1", self.tls_port, context=context, timeout=PATIENCE_SECONDS)
            connection.request("GET", f"/v1/accounts/{ALICE}/balances", headers={"Authorization": f"Bearer {token}"})
            with connection.getresponse() as response:
                return response.status

        local = self.validator.run("syndic-node token create local --role reader").strip()
        token = self.validator.follow(manual.block(GUIDE, "Add the replicas", "syndic-node token create")).strip()
        eventually("the replica accepts the token", lambda: status_of(token) == 200)
        assert status_of(local) == 401
        refused = self.replica.attempt("syndic-node token create all --role operator --all-machines")
        assert refused.returncode != 0
        assert "operator" in refused.stderr, refused
        on_all(self.machines, "lists the token", lambda machine: "payments" in machine.run("syndic-node token list"))
        # The standby misses the token's replacement, so its copy is stale.
        self.standby.stop()
        self.validator.run("syndic-node token revoke payments")
        eventually("the replica refuses the token", lambda: status_of(token) == 401)
        second = self.validator.run("syndic-node token create payments --role reader --all-machines").strip()
        eventually("the replica accepts the second token", lambda: status_of(second) == 200)
        self.standby.run("syndic-node token revoke payments")
        eventually("the replica refuses the second token", lambda: status_of(second) == 401)
        without_ca = self.standby.attempt("syndic-node invite --replica --with-ca --out third.invitation")
        assert "a second CA" in without_ca.stderr, without_ca
        self.standby.start()
        all_ready([self.standby])
        return "a token from the validator works on the replica until the standby revokes it"

    def lose_the_database_and_restore_it(self) -> str:
        self.office.follow(manual.block(PAGE, "Back up", "pg_dump"))
        self.first.sql("DROP DATABASE bank WITH (FORCE); DROP ROLE syndic_ab;", "postgres")
        self.first.create_bank(self.password)
        on_all(self.machines, "says that the store is empty", lambda each: "empty" in warnings(each))
        self.await_refusal(self.machines)
        assert [complete_requests(machine) for machine in self.machines] == [None] * 3
        assert all("accept-store" in text for text in advice(self.validator))
        assert self.first.sql("SELECT count(*) FROM pg_tables WHERE schemaname = 'syndic_ab'") == "0"
        # An interrupted restore has every row, but no keys or indexes.
        self.office.run(
            'pg_restore --dbname "$database" --clean --if-exists --section pre-data --section data bank.dump'
        )
        assert [sign_up(machine)[0] for machine in self.machines] == [503] * 3
        assert self.validator.attempt("syndic-node accept-store").returncode != 0
        self.restore()
        self.await_service()
        assert finds(self.replica, "alice")
        return "no node writes into an empty or half-restored database, and all resume after a complete restore"

    def restore_an_older_dump_and_accept_it(self) -> str:
        validator, replica, heading = self.validator, self.replica, "Accept a store that lacks changes"
        assert name_customer(validator, ALICE, "Alice Renamed") == 200
        lost = stored_request(replica)
        self.restore()
        # The standby has made no change, so it knows of the loss only from the other machines.
        on_all(self.machines, "says that the store is older", lambda each: "older" in warnings(each))
        self.await_refusal(self.machines)
        for machine in self.machines:
            status, answer = machine.get("/v1/bank-requests")
            assert (status, bool(answer.get("partial"))) == (200, True), f"{machine.name} answered {status}: {answer}"

        dry_run = manual.block(PAGE, heading, "syndic-node accept-store --dry-run")
        for machine, own, other in ((validator, ALICE, lost), (replica, lost, ALICE)):
            listed = machine.follow(dry_run)
            assert (own in listed, other in listed) == (True, False), listed
        self.standby.stop()
        self.standby.run("touch --date '1 minute ago' data/bank-position/in-use.json")
        assert "is not running" in self.standby.attempt("syndic-node accept-store").stderr
        self.standby.start()
        assert sign_up(validator)[0] == 503, "the dry run accepted the store"
        assert ALICE in validator.follow(manual.block(PAGE, heading, "syndic-node accept-store\n"))
        self.await_service()
        assert lost in replica.read("data/bank-position/missing.txt")
        assert lost in replica.run("syndic-node accept-store")
        assert "lacked changes" in advice(replica)[1]
        assert not finds(validator, "renamed")
        self.requests.add(stored_request(self.standby))
        return "an older store is refused until one machine accepts it, and each machine lists what it lost"

    def change_the_password(self) -> str:
        self.password, heading = secrets.token_hex(8), "Change the password"
        self.office.follow(manual.block(PAGE, heading, "psql"), f"{self.password}\n" * 2)
        for machine in self.machines:
            machine.follow(manual.block(PAGE, heading, "read"), f"{self.password}\n")
        self.first.stop()
        self.first.start()
        self.requests |= {stored_request(machine) for machine in self.machines}
        self.await_service()
        return "the nodes reconnect with a new password, without a reload"

    def point_at_the_new_server(self, machine: Machine, hosts: str) -> None:
        examples = {"host=db-2.ab.example": hosts}
        machine.follow(manual.block(PAGE, "Move to another server", "syndic-node configure", examples))

    def move_the_database(self) -> str:
        self.second.initialise()
        self.second.create_bank(self.password)
        for beginning in ("psql", "pg_dump"):
            self.office.follow(manual.block(PAGE, "Move to another server", beginning))
        moved = [self.standby, self.validator]
        for machine in moved:
            self.point_at_the_new_server(machine, f"host=127.0.0.1 port={self.second.port}")
        all_ready(moved)
        self.await_service(moved)
        self.await_refusal([self.replica])
        return "the store moves to another server, and a forgotten machine cannot write to the old one"

    def write_to_two_copies(self) -> str:
        validator, replica = self.validator, self.replica
        self.first.sql("ALTER ROLE syndic_ab LOGIN")
        lost = stored_request(replica)
        on_all([validator, self.standby], "marks its list", lambda machine: complete_requests(machine) is None)
        self.await_refusal([validator, self.standby])
        assert "another machine of the bank is using" in validator.attempt("syndic-node accept-store").stderr
        self.office.follow(manual.block(PAGE, "Move to another server", "psql"))
        self.await_refusal([replica])
        validator.run("syndic-node accept-store")
        self.first.sql("ALTER ROLE syndic_ab LOGIN")
        eventually("the replica calls the old copy replaced", lambda: "accepted another" in warnings(replica))
        self.point_at_the_new_server(replica, f"host=127.0.0.1,127.0.0.1 port={self.second.port},{self.first.port}")
        all_ready([replica])
        self.await_service()
        assert lost in replica.read("data/bank-position/missing.txt")
        return "a write to the old copy is noticed at the new one, and accepting the new one ends the split"

    def make_the_database_read_only(self) -> str:
        self.second.stop()
        (self.second.data / "standby.signal").touch()
        self.second.start()
        # The stop alone would also count as an outage.
        eventually("the validator names the cause", lambda: "read-only" in warnings(self.validator))
        assert self.validator.get("/v1/bank-requests")[0] == 200
        self.await_refusal([self.validator])
        for _ in range(10):
            assert is_down(self.validator)
            time.sleep(0.2)
        self.second.sql("SELECT pg_promote()")
        self.await_service()
        return "a database that only reads counts as down"

    def fail_over(self) -> str:
        replica, primary, spare = self.replica, self.second, self.first
        spare.replicate(primary)

        def port_of_psql(first: Server, second: Server) -> int:
            hosts = f"host=127.0.0.1,127.0.0.1 port={first.port},{second.port}"
            connection = f"{hosts} {CONNECTION} target_session_attrs=read-write connect_timeout=3"
            return int(replica.run(f"PGPASSWORD={self.password} psql -XAt '{connection}' -c 'SHOW port'"))

        assert port_of_psql(spare, primary) == primary.port
        hosts = f"host=127.0.0.1,127.0.0.1 port={spare.port},{primary.port}"
        replica.run(
            f"syndic-node token create second --role reader --all-machines --set 'bank_database={hosts} {CONNECTION}'"
        )
        position = primary.sql("SELECT pg_current_wal_lsn()")
        eventually(
            "the spare has caught up", lambda: spare.sql(f"SELECT pg_last_wal_replay_lsn() >= '{position}'") == "t"
        )

        primary.signal_all(signal.SIGSTOP)
        spare.sql("SELECT pg_promote()")
        assert port_of_psql(primary, spare) == spare.port
        self.requests.add(stored_request(replica))
        assert self.requests <= {each["reference"] for each in replica.get("/v1/bank-requests")[1]["requests"]}
        primary.stop()
        return "like psql, a node passes over a read-only host and a silent one"

    def shorten_the_retention(self) -> str:
        for machine in (self.validator, self.standby):
            self.point_at_the_new_server(machine, f"host=127.0.0.1 port={self.first.port}")
        self.await_service()
        assert self.has_the_sale(), "one machine's retention has deleted the bank's sale"
        assert "bank_retention" in advice(self.replica)[1]
        for machine in (self.standby, self.validator):
            machine.run("syndic-node configure bank_retention=120m bank_retention_confirmed=true")
            machine.restart()
        eventually("the sale is deleted", lambda: not self.has_the_sale())
        return "a short retention deletes nothing until all machines have it"

    def start_without_the_database(self) -> str:
        replica = self.replica
        replica.run("sed -i /^bank_database/d node.toml")
        replica.restart()
        eventually("the replica reports the store as down", lambda: is_down(replica))
        assert complete_requests(replica) is None
        replica.run("syndic-node accept-store")
        eventually("the replica uses its embedded store", lambda: replica.metric("bank_store_up") == 1)
        return "a machine that lost the setting `bank_database` says so"


def test(case: Case) -> None:
    bank = Bank(case)
    for step in (
        bank.start_the_validator,
        bank.add_the_standby,
        bank.add_the_replicas,
        bank.share_a_token,
        bank.lose_the_database_and_restore_it,
        bank.restore_an_older_dump_and_accept_it,
        bank.change_the_password,
        bank.move_the_database,
        bank.write_to_two_copies,
        bank.make_the_database_read_only,
        bank.fail_over,
        bank.shorten_the_retention,
        bank.start_without_the_database,
    ):
        case.passed(step())


if __name__ == "__main__":
    main("bank", test)
