"""Plays the scenario with a release's binaries, and records its network, answers and events."""

import re
from collections.abc import Collection, Iterator
from datetime import datetime
from functools import partial
from pathlib import Path

from gate import archive, bank_store, bridge, dead_letters, events, table_keys
from gate.api import Api
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.clock import DAY_MILLISECONDS
from gate.data import HISTORY_PAGE_SIZE
from gate.expect import Json, require
from gate.protocol_3 import transaction_ids
from gate.scenario import Scenario
from gate.scenario.actions import ACTIONS
from gate.scenario.last_day import EXPIRING_HOLD
from gate.scenario.session import Session
from gate.sdks.languages import Python

# For this long after the recording, none of its open objects ends and none of its answers changes.
LASTING_DAYS = 13
# Wording may improve, and attestations depend on what reached a node when.
UNRECORDED_FIELDS = ("meaning", "message", "description", "is_attested", "attested_by")
# The accounts that change after the recording: by the clock, or by a transaction file.
GROWING = (
    *("tenant", "landlord", "builder", "joint", "vendor", "desk_ab", "desk_cd"),
    *("employer", "employee", "cleaner", "pool", "swimmer"),
)
LASTING_PATHS = """
    /v1/accounts/{still_lost}/key-recovery /v1/agreements?account={alice} /v1/aliases?owner={bob} /v1/aliases?owner=CD
    /v1/assets /v1/attestations?institution=EF&topic=delivery-1 /v1/bookings?account={alice}
    /v1/campaigns?account={alice} /v1/contracts?id={card} /v1/contracts/records?contract={card}&account={carol}
    /v1/distributions?asset=BOND /v1/holders?account={alice}&asset=BOND /v1/holders?account={alice}&asset=STARS
    /v1/holds?payer={alice} /v1/kyc?account={alice} /v1/mandates?payer={alice}
    /v1/orders?payer={alice}&run=salaries&id=1 /v1/payouts?payer={alice} /v1/quotes /v1/reservations?account={alice}
    /v1/restricted-keys?owner={alice} /v1/sealing-keys /v1/settlement/obligations?currency=DEM&debtor=AB
    /v1/settlement/reports?currency=DEM&cycle=1 /v1/standing-orders?payer={alice}
    /v1/approval?owner={firm}&reference=open /v1/attesters?asset=CHECKED /v1/claims?account={claimant}
    /v1/consents?account={robbed} /v1/payments?account={firm} /v1/payments?account={alice} /v1/restricted-keys?owner=AB
    /v1/quote-status?from_asset=DEM&to_asset=CHF&provider={dealer} /v1/returned-payments?account={firm} /v1/standbys
    /v1/stored-files?payer={firm}&run=tools
    /v1/accounts/{saver}/recovery-terms /v1/approval?owner=AB&reference=at-limit /v1/banks /v1/cards?account={cafe}
    /v1/checkouts?account={cafe} /v1/checkouts/{paid_checkout} /v1/checkouts/{box_checkout} /v1/shop-grants?owner=AB
    /v1/checkouts/{cancelled_checkout} /v1/fee-tariffs?account={cafe} /v1/payments?account={cafe}
    /v1/restricted-keys?owner={cafe}
    /v1/payments?account={mill} /v1/payments?account={club} /v1/payments?account={bookshop}
    /v1/shop-order?account={bookshop}&order=atlas /v1/shop-order?account={bookshop}&order=poems
    /v1/shop-order?account={bookshop}&order=paper /v1/shop-order?account={bookshop}&order=thick-paper
    /v1/checkout-plan?account={bookshop}&order=poems&asset=DEM&amount=1700&reference=POEMS&accept_vouchers=true
    /v1/checkout-plan?account={bookshop}&order=poems&asset=DEM&amount=1800&reference=POEMS
    /v1/checkouts?account={bookshop} /v1/payment-plan?account={reader}&request={open_order}&vouchers=BOOKSIX
    /v1/shop-report?account={bookshop}&from={first_date}&to={billing_date}&lines=100
    /v1/shop-points?account={bookshop}&customer={collector} /v1/point-conversions?account={collector}
    /v1/settlement/points?institution=AB
    /v1/key-window /v1/payments?account={grocer} /v1/customer-points?account={regular}
    /v1/shop-points?account={grocer}&customer={regular}
    /v1/shop-report?account={grocer}&from={first_date}&to={billing_date}&lines=100
    /v1/refund?account={grocer}&payment={points_sale}&amount=500&idempotency_key=credit-note-1
    /v1/refund?account={grocer}&payment={points_sale}&idempotency_key=credit-note-2
"""
# `gate.interbank` records these on networks of their own.
INTERBANK_FAMILIES = ("interbank-", "direct-", "notice-")
# A transaction's content has its instructions in one of these.
INSTRUCTION_LISTS = ("instructions_v7", "instructions_v6", "instructions_v5", "all_instructions", "instructions")
EVENT_QUERIES = ("transactions=true", "details=true")


