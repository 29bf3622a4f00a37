"""Runs scenario.sh on a `syndic-node dev`, reads every route, and validates each answer against `/openapi.json`."""

import json
import os
import subprocess
import sys
import threading
from collections import defaultdict
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any

import declarations
import httpx
from blake3 import blake3
from validation import Description, Violation

from syndic.keys import Key

SITUATIONS = "tests/situations covers it"
PRIVATE = "needs a private ledger"
#: The operations that need no successful answer here, with the reason. The description need not have them.
NOT_EXERCISED = {
    "POST /v1/reviews": SITUATIONS,
    "POST /v1/locations/query": SITUATIONS,
    "POST /v1/returns/prepare": SITUATIONS,
    "GET /v1/exceptions": SITUATIONS,
    "GET /v1/recourse-claims": SITUATIONS,
    "GET /v1/gateway": SITUATIONS,
    "GET /v1/deposits/{deposit}": SITUATIONS,
    "GET /v1/direct/{id}": SITUATIONS,
    "GET /v1/pulls/{pull}": PRIVATE,
    "GET /v1/gifts/{gift}/delivery": PRIVATE,
    "GET /v1/outbound/{payment}": SITUATIONS,
    "GET /v1/outbound/{payment}/proof": SITUATIONS,
    "POST /v1/gifts/{gift}/claimants": PRIVATE,
    "POST /v1/outbound/query": SITUATIONS,
    "GET /v1/payees": SITUATIONS,
    "POST /v1/payees": SITUATIONS,
    "POST /v1/bank/held-payments/decision": PRIVATE,
}

ALICE, BOB, SHOP, FIRM, DESK, FROZEN = "AB11-1001", "CD23-2002", "AB69-5001", "AB42-5002", "EF35-3003", "CD11-6001"
CLOSED = "AB85-5004"
ACCOUNTS = [ALICE, BOB, SHOP, FIRM, DESK, FROZEN, CLOSED]
TRANSFER: dict[str, object] = {"kind": "transfer", "from": ALICE, "to": BOB, "asset": "DEM", "amount": "1"}
#: Values for the required parameters of GET routes, by name. Each route is read with the first value of each parameter,
#: and then with each other value in turn. `read_chain` adds the ids.
PARAMETERS = {
    "account": ACCOUNTS,
    "accounts": [",".join(ACCOUNTS)],
    "aliases": ["COBADEFF,DE89370400440532013000,UNKNOWNX"],
    "amount": ["2000"],
    "asset": ["DEM", "BOND", "SPRING", "STARS", "CARD"],
    "author": [ALICE],
    "bank": ["AB"],
    "currency": ["DEM"],
    "debtor": ["AB", "CD"],
    "from_asset": ["DEM", "PTS"],
    "height": ["latest"],
    "id": ["1"],
    "institution": ["AB", "EF"],
    "owner": [FIRM, SHOP, ALICE, BOB, "AB"],
    "payee": [BOB],
    "payer": [ALICE, BOB, FIRM],
    "proposal": ["1"],
    "provider": [DESK],
    "reference": ["room", "car", "open", "approved"],
    "run": ["day"],
    "since": ["0"],
    "to_asset": ["USD"],
    "topic": ["delivery"],
}
#: Routes with optional parameters, or with a combination that `PARAMETERS` does not produce.
QUERIES = [
    *(f"/v1/{route}?account={ALICE}" for route in ("agreements", "contracts", "outstanding-payments")),
    *(
        f"/v1/{route}?institution=AB"
        for route in ("bookings", "notices", "payments", "pending-payments", "refused-payments", "returned-payments")
    ),
    f"/v1/approvals?owner={FIRM}",
    "/v1/attestations?institution=EF&topic=delivery",
    f"/v1/holds?payer={ALICE}",
    f"/v1/holds?payer={ALICE}&closed=true",
    f"/v1/mandates?payer={ALICE}",
    f"/v1/mandates/allowance?payer={ALICE}&creditor={BOB}&reference=GYM",
    f"/v1/checkout-plan?account={SHOP}&order=1&asset=DEM&amount=900&reference=club&period=month&time_zone=Asia/Tokyo",
    f"/v1/shop-order?account={SHOP}&order=1",
    f"/v1/shop-report?account={SHOP}&lines=100&time_zone=Asia/Tokyo",
    f"/v1/shop-points?account={SHOP}&from=0",
    *(f"/v1/catalogue?section={name}&ended=true" for name in ("points", "currencies", "offers", "auctions")),
    f"/v1/vouchers/SPRING/availability?holder={ALICE}",
    f"/v1/payment-checks/run?account={FIRM}&run=lines",
    f"/v1/fees?account={SHOP}&asset=DEM",
    "/v1/key-window",
    f"/v1/holders?account={ALICE}&asset=STARS",
    f"/v1/quote-status?from_asset=USD&to_asset=DEM&provider={DESK}",
    "/v1/settlement/tariffs?from_asset=PTS&to_asset=MILES",
    "/v1/audit?history=true",
    "/v1/blocks?limit=0x",
]


