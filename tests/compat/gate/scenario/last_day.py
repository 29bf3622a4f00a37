"""The last day: what fell due in between, further payments, and objects that fall due after the recording."""

from gate.scenario.first_day import MANDATE, PAY, date
from gate.scenario.session import Session

EXPIRING_HOLD = "/v1/holds/lookup?payer={dora}&payee={vendor}&reference=expiring"


def play(session: Session) -> None:
    session.wait_for("/v1/holds/lookup?payer={alice}&payee={bob}&reference=expired", {"status": "expired"})
    session.wait_for_balance("shop", "DEM", 2_25 + 4_00)
    session.network.eventually(lambda: session.api.get("/v1/settlement/reports", currency="DEM", cycle=1))
    session.wait_for("/v1/distributions?asset=BOND", {"number": 2})
    session.apply(
        "key-recovery complete {lost} @found",
        "transfer 1 DEM --from {lost} --to {shop} @found",
        f"mandate collect GYM-7 30 {MANDATE} --run second @bob",
        f"transfer 2 DEM {PAY} --run uuid --order 5b0c1f6e-8d0a-4f5e-9a57-3c1d2e4f6a7b @alice",
        # These three fall due within two days.
        "hold reserve expiring 4 DEM --from {dora} --to {vendor} --for 2d @dora",
        f"standing-order create RENT 50 DEM --from {{tenant}} --to {{landlord}} --count 1 --first {date(session, 2)} "
        "@tenant",
        f"escrow roof 60 DEM --from {{tenant}} --to {{builder}} --release-at {date(session, 2)} --refund-at 60d "
        "@tenant",
    )
    session.objects["due_date"] = date(session, 2)
