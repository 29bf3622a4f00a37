"""Stories of payments that are reserved, requested or authorised before the upgrade."""

from collections.abc import Iterator

from gate.clock import HOUR_MILLISECONDS
from gate.expect import Json, expect
from gate.open_objects.case import MONEY, Case, Story
from gate.scenario.first_day import MANDATE, PAY

# The salt and Merkle root that `syndic pay-file` of 0.2.0 signed for the lines of `payout`, by the payer's number.
SIGNED_ROOTS = {
    11: ("07bd7ebd7be97e9982d9d045da9d24ab", "09437db967cde13e96f68bb03648be29e290c18525486b03f98724846c63363d"),
    21: ("7a5877e8778c078cf04f6d6b4c00c17b", "95c26d67580864123a515a0a29f308e57877b30841a90357f1f7713ee1b2b466"),
}


def hold_is_captured_and_expires(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.apply(f"hold reserve hotel 30 DEM {PAY} --multiple-captures --for 2d @alice")
    case.expect_balances(("alice", 30_00, MONEY))
    yield
    case.apply(f"hold capture hotel 12 {PAY} @bob")
    case.paid("alice", "bob", 12_00)
    case.expect_balances(("alice", 18_00, MONEY))


def gift_of_a_paused_campaign(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    link = case.json("gift create 9 DEM --from {alice} --shares 3 --for 2d @alice")["link"]
    case.apply("gift pause DEM --from {alice} @alice")
    case.expect_balances(("alice", 9_00, MONEY))
    yield
    case.refuse(f"gift claim {link} --to {{bob}}", "campaign_paused")
    case.apply("gift resume DEM --from {alice} @alice")
    case.text(f"gift claim {link} --to {{bob}}")
    case.paid("alice", "bob", 3_00)
    case.expect_balances(("alice", 6_00, MONEY))


def offer_is_taken(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.issue("GOLD", "", "alice", 5)
    offer = case.apply("offer create --from {alice} --give '2 GOLD' --want '70 DEM' @alice")["transaction"]
    case.expect_balances(("alice", 2, "GOLD"))
    yield
    case.apply(f"offer take {offer} --by {{bob}} @bob")
    case.paid("alice", "bob", 2, "GOLD")
    case.paid("bob", "alice", 70_00)


def auction_is_outbid_and_settled(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "carol")
    case.issue("ART", "", "alice", 1)
    created = case.apply("auction create --from {alice} --lot '1 ART' --least '10 DEM' --step 1 --for 2d @alice")
    case.apply(f"auction bid {created['transaction']} 20 --by {{bob}} @bob")
    case.expect_balances(("alice", 1, "ART"), ("bob", 20_00, MONEY))
    yield
    case.apply(f"auction bid {created['transaction']} 25 --by {{carol}} @carol")
    case.expect_balances(("alice", 1, "ART"), ("carol", 25_00, MONEY))
    yield
    case.paid("alice", "carol", 1, "ART")
    case.paid("carol", "alice", 25_00)


def presented_voucher_is_accepted(case: Case) -> Iterator[None]:
    case.open("alice", "shop", "treasury")
    terms = "--worth '5 DEM' --for 90d --redeemers {shop} --fund {treasury}"
    case.apply(f"voucher create SPRING --issuer EF --name Spring {terms} @EF @treasury")
    case.mint("SPRING", "alice", 1)
    code = case.apply("voucher show SPRING --from {alice} --for 15m @alice")["voucher_code"]
    case.expect_balances(("alice", 1, "SPRING"))
    yield
    case.apply(f"voucher accept {code} --by {{shop}} --spend 20 @shop")
    case.paid("alice", None, 1, "SPRING")
    case.paid("treasury", "shop", 5_00)


def request_is_paid(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    request = case.apply("request create DEM 13 --to {bob} @bob")["transaction"]
    yield
    case.apply(f"request pay {request} --by {{alice}} @alice")
    case.paid("alice", "bob", 13_00)


def payout(case: Case, first_number: int, all_or_nothing: bool) -> Iterator[None]:
    """Through the API, because `syndic pay-file` never leaves a payout open."""
    case.open("alice", "bob", "shop", numbers=range(first_number, first_number + 3))
    amounts, (salt, root) = {"bob": 1_25, "shop": 2_25}, SIGNED_ROOTS[first_number]
    payer, total = case.accounts["alice"], sum(amounts.values())
    run: Json = {"payer": payer, "run": "salaries"}
    header = {"root": root, "salt": salt, "count": len(amounts), "totals": [{"asset": MONEY, "amount": str(total)}]}
    window = {"from": "0", "until": str(case.now() + HOUR_MILLISECONDS)}
    opened = case.submit("alice", {"kind": "payout-open", **run, **header, **window, "all_or_nothing": all_or_nothing})
    case.expect_balances(("alice", total if all_or_nothing else 0, MONEY))
    yield
    chunk = {"kind": "payout-chunk", "payer": payer, "payout": f"{opened['id']}:0", "index": 0, "chunks": 1, "path": []}
    lines = [
        {"kind": "payout-line", **run, "payee": case.accounts[name], "asset": MONEY, "amount": str(amount)}
        | {"order": str(order)}
        for order, (name, amount) in enumerate(amounts.items(), start=1)
    ]
    # Nodes settle a staged chunk by themselves.
    case.submit("bob", {**chunk, "step": "stage" if all_or_nothing else "pay"}, *lines)
    for name, amount in amounts.items():
        case.paid("alice", name, amount)
    yield
    case.expect_balances()
    expect("payouts", case.api.get("/v1/payouts", payer=payer)["payouts"], [{"status": "completed", "paid": 2}])


def all_or_nothing_payout(case: Case) -> Iterator[None]:
    return payout(case, 11, all_or_nothing=True)


def line_by_line_payout(case: Case) -> Iterator[None]:
    return payout(case, 21, all_or_nothing=False)


def mandate_collects_and_refunds(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    collected = case.apply(
        f"mandate grant GYM-7 {MANDATE} --asset DEM --max-each 40 @alice",
        f"mandate collect GYM-7 35 {MANDATE} --run first @bob",
    )
    case.paid("alice", "bob", 35_00)
    case.expect_balances()
    yield
    case.apply(
        f"mandate collect GYM-7 10 {MANDATE} --run second @bob",
        f"mandate refund GYM-7 {collected['transaction']}:0 {MANDATE} @alice",
        f"mandate revoke GYM-7 {MANDATE} @alice",
    )
    case.paid("alice", "bob", 10_00)
    case.paid("bob", "alice", 35_00)


def idempotency_key_pays_once(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    transfer = f"transfer 7 DEM {PAY} --idempotency-key {{alice}}/invoice-18 @alice"
    case.apply(transfer)
    case.paid("alice", "bob", 7_00)
    yield
    case.text(transfer)


STORIES: tuple[Story, ...] = (
    hold_is_captured_and_expires,
    gift_of_a_paused_campaign,
    offer_is_taken,
    auction_is_outbid_and_settled,
    presented_voucher_is_accepted,
    request_is_paid,
    all_or_nothing_payout,
    line_by_line_payout,
    mandate_collects_and_refunds,
    idempotency_key_pays_once,
)
