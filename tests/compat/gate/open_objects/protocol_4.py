"""Stories of the objects that protocol 4 added."""

from collections.abc import Iterator

from gate.open_objects.case import MONEY, Case, Story
from gate.open_objects.securities import convert
from gate.scenario.first_day import PAY, date
from gate.scenario.protocol_4 import explicit_dates, pay_file, write_file


def request_gets_its_second_approval(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    holders = " ".join(f"--holder {case.new_key(scheme, f'--scheme {scheme}')}" for scheme in ("p256", "sm2"))
    case.apply(f"account set-keys {{alice}} {holders} --threshold 2 @alice")
    case.text(f"transfer 25 DEM {PAY} --for-approval invoice @p256")
    case.text("approval approve {alice} invoice --yes @p256")
    yield
    case.expect_balances()
    case.text("approval approve {alice} invoice --yes @sm2")
    case.paid("alice", "bob", 25_00)


def stored_file_is_paid_once_on_its_date(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    write_file(case, "wages", "alice", "bob", 41, 42)
    command = f"{pay_file('wages')} --schedule --date {date(case, 2)} @alice"
    case.text(command)
    yield
    case.text(command)
    case.expect_balances()
    yield
    case.paid("alice", "bob", 83_00)


def only_the_resumed_dated_order_pays(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    for name, amount in (("RESUMED", 3), ("SUSPENDED", 5)):
        case.apply(f"standing-order create {name} {amount} DEM {PAY} {explicit_dates(case, date(case, 2))} @alice")
    case.apply(f"account set-keys {{alice}} --holder {case.new_key('new')} --suspend-consents @alice")
    yield
    case.apply("standing-order resume RESUMED --from {alice} @new")
    yield
    case.paid("alice", "bob", 3_00)


def firm_quote_is_used_and_expires(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "treasury")
    case.issue("ISK", "", "treasury", 1000)
    case.apply("fx quote DEM ISK 2 --provider {treasury} --limit 900 --firm --for 2d @treasury")
    yield
    convert(case, "ISK")
    case.expect_balances(("treasury", 700, "ISK"))


def claim_is_paid_after_a_tellers_freeze(case: Case) -> Iterator[None]:
    case.open("shop", "treasury")
    case.issue("BILL", "--kind security", "shop", 4)
    case.text(f"staff add GH {case.new_key('teller')} @GH")
    case.apply(
        "account freeze {shop} --grade hold-all @teller",
        "distribution announce BILL DEM --from {treasury} --per-unit 2 @EF @treasury",
    )
    case.wait_for("/v1/claims?account={shop}", {"claims": [{}]})
    yield
    case.expect_balances(("treasury", 8_00, MONEY))
    case.apply("account unfreeze {shop} @GH")
    case.paid("treasury", "shop", 8_00)
    case.expect_balances()
    case.apply("account freeze {shop} @teller")


STORIES: tuple[Story, ...] = (
    request_gets_its_second_approval,
    stored_file_is_paid_once_on_its_date,
    only_the_resumed_dated_order_pays,
    firm_quote_is_used_and_expires,
    claim_is_paid_after_a_tellers_freeze,
)
