"""Five banks: AB and CD have private ledgers, EF and GH have core systems, and IJ has no gateway."""

import itertools
import json
import os
import re
import shlex
import subprocess
import threading
import time
import uuid
from collections.abc import Callable, Iterator, Sequence
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from decimal import Decimal
from functools import cache
from pathlib import Path
from typing import Any

import httpx
from demokit.accounts import account_id, check_digits
from demokit.steps import PATIENCE_SECONDS, concurrently, require, wait_until

from syndic import Key

CHECKOUT = Path(__file__).resolve().parents[2]
BASE_PORT = int(os.environ.get("SYNDIC_TESTNET_BASE_PORT", "7000"))
BANKS = ["AB", "CD", "EF", "GH", "IJ"]
SHARED, PRIVATE, CORE = "shared", "private", "core"
#: Every account begins with so many DEM, and has this key.
FUNDS, KEY = 100, "customer.key"
TOKEN = "0123456789abcdef0123"
# No connection becomes idle, because one thread can close an idle connection that another has just taken.
HTTP = httpx.Client(timeout=PATIENCE_SECONDS, trust_env=False, headers={"Connection": "close"})
#: So that no bundle expires on a busy machine.
SENDING = "\n[sending]\nexpires_seconds = 600\nmax_wait_seconds = 900\n"
NUMBERS = itertools.count(1)


def url(offset: int) -> str:
    return f"http://127.0.0.1:{BASE_PORT + offset}"


def run(command: str, status: int = 0, saying: str = "") -> str:
    ended = subprocess.run(shlex.split(command), stdin=subprocess.DEVNULL, capture_output=True, encoding="utf-8")
    said = ended.stdout + ended.stderr
    require(
        ended.returncode == status and saying in said,
        f"{command}\nexpected status {status} and {saying!r}, got {ended.returncode}:\n{said}",
    )
    return said


def until[T](what: str, find: Callable[[], T | None]) -> T:
    return wait_until(find, what, pause=0.5)


def xml(path: str, *content: object) -> str:
    name, _, rest = path.partition("/")
    return f"<{name}>{xml(rest, *content) if rest else ''.join(map(str, content))}</{name}>"


def document(name: str, content: str) -> str:
    return f'<Document xmlns="urn:iso:std:iso:20022:tech:xsd:{name}">{content}</Document>'


def text_of(name: str, message: str) -> str:
    return str(re.findall(rf"<{name}\b[^>]*>([^<]*)<", message)[0])


def compact(message: str) -> str:
    return re.sub(r">\s+<", "><", message)


@cache
def public_key(file: str) -> str:
    if not Path(file).exists():
        run(f"syndic keys new --unprotected --out {file}")
    return str(Key.load(file).public_key)


