"""Stories of the objects that protocol 6 added."""

from collections.abc import Iterator

from gate.open_objects.case import Case, Story
from gate.scenario.first_day import MANDATE, PAY, date
from gate.scenario.protocol_6 import SUBSCRIPTION, order_link


def invoice_stays_paid(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.apply(f"transfer 12 DEM {PAY} --invoice INV-0012 @alice")
    case.paid("alice", "bob", 12_00)
    yield
    case.text(f"transfer 12 DEM {PAY} --invoice 'inv 12' --run again --order 1 @alice", status=1)
    case.apply(f"transfer 3 DEM {PAY} --invoice INV-0012 --part 2 @alice")
    case.paid("alice", "bob", 3_00)


def stored_debits_are_collected_once_on_their_date(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.apply(f"mandate grant DUES {MANDATE} --asset DEM --max-each 20 @alice")
    case.write("files/dues.csv", "Mandate,Payer account,Amount\nDUES,{alice},15.00\n")
    case.text("file inspect files/dues.csv --payee {bob} --asset DEM --pays periods --save-layout files/dues.toml")
    due = date(case, 2)
    command = f"mandate collect-file files/dues.csv --layout files/dues.toml --period {due[:7]} --time-zone UTC @bob"
    case.text(f"{command} --schedule --date {due}")
    yield
    case.text(f"{command} --schedule --date {due} --run again")
    case.expect_balances()
    yield
    case.paid("alice", "bob", 15_00)


def subscription_changes_its_plan_and_has_arrears(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.apply(f"request accept {order_link(case, 'bob', 'small', 'BOX', 2, **SUBSCRIPTION)} --by {{alice}} @alice")
    new_plan = order_link(case, "bob", "large", "BOX", 3, **SUBSCRIPTION)
    yield
    case.apply(f"request accept {new_plan} --by {{alice}} @alice")
    yield
    case.apply(*(f"mandate collect BOX 3 {MANDATE} --run day-{day} @bob" for day in range(3)))
    case.paid("alice", "bob", 9_00)


def order_is_paid_with_a_gift_card_and_refunded(case: Case) -> Iterator[None]:
    case.open("alice", "treasury")
    terms = "--issuer EF --name Token --balance DEM --for 60d --reversible 60d --redeemers {treasury} --fund {treasury}"
    case.apply(f"voucher create TOKEN {terms} @EF @treasury")
    case.mint("TOKEN", "alice", 20_00)
    link = order_link(case, "treasury", "atlas", "ATLAS", 45, accept_vouchers="true")
    yield
    case.apply(f"request pay {link} --by {{alice}} --voucher TOKEN @alice")
    yield
    # The card gets its whole part back first.
    case.apply(f"request refund {link} 30 --name credit-note @treasury")
    case.paid("alice", "treasury", 15_00)


STORIES: tuple[Story, ...] = (
    invoice_stays_paid,
    stored_debits_are_collected_once_on_their_date,
    subscription_changes_its_plan_and_has_arrears,
    order_is_paid_with_a_gift_card_and_refunded,
)
