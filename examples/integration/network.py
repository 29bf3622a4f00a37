"""The ledger: four nodes, the `syndic` command, and the HTTP API, which the other systems are compared with."""

import json
from collections.abc import Iterator
from contextlib import closing
from http.client import HTTPConnection
from urllib.parse import urlencode

from common import PATIENCE_SECONDS, Settings, run, wait_until
from demokit.accounts import account_id
from demokit.network import Network
from demokit.steps import Json, require

#: The institutions of nodes 1 to 4. CB is the paying bank.
VALIDATORS = ("AB", "CD", "CB", "EF")
INSTITUTIONS = (*VALIDATORS, "GH", "IJ", "KL", "MN", "OP", "QR", "ST", "UV", "WX", "YZ")
#: The accounts that `syndic testnet up` opens. Alice has DEM.
ALICE, BOB = "AB11-1001", "CD23-2002"
#: The node that serves gRPC with TLS, and the node that is killed.
TLS_NODE, KILLED_NODE = 2, 3


class Consortium(Network):
    def __init__(self, settings: Settings) -> None:
        self.settings = settings
        super().__init__(settings.binaries / "syndic", self.url(1), settings.directory)
        self.ca = self.directory / f"node-{TLS_NODE}" / "tls" / "ca.pem"
        #: Payments and the bridge prefer the node that will be killed, so both have to fail over.
        self.preferred_urls = [self.url(KILLED_NODE), self.url(4)]
        #: The latest block with a payment or a marker. Reads wait for it.
        self.written_height = 0

    def url(self, node: int) -> str:
        return f"http://127.0.0.1:{self.settings.base_port + 99 + node}"

    def start(self) -> None:
        others = ",".join(INSTITUTIONS[len(VALIDATORS) :])
        options = ("--institutions", ",".join(VALIDATORS), "--accounts-only", others)
        self.testnet("up", *options, "--base-port", self.settings.base_port)

    def command(self, *arguments: object) -> list[object]:
        nodes = ("--node", ",".join(self.preferred_urls), "--min-height", self.written_height)
        return [self.program, *nodes, "--json", *arguments]

    def send(self, *arguments: object, signer: str) -> Json:
        """Runs a `syndic` command that submits one transaction."""
        command = self.command(*arguments, "--key", self.key(signer), "--timeout", PATIENCE_SECONDS)
        outcome: Json = json.loads(run(*command))
        self.written_height = max(self.written_height, int(outcome["height"]))
        return outcome

    def open_funded(self, number: int, holder: str, amount: str) -> str:
        """Opens an account at AB for a public key, and mints DEM to it."""
        account = account_id("AB", str(number))
        self.send("account", "open", account, "--holder", holder, signer="AB")
        self.send("asset", "mint", "DEM", amount, "--to", account, signer="AB")
        return account

    def credits(self, account: str) -> list[tuple[str, str]]:
        """The transaction and the amount of each booking of an account that has only received money."""
        bookings = self.get(f"/v1/bookings?account={account}")["bookings"]
        return [(each["payment"].partition(":")[0], each["amount"]) for each in bookings]

    def mark(self) -> int:
        """Returns the height of a new block. A sink that has reached it has delivered all earlier payments."""
        self.send("account", "label", BOB, "Bob", signer="bob")
        return self.written_height

    def connect(self, node: int = 1) -> closing[HTTPConnection]:
        return closing(HTTPConnection("127.0.0.1", self.settings.base_port + 99 + node, timeout=PATIENCE_SECONDS))

    def get(self, path: str, node: int = 1) -> Json:
        with self.connect(node) as connection:
            return self.read(connection, path)

    def read(self, connection: HTTPConnection, path: str) -> Json:
        answer: Json = {}

        def is_answered() -> bool:
            nonlocal answer
            connection.request("GET", path, headers={"Syndic-Min-Height": str(self.written_height)})
            response = connection.getresponse()
            answer = json.load(response)
            require(response.status in (200, 429, 503), f"GET {path} failed: {answer}")
            return response.status == 200

        wait_until(is_answered, f"a node answers {path}")
        return answer

    def pages(self, connection: HTTPConnection, path: str, **query: object) -> Iterator[Json]:
        """Lists the items of all pages of a route. They are under the last element of its path."""
        while True:
            page = self.read(connection, f"{path}?{urlencode(query)}")
            yield from page[path.rpartition("/")[2]]
            if "next" not in page:
                return
            query["after"] = page["next"]

    def height(self) -> int:
        return int(self.get("/v1/status")["height"])
