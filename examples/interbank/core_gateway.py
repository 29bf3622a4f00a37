"""A core system's gateway and its PostgreSQL server, and the HTTPS client that reaches the gateway."""

import json
import secrets
import ssl
import subprocess
from contextlib import closing
from http.client import HTTPException, HTTPSConnection
from pathlib import Path

from demokit.accounts import account_id
from demokit.commands import run
from demokit.steps import PATIENCE_SECONDS, Json, require, wait_until
from ledgers import CHECKOUT, SETTLEMENT_NUMBER, Ledger, await_ready
from orders import CORE_BANK, CURRENCY, PAYER_BANK, PRIVATE_BANK, SECOND_CORE_BANK

#: The number of EF's node on the shared ledger. IJ has none, and uses it too.
NODE = 3
OTHER_BANKS = {CORE_BANK: [PAYER_BANK, PRIVATE_BANK, SECOND_CORE_BANK], SECOND_CORE_BANK: [CORE_BANK]}


class Database:
    def __init__(self, directory: Path, port: int) -> None:
        self.directory, self.port = directory, port

    def _control(self, action: str, *arguments: object) -> str:
        return run(CHECKOUT / "scripts" / "services.sh", f"postgres-{action}", self.directory, *arguments)

    def start(self) -> str:
        """Returns the connection string."""
        return self._control("start", self.port)

    def kill(self) -> None:
        self._control("kill")

    def stop(self) -> None:
        self._control("stop")


class CoreGateway:
    """It listens on `port`, and serves its metrics on the next one."""

    def __init__(self, bank: str, shared: Ledger, port: int, database_url: str, tables: str) -> None:
        self.program, self.port = shared.program.with_name("syndic-gateway"), port
        self.directory = shared.directory / f"core-{bank}"
        self.config, self.token = self.directory / "gateway.toml", secrets.token_hex(16)
        self.process: subprocess.Popen[bytes] | None = None
        self.directory.mkdir(mode=0o700)
        (self.directory / "core.token").write_text(self.token)
        certificate = self.directory / "gateway.crt"
        key = (
            "-newkey",
            "ec",
            "-pkeyopt",
            "ec_paramgen_curve:P-256",
            "-nodes",
            "-keyout",
            self.directory / "gateway.key",
        )
        names = ("-subj", "/CN=Gateway", "-addext", "subjectAltName=IP:127.0.0.1")
        run("openssl", "req", "-x509", *key, *names, "-out", certificate)
        self.tls = ssl.create_default_context(cafile=certificate)
        self.config.write_text(f"""\
bank = "{bank}"
other_banks = {json.dumps(OTHER_BANKS[bank])}
currencies = {{ {CURRENCY} = 2 }}
metrics = "127.0.0.1:{port + 1}"

[shared]
nodes = ["{shared.urls[NODE - 1]}"]
settlement_account = "{account_id(bank, SETTLEMENT_NUMBER)}"
key_file = "../keys/{bank}-settlement.key"
sealing_key_files = ["../keys/{bank}-sealing.key"]

[core_banking]
listen = "127.0.0.1:{port}"
token_file = "core.token"
certificate = "gateway.crt"
certificate_key = "gateway.key"
suspense_account = "{account_id(bank, 9)}"
database = {{ url = {json.dumps(database_url)}, schema = "gateway_{bank.lower()}" }}
{tables}""")

    def start(self) -> None:
        with (self.directory / "gateway.log").open("ab") as log:
            command = [str(self.program), "run", "--config", str(self.config)]
            self.process = subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        self.await_ready()

    def await_ready(self) -> None:
        await_ready(self.config)

    def kill(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def request(self, method: str, path: str, body: str | None = None, tolerated: tuple[int, ...] = ()) -> str | None:
        """The answer, or None if the outcome is unknown and the request must be repeated."""
        try:
            with closing(HTTPSConnection("127.0.0.1", self.port, timeout=PATIENCE_SECONDS, context=self.tls)) as link:
                link.request(method, path, body.encode() if body else None, {"Authorization": f"Bearer {self.token}"})
                response = link.getresponse()
                text = response.read().decode()
        except ssl.SSLCertVerificationError:
            raise
        except OSError, HTTPException:
            return None
        if response.status in (429, 503):
            return None
        require(response.status in (200, 204, *tolerated), f"{method} {path} got status {response.status}: {text}")
        return text

    def insist(self, method: str, path: str, body: str | None = None, tolerated: tuple[int, ...] = ()) -> str:
        """Repeats a request until its outcome is known."""
        answer = None

        def is_answered() -> bool:
            nonlocal answer
            answer = self.request(method, path, body, tolerated)
            return answer is not None

        wait_until(is_answered, f"the gateway in {self.directory} answers {method} {path}")
        return str(answer)

    def report(self, accounts: list[Json]) -> None:
        self.insist("PUT", "/v1/core/accounts", json.dumps({"accounts": accounts}))
