"""The `gateway` check: the current gateways and nodes continue the payments between two banks of a release.

The recording ends with one payment that waits for its gateway, and one in a bundle that nobody has answered. From
release 0.4.0, a deposit waits for the gateway too, and from 0.5.0 a second one with blinded ids.
"""

from gate import archive, metrics, table_keys, transactions
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.clock import Clock
from gate.expect import Json, eventually, expect, expect_no_faults, require
from gate.interbank import blinded, direct
from gate.interbank.banks import DUMP, OPERATOR, SCHEMA, ULTIMATE_PAYEE, Banks
from gate.interbank.core_system import ALICE, BOB
from gate.protocol_3 import transaction_ids
from gate.record_network import INTERBANK_FAMILIES, answers, essence, expect_families, instruction_kinds
from gate.release import Context

ARCHIVE = "interbank.tar.xz"
NOBODY = transactions.account_id("CD", 404)
# Alice's payments and Bob's, in whole DEM. No two sets of them have the same sum.
SETTLED, REJECTED, WAITING, NEW = 1, 2, 4, 8
RECEIVED, UNANSWERED, NEWLY_RECEIVED = 16, 32, 64
OPENING_BALANCE = 1000


def record(binaries: Binaries) -> dict[str, Json]:
    banks = Banks(binaries, RECORDED_BASE_PORT, has_line_2=True)
    banks.create()
    session = banks.session
    with banks.running() as database:
        banks.at_ab(f"account open {ALICE} --holder {session.new_key('alice')} --label Alice {OPERATOR}")
        banks.at_ab(f"asset mint DEM {OPENING_BALANCE} --to {ALICE} {OPERATOR}")
        session.apply("settlement limit DEM --by AB --counterparty CD --net-debit 999 --credit-line 999 @AB-settlement")
        session.apply("directory publish CD --books core --private-numbers 1-3999 @CD")
        with banks.gateway("CD"):
            banks.core.report_accounts()
            with banks.gateway("AB"):
                banks.wait_for_line_3()
                banks.at_ab(f"payee add {BOB} --from {ALICE} --name Bob")
                ended = [each["transaction"] for each in (banks.pay(SETTLED), banks.pay(REJECTED, NOBODY, status=1))]
                banks.core.pay(RECEIVED)
                banks.wait_for(OPENING_BALANCE - SETTLED + RECEIVED, [str(SETTLED), "ACSC"])
                proof = session.text(f"interbank proof {ended[0]}:0 --node {banks.books.url}")
                (binaries.workdir / "payment-proof.json").write_text(proof, encoding="utf-8")
                outbound = answers(banks.books, [f"/v1/outbound/{each}:0" for each in ended])
                reads = [f"payments --run gate --order {order}" for order in (SETTLED, REJECTED)]
                payments = {command: essence(banks.at_ab(command)["payments"]) for command in reads}
                direct_ids = direct.pay_and_recall(banks)
                blinded_ids = blinded.pay(banks)
                families = banks.metric_families()
            expect("a payment without a gateway", banks.pay(WAITING, status=4, timeout=10), {"state": "pending"})
            direct.leave_deposit_open(banks)
            blinded.leave_deposit_open(banks)
            banks.core.pay(UNANSWERED)
            session.wait_for("/v1/interbank/bundles?from=CD", {"bundles": [{"total": str(UNANSWERED * 100)}]})
            outbox = banks.core.outbox()
        # The first epoch has a long reveal chain, which each node would compute at each start.
        eventually(lambda: require(int(banks.books.get("/v1/status")["block_epoch"]) > 1, "too few epochs have ended"))
        (binaries.workdir / DUMP).write_text(database.dump(SCHEMA), encoding="utf-8")
        shared = answers(session.api, [f"/v1/transactions/{each}" for each in transaction_ids(session.api)])
        private = answers(banks.books, [f"/v1/transactions/{each}" for each in transaction_ids(banks.books)])
        kinds = sorted({*instruction_kinds(shared), *instruction_kinds(private)})
        expect_families(INTERBANK_FAMILIES, kinds)
        shared["/v1/banks"] = {"banks": session.api.get("/v1/banks")["banks"]}
        made = session.now()
    return {
        ARCHIVE: archive.pack(binaries.workdir),
        "interbank.json.gz": {
            "made": made,
            "instruction_kinds": kinds,
            "direct": direct_ids,
            "blinded": blinded_ids,
            "shared": shared,
            "private": private,
            "outbound": outbound,
            "payments": payments,
            "outbox": outbox,
        },
        "gateway.json": {"config_keys": table_keys.read(binaries, "gateway"), "metrics": families},
    }


