"""A bank's records off the chain: a customer, her pay-outs, the staff's actions and a till's records."""

import json
import secrets
from collections.abc import Sequence
from pathlib import Path

from gate import transactions
from gate.api import Api
from gate.binaries import output
from gate.expect import Json, eventually, expect
from gate.scenario.session import Session

# The stored backup is of this bank's node.
BANK = "GH"
OFFICER, NAME = "gh_officer", "Zoë Müller 王芳"
SIGNED_HASH = """import blake3, sys
print(blake3.blake3(sys.stdin.buffer.read(), derive_key_context="syndic 2026 signed read v1").hexdigest())"""
PATHS = (
    "/v1/bank/customers/{customer} /v1/bank/cases /v1/bank/actions /v1/bank-requests /v1/till-records?account={shop}"
)
# The command of a Python interpreter that has BLAKE3, as the SDK's has.
Interpreter = Sequence[str | Path]


def send_request(api: Api, key: transactions.Key, python: Interpreter, **fields: str) -> Json:
    """A customer's signed request to the node's bank."""
    status, public = api.get("/v1/status"), transactions.public_key(key)
    heading = {"bank": api.get("/v1/bank")["institution"], "created": status["node_time"]}
    content = json.dumps({**heading, "nonce": secrets.token_hex(16), **fields})
    signed = "\n".join(["POST", "/v1/bank-requests", status["chain"], public, content])
    signature = key.sign(bytes.fromhex(output([*python, "-c", SIGNED_HASH], signed)))
    return api.post("/v1/bank-requests", {"content": content, "key": public, "signature": f"ed25519:{signature.hex()}"})


def fill(session: Session, python: Interpreter) -> None:
    """Leaves three pay-outs: one paid, one claimed with a note, and one open."""
    api, keys = session.network.nodes[-1].api, session.binaries.workdir / "keys"
    session.text(f"staff add {BANK} {session.new_key(OFFICER)} --role officer --daily-limit '500 DEM' @{BANK}")
    session.new_key("customer")
    key = transactions.read_key(keys / "customer.key")
    asked = send_request(api, key, python, kind="account", name=NAME, contact="zoe@mail.example")
    customer = session.accounts["customer"] = asked["account"]
    session.apply(
        f"account open {customer} --holder {{customer_key}} --idempotency-key {BANK}/{asked['reference']} @{BANK}",
        f"asset mint DEM 100 --to {customer} @AB",
    )
    session.network.expect_agreement(session.height)
    cash = api.get("/v1/bank")["cash_account"]
    for amount in (10, 20, 30):
        fields = {"account": customer, "asset": "DEM", "amount": f"{amount}00", "note": f"Counter {amount}"}
        reference = send_request(api, key, python, kind="pay-out", **fields)["reference"]
        session.apply(
            f"hold reserve {reference} {amount} DEM --from {customer} --to {cash} @customer",
            f"hold capture {reference} --from {customer} --to {cash} --idempotency-key {cash}/{reference} @{BANK}",
        )
    paid, claimed, _ = expect_cases(api, "open", "open", "open")
    session.height = take_steps(api, keys, paid, f"{paid}:closed", claimed)
    expect_cases(api, "paid", "claimed", "open")
    api.post(f"/v1/bank/cases/{claimed}", {"text": "Comes on Friday"})
    session.apply(f"restricted-key grant {{shop}} {session.new_key('shop_till')} --allow request --for 60d @shop")
    session.network.expect_agreement(session.height)
    for kind, version in (("sale", 1), ("sale", 2), ("close", 1)):
        store_at_till(api, keys, session.accounts["shop"], kind, version)


def expect_records(api: Api, recorded: Json) -> int:
    """Returns the number of answers compared. A node marks its lists as partial until the store has every block."""

    def compare() -> None:
        for path, wanted in recorded["bank_store"].items():
            answer = api.get(path)
            if "actions" in wanted:
                # The check's own transactions of the bank are added in front.
                answer["actions"] = answer["actions"][-len(wanted["actions"]) :]
            expect(path, [answer, answer.get("partial")], [wanted, None])

    eventually(compare)
    found = api.post("/v1/bank/customers/query", {"name": "muller zo"})
    expect("the search by name", found, {"customers": [{"account": recorded["accounts"]["customer"]}]})
    return len(recorded["bank_store"])


def continue_work(api: Api, keys: Path, shop: str) -> None:
    """Takes the next step of both unfinished pay-outs, and writes till records again."""
    _, claimed, waiting = expect_cases(api, "paid", "claimed", "open")
    take_steps(api, keys, f"{claimed}:closed", waiting)
    expect_cases(api, "paid", "paid", "claimed")
    kept = [store_at_till(api, keys, shop, *each) for each in (("sale", 1), ("sale", 3), ("close", 2))]
    expect("an older sale, a newer sale and a second close", kept, ["sale 2", "sale 3", "close 1"])


def expect_cases(api: Api, *statuses: str) -> list[str]:
    """Waits for exactly these cases, oldest first, and returns their ids."""

    def read() -> list[str]:
        cases = api.get("/v1/bank/cases")["cases"][::-1]
        expect("the bank's cases", cases, [{"status": status} for status in statuses])
        return [case["id"] for case in cases]

    return eventually(read)


def take_steps(api: Api, keys: Path, *steps: str) -> int:
    """Each step of a case is an idempotency key of the bank."""
    officer = transactions.read_key(keys / f"{OFFICER}.key")
    claims = ({"kind": "idempotency-key", "by": BANK, "key": step} for step in steps)
    return max(int(transactions.apply(api, officer, claim)["height"]) for claim in claims)


def store_at_till(api: Api, keys: Path, shop: str, kind: str, version: int) -> str:
    """Returns the body that the store keeps."""
    till = transactions.public_key(transactions.read_key(keys / "shop_till.key"))
    record = {"account": shop, "till": till, "kind": kind, "id": f"{kind}-1", "version": version}
    written = {"time": api.get("/v1/status")["node_time"], "body": f"{kind} {version}"}
    return str(api.post("/v1/till-records", {**record, **written})["body"])
