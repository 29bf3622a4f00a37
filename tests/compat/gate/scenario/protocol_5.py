"""What protocol 5 and release 0.4.0 added. `gate.interbank` has the direct payments and notices."""

from gate import transactions
from gate.scenario.first_day import PAYOUT_LAYOUT, date
from gate.scenario.session import Session

PROTOCOL = 5
ACCOUNTS = (
    ("cafe", "AB", 9401),
    ("bakery", "AB", 9402),
    ("guest", "CD", 9403),
    ("saver", "AB", 9404),
    ("printer", "EF", 9405),
)
SHOP_KEY = "--allow read,request,refund,collect,payout,redeem --daily-limit '200 DEM' --for 60d"
GIFT_CARD = "--issuer AB --name 'Gift card' --balance DEM --for 60d --reversible 60d"
TARIFF = "--rate 1 --fixed 0.10 --max 5 --limit 1000"
CAPPED = "--role officer --daily-limit '50 DEM'"
# Each of these has an effect only the first time.
REFUND = "return {sale} 20 --idempotency-key {cafe}/credit-note-1 @online"
COLLECTION = (
    "mandate collect BOX 9 --payer {guest} --creditor {cafe} --run box-1 --idempotency-key {cafe}/box-1 @online"
)
INVOICES = "pay-file files/invoices.csv --layout files/invoices.toml --run export @guest"


def first_day(session: Session) -> None:
    for step in (accounts, shops, checkouts, cards, officers, duplicate_decision):
        step(session)


def accounts(session: Session) -> None:
    for name, institution, number in ACCOUNTS:
        session.open_account(name, institution, number)
    session.accounts["fees"] = transactions.account_id("AB", 9406)
    operator = transactions.public_key(transactions.read_key(session.binaries.workdir / "keys/AB.key"))
    session.apply(
        f"account open {{fees}} --label fees --holder {operator} @AB",
        "asset mint DEM 1000 --to {guest} @AB",
        "key-recovery consent {saver} @saver",
        "directory publish GH --bic GHGHDEFFXXX --iban DEkk10000004nnnnnnnnnn --public-url https://gh.example @GH",
    )


def shops(session: Session) -> None:
    """The cafe keeps its grant and the bakery loses its own. Both accept the bank's tariff."""
    session.apply(
        "shop grant {cafe} --name 'Café 茶馆' --asset-prefix CAFE @AB",
        "shop grant {bakery} --asset-prefix BAKE @AB",
        "shop revoke {bakery} @AB",
        f"restricted-key grant {{cafe}} {session.new_key('online')} {SHOP_KEY} @cafe",
    )
    session.text(f"billing offer DEM --account {{fees}} {TARIFF} @AB")
    for shop in ("cafe", "bakery"):
        session.text(f"billing accept DEM --shop {{{shop}}} @{shop}")
    session.apply("transfer 30 DEM --from {guest} --to {bakery} @guest")


def checkout(session: Session, name: str, amount: int, shop: str, signer: str, flags: str = "") -> None:
    """The request's id becomes the object `NAME_checkout`."""
    terms = f"--to {{{shop}}} --invoice {name.upper()} --for 60d --return-url https://shop.example/{name} {flags}"
    made = session.apply(f"request create DEM {amount} {terms} @{signer}")
    session.objects[f"{name}_checkout"] = f"{made['transaction']}:0"


def checkouts(session: Session) -> None:
    """One is paid and partly refunded, one accepted, one cancelled, and one of each kind stays open."""
    for name, amount, flags in (
        ("paid", 100, ""),
        ("box", 9, "--every week"),
        ("cancelled", 1, ""),
        ("open", 31, ""),
        ("room", 40, "--hold-for 2d"),
        ("plan", 8, "--every month"),
    ):
        checkout(session, name, amount, "cafe", "online", flags)
    session.objects["sale"] = session.apply("request pay {paid_checkout} --by {guest} @guest")["transaction"]
    session.apply(
        REFUND,
        "request accept {box_checkout} --by {guest} @guest",
        COLLECTION,
        "request cancel {cancelled_checkout} @online",
    )