class Core:
    """A core system. Its balances follow from the gateway's outbox, so a message that came twice would show."""

    def __init__(self, bank: str, offset: int) -> None:
        self.bank, self.offset, self.lock = bank, offset, threading.Lock()
        self.messages: list[str] = []
        self.cursor: dict[str, str] = {}
        #: The account and the amount that each of its own messages pays in each transaction, by message id.
        self.debits: dict[str, tuple[str, int]] = {}

    def configure(self, database: str) -> str:
        bank = self.bank
        run(
            f"syndic --node {url(100)} directory publish {bank} --books core --private-numbers 1-3999 "
            f"--key testnet/keys/{bank}.key --timeout {PATIENCE_SECONDS}"
        )
        Path(f"{bank}.token").write_text(TOKEN)
        Path(f"{bank}.toml").write_text(f"""\
bank = "{bank}"
other_banks = {[other for other in BANKS if other != bank]}
currencies = {{ DEM = 2 }}
metrics = "127.0.0.1:{BASE_PORT + self.offset + 1}"
[shared]
nodes = ["{url(100 + BANKS.index(bank))}"]
settlement_account = "{account_id(bank, 9000)}"
key_file = "testnet/keys/{bank}-settlement.key"
sealing_key_files = ["testnet/keys/{bank}-sealing.key"]
[core_banking]
listen = "127.0.0.1:{BASE_PORT + self.offset}"
token_file = "{bank}.token"
suspense_account = "{account_id(bank, 9)}"
database = {{ url = {json.dumps(database)}, schema = "gateway_{bank.lower()}" }}
{SENDING}""")
        return f"{bank}.toml"

    def is_ready(self) -> bool:
        with suppress(httpx.TransportError):
            record = {"account": account_id(self.bank, 1), "status": "open", "names": ["First customer"]}
            return self.request("PUT", "accounts", json={"accounts": [record]}).is_success
        return False

    def request(self, method: str, route: str, **options: Any) -> httpx.Response:
        headers = {"Authorization": f"Bearer {TOKEN}"}
        return HTTP.request(method, f"{url(self.offset)}/v1/core/{route}", headers=headers, **options)

    def outbox(self, *texts: str) -> list[str]:
        """The messages that have all these texts."""
        with self.lock:
            while page := self.request("GET", "outbox", params=self.cursor).raise_for_status().json()["messages"]:
                self.messages += [compact(message["document"]) for message in page]
                self.cursor = {"after": page[-1]["cursor"]}
            return [message for message in self.messages if all(text in message for text in texts)]

    def receive(self, *texts: str) -> str:
        return until(f"a message to {self.bank} with {texts}", lambda: self.outbox(*texts))[0]

    def post(self, message: str, saying: str = ">ACTC<") -> None:
        answer = self.request("POST", "inbox", content=message).text
        require(saying in answer, f"expected {saying} for {message}\n{answer}")

    def header(self, account: str, amount: int, count: int = 1) -> str:
        message_id = uuid.uuid4().hex
        self.debits[message_id] = (account, amount)
        created = xml("CreDtTm", time.strftime("%FT%TZ", time.gmtime()))
        return xml("GrpHdr", xml("MsgId", message_id), created, xml("NbOfTxs", count), xml("SttlmInf/SttlmMtd", "CLRG"))

    def balance(self, account: Account) -> Decimal:
        total = Decimal(FUNDS)
        for message in self.outbox():
            if "<FIToFICstmrCdtTrf>" in message and account.is_named("CdtrAcct", message):
                total += Decimal(text_of("IntrBkSttlmAmt", message))
            elif "<PmtRtr>" in message and account.is_named("DbtrAcct", message):
                total += Decimal(text_of("RtrdIntrBkSttlmAmt", message))
            elif ">ACSC<" in message:
                payer, amount = self.debits.get(text_of("OrgnlMsgId", message), ("", 0))
                total -= amount * message.count(">ACSC<") * (payer == str(account))
        return total


CORES = {"EF": Core("EF", 60), "GH": Core("GH", 62)}


def account_element(role: str, name: object) -> str:
    return xml(f"{role}/Id/Othr/Id" if "-" in str(name) else f"{role}/Id/IBAN", name)


