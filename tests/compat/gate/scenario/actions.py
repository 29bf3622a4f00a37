"""What the `data` check does with the scenario's network and files: the contents of `actions.json`."""

from gate.expect import Json
from gate.scenario.first_day import MANDATE, PAY
from gate.scenario.machines import INCREMENTAL_BACKUP
from gate.scenario.protocol_4 import BILL, OFFICERS, pay_file
from gate.scenario.protocol_5 import COLLECTION, INVOICES, REFUND
from gate.scenario.protocol_6 import CREDIT_NOTE, INVOICE, OBLIGATION, PAPER, collect_source, pay_source, tariff
from gate.scenario.protocol_7 import AUDIT, DATED, PAY_PACKERS
from gate.scenario.session import with_key_flags

GENESIS = "--genesis genesis.json"
TLS = "--node {tls_url} --ca node-1/tls/ca.pem"
SEALED = "--from {first_date} --format csv --sealing-key"
SAME_PERIOD = "--run again --period {period_again} --date {payday}"


def action(command: str, **wanted: Json) -> Json:
    """`gate.stored.run_action` describes the fields."""
    return {"command": with_key_flags(command), **wanted}


def refused(command: str, code: str) -> Json:
    return action(command, status=2, answer={"code": code})


def repeated_file(command: str, rows: int) -> Json:
    return action(command, answer={"orders": rows, "paid": 0, "paid_before": rows})


def paid_identity(command: str) -> Json:
    return action(command, status=1, answer={"code": "identity_paid"})