def redeem(session: Session, command: str) -> str:
    """Runs `syndic card pay`, and returns the code of its redemption."""
    content = session.api.get(f"/v1/transactions/{session.apply(command)['transaction']}")["content"]
    return str(content["instructions_v5"][0]["code"])


def cards(session: Session) -> None:
    """A card that has paid and had a refund, a replaced and a cancelled one, and one that was a gift link."""
    session.apply(
        f"voucher create CAFECARD {GIFT_CARD} --redeemers {{cafe}} --fund {{cafe}} @cafe",
        "asset mint CAFECARD 100 --to {cafe} @cafe",
    )
    for name, amount in (("used_card", 50), ("lost_card", 25), ("cancelled_card", 5)):
        session.objects[name] = session.apply(f"card issue {amount} CAFECARD --from {{cafe}} --sale S-1 @cafe")["link"]
    session.objects["new_card"] = session.apply("card reissue {lost_card} --left 25 @cafe")["link"]
    session.objects["link_card"] = session.apply("gift create 7 CAFECARD --from {cafe} @cafe")["link"]
    session.objects["redemption"] = redeem(session, "card pay {used_card} 12 --by {cafe} --sale S-2 @online")
    session.apply(
        "card refund {redemption} 2 --of 12 @cafe",
        "card cancel {cancelled_card} --left 5 @cafe",
    )
    session.text("card convert {link_card}")


def request_mint(session: Session, reference: str, amount: int, account: str) -> None:
    """The officer `capped_1` asks for a mint, and gives the first approval."""
    request = f"--for-approval {reference} --approval-owner AB --approval-within 30d"
    session.text(f"asset mint DEM {amount} --to {{{account}}} {request} @capped_1")
    session.text(f"approval approve AB {reference} --yes @capped_1")


def officers(session: Session) -> None:
    """Two officers with daily limits mint once. Two requests lack their second approval, and one exceeds the limit."""
    for name in ("capped_1", "capped_2"):
        session.text(f"staff add AB {session.new_key(name)} {CAPPED} @AB")
    for reference, amount in (("deposit", 40), ("at-limit", 50), ("over-limit", 51)):
        request_mint(session, reference, amount, "saver")
    session.text("approval approve AB deposit --yes @capped_2")
    session.wait_for_balance("saver", "DEM", 40_00)


def duplicate_decision(session: Session) -> None:
    """A clerk decides that a file's first row was paid by hand. Only the ledger keeps the decision."""
    session.apply("transfer 41 DEM --from {guest} --to {printer} --run by-hand --order 1 --end-to-end-id INV-41 @guest")
    session.write("files/invoices.toml", f'{PAYOUT_LAYOUT}[end_to_end_id]\ncolumn = "invoice"\n')
    rows = "".join(f"{amount},{{guest}},{{printer}},{amount}.00,INV-{amount}\n" for amount in (41, 42))
    session.write("files/invoices.csv", f"id,from,to,amount,invoice\n{rows}")
    session.text(INVOICES, status=2)
    session.text(f"{INVOICES} --only-new")
    session.wait_for_balance("printer", "DEM", 83_00)
    for path in (session.binaries.workdir / "files").glob("invoices.csv.*"):
        path.unlink()


def last_day(session: Session) -> None:
    """The cafe's bill is collected, and the bakery's stays due."""
    session.objects["billing_date"] = date(session, -1)
    session.text("billing {billing_date} --shop {cafe} --collect @AB")
    # The fees of the sale and the collection, less the credit for the refund.
    session.wait_for_balance("fees", "DEM", 1_10 + 19 - 22)
    session.height = int(session.api.get("/v1/status")["height"])