def record(binaries: Binaries, source: Path, protocol: int) -> dict[str, Json | bytes]:
    """The files by name. `source` is the release's source tree."""
    scenario = Scenario(binaries, binaries, RECORDED_BASE_PORT, protocol)
    scenario.play(partial(bank_store.fill, python=Python(source / "sdk", binaries.workdir).interpreter))
    session, network, height = scenario.session, scenario.network, scenario.height
    with network.running(scenario.servers):
        expected = expected_answers(session, height)
        stream = {query: essence(events.read(session.api, query, height)) for query in EVENT_QUERIES}
        scenario.servers.run("syndic-node", "backup", "backup", "--config", str(network.nodes[-1].config))
        dead_letters.store(scenario.bridge, session.accounts["still_lost"])
        expected["made"] = session.now()
    expect_families(set(added_families(source)) - set(INTERBANK_FAMILIES), expected["instruction_kinds"])
    scenario.rows["transactions"] = [row for row in scenario.rows["transactions"] if row["height"] <= height]
    keys = table_keys.read(binaries, "bridge")
    return {
        "network.tar.xz": archive.pack(binaries.workdir),
        "expected.json.gz": expected,
        "actions.json": ACTIONS,
        "events.json.gz": stream,
        "bridge.json": {"config_keys": keys, "metrics": scenario.metrics, "columns": scenario.columns},
        "bridge-output.json.gz": {
            "events": scenario.bridge.events(bridge.WEBHOOK),
            "dead_letters": scenario.bridge.events(dead_letters.SINK),
            "rows": scenario.rows,
        },
    }


def expected_answers(session: Session, height: int) -> Json:
    api, accounts = session.api, session.accounts
    forever = answers(api, ["/v1/genesis", *(f"/v1/blocks/{each}" for each in range(1, height + 1))])
    outcomes = answers(api, [f"/v1/transactions/{each}" for each in transaction_ids(api)])
    steady = [account for name, account in accounts.items() if name not in (*GROWING, "dora")]
    paths = [f"/v1/accounts/{account}{part}" for account in steady for part in ("", "/balances")]
    lasting = answers(api, paths + session.words(LASTING_PATHS))
    for answer in lasting.values():
        answer.pop("height", None)
        # A checkout's link has the port of the node that answers.
        for checkout in answer.get("checkouts", [answer.get("checkout") or answer]):
            checkout.pop("link", None)
        # Only the nodes of a shop's own bank have its tills' records, so the others note a gap in its report.
        answer.pop("gaps", None)
        # The key window ends tomorrow. Its start stays, because it has just been widened.
        answer.pop("newest", None)
        # A ceiling's usage starts again with each calendar month.
        for ceiling in answer.get("ceilings", []):
            ceiling["usage"] = {"limit": ceiling["usage"]["limit"]}
    (hold,) = session.words(EXPIRING_HOLD)
    before = essence(api.get(hold))
    before.pop("height", None)
    due = int(datetime.fromisoformat(f"{session.objects['due_date']}T00:00+00:00").timestamp() * 1000)
    return {
        "chain": api.get("/v1/status")["chain"],
        "height": height,
        "lasting_until": session.now() + LASTING_DAYS * DAY_MILLISECONDS,
        "accounts": accounts,
        "objects": session.objects,
        "instruction_kinds": sorted(set(instruction_kinds(outcomes))),
        "forever": {**forever, **outcomes},
        "lasting": lasting,
        "proposals": {},
        "bank_store": bank_answers(session),
        "histories": {each: essence(api.history(each, HISTORY_PAGE_SIZE)) for each in accounts.values()},
        "growing": [accounts[name] for name in GROWING],
        "ending_account": {"account": accounts["dora"], "totals": {"DEM": 1000_00}},
        "ending": [
            {
                "path": hold,
                "until": int(before["expires"]),
                "asset": "DEM",
                "amount": 4_00,
                "before": before,
                "after": {"status": "expired"},
            }
        ],
        "scheduled": [
            {"name": "the standing order", "due": due, "payee": accounts["landlord"], "asset": "DEM", "amount": 50_00},
            {"name": "the escrow", "due": due, "payee": accounts["builder"], "asset": "DEM", "amount": 60_00},
            {"name": "the stored file", "due": due, "payee": accounts["employee"], "asset": "DEM", "amount": 83_00},
            {"name": "the dated order", "due": due, "payee": accounts["cleaner"], "asset": "DEM", "amount": 17_00},
            {"name": "the stored debits", "due": due, "payee": accounts["pool"], "asset": "DEM", "amount": 19_00},
        ],
    }


def bank_answers(session: Session) -> dict[str, Json]:
    recorded = answers(session.network.nodes[-1].api, session.words(bank_store.PATHS))
    return {
        path: {name: each for name, each in answer.items() if name != "height"} for path, answer in recorded.items()
    }


def answers(api: Api, paths: list[str]) -> dict[str, Json]:
    return {path: essence(api.get(path)) for path in paths}


def essence(value: Json) -> Json:
    if isinstance(value, dict):
        return {name: essence(each) for name, each in value.items() if name not in UNRECORDED_FIELDS}
    return [essence(each) for each in value] if isinstance(value, list) else value


def instruction_kinds(outcomes: dict[str, Json]) -> Iterator[str]:
    for outcome in outcomes.values():
        if outcome["state"] == "applied":
            content = outcome["content"]
            instructions = next(filter(None, map(content.get, INSTRUCTION_LISTS)))
            yield from (each["kind"] for each in instructions)


def expect_families(prefixes: Collection[str], kinds: Collection[str]) -> None:
    unused = sorted(prefix for prefix in prefixes if not any(kind.startswith(prefix) for kind in kinds))
    require(not unused, f"the recording uses no instruction of the families {unused}")


def added_families(source: Path) -> list[str]:
    """The second list of `with_families!`, as the prefixes of instruction kinds."""
    macro = (source / "types/src/families.rs").read_text(encoding="utf-8").partition("macro_rules! with_families")[2]
    added = re.findall(r"\[([\w\s,]+)\]", macro)[1]
    return [entry.split()[1].replace("_", "-") + "-" for entry in added.split(",") if entry.strip()]
