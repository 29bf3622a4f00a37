"""Reads the routes that need a private ledger, which tests/openapi lacks, so that their answers are validated too."""

import json

from banks import KEY, Account
from cast import Cast
from network import PATIENCE_SECONDS
from plain_http import PlainHttp


def read_all(http: PlainHttp, cast: Cast) -> None:
    """Fails unless each route answers with 200."""
    shop, private = cast.names["shop"], cast.names["private"]
    assert isinstance(shop, Account)
    assert isinstance(private, Account)
    # Only a payment in a bundle has a proof.
    private.sign(f"transfer 8 DEM --from {private} --to {cast.names['core']}")
    sent = private.payment(8)
    for path in (
        "gateway",
        "recourse-claims",
        f"exceptions?account={private}",
        f"outbound/{sent}",
        f"outbound/{sent}/proof",
        f"payees?payer={private}&payee={shop}",
    ):
        http.request(f"{private.node}/v1/{path}")
    http.request(f"{private.node}/v1/outbound/query", {"payments": [sent]})
    http.request(f"{private.node}/v1/payees", {"payer": str(private), "payee": str(shop)})

    # A returned deposit has the most fields.
    transfer = f"transfer 1 DEM --from {shop} --to {cast.names['nobody']} --key {KEY} --timeout {PATIENCE_SECONDS}"
    answer, _ = json.JSONDecoder().raw_decode(shop.ask(f"{transfer} --json", status=1))
    deposit = answer["outbound"][0]["payment"].partition(".")[0]
    for path in ("deposits?bank=AB", f"deposits/{deposit}", f"outbound/{deposit}", f"direct/{answer['transaction']}"):
        http.request(f"{shop.node}/v1/{path}")
