"""HTTP transport to one node on loopback."""

import json
from collections.abc import Mapping
from dataclasses import dataclass
from http.client import HTTPConnection, HTTPException, HTTPResponse
from urllib.parse import urlencode

from gate.expect import DEADLINE_SECONDS, GateError, Json, eventually, require

TRY_LATER = (429, 503)


class UnavailableError(GateError):
    """The node could not be reached, or asked the caller to try later."""


@dataclass(frozen=True)
class Api:
    port: int

    @property
    def url(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def open(self, path: str, body: Json = None, headers: Mapping[str, str] | None = None) -> HTTPResponse:
        """Sends a GET, or a POST if there is a body. Closing the response closes the connection."""
        connection = HTTPConnection("127.0.0.1", self.port, timeout=DEADLINE_SECONDS)
        sent = {"Connection": "close", **(headers or {})}
        if body is None:
            connection.request("GET", path, headers=sent)
        else:
            connection.request("POST", path, json.dumps(body), {**sent, "Content-Type": "application/json"})
        return connection.getresponse()

    def request(self, path: str, body: Json = None) -> tuple[int, str]:
        """Status and text of a single attempt."""
        try:
            with self.open(path, body) as response:
                status, text = response.status, response.read().decode()
        except (OSError, HTTPException) as error:
            raise UnavailableError(f"{self.url}{path}: {error!r}") from None
        if status in TRY_LATER:
            raise UnavailableError(f"{self.url}{path}: status {status}: {text[:300]}")
        return status, text

    def call(self, path: str, body: Json = None) -> tuple[int, Json]:
        """Status and JSON answer. Retries while the node is unavailable."""
        status, text = eventually(lambda: self.request(path, body))
        try:
            return status, json.loads(text)
        except ValueError:
            raise GateError(f"{self.url}{path}: status {status}, not JSON: {text[:300]}") from None

    def get(self, path: str, **query: str | int) -> Json:
        return self._succeed(f"{path}?{urlencode(query)}" if query else path, None)

    def post(self, path: str, body: Json) -> Json:
        return self._succeed(path, body)

    def history_pages(self, account: str, limit: int) -> list[list[Json]]:
        """The whole history of an account, newest entry first."""
        pages: list[list[Json]] = []
        cursors: list[str] = []
        while True:
            query = {"before": cursors[-1]} if cursors else {}
            page = self.get(f"/v1/accounts/{account}/history", limit=limit, **query)
            pages.append(page["entries"])
            if "next" not in page:
                return pages
            require(page["next"] not in cursors, f"the history of {account} repeats the cursor {page['next']}")
            cursors.append(page["next"])

    def history(self, account: str, limit: int) -> list[Json]:
        return [entry for page in self.history_pages(account, limit) for entry in page]

    def balances(self, account: str) -> list[Json]:
        return list(self.get(f"/v1/accounts/{account}/balances")["balances"])

    def available(self, account: str, asset: str) -> int:
        """The available balance in minor units."""
        return sum(int(balance["available"]) for balance in self.balances(account) if balance["asset"] == asset)

    def _succeed(self, path: str, body: Json) -> Json:
        status, answer = self.call(path, body)
        require(status == 200, f"{self.url}{path}: status {status}: {json.dumps(answer)[:300]}")
        return answer
