"""Commands for each documented exit status: the contents of `exit-statuses.json`. They run in order."""

import re

from gate.archive import RECORDED_BASE_PORT
from gate.expect import Json
from gate.scenario.first_day import PAYOUT_LAYOUT
from gate.transactions import account_id

ALICE, BOB, CAROL, NOBODY = "AB11-1001", "CD23-2002", "EF35-3003", account_id("CD", 404)
PAY, MANDATE = f"--from {ALICE} --to {BOB}", f"--payer {ALICE} --creditor {BOB}"
GENESIS = "--genesis dev/genesis.json"
# One of the check's own ports, on which nothing listens.
CLOSED = f"http://127.0.0.1:{RECORDED_BASE_PORT + 1}"
RECONCILE = f"--account {CAROL} --asset DEM"
PAY_INVOICES = "pay-file invoices.csv --layout invoices.toml @alice"
COLLECT_DUES = "mandate collect-file dues.csv --layout dues.toml @bob"
DATED = f"--idempotency-key {ALICE}/tip --key-date"
GATEWAY = f"""bank = "AB"
other_banks = ["CD"]
currencies = {{ DEM = 2 }}
[shared]
nodes = ["{CLOSED}"]
settlement_account = "{ALICE}"
key_file = "dev/keys/alice.key"
sealing_key_files = ["dev/keys/bob.key"]
[private]
nodes = ["{CLOSED}"]
key_file = "dev/keys/carol.key"
[api]
listen = "127.0.0.1:{RECORDED_BASE_PORT + 2}"
token_file = "secret"
"""


def exits(status: int, *commands: str, **fields: str) -> list[Json]:
    """The program is `syndic` unless the command names another. `@name` is a key of the network."""
    whole = (each if each.startswith("syndic-") else f"syndic {each}" for each in commands)
    return [
        {"command": re.sub(r"@(\w+)", r"--key dev/keys/\1.key", each), "status": status, **fields} for each in whole
    ]


def file(name: str, text: str) -> Json:
    return {"file": name, "text": text}


def control(route: str, **body: str) -> Json:
    return {"control": f"/dev/{route}", "body": body}


def orders(run: str, *rows: tuple[str, str]) -> Json:
    lines = "".join(f"{run}-{index},{ALICE},{payee},{amount}\n" for index, (payee, amount) in enumerate(rows))
    return file(f"{run}.csv", f"id,from,to,amount\n{lines}")


def pay_file(run: str, flags: str = "") -> str:
    return f"pay-file {run}.csv --layout layout.toml --run {run} @alice {flags}".strip()