class Node:
    """Sends requests to a node, and validates every answer."""

    def __init__(self, url: str) -> None:
        self.http = httpx.Client(base_url=url, timeout=60, trust_env=False)
        self.description = Description(self.http.get("/openapi.json").json())
        self.violations: set[Violation] = set()
        self.exercised: set[str | None] = set()
        self.first_problem: dict[str | None, str] = {}
        self._validated: set[tuple[str | None, bytes]] = set()

    def send(self, method: str, path: str, **options: Any) -> httpx.Response:
        answer = self.http.request(method, path, **options)
        operation, media_type = self.description.operation(method, path), answer.headers["content-type"]
        if answer.is_success:
            self.exercised.add(operation)
        else:
            self.first_problem.setdefault(operation, f"{path}: {answer.text}")
        if (operation, answer.content) not in self._validated:
            self._validated.add((operation, answer.content))
            body = answer.json() if "json" in media_type else answer.text
            self.violations.update(self.description.violations(method, path, answer.status_code, body, media_type))
        return answer

    def get(self, path: str) -> Any:
        answer = self.send("GET", path)
        assert answer.is_success, f"GET {path}: {answer.text}"
        return answer.json()

    def post(self, path: str, **body: object) -> Any:
        answer = self.send("POST", path, json=body)
        assert answer.is_success, f"POST {path}: {answer.text}"
        return answer.json()

    def read_events(self, query: str, last_height: int) -> None:
        path = f"/v1/events?after=0:0&{query}"
        with self.http.stream("GET", path) as stream:
            for line in stream.raise_for_status().iter_lines():
                if line.startswith("data:"):
                    event = json.loads(line.removeprefix("data:"))
                    self.violations.update(self.description.violations("GET", path, 200, event))
                    if int(event["height"]) >= last_height:
                        break
        self.exercised.add("GET /v1/events")


@contextmanager
def proxy(node: Node) -> Iterator[str]:
    """Yields a URL for `syndic`, so that the answers to its requests are validated too."""

    class Handler(BaseHTTPRequestHandler):
        def forward(self) -> None:
            body = self.rfile.read(int(self.headers.get("content-length", 0)))
            headers = {name: value for name, value in self.headers.items() if name.lower() != "host"}
            answer = node.send(self.command, self.path, content=body, headers=headers)
            self.send_response_only(answer.status_code)
            for name, value in answer.headers.items():
                if name not in ("content-length", "content-encoding", "transfer-encoding", "connection"):
                    self.send_header(name, value)
            self.send_header("content-length", str(len(answer.content)))
            self.end_headers()
            self.wfile.write(answer.content)

        do_GET = do_POST = forward

    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


def key(name: str) -> Key:
    return Key.load(f"testnet/keys/{name}.key")


def signed(node: Node, signer: str, *instructions: dict[str, object]) -> dict[str, Any]:
    public = str(key(signer).public_key)
    prepared = node.post("/v1/transactions/prepare", instructions=instructions, signers=[public])
    signature = key(signer).sign(bytes.fromhex(prepared["signing_bytes"]))
    return {"content": prepared["content"], "signatures": [{"key": public, "signature": f"ed25519:{signature.hex()}"}]}


def submit(node: Node, signer: str, *instructions: dict[str, object]) -> None:
    assert node.post("/v1/transactions?wait=10000", **signed(node, signer, *instructions))["state"] == "applied"


def provoke_refusals(node: Node) -> None:
    for changes in ({"amount": "999999999"}, {"to": FROZEN}, {"run": "day", "order": "1"}):
        assert node.send("POST", "/v1/transactions", json=signed(node, "alice", TRANSFER | changes)).is_client_error
    # Both pass the dry run, so the second is refused in a block.
    node.http.post("/dev/blocks/pause").raise_for_status()
    for _ in range(2):
        node.post("/v1/transactions?wait=0", **signed(node, "alice", TRANSFER | {"amount": "700000"}))
    node.http.post("/dev/blocks/resume").raise_for_status()
    submit(node, "bob", TRANSFER | {"from": BOB, "to": ALICE, "amount": "700000"})
    node.post("/v1/transactions/batch", transactions=["00"])


