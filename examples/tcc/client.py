"""A small client for a node's HTTP API: read, sign, submit, and retry while the outcome is unknown."""

import http.client
import json
import time
from collections.abc import Iterator
from contextlib import closing
from typing import Any
from urllib.parse import urlencode, urlsplit

from signer import Signer

Json = dict[str, Any]

APPLIED = "applied"
UNKNOWN = "unknown"
WAIT_MILLISECONDS = 10_000
TIMEOUT_SECONDS = 20
CONNECTION_ERRORS = (OSError, http.client.HTTPException)


class ApiError(Exception):
    """The node rejected a request, or stayed unreachable."""


def request(url: str, body: Json | None = None) -> tuple[int, Json]:
    """Sends one GET, or one POST if there is a body. Returns the status and the response."""
    parts = urlsplit(url)
    with closing(http.client.HTTPConnection(parts.netloc, timeout=TIMEOUT_SECONDS)) as connection:
        target = f"{parts.path}?{parts.query}" if parts.query else parts.path
        if body is None:
            connection.request("GET", target)
        else:
            connection.request("POST", target, json.dumps(body).encode(), {"Content-Type": "application/json"})
        response = connection.getresponse()
        return response.status, json.load(response)


def outcome_of(status: int, response: Json) -> str:
    """Reduces the response to a submission to APPLIED, UNKNOWN or a refusal code."""
    if response.get("refusal"):
        return str(response["refusal"]["code"])
    if status == 200 and response["state"] == APPLIED:
        return APPLIED
    # After 409 (executed before) and 410 (expired), the caller signs the step again, and the hold tells the outcome.
    if status in (200, 202, 409, 410, 429) or status >= 500:
        return UNKNOWN
    raise ApiError(f"the node rejected a transaction with status {status}: {response.get('detail')}")


def backoff(attempts: int) -> Iterator[int]:
    """Counts attempts, and pauses between them for 50 ms at first and 2 s at most."""
    for attempt in range(attempts):
        if attempt > 0:
            time.sleep(min(0.025 * 2**attempt, 2))
        yield attempt


class Node:
    """The API of one node."""

    def __init__(self, url: str) -> None:
        self.url = url

    def get(self, path: str, **query: str) -> Json:
        return self._call(f"{path}?{urlencode(query)}", None)

    def pages(self, path: str, field: str, cursor: str, **query: str) -> Iterator[Json]:
        """Yields every item of a paginated list. `cursor` is `after` or `before`."""
        while True:
            page = self.get(path, limit="1000", **query)
            yield from page[field]
            if "next" not in page:
                return
            query[cursor] = page["next"]

    def execute(self, instruction: Json, signer: Signer) -> str:
        """Signs one instruction and submits it up to four times. Returns APPLIED, UNKNOWN or a refusal code."""
        prepared = self._call(
            "/v1/transactions/prepare", {"signers": [signer.public_key], "instructions": [instruction]}
        )
        signature = signer.sign(bytes.fromhex(prepared["signing_bytes"]))
        signed = {"content": prepared["content"], "signatures": [{"key": signer.public_key, "signature": signature}]}
        for _ in backoff(4):
            try:
                outcome = outcome_of(*request(f"{self.url}/v1/transactions?wait={WAIT_MILLISECONDS}", signed))
            except CONNECTION_ERRORS:
                # Either the request or the response was lost. Sending the same bytes again is safe in both cases.
                continue
            if outcome != UNKNOWN:
                return outcome
        return UNKNOWN

    def _call(self, path: str, body: Json | None) -> Json:
        """Sends a request that changes nothing, and retries temporary failures."""
        problem = ""
        for _ in backoff(12):
            try:
                status, response = request(self.url + path, body)
            except CONNECTION_ERRORS as error:
                problem = str(error)
                continue
            if status == 200:
                return response
            problem = f"status {status}: {response.get('detail')}"
            if status != 429 and status < 500:
                break
        raise ApiError(f"{self.url}{path}: {problem}")
