"""Stories of agreements, contracts and a clearing."""

from collections.abc import Iterator

from gate.expect import expect
from gate.open_objects.case import MONEY, Case, Story
from gate.scenario import first_day
from gate.scenario.first_day import PAY, date

RENT = """title = "Rent"
parties = ["{alice}"]

[[clause]]
when = [{{ paid = "90.00 DEM", from = "{alice}", to = "{bob}", end_to_end_id = "RENT" }}]
deadline = "30d"
otherwise = [{{ pay = "95.00 DEM", from = "{alice}", to = "{bob}" }}]
"""


def escrow(case: Case, name: str, amount: str, refund_at: str = "60d") -> str:
    """Alice pays Bob once EF attests `name`."""
    command = f"escrow {name} {amount} {PAY} --refund-at {refund_at} --attested EF/{name} @alice"
    return str(case.apply(command)["agreement"])


def attestation_releases_an_escrow(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    escrow(case, "delivered", "25 DEM")
    escrow(case, "never-delivered", "40 DEM", refund_at="2d")
    case.expect_balances(("alice", 65_00, MONEY))
    yield
    case.apply("attestation publish delivered --by EF @EF")
    case.paid("alice", "bob", 25_00)
    case.expect_balances(("alice", 40_00, MONEY))


def standing_order_meets_a_paid_condition(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.write("files/rent.toml", RENT)
    rent = case.apply("agreement sign files/rent.toml --as {alice} --yes @alice")["agreement"]
    case.apply(f"standing-order create RENT 90 DEM {PAY} --count 1 --first {date(case, 2)} @alice")
    yield
    case.expect_shown(f"agreement show {rent}", {"status": "active"})
    yield
    case.paid("alice", "bob", 90_00)
    case.expect_shown(f"agreement show {rent}", {"status": "completed"})


def blocked_clause_is_paid_after_its_deadline(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.issue("GRAIN", "--can-pause", "alice", 10)
    agreement = escrow(case, "harvested", "6 GRAIN", refund_at="2d")
    case.apply("asset pause GRAIN @EF", "attestation publish harvested --by EF @EF")
    case.expect_balances(("alice", 6, "GRAIN"))
    yield
    case.expect_balances(("alice", 6, "GRAIN"))
    yield
    # Whether or not a node was quicker, the clause has then been tried after its deadline.
    case.binaries.attempt(["syndic", *case.words(f"agreement run {agreement} @bob")])
    case.apply("asset pause GRAIN --lift @EF")
    case.paid("alice", "bob", 6, "GRAIN")


def consent_to_cancel_is_used(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    agreement = escrow(case, "cancelled", "50 DEM")
    case.apply(f"agreement cancel {agreement} --as {{bob}} @bob")
    case.expect_balances(("alice", 50_00, MONEY))
    yield
    case.apply(f"agreement cancel {agreement} --as {{alice}} @alice")


def consent_to_cancel_is_withdrawn(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    agreement = escrow(case, "shipped", "50 DEM")
    case.apply(f"agreement cancel {agreement} --as {{bob}} @bob")
    yield
    case.apply(
        f"agreement withdraw {agreement} --as {{bob}} @bob",
        f"agreement cancel {agreement} --as {{alice}} @alice",
        "attestation publish shipped --by EF @EF",
    )
    case.paid("alice", "bob", 50_00)


def running_contract_pays_its_reward(case: Case) -> Iterator[None]:
    # The terms of `syndic contract new` name these accounts.
    case.open("alice", "bob", "carol", numbers=(1001, 2002, 5001))
    first_day.contracts(case)
    yield
    case.apply("contract call {card} stamp --as {bob} --for {carol} @bob")
    # Alice gave three of the four stamps.
    case.paid("alice", "carol", 6_00 * 3 // 4)
    case.paid("bob", "carol", 6_00 // 4)
    case.apply("contract cancel {card} --as {alice} @alice", "contract cancel {card} --as {bob} @bob")


def queued_obligations_are_settled(case: Case) -> Iterator[None]:
    case.open("desk_ab", "desk_cd")
    first_day.settlement(case)
    yield
    yield
    case.paid("desk_ab", "desk_cd", 100_00 - 40_00)
    case.expect_balances()
    # The third obligation exceeds the debtor's funds.
    case.apply("settlement waive DEM 2 --from AB --to CD @desk_cd")
    for debtor in ("AB", "CD"):
        queue = case.api.get("/v1/settlement/obligations", currency=MONEY, debtor=debtor)
        expect(f"queue of {debtor}", queue["obligations"], [])


STORIES: tuple[Story, ...] = (
    attestation_releases_an_escrow,
    standing_order_meets_a_paid_condition,
    blocked_clause_is_paid_after_its_deadline,
    consent_to_cancel_is_used,
    consent_to_cancel_is_withdrawn,
    running_contract_pays_its_reward,
    queued_obligations_are_settled,
)
