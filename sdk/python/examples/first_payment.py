import os

import syndic

with syndic.Client(os.environ["SYNDIC_NODE"]) as client:
    result = client.pay(
        payer=os.environ["SYNDIC_FROM"],
        payee=os.environ["SYNDIC_TO"],
        asset="DEM",
        amount="12.50",
        signers=syndic.Key.load(os.environ["SYNDIC_KEY_FILE"]),
        idempotency_key="invoice-117",  # Running this again does not pay again.
    ).require_done()
print(result.outcome, result.transaction)
