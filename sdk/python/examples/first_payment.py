import os

import syndic

key = syndic.Key.load(os.environ["SYNDIC_KEY_FILE"])
amount = syndic.to_minor_units("12.50", decimals=2)
payment = syndic.transfer(os.environ["SYNDIC_FROM"], os.environ["SYNDIC_TO"], "DEM", amount)
with syndic.Client(os.environ["SYNDIC_NODE"]) as client:
    outcome = client.submit(client.sign([payment], [key]))
print(outcome.state, outcome.transaction)