def use_bank_store(node: Node, chain: str) -> None:
    now = node.get("/v1/status")["node_time"]
    public = str(key("alice").public_key)
    for nonce, kind in enumerate(("top-up", "pay-out")):
        fields = {"kind": kind, "bank": "AB", "created": now, "nonce": f"{nonce:032x}", "account": ALICE}
        content = json.dumps(fields | {"asset": "DEM", "amount": "5000", "name": "Alice", "note": "Thanks"})
        text = "\n".join(("POST", "/v1/bank-requests", chain, public, content))
        signature = key("alice").sign(blake3(text.encode(), derive_key_context="syndic 2026 signed read v1").digest())
        request = node.post("/v1/bank-requests", content=content, key=public, signature=f"ed25519:{signature.hex()}")
        node.get(f"/v1/bank-requests/{request['id']}")
        node.get(f"/v1/bank/requests/{request['reference']}")
    # The capture of a pay-out's hold opens a case.
    hold = {"payer": ALICE, "payee": request["decided_by"], "reference": request["reference"], "amount": "5000"}
    submit(node, "alice", {"kind": "hold-reserve", **hold, "asset": "DEM", "expires": str(int(now) + 3_600_000)})
    claim = {"kind": "idempotency-key", "by": request["decided_by"], "key": request["reference"]}
    submit(node, "AB", claim, {"kind": "hold-capture", **hold, "sequence": 1})
    node.post(f"/v1/bank/customers/{ALICE}", names=["Alice Adams"], contact="alice@example.com")
    node.post("/v1/bank/customers/query", name="Alice")
    node.post(f"/v1/bank/customers/{ALICE}/export")
    node.post(
        "/v1/names/check", payees=[{"account": ALICE, "name": name} for name in ("Alice Adams", "Alice Adam", "X")]
    )
    node.post("/v1/names/query", accounts=ACCOUNTS)
    till = str(key("till").public_key)
    node.post("/v1/till-records", account=SHOP, till=till, kind="sale", id="1", version=1, time=now, body="{}")
    for case in node.get("/v1/bank/cases")["cases"]:
        node.get(f"/v1/bank/cases/{case['id']}")
        node.post(f"/v1/bank/cases/{case['id']}", text="Called the customer")


def read_chain(node: Node) -> dict[str, list[tuple[str, Any]]]:
    """Reads every block and transaction. Returns the id and the fields of each instruction, by kind."""
    instructions, transactions = defaultdict(list), []
    for height in range(1, int(node.get("/v1/status")["height"]) + 1):
        for listed in node.get(f"/v1/blocks/{height}")["transactions"]:
            transactions.append(listed["id"])
            content = node.get(f"/v1/transactions/{transactions[-1]}")["content"]
            whole = content.get("instructions_v5") or content.get("all_instructions") or content["instructions"]
            for index, instruction in enumerate(whole):
                instructions[instruction["kind"]].append((f"{transactions[-1]}:{index}", instruction))
    node.post("/v1/transactions/query", ids=[*transactions[:50], "0" * 64])
    node.post("/v1/proofs/transactions", transactions=transactions[:3])
    return instructions


def read_routes(node: Node, parameters: dict[str, list[str]]) -> None:
    for name, operation in node.description.operations.items():
        method, template = name.split()
        required = {each["name"]: each["in"] for each in operation.get("parameters", []) if each.get("required")}
        if method != "GET" or template == "/v1/events" or not required.keys() <= parameters.keys():
            continue
        first = {parameter: parameters[parameter][0] for parameter in required}
        for values in [first, *(first | {each: value} for each in required for value in parameters[each][1:])]:
            query = httpx.QueryParams({each: value for each, value in values.items() if required[each] == "query"})
            node.send("GET", f"{template.format_map(values)}?{query}".rstrip("?"))


