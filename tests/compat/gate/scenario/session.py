"""Runs the scenario's command lines, and remembers the accounts and objects that they create."""

import re
import shlex

from gate import transactions
from gate.binaries import Binaries
from gate.expect import Json, expect
from gate.network import Network


class Session:
    """In a command line, `{name}` is an account or object, and `@name` is `--key keys/name.key`."""

    def __init__(self, binaries: Binaries, base_port: int) -> None:
        self.binaries = binaries
        self.network = Network(binaries.workdir, base_port)
        self.api = self.network.nodes[0].api
        self.accounts: dict[str, str] = {}
        self.objects: dict[str, str] = {}
        # The highest block that a command has reported.
        self.height = 0

    def words(self, command: str) -> list[str]:
        return [word.format(**self.accounts, **self.objects) for word in shlex.split(with_key_flags(command))]

    def text(self, command: str, status: int = 0) -> str:
        return self.binaries.run("syndic", *self.words(command), status=status)

    def json(self, command: str) -> Json:
        return self.binaries.syndic_json(*self.words(command))

    def apply(self, *commands: str) -> Json:
        """Each command must apply a transaction. Returns the outcome of the last."""
        for command in commands:
            outcome = self.json(f"{command} --timeout 120")
            expect(command, outcome, {"state": "applied"})
            self.height = max(self.height, int(outcome["height"]))
        return outcome

    def submit(self, signer: str, *instructions: Json) -> Json:
        key = transactions.read_key(self.binaries.workdir / f"keys/{signer}.key")
        outcome = transactions.apply(self.api, key, *instructions)
        self.height = max(self.height, int(outcome["height"]))
        return outcome

    def new_key(self, name: str, flags: str = "") -> str:
        """Its public key becomes the object `NAME_key`."""
        self.objects[f"{name}_key"] = self.text(f"keys new --unprotected --out keys/{name}.key {flags}").strip()
        return self.objects[f"{name}_key"]

    def open_account(self, name: str, institution: str, number: int, flags: str = "") -> None:
        self.accounts[name] = transactions.account_id(institution, number)
        self.apply(f"account open {{{name}}} --label {name} --holder {self.new_key(name)} {flags} @{institution}")

    def write(self, path: str, text: str) -> None:
        (self.binaries.workdir / path).write_text(text.format(**self.accounts), encoding="utf-8")

    def now(self) -> int:
        return int(self.api.get("/v1/status")["node_time"])

    def wait_for(self, path: str, wanted: Json) -> None:
        """Waits for something that the nodes do by themselves."""
        self.network.eventually(lambda: expect(path, self.api.get(self.words(path)[0]), wanted))

    def wait_for_balance(self, account: str, asset: str, amount: int) -> None:
        self.network.eventually(lambda: expect(account, self.api.available(self.accounts[account], asset), amount))


def with_key_flags(command: str) -> str:
    return re.sub(r"(?<= )@([\w-]+)", r"--key keys/\1.key", command)
