"""A client that has only HTTP and an Ed25519 library. It validates every answer against the node's description."""

import json
import ssl
import time
import urllib.error
import urllib.request
from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path
from urllib.parse import urlencode

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey
from demokit.steps import StepError
from network import PATIENCE_SECONDS, Json, key_field
from rows import Call, codes, references, work_list
from validation import Description, Violation

OUTCOMES = {"idempotency_key_repeated": "already_done", "idempotency_key_conflict": "key_conflict"}
WEEK = 7 * 86_400_000


class ProblemError(StepError):
    def __init__(self, request: str, problem: Json) -> None:
        super().__init__(f"{request}: {problem}")
        self.problem = problem

    def result(self) -> Json:
        if "refusal" in self.problem:
            return refused(self.problem["refusal"])
        if self.problem["status"] == 409 and self.problem["code"] == "duplicate":
            return {"outcome": "already_done"}
        return self.problem | {"outcome": "error"}


def refused(refusal: Json) -> Json:
    outcome = OUTCOMES.get(refusal["code"], "refused")
    return {"outcome": outcome, "code": None if outcome == "already_done" else refusal["code"], "refusal": refusal}


def verdict(findings: list[Json]) -> Json:
    stop = next((finding for finding in findings if finding["severity"] == "stop"), None)
    code = stop and (stop.get("refusal") or stop["code"])
    return {"outcome": "refused" if stop else "done", "code": code, "findings": codes(findings)}


def minor_units(amount: str) -> str:
    return str(int(Decimal(amount) * 100))


def claim(owner: str, args: Json) -> Json:
    return {"kind": "idempotency-key", "by": owner, "key": args["idempotency_key"]}


def signers(call: Call) -> list[str]:
    return [key_field(Path(call.key_file), "public")]


class PlainHttp:
    def __init__(self, node: str) -> None:
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(f"{node}/openapi.json") as answer:
            self.description = Description(json.load(answer))
        self.violations: set[Violation] = set()

    def request(self, url: str, body: Json | None = None, token: str | None = None, ca: str | None = None) -> Json:
        """Sends a GET, or a POST if there is a body, and repeats it until the node has a final answer."""
        headers = {"Content-Type": "application/json"} | ({"Authorization": f"Bearer {token}"} if token else {})
        request = urllib.request.Request(url, None if body is None else json.dumps(body).encode(), headers)
        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        if ca:
            tls.load_verify_locations(ca)
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}), urllib.request.HTTPSHandler(context=tls))
        method = request.get_method()
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            try:
                response = opener.open(request, timeout=PATIENCE_SECONDS)
            except urllib.error.HTTPError as error:
                response = error
            with response:
                answer: Json = json.load(response)
            media_type = response.headers["Content-Type"]
            self.violations.update(self.description.violations(method, url, response.status, answer, media_type))
            if response.status == 200:
                return answer
            if response.status not in (202, 429, 503):
                raise ProblemError(f"{method} {url}", answer)
            if time.monotonic() > deadline:
                raise StepError(f"{method} {url} has no final answer: {answer}")
            time.sleep(0.2)

    def perform(self, calls: Sequence[Call]) -> list[Json]:
        results = []
        for call in calls:
            try:
                results.append(getattr(self, call.action)(call, call.args))
            except ProblemError as error:
                results.append(error.result())
        return results

    def _ask(self, call: Call, path: str, body: Json | None = None) -> Json:
        return self.request(f"{call.node}/v1/{path}", body, call.token, call.ca)

    def send(self, call: Call, instructions: list[Json], overrides: Sequence[str] = ()) -> Json:
        request = {"instructions": instructions, "signers": signers(call)}
        prepared = self._ask(call, "transactions/prepare", request)
        # `prepare` takes no overrides.
        review = self._ask(call, "reviews", request | {"overrides": overrides}) if overrides else prepared
        return self.submit(call, prepared, review["findings"])

    def submit(self, call: Call, prepared: Json, findings: list[Json]) -> Json:
        result = verdict(findings)
        if result["outcome"] == "refused":
            return result
        key = Ed25519PrivateKey.from_private_bytes(bytes.fromhex(key_field(Path(call.key_file), "secret")))
        signature = key.sign(bytes.fromhex(prepared["signing_bytes"])).hex()
        signatures = [{"key": signers(call)[0], "signature": f"ed25519:{signature}"}]
        try:
            status = self._ask(
                call, "transactions?wait=10000", {"content": prepared["content"], "signatures": signatures}
            )
        except ProblemError as error:
            return result | error.result()
        return result if status["state"] == "applied" else result | refused(status["refusal"])

    def close(self, call: Call, args: Json) -> Json:
        return self.send(call, [{"kind": "account-close", "account": args["account"]}], args.get("overrides", []))

    def pay(self, call: Call, args: Json) -> Json:
        parties = {"from": args["payer"], "to": args["payee"]}
        transfer = {"kind": "transfer", **parties, "asset": args["asset"], "amount": minor_units(args["amount"])}
        return self.send(call, [claim(args["payer"], args), transfer], ["to_bank"] if args.get("to_bank") else [])

    def split(self, call: Call, args: Json) -> Json:
        parts = [{"to": part["payee"], "amount": minor_units(part["amount"])} for part in args["parts"]]
        total = str(sum(int(part["amount"]) for part in parts))
        split = {"kind": "split", "from": args["payer"], "asset": args["asset"], "amount": total, "parts": parts}
        return self.send(call, [claim(args["payer"], args), split])

    def hold(self, call: Call, args: Json) -> Json:
        hold = {name: args[name] for name in ("payer", "payee", "reference", "asset")}
        expires = int(self._ask(call, "status")["node_time"]) + WEEK
        reserve = {"kind": "hold-reserve", **hold, "amount": minor_units(args["amount"]), "expires": str(expires)}
        return self.send(call, [claim(args["payer"], args), reserve])

    def return_payment(self, call: Call, args: Json) -> Json:
        request = {name: args[name] for name in ("payment", "idempotency_key")}
        request |= {"amount": minor_units(args["amount"]), "signers": signers(call)}
        prepared = self._ask(call, "returns/prepare", request)
        return self.submit(call, prepared, prepared["findings"])

    def review(self, call: Call, args: Json) -> Json:
        return verdict(self._ask(call, "reviews", {"payments": args["payments"]})["findings"])

    def locate_payees(self, call: Call, args: Json) -> Json:
        payees = self._ask(call, "locations/query", {"asset": args["asset"], "payees": args["payees"]})["payees"]
        routes = [payee["route"] for payee in payees]
        return {"outcome": "done", "routes": routes, "accounts": [payee.get("account") for payee in payees]}

    def exceptions(self, call: Call, args: Json) -> Json:
        return work_list(self._ask(call, f"exceptions?account={args['account']}")["exceptions"])

    def statement(self, call: Call, args: Json) -> Json:
        return self._references(call, account=args["account"], asset=args["asset"])

    def search(self, call: Call, args: Json) -> Json:
        return self._references(call, account=args["account"], end_to_end_id=args["end_to_end_id"])

    def _references(self, call: Call, **query: str) -> Json:
        return references(self._ask(call, f"bookings?{urlencode(query)}")["bookings"])
