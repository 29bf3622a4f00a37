"""One client's accounts on each ledger, and what has happened to them before the first row."""

from dataclasses import dataclass
from decimal import Decimal
from pathlib import Path

from banks import CORE, FUNDS, KEY, PRIVATE, SHARED, Account, public_key
from demokit.accounts import account_id
from network import Api, DevNetwork, Json, TlsNetwork
from rows import Call, Row, filled

DAY = 86_400_000
#: The validity of the key that expires on the `dev` ledger.
KEY_DAYS = 90


@dataclass
class Cast:
    node: str
    #: The value of each `$name`.
    names: dict[str, object]
    #: The API that takes credentials, and the certificate of its CA.
    protected: tuple[str, str] | None = None
    chain_time: str | None = None

    def call(self, row: Row) -> Call:
        node, ca = self.protected if row.token and self.protected else (self.node, None)
        key_file = str(Path(filled(row.signer, self.names)).resolve())
        token = filled(row.token, self.names)
        return Call(row.id, row.action, filled(row.args, self.names), node, key_file, token, ca, self.chain_time)

    def balances(self) -> dict[str, Decimal]:
        """Relative to `FUNDS`."""
        return {name: each.gain() for name, each in self.names.items() if isinstance(each, Account)}


def opening(account: object, funds: int = FUNDS) -> list[Json]:
    keys = [{"key": public_key(KEY), "weight": 1}]
    mint = {"kind": "asset-mint", "asset": "DEM", "to": str(account), "amount": str(funds * 100)}
    return [{"kind": "account-open", "account": str(account), "keys": keys}, *([mint] if funds else [])]


def mandate(payer: object, creditor: object) -> Json:
    return {"payer": str(payer), "creditor": str(creditor), "reference": "GYM"}


def mandate_grant(payer: object, creditor: object) -> Json:
    terms = {"asset": "DEM", "scheme": "core", "from": "0"}
    return {"kind": "mandate-grant", **mandate(payer, creditor), "terms": terms, "limits": {"each": "50000"}}


def key_grant(api: Api, owner: object, key_file: str, days: int) -> Json:
    until = int(api.request("/v1/status")["node_time"]) + days * DAY
    terms = {"permissions": ["transfer"], "daily_limits": [{"asset": "DEM", "amount": "1000"}], "until": str(until)}
    return {"kind": "restricted-key-grant", "owner": str(owner), "key": public_key(key_file), "terms": terms}


def on_shared_ledger(shared: TlsNetwork, private_ledger: Api, client: str) -> Cast:
    """AB has a private ledger, EF has a core banking system, and IJ keeps its customers on the shared ledger."""
    shop, firm, redeemer, kiosk = (Account.unused(SHARED, "IJ") for _ in range(4))
    private = Account.unused(PRIVATE, "AB")
    issuer = shared.operator_key("AB")
    openings = [*opening(shop), *opening(firm), *opening(redeemer, 0), *opening(kiosk, 0)]
    shared.apply(openings, [Path(shop.operator), issuer])
    keys = [key_grant(shared, owner, f"{client}.key", 10) for owner in (shop, kiosk)]
    shared.apply([mandate_grant(firm, shop), *keys], [Path(KEY)])

    voucher = f"V{redeemer.number}"
    terms = f"--name Coffee --worth '5 DEM' --for 1d --redeemers {redeemer} --fund {firm}"
    firm.sign(f"voucher create {voucher} --issuer IJ {terms} --key {firm.operator}")
    shared.apply([{"kind": "asset-mint", "asset": voucher, "to": str(firm), "amount": "1"}], [Path(firm.operator)])

    private_ledger.apply(opening(private), [Path(private.operator)])
    private.sign(f"transfer 9 DEM --from {private} --to {shop}")
    private_ledger.apply([mandate_grant(private, shop)], [Path(KEY)])
    names = {
        "key": KEY,
        "operator_key": redeemer.operator,
        # The private customer has paid it, and it has a restricted key that expires in ten days.
        "shop": shop,
        "payment": shop.payment(9),
        # It has granted the shop the mandate GYM, and holds a voucher that only the redeemer takes.
        "firm": firm,
        "firm_token": shared.administer("token", "create", client, "--role=submitter", f"--scope={firm}"),
        "redeemer": str(redeemer),
        # It has a restricted key, and no money.
        "kiosk": str(kiosk),
        # It has granted the shop the mandate GYM too.
        "private": private,
        "private_name": private.name,
        "private_iban": private.iban,
        "nobody": str(Account.unused(PRIVATE, "AB")),
        "settlement": account_id("AB", 9000),
        "core": Account.unused(CORE, "EF").open(),
    }
    return Cast(shared.open_url, names, (shared.tls_url, str(shared.tls / "ca.pem")))


def on_private_ledger(shared: Cast) -> Cast:
    """The same accounts, through the node of the private customer's bank."""
    private = shared.names["private"]
    assert isinstance(private, Account)
    return Cast(private.node, shared.names)


def on_dev_ledger(dev: DevNetwork, client: str) -> Cast:
    """The firm has taken back the shop's direct debit of the invoice INV-JAN."""
    shop, firm, supplier = (str(Account.unused(SHARED, "AB")) for _ in range(3))
    dev.apply([*opening(shop), *opening(firm), *opening(supplier, 0)], [Path(dev.institutions["AB"]["key_file"])])
    dev.apply([mandate_grant(firm, shop), key_grant(dev, shop, f"{client}.key", KEY_DAYS)], [Path(KEY)])
    debit = {"payee": shop, "asset": "DEM", "amount": "1000", "run": "january", "order": "1"}
    collected = dev.apply(
        [{"kind": "mandate-collect", **mandate(firm, shop), **debit, "end_to_end_id": "INV-JAN"}], [Path(KEY)]
    )
    dev.apply([{"kind": "mandate-refund", **mandate(firm, shop), "payment": f"{collected['id']}:0"}], [Path(KEY)])
    names: dict[str, object] = {"shop": shop, "firm": firm, "supplier": supplier}
    return Cast(dev.open_url, names | {"key": KEY, "expired_key": f"{client}.key"})


def let_keys_expire(dev: DevNetwork, casts: list[Cast]) -> None:
    """The ledger deletes an expired key in a later block, so this takes two steps."""
    for days in (KEY_DAYS + 1, 1):
        answer = dev.request("/dev/clock/advance", {"by": f"{days}d"})
    for cast in casts:
        cast.chain_time = answer["chain_time"]