SUCCESS = [
    *exits(0, "--version", "--help", "status", f"balance {ALICE}", f"history {ALICE}", "audit", "asset list"),
    *exits(0, "genesis check dev/genesis.json", "keys new --unprotected --out new.key"),
    # A repeat succeeds too.
    *exits(0, *[f"transfer 1 DEM {PAY} --run gate --order 1 @alice"] * 2),
    *exits(0, *[f"transfer 2 DEM {PAY} --idempotency-key {ALICE}/invoice @alice"] * 2),
    *exits(0, f"mandate grant GYM {MANDATE} --asset DEM --max-each 40 @alice"),
    *exits(0, f"mandate collect GYM 3 {MANDATE} --run first @bob"),
    *exits(0, f"transfer 4 DEM {PAY} --for-approval waiting @alice", f"exceptions {ALICE}"),
    *exits(0, "payments --end-to-end-id none"),
]
REFUSED_BY_THE_LEDGER = exits(
    1,
    f"transfer 5 DEM {PAY} --run gate --order 1 @alice",
    f"mandate collect GYM 5 {MANDATE} --run first @bob",
)
REFUSED_BEFORE_SENDING = exits(
    2,
    *("no-such-command", "status --no-such-flag", "transfer", "balance AB12-1001", f"balance {NOBODY}"),
    *("asset show NONE", "keys new --unprotected --out new.key", "genesis check missing.json", "submit missing.json"),
    f"transfer 5 DEM {PAY} --idempotency-key {ALICE}/invoice @alice",
    f"transfer 1.001 DEM {PAY} @alice",
    f"transfer 6 NONE {PAY} @alice",
    f"transfer 6 DEM {PAY} @missing",
    f"transfer 6 DEM {PAY} @bob",
    f"transfer 9000000 DEM {PAY} @alice",
    f"transfer 9000000 DEM {PAY} --json @alice",
    f"transfer 6 DEM --from {ALICE} --to {NOBODY} @alice",
    f"mandate collect GYM 41 {MANDATE} --run second @bob",
    f"hold capture none {PAY} @bob",
    "interbank status --institution ZZ",
)
UNREACHABLE = exits(
    3,
    f"status --node {CLOSED}",
    f"balance {ALICE} --json --node {CLOSED}",
    f"transfer 7 DEM {PAY} --timeout 1 --node {CLOSED} @alice",
)
PAYMENT_FILES = [
    file("layout.toml", PAYOUT_LAYOUT),
    orders("good", (CAROL, "11.00")),
    orders("short", (BOB, "12.00"), (BOB, "9000000.00")),
    orders("bad", (BOB, "13.00"), (BOB, "thirteen")),
    *exits(3, pay_file("good", f"--timeout 1 --node {CLOSED}")),
    *exits(0, pay_file("good", "--dry-run"), pay_file("good"), pay_file("good")),
    *exits(1, pay_file("short", "--dry-run"), pay_file("short")),
    orders("good", (CAROL, "14.00")),
    *exits(2, pay_file("good"), pay_file("bad"), pay_file("missing"), "file inspect bad.csv --layout layout.toml"),
]
VERDICTS = [
    *exits(0, f"proof balance {ALICE} DEM", save="proof.json"),
    *exits(0, f"verify proof.json {GENESIS}", f"checkpoint checkpoint.json {GENESIS}"),
    file("damaged.json", "{}"),
    *exits(1, f"verify damaged.json {GENESIS}"),
    *exits(2, f"verify missing.json {GENESIS}"),
    *exits(0, f"statement {CAROL} --asset DEM --from 2020-01-01 --format csv --output books.csv"),
    *exits(0, f"reconcile books.csv {RECONCILE}"),
    *exits(0, f"transfer 15 DEM --from {ALICE} --to {CAROL} @alice"),
    *exits(1, f"reconcile books.csv {RECONCILE} --from 2020-01-01 --to 2100-01-01"),
    *exits(2, f"reconcile missing.csv {RECONCILE}"),
]
SHOPS = [
    *exits(0, f"shop grant {ALICE} --name Teahouse --asset-prefix TEA @AB", "shop list AB", f"card list {ALICE}"),
    *exits(0, "directory publish AB --bic AAAADEFFXXX @AB", "directory list", f"key-recovery consent {ALICE} @alice"),
    *exits(0, "staff add AB new.key --role officer --daily-limit '50 DEM' @AB"),
    *exits(0, *[f"request create DEM 5 --to {BOB} --invoice BOX --every week --idempotency-key {BOB}/box @bob"] * 2),
    *exits(0, *[f"mandate collect GYM 6 {MANDATE} --run third --idempotency-key {BOB}/third @bob"] * 2),
    *exits(2, f"shop grant {BOB} --asset-prefix TEA @AB", f"shop grant {NOBODY} --asset-prefix NONE @CD"),
    *exits(2, f"card issue 5 DEM --from {ALICE} @alice", "card show none", f"request outcome {'0' * 64}:0"),
    *exits(2, f"billing accept DEM --shop {ALICE} @alice", "billing 2020-01-01"),
    *exits(2, "directory publish CD --bic AAAADEFFXXX @CD"),
    *exits(3, f"shop list AB --node {CLOSED}", f"billing 2020-01-01 --node {CLOSED}"),
]
IDENTITIES = [
    file("invoices.csv", f"Invoice no,Account,Amount\nINV-19,{BOB},19.00\nINV-20,{BOB},20.00\n"),
    *exits(0, f"file inspect invoices.csv --payer {ALICE} --asset DEM --pays invoices --save-layout invoices.toml"),
    *exits(0, f"transfer 19 DEM {PAY} --invoice INV-19 @alice", *[PAY_INVOICES] * 2),
    *exits(1, f"transfer 20 DEM {PAY} --invoice 'inv 020' @alice"),
    *exits(2, f"transfer 21 DEM {PAY} --invoice N/A @alice"),
    file("invoices.csv", f"Invoice no,Account,Amount\nINV-20,{BOB},22.00\n"),
    *exits(2, f"{PAY_INVOICES} --run changed"),
    file("dues.csv", f"Mandate,Payer account,Amount\nGYM,{ALICE},23.00\n"),
    *exits(0, f"file inspect dues.csv --payee {BOB} --asset DEM --pays periods --source dues --save-layout dues.toml"),
    *exits(2, COLLECT_DUES),
    file("future.toml", f"version = 1000\n{PAYOUT_LAYOUT}"),
    *exits(2, "file inspect good.csv --layout future.toml", f"request refund {'0' * 64}:0 @bob", "voucher check NONE"),
    *exits(3, f"{PAY_INVOICES} --timeout 1 --node {CLOSED}"),
    *exits(1, "syndic-node join damaged.json --dir joined"),
    *exits(2, "syndic-node invite --out invitation"),
]
# A date inside the window would depend on today, so `gate.jobs` has that case.
DATED_KEYS = [
    *exits(6, *(f"transfer 24 DEM {PAY} {DATED} {date} @alice" for date in ("2020-01-01", "2149-01-01"))),
    *exits(2, f"transfer 24 DEM {PAY} {DATED} tomorrow @alice", f"transfer 24 DEM {PAY} --key-date 2020-01-01 @alice"),
    *exits(2, "proposal create --by AB --key-window 91 @AB"),
]
AUDIT_CHECKPOINTS = [
    *exits(0, "audit --state-only --checkpoint audited.txt", "audit --checkpoint audited.txt"),
    *exits(2, "audit --checkpoint damaged.json"),
]
SERVERS = [
    file("unknown.toml", "no_such_key = 1\n"),
    file("gateway.toml", GATEWAY),
    *exits(0, "syndic-bridge secret", save="secret"),
    *exits(0, "syndic-node version", "syndic-node check-config --keys", "syndic-gateway check --config gateway.toml"),
    *exits(1, "syndic-node check-config --config unknown.toml", "syndic-node check-backup missing"),
    *exits(1, *(f"syndic-{program} run --config unknown.toml" for program in ("node", "bridge", "gateway"))),
    *exits(2, *(f"syndic-{program} no-such-command" for program in ("node", "bridge", "gateway"))),
]
# These come last, because they leave the network's clock ahead of the client's.
UNKNOWN_AND_EXPIRED = [
    orders("late", (BOB, "16.00")),
    *exits(0, f"transfer 17 DEM {PAY} --unsigned unsigned.json --valid-for 900 @alice"),
    *exits(0, f"sign unsigned.json {GENESIS} --out signed.json --yes @alice"),
    *exits(4, f"tx {'0' * 64}"),
    control("blocks/pause"),
    *exits(4, f"transfer 18 DEM {PAY} --timeout 1 @alice", "submit signed.json --timeout 1"),
    *exits(4, pay_file("late", "--timeout 1")),
    control("clock/advance", by="20m"),
    control("blocks/resume"),
    *exits(5, "submit signed.json"),
]
STEPS = [
    *(*SUCCESS, *REFUSED_BY_THE_LEDGER, *REFUSED_BEFORE_SENDING, *UNREACHABLE),
    *(*PAYMENT_FILES, *VERDICTS, *SHOPS, *IDENTITIES, *DATED_KEYS, *AUDIT_CHECKPOINTS, *SERVERS, *UNKNOWN_AND_EXPIRED),
]