@dataclass(frozen=True)
class Account:
    kind: str
    bank: str
    number: int
    #: An Italian bank code, under which only its own bank can tell whose IBAN it has.
    bank_code: str = ""

    @staticmethod
    def unused(kind: str, bank: str, bank_code: str = "") -> Account:
        return Account(kind, bank, (4000 if kind == SHARED else 3000) + next(NUMBERS), bank_code)

    def open(self, options: str = "") -> Account:
        if self.kind == CORE:
            record = {"account": self.iban if self.bank_code else str(self), "status": "open", "names": [self.name]}
            self.core.request("PUT", "accounts", json={"accounts": [record]}).raise_for_status()
            return self
        self.sign(f"account open {self} --holder {public_key(KEY)} {options}", key=self.operator)
        issuer = self.operator if self.kind == PRIVATE else "testnet/keys/AB.key"
        self.sign(f"asset mint DEM {FUNDS} --to {self}", key=issuer)
        if self.bank_code:
            self.sign(f"alias add {self} {self.iban}", key=self.operator)
        return self

    def __str__(self) -> str:
        return account_id(self.bank, self.number)

    @property
    def name(self) -> str:
        return f"Customer {self.number}"

    @property
    def iban(self) -> str:
        country, rest = "DE", f"1{BANKS.index(self.bank) + 1:07}{self.number:010}"
        if self.bank_code:
            country, rest = "IT", f"X{self.bank_code.removeprefix('IT-')}11101CC{self.number * 7:010}"
        return f"{country}{check_digits(rest + country)}{rest}"

    @property
    def core(self) -> Core:
        return CORES[self.bank]

    @property
    def node(self) -> str:
        return url(120 + 10 * BANKS.index(self.bank) if self.kind == PRIVATE else 100)

    @property
    def operator(self) -> str:
        return f"testnet{f'/private-{self.bank}' if self.kind == PRIVATE else ''}/keys/{self.bank}.key"

    def is_named(self, role: str, message: str) -> bool:
        return any(account_element(role, name) in message for name in (self, self.iban))

    def ask(self, command: str, status: int = 0, saying: str = "") -> str:
        """Runs `syndic` at its ledger."""
        return run(f"syndic --node {self.node} {command}", status, saying)

    def sign(self, command: str, status: int = 0, saying: str = "", key: str = KEY) -> str:
        return self.ask(f"{command} --key {key} --timeout {PATIENCE_SECONDS}", status, saying)

    def get(self, path: str) -> Any:
        return HTTP.get(f"{self.node}/v1/{path}").raise_for_status().json()

    def gain(self) -> Decimal:
        if self.kind == CORE:
            return self.core.balance(self) - FUNDS
        balances = self.get(f"accounts/{self}/balances")["balances"]
        return Decimal(sum(int(own["available"]) for own in balances if own["asset"] == "DEM")) / 100 - FUNDS

    def await_gain(self, amount: int) -> None:
        until(f"{self} to gain {amount} DEM", lambda: self.gain() == amount)

    def payment(self, amount: int) -> str:
        """The id of its payment of an amount, on its own ledger."""

        def find() -> list[str]:
            payments = self.get(f"payments?account={self}")["payments"]
            return [own["id"].split(".")[0] for own in payments if own["amount"] == str(amount * 100)]

        return until(f"a payment of {amount} DEM at {self}", find)[0]

    def statement(self, form: str = "camt.053") -> str:
        options = f"--from 2020-01-01 --format {form}{f' --sealing-key {KEY}' if self.kind == SHARED else ''}"
        return compact(self.ask(f"statement {self} {options}"))


def claim_bank_code(bank: str, code: str) -> None:
    """A bank whose gateway resolves IBANs has them sent to it by their bank code."""
    options = f"--key testnet/keys/{bank}.key --timeout {PATIENCE_SECONDS}"
    run(f"syndic --node {url(100)} directory publish {bank} --bank-codes {code} {options}")


@contextmanager
def running(private: Sequence[str] = ("AB", "CD"), cores: Sequence[str] = tuple(CORES)) -> Iterator[None]:
    systems = [CORES[bank] for bank in cores]
    services = shlex.quote(str(CHECKOUT / "scripts/services.sh"))
    with ExitStack() as stack:
        database = run(f"{services} postgres-start postgres {BASE_PORT + 70}").splitlines()[0]
        stack.callback(run, f"{services} postgres-stop postgres")
        # If no network was created, the error of `down` would hide the cause.
        stack.callback(lambda: Path("testnet/genesis.json").exists() and run("syndic testnet down"))
        run(f"syndic testnet up --nodes {len(BANKS)} --private {','.join(private)} --epoch 0 --no-payment")
        public_key(KEY)
        for bank in private:
            customers = (Account(PRIVATE, bank, number) for number in range(3000, 4000))
            with Path(f"testnet/private-{bank}/customers.csv").open("a") as file:
                file.writelines(f"{own},{own.name},,,,,\n" for own in customers)
            with Path(f"testnet/private-{bank}/gateway-1/gateway.toml").open("a") as file:
                file.write(SENDING)
            for action in ("stop", "start"):
                run(f"syndic testnet gateway {action} {bank}")
        for config in concurrently(lambda core: core.configure(database), systems):
            log = stack.enter_context(Path(f"{config}.log").open("w"))
            gateway = subprocess.Popen(["syndic-gateway", "run", "--config", config], stdout=log, stderr=log)
            stack.callback(stack.enter_context(gateway).kill)
        until("the core systems' gateways", lambda: all(core.is_ready() for core in systems))

        def upgraded(node: str) -> set[str]:
            banks = HTTP.get(f"{node}/v1/banks").json()["banks"]
            return {own["institution"] for own in banks if own.get("profile", {}).get("line_version") == 2}

        ledgers = [url(100), *(Account(PRIVATE, bank, 1).node for bank in private)]
        until("every ledger to list the cores", lambda: all(upgraded(node) >= set(cores) for node in ledgers))
        yield