def check(context: Context) -> str:
    release, workdir = context.release, context.binaries.workdir
    recorded = release.load_answers("interbank.json")
    archive.unpack(release.directory / ARCHIVE, workdir, context.base_port)
    clock = Clock(workdir)
    # A little later, because the nodes made further blocks while they were stopped one by one.
    clock.set(recorded["made"] + 60_000)
    banks = Banks(context.binaries.with_variables(clock.variables), context.base_port, has_line_2="direct" in recorded)
    verdict = banks.session.json("verify payment-proof.json --genesis genesis.json")
    expect("the payment proof", verdict, {"is_true": True, "proven": {"outcome": "settled"}})
    for ledger in (banks.shared, banks.private):
        ledger.nodes[0].verify(banks.binaries)
    with banks.running() as database:
        database.execute((workdir / DUMP).read_text(encoding="utf-8"))
        with banks.gateway("CD"), banks.gateway("AB"):
            continue_payments(banks, recorded["outbox"]["next"])
            if "direct" in recorded:
                expect_details(banks, recorded["outbox"]["next"])
                direct.continue_payments(banks, recorded["direct"])
            if "blinded" in recorded:
                blinded.continue_payments(banks, recorded["blinded"])
            compared = compare_answers(banks, recorded)
            expect_no_faults(metrics.faults(release.load("gateway.json")["metrics"], banks.metric_families()))
            for bank in (f"AB --private-node {banks.books.url}", "CD"):
                banks.session.text(f"interbank audit {bank} --sealing-key keys/auditor.key")
    ended, repeats = (4, 13) if "blinded" in recorded else (3, 8) if "direct" in recorded else (2, 5)
    return (
        f"2 ledgers replayed, {ended} open payments ended, {repeats} repeats paid nothing, {compared} answers compared"
    )


def continue_payments(banks: Banks, cursor: str) -> None:
    balance = OPENING_BALANCE - SETTLED + RECEIVED - WAITING + UNANSWERED
    messages = [str(WAITING), "ACSC"]
    banks.wait_for(balance, messages, cursor)
    for amount in (SETTLED, WAITING):
        banks.pay(amount)
    banks.pay(REJECTED, NOBODY, status=1)
    expect("repeats of the core system", [banks.core.pay(each) for each in (RECEIVED, UNANSWERED)], ["ACSC"] * 2)
    # A channel keeps the order, so a repeat that was paid would arrive before these.
    banks.core.pay(NEWLY_RECEIVED)
    banks.pay(NEW)
    banks.wait_for(balance - NEW + NEWLY_RECEIVED, [*messages, str(NEW), "ACSC"], cursor)


def expect_details(banks: Banks, cursor: str) -> None:
    """The payment that waited for its gateway reaches the core system with its details, as the new one does."""
    documents = [message["document"] for message in banks.core.outbox(cursor)["messages"]]
    expect("credits that name the ultimate payee", sum(ULTIMATE_PAYEE in each for each in documents), 2)


def compare_answers(banks: Banks, recorded: Json) -> int:
    messages = recorded["outbox"]["messages"]
    expect("the old outbox", banks.core.outbox()["messages"][: len(messages)], messages)
    for api, part in ((banks.session.api, "shared"), (banks.books, "private"), (banks.books, "outbound")):
        for path, wanted in recorded.get(part, {}).items():
            expect(path, api.get(path), wanted)
    # The node derives these statuses from the texts of the gateway's bookings.
    for command, wanted in recorded["payments"].items():
        expect(command, banks.at_ab(command)["payments"], wanted)
    return len(messages) + sum(len(recorded.get(part, {})) for part in ("shared", "private", "outbound", "payments"))