ACTIONS = {
    "offline": [
        action(f"verify files/proof-line.json {GENESIS}", answer={"proven": {"subject": "payout-line"}}),
        action(f"verify files/proof-events.json {GENESIS}", answer={"is_true": True}),
        action(f"verify files/statement.json {GENESIS}", answer={"is_true": True}),
        action("contract check files/card", output=""),
        action("contract test files/card", output=""),
    ],
    # Commands of `syndic-node`, which must succeed.
    "node_files": [
        "check-backup backup",
        "check-backup files/backup.age --identity files/backup.key",
        "check-config --config standby/node.toml",
        "check-config --config replica/node.toml",
        "join files/replica.invitation --dir invited-replica",
        "check-config --config invited-replica/node.toml",
        "join files/standby.invitation --dir invited-standby --reveal-links 1024",
        "check-config --config invited-standby/node.toml",
        "check-backup files/encrypted-repository --identity files/backup.key",
        "restore files/repository --config invited-replica/node.toml",
        # The new backup shares parts with the release's.
        INCREMENTAL_BACKUP,
        "check-backup files/repository",
    ],
    "transaction_files": [
        refused("transfer 4 DEM --from {employer} --to {tenant} @used_code", "payment_code_used"),
        action("transfer 4 DEM --from {employer} --to {tenant} @code", answer={"state": "applied"}),
        action(f"sign files/unsigned.json {GENESIS} --out files/other-half.json --yes @second", output=""),
        action("submit files/half-signed.json files/other-half.json", answer={"state": "applied"}),
        action("submit files/half-signed.json files/other-half.json", answer={"state": "applied"}),
        action("balance {vendor}", answer={"balances": [{"asset": "DEM", "available": "4000"}]}),
    ],
    "payee": "shop",
    "asset": "DEM",
    "received": 333,
    "payments": [
        action("transfer 1.11 DEM --from {lost} --to {shop} --run new --order 1 @found"),
        action("transfer 2.22 DEM --from {joint} --to {shop} @joint @second"),
    ],
    "unchanged_account": "bob",
    "repetitions": [
        action(f"transfer 7 DEM {PAY} --idempotency-key {{alice}}/invoice-18 @alice"),
        action(f"transfer 2 DEM {PAY} --run uuid --order 5b0c1f6e-8d0a-4f5e-9a57-3c1d2e4f6a7b @alice"),
        action(f"mandate collect GYM-7 30 {MANDATE} --run second @bob", status=1, answer={"code": "order_repeated"}),
        action(
            "pay-file files/orders.csv --layout files/layout.toml --run salaries --all-or-nothing "
            "--payer-key keys/alice.key --result files/result.csv",
            answer={"orders": 2, "paid": 0, "paid_before": 2, "unknown": 0},
        ),
        refused(f"transfer 21 DEM {PAY} @till", "key_daily_limit"),
        refused(f"transfer 1 DEM {PAY} @former_till", "unauthorised"),
        refused("transfer 1 DEM --from {lost} --to {bob} @lost", "unauthorised"),
        refused("gift claim {gift} --to {bob}", "campaign_paused"),
        action(f"{pay_file('parts')} {OFFICERS}", answer={"orders": 2, "paid": 0, "paid_before": 2}),
        refused("fx withdraw DEM CHF --provider {dealer} @dealer", "quote_is_firm"),
        action(REFUND),
        action(COLLECTION),
        action(INVOICES, answer={"orders": 2, "paid": 0, "unknown": 0}),
        action("billing {billing_date} --since {first_date} --shop {cafe} --collect @AB"),
        refused("return {sale} 80.01 --idempotency-key {cafe}/credit-note-2 @cafe", "return_exceeds_payment"),
        refused("request pay {paid_checkout} --by {saver} @saver", "request_paid"),
        refused("request pay {cancelled_checkout} --by {saver} @saver", "request_over"),
        refused("card pay {used_card} 40.01 --by {cafe} @online", "card_short"),
        refused("card pay {lost_card} 1 --by {cafe} @online", "card_ended"),
        refused("card pay {cancelled_card} 1 --by {cafe} @online", "card_ended"),
        refused("card refund {redemption} 2 --of 12 @cafe", "card_changed"),
        repeated_file(f"{pay_source('sacks')} --run sacks", 2),
        # These have another run, order or spelling, so only their identities can stop them.
        repeated_file(f"{pay_source('grain', 'grain-again')} --run again", 3),
        repeated_file(f"{pay_source('millers', 'millers-again')} {SAME_PERIOD}", 2),
        repeated_file(f"{collect_source('dues', 'club', 'dues-again')} {SAME_PERIOD}", 1),
        paid_identity(f"transfer 64 DEM {INVOICE} gr2027-15"),
        paid_identity(f"transfer 8 DEM {INVOICE} gr2027-15 --part 2"),
        paid_identity(f"transfer 32 DEM {INVOICE} gr2027-16 --allow-similar"),
        action(f"{OBLIGATION} 'net 42'"),
        action(CREDIT_NOTE),
        refused("request pay {replaced_order} --by {reader} @reader", "request_over"),
        refused("request cancel {mixed_order} @bookshop", "request_paid"),
        action(f"transfer 1 {DATED} {{key_date}}"),
        action(f"transfer 2 {DATED} {{forgotten_date}}", status=6, answer={"code": "idempotency_key_too_old"}),
        repeated_file(f"{PAY_PACKERS} --run again", 1),
    ],
    "reads": [
        action(f"balance {{alice}} {TLS} --token-file files/shop.token", output="DEM"),
        action(f"balance {{bob}} {TLS} --token-file files/shop.token", status=2, output=""),
        action(f"balance {{alice}} {TLS} --token-file files/revoked.token", status=2, output=""),
        action(f"balance {{bob}} {TLS} --client-certificate files/books.pem", output="DEM"),
        action(f"balance {{alice}} {TLS} --client-certificate files/books.pem", status=2, output=""),
        action(f"statement {{bob}} {SEALED} keys/cd_sealing.key --to {{due_date}}", output="therapy, 3 March"),
        action(f"statement {{alice}} {SEALED} keys/auditor_sealing.key --to {{due_date}}", output="therapy, 3 March"),
        action("reconcile files/statement.xml --account {bob} --asset DEM"),
        action("kyc open files/dossier.sealed --sealing-key keys/cd_sealing.key --out received"),
        action("kyc share {alice} --to {alice_cd} --dossier files/dossier.json --out shared-again.sealed"),
        # Only an audit that continues from the checkpoint has this field.
        action(f"{AUDIT} --json", output='"since":'),
    ],
    "open_objects": [
        action(f"transfer 20 DEM {PAY} {TLS} --token-file files/shop.token @till"),
        action("key-recovery complete {still_lost} @still_to_find"),
        action("transfer 1 DEM --from {still_lost} --to {bob} @still_to_find"),
        action("return {paid}:0 15 --sequence 2 @bob"),
        action(f"hold capture open 23 {PAY} --sequence 2 @bob"),
        action("alias remove {bob} DE89370400440532013000 @CD"),
        action("gift resume DEM --from {alice} @alice"),
        action("gift claim {gift} --to {bob}"),
        action(f"mandate collect GYM-7 10 {MANDATE} --run third @bob"),
        action(f"mandate refund GYM-7 {{collected}}:0 {MANDATE} @alice"),
        action("standing-order cancel PAPER --from {alice} @alice"),
        action("agreement approve {escrow} --as {alice} @alice"),
        action("agreement sign {draft} --as {bob} --yes @bob"),
        action("contract call {card} stamp --as {bob} --for {carol} @bob"),
        # Carol has nothing but the reward for her fourth stamp.
        action("transfer 6 DEM --from {carol} --to {shop} @carol"),
        action("settlement waive DEM 2 --from AB --to CD @desk_cd"),
        action("transfer 1 BOND --from {alice} --to {bob} @alice"),
        action("distribution cancel BOND @EF"),
        action("transfer 100 STARS --from {alice} --to {bob} @alice"),
        action(f"fx pay 5 USD --paying DEM {PAY} @alice"),
        action("kyc rely {alice_cd} --on {alice} --dossier received/dossier.json @CD"),
        action(f"transfer 1 DEM {PAY} --seal --remittance again @alice"),
        action("standing-order resume SUSPENDED --from {robbed} @replaced"),
        action(f"fx pay 8 CHF --paying DEM {BILL} {OFFICERS}"),
        action("account unfreeze {claimant} @GH"),
        action("account freeze {carol} @teller"),
        action("request pay {open_checkout} --by {guest} @guest"),
        action("request accept {room_checkout} --by {guest} @guest"),
        action("hold capture ROOM 35 --from {guest} --to {cafe} @cafe"),
        action("request accept {plan_checkout} --by {guest} @guest"),
        action("mandate collect PLAN 8 --payer {guest} --creditor {cafe} --run plan-1 @online"),
        action("return {sale} 80 --idempotency-key {cafe}/credit-note-3 @online"),
        action("card refund {redemption} 10 --of 10 @cafe"),
        action("card pay {used_card} 50 --by {cafe} @online"),
        action("card pay {new_card} 25 --by {cafe} @online"),
        action("card pay {link_card} 7 --by {cafe} @online"),
        action("asset mint CAFECARD 1 --to {cafe} @cafe"),
        action(f"transfer 4 DEM {INVOICE} GR-2027/015 --part 3"),
        action("request refund {mixed_order} --name credit-note-2 @bookshop"),
        action("request pay {open_order} --by {reader} --voucher BOOKSIX @reader"),
        # The arrears of two days survive the change of plan.
        action("request accept {new_plan} --by {subscriber} @subscriber"),
        *(action(f"mandate collect PAPER {units} {PAPER} --run late-{day}") for day, units in enumerate((2, 2, 3))),
        action("settlement convert 8 PAGES --into LEAVES --account {collector} @collector"),
        action("settlement convert 4 LEAVES --into PAGES --account {collector} @collector"),
        action("return {points_sale} --idempotency-key {grocer}/credit-note-2 @grocer"),
    ],
    "afterwards": [
        refused(f"mandate collect PAPER 0.01 {PAPER} --run beyond", "mandate_period_limit"),
        action("balance {reader} BOOKCARD", answer={"balances": [{"available": "2000"}]}),
        action("balance {reader} BOOKSIX", answer={"balances": [{"available": "1"}]}),
        action("balance {collector} PAGES", answer={"balances": [{"available": str(24 - 8 - 8 + 2)}]}),
        action("balance {collector} LEAVES", answer={"balances": [{"available": str(4 + 4 - 4)}]}),
    ],
    # Transactions that no command sends. They come before `approvals` and `open_objects`.
    "instructions": [{"signer": "AB", "instruction": tariff("accept", "AB", "LEAVES", "PAGES")}],
    "approvals": [
        action("approval approve {firm} open --yes @sm2"),
        action(f"approval approve {{firm}} {{file_request}} --count 2 --total '63.00 DEM' --yes {OFFICERS}"),
        action("approval approve AB over-limit --yes @capped_2"),
        action("approval approve AB at-limit --yes @capped_2"),
        action("billing {billing_date} --collect @AB"),
    ],
    # The balances in `asset` once the nodes have paid the approved requests and the claim.
    "balances": {
        "supplier": 57_00 + 13_00 + 63_00,
        "claimant": 8_00,
        "saver": 40_00 + 50_00,
        "printer": 83_00,
        # The bills of the cafe and the bakery, each once.
        "fees": 1_07 + 40,
        # The guest paid the bakery, the printer and four checkouts. The fifth was refunded in full.
        "guest": 1000_00 - 30_00 - 83_00 - 9_00 - 31_00 - 35_00 - 8_00,
        "farmer": 64_00 + 32_00 + 16_00 + 8_00 + 1_00 + 4_00,
        "miller": 70_00 + 2_00,
        "miller_savings": 20_00,
        "club": 15_00,
        # One order was refunded in full, and a voucher paid a part of the other.
        "reader": 200_00 - (17_00 - 6_00),
        "subscriber": 100_00 - 2_00 - 2_00 - 2_00 - 3_00,
        "packer": 1_00 + 2_00 + 40_00 + 44_00,
        "regular": 100_00,
    },
}