def read_everything(node: Node, instructions: dict[str, list[tuple[str, Any]]]) -> None:
    def ids(kind: str) -> list[str]:
        return [each for each, _ in instructions[kind]]

    def fields(kind: str, name: str) -> list[str]:
        return [each[name] for _, each in instructions[kind]]

    lines = node.get(f"/v1/payments?account={FIRM}&run=lines&newest_first=true&limit=3")["payments"]
    payments = [
        *ids("gift-claim"),
        *ids("transfer"),
        *ids("payout-line"),
        *(line["id"].split(".")[0] for line in lines),
    ]
    agreements = [each["id"] for each in node.get(f"/v1/agreements?account={ALICE}")["agreements"]]
    contracts = [each["id"] for each in node.get(f"/v1/contracts?account={ALICE}")["contracts"]]
    parameters = PARAMETERS | {
        "auction": ids("auction-create"),
        "card": fields("card-issue", "card"),
        "code": fields("voucher-show", "code"),
        "contract": contracts,
        "document": [each["document"] for _, each in instructions["record-put"] if each["by"] == ALICE],
        "gift": fields("gift-create", "gift"),
        "id": PARAMETERS["id"] + agreements,
        "key": [str(key(name).public_key) for name in ("carol", "alice", "till", "officer")],
        "module": [node.get(f"/v1/contracts?id={contracts[0]}")["contracts"][0]["terms"]["code"]],
        "offer": ids("offer-create"),
        "payment": payments + [line["id"] for line in lines],
        "request": ids("request-create"),
        "transaction": [ids("transfer")[-1][:64], "0" * 64],
    }
    read_routes(node, parameters)
    stored = [each["payout"] for each in node.get(f"/v1/stored-files?payer={FIRM}")["files"]]
    for path in [
        *QUERIES,
        *(f"/v1/payment-plan?account={ALICE}&request={each}" for each in ids("request-create")),
        *(f"/v1/stored-files/lines?payer={FIRM}&payout={each}" for each in stored),
        *(f"/v1/stored-files/review?payer={FIRM}&payout={each}" for each in stored),
        f"/v1/key-recoveries?account={FROZEN}&key={key('carol').public_key}",
        f"/v1/payment-codes/{key('phone').public_key}?account={SHOP}",
        *(f"/v1/refund?account={BOB}&payment={each}&idempotency_key=note&has_reason=true" for each in ids("transfer")),
        f"/v1/refund?account={SHOP}&order=1",
        f"/v1/direct/{ids('transfer')[0]}/recalls",
        f"/v1/contracts/records?contract={contracts[0]}&account={SHOP}",
    ]:
        node.send("GET", path)
    for account in ACCOUNTS:
        page = node.get(f"/v1/accounts/{account}/history?limit=100")
        while "next" in page:
            page = node.get(f"/v1/accounts/{account}/history?limit=100&before={page['next']}")

    orders = [{"payer": ALICE, "run": "day", "id": "1"}, {"payer": ALICE, "run": "first", "id": "GYM"}]
    node.post("/v1/accounts/query", accounts=ACCOUNTS)
    node.post("/v1/aliases/query", aliases=["COBADEFF", "DE89370400440532013000"])
    node.post("/v1/orders/query", orders=orders)
    node.post("/v1/collections/query", orders=[*orders, {"payer": BOB, "run": "first", "id": "GYM"}])
    node.post("/v1/payment-details", payments=payments)
    node.post("/v1/payment-statuses", payments=payments)
    node.post("/v1/payment-checks/payers", payers=[{"account": each, "assets": ["DEM"]} for each in ACCOUNTS])
    node.post("/v1/payment-identities", rows=[{"account": FIRM, "subject": each} for each in ("7", "007", "rent")])
    node.post("/v1/payment-checks/recent/query", accounts=ACCOUNTS)
    node.post("/v1/payment-checks/run", accounts=ACCOUNTS, run="day")


def exercise(node: Node, chain: str) -> None:
    with proxy(node) as url:
        scenario = Path(__file__).with_name("scenario.sh")
        subprocess.run([scenario], env=os.environ | {"SYNDIC_NODE": url}, stdin=subprocess.DEVNULL, check=True)
    provoke_refusals(node)
    use_bank_store(node, chain)
    read_everything(node, read_chain(node))
    # Holds expire, and standing orders, stored files, auctions, distributions and settlement cycles become due.
    node.http.post("/dev/clock/advance", json={"by": "70d"}).raise_for_status()
    submit(node, "alice", TRANSFER)
    read_everything(node, read_chain(node))
    height = int(node.get("/v1/status")["height"])
    submit(node, "alice", TRANSFER | {"amount": "2"})
    for query in ("transactions=true&details=true", f"account={ALICE}&details=true"):
        node.read_events(query, height + 1)
    # Erasure waits for the end of the retention period.
    node.http.post("/dev/clock/advance", json={"by": "4100d"}).raise_for_status()
    node.send("POST", f"/v1/bank/customers/{CLOSED}/erasure", json={})


def main() -> int:
    command = ["syndic-node", "dev", "--testnet-accounts", "--dir", "testnet", "--port", "0"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as process:
        try:
            assert process.stdout is not None
            ready = json.loads(process.stdout.readline())
            node = Node(ready["url"])
            exercise(node, ready["chain"])
        finally:
            process.terminate()
    failures = [str(each) for each in sorted(node.violations | set(declarations.violations(node.description)))]
    for name in sorted(node.description.operations.keys() - node.exercised - NOT_EXERCISED.keys()):
        failures.append(f"{name} has no successful answer: {node.first_problem.get(name, 'add a request for it')}")
    print(*failures, f"{len(node.exercised)} operations exercised, {len(failures)} failures", sep="\n")
    return 1 if failures else 0


if __name__ == "__main__":
    sys.exit(main())
