"""Stories of distributions, asset policies and foreign exchange."""

from collections.abc import Iterator

from gate.open_objects.agreements import escrow
from gate.open_objects.case import Case, Story
from gate.scenario.first_day import PAY

ANNOUNCED = "--from {treasury} --record-date 2d @EF @treasury"


def coupon_is_paid(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "treasury")
    case.issue("NOTE", "--kind security", "alice", 10)
    case.apply(f"distribution announce NOTE DEM --per-unit 2.50 {ANNOUNCED}")
    yield
    case.apply(f"transfer 4 NOTE {PAY} @alice")
    case.paid("alice", "bob", 4, "NOTE")
    yield
    case.paid("treasury", "alice", 6 * 2_50)
    case.paid("treasury", "bob", 4 * 2_50)
    case.expect_gone("/v1/distributions?asset=NOTE")


def mint_does_not_raise_the_payers_debit(case: Case) -> Iterator[None]:
    case.open("alice", "carol", "treasury")
    case.issue("SHARE", "--kind security", "alice", 10)
    case.apply(f"distribution announce SHARE DEM --per-unit 1 {ANNOUNCED}")
    yield
    # The payer has the funds for these units too.
    case.mint("SHARE", "carol", 490)
    yield
    case.expect_shown("distribution show SHARE", {"is_unfunded": True})
    case.apply("distribution cancel SHARE @treasury")


def pledgee_gets_the_principal(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "treasury")
    case.issue("BOND", "--kind security --redeemable-at '50 DEM'", "alice", 10)
    escrow(case, "default", "7 BOND")
    case.apply(f"distribution announce BOND DEM --redeem-at 50 {ANNOUNCED}")
    yield
    yield
    case.paid("alice", None, 3, "BOND")
    case.paid("treasury", "alice", 3 * 50_00)
    case.expect_balances(("alice", 7, "BOND"), ("treasury", 7 * 50_00, "DEM"))
    case.apply("attestation publish default --by EF @EF")
    case.paid("alice", None, 7, "BOND")
    case.paid("treasury", "bob", 7 * 50_00)


def claw_back_reaches_a_hold(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "carol")
    case.issue("STOCK", "--kind security --can-claw-back", "alice", 10)
    case.apply(f"hold reserve parked 10 STOCK {PAY} --for 300d @alice")
    case.expect_balances(("alice", 10, "STOCK"))
    yield
    case.apply("asset claw-back STOCK 8 --from {alice} --to {carol} --reason 'court order' @EF")
    case.paid("alice", "carol", 8, "STOCK")


def points_expire(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.issue("STARS", "--kind points --expire-after 1 --expiry-period day", "alice", 500)
    yield
    case.apply(f"transfer 100 STARS {PAY} @alice")
    case.paid("alice", "bob", 100, "STARS")
    case.expect_balances()
    yield
    case.paid("alice", None, 400, "STARS")
    case.paid("bob", None, 100, "STARS")


def quote(case: Case, currency: str) -> None:
    """The treasury pays two units for each DEM."""
    case.open("alice", "bob", "treasury")
    case.issue(currency, "", "treasury", 1000)
    case.apply(f"fx quote DEM {currency} 2 --provider {{treasury}} --limit 1000 --for 30d @treasury")


def convert(case: Case, currency: str) -> str:
    outcome = case.apply(f"fx pay 100 DEM --into {currency} {PAY} @alice")
    case.paid("alice", "treasury", 100_00)
    case.paid("treasury", "bob", 200, currency)
    return str(outcome["transaction"])


def quote_is_used(case: Case) -> Iterator[None]:
    quote(case, "KRW")
    yield
    convert(case, "KRW")
    case.apply("fx withdraw DEM KRW --provider {treasury} @treasury")


def fx_return_reaches_the_originator(case: Case) -> Iterator[None]:
    quote(case, "JPY")
    payment = convert(case, "JPY")
    case.expect_balances()
    yield
    case.apply(f"return {payment} --code AM05 @bob", "fx withdraw DEM JPY --provider {treasury} @treasury")
    case.paid("bob", "alice", 200, "JPY")


STORIES: tuple[Story, ...] = (
    coupon_is_paid,
    mint_does_not_raise_the_payers_debit,
    pledgee_gets_the_principal,
    claw_back_reaches_a_hold,
    points_expire,
    quote_is_used,
    fx_return_reaches_the_originator,
)
