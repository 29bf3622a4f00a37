"""Line version 3 and blinded ids, which need protocol 6. Emil, on the shared ledger, pays Fay, on AB's private one."""

from gate import transactions
from gate.expect import Json, expect, require
from gate.interbank.banks import OPERATOR, Banks

EMIL, FAY = transactions.account_id("EF", 3004), transactions.account_id("AB", 1003)
# Gus moves from AB's shared accounts to its private ledger.
GUS_BEFORE, GUS = transactions.account_id("AB", 4004), transactions.account_id("AB", 100_004)
# No pattern gives this IBAN an account number, so only AB can resolve it.
FAY_IBAN, BANK_CODE = "NL91ABNA0417164300", "NL-ABNA"
SECRET, REASON = "the secret of the release gate", "Doppelt gezahlt, März"
# In whole DEM. No two sets of them have the same sum.
RETURNED, BY_IBAN, FROM_FILE, BY_HAND, WAITING, NEW_BY_IBAN, NEW = 1, 2, 4, 8, 16, 32, 64
OPENING_BALANCE, MOVED_BALANCE = 200, 50
HEADINGS = "Supplier no,Invoice no,Account,Amount"
PAY_FILE = "--layout invoices.toml --timeout 120 @emil"


def pay(banks: Banks) -> dict[str, str]:
    """Pays by IBAN and two invoices, returns a part with a sealed reason, and moves an account."""
    session = banks.session
    session.open_account("emil", "EF", 3004)
    session.open_account("gus", "AB", 4004)
    session.apply(f"asset mint DEM {OPENING_BALANCE} --to {EMIL} @AB")
    session.apply(f"asset mint DEM {MOVED_BALANCE} --to {GUS_BEFORE} @AB")
    banks.at_ab(f"account open {FAY} --holder {session.new_key('fay')} --label Fay {OPERATOR}")
    banks.at_ab(f"alias add {FAY} {FAY_IBAN} {OPERATOR}")
    session.text(f"directory publish AB --bank-codes {BANK_CODE} @AB")
    by_iban(banks, BY_IBAN)
    session.write("invoices.csv", f"{HEADINGS}\n31,F-0{FROM_FILE},{FAY},{FROM_FILE}.00\n")
    session.text(f"file inspect invoices.csv --payer {EMIL} --asset DEM --pays invoices --save-layout invoices.toml")
    layout = banks.workdir / "invoices.toml"
    declared = layout.read_text(encoding="utf-8").replace("[pays]\n", f'[pays]\nsecret = "{SECRET}"\n')
    layout.write_text(declared, encoding="utf-8")
    session.text(f"pay-file invoices.csv {PAY_FILE}")
    for journal in banks.workdir.glob("invoices.csv.*"):
        journal.unlink()
    invoice(banks, BY_HAND)
    expect_balances(banks, BY_IBAN + FROM_FILE + BY_HAND)
    (received,) = banks.books.get("/v1/bookings", account=FAY, amount=BY_IBAN * 100)["bookings"]
    give_back(banks, received["payment"])
    expect_balances(banks, BY_IBAN + FROM_FILE + BY_HAND - RETURNED)
    keys = "--holder-key keys/gus.key --private-operator-key private-AB/keys/AB.key @AB"
    session.text(f"account move {GUS_BEFORE} --to {GUS} --private-node {banks.books.url} --timeout 120 {keys}")
    return {"by_iban": received["payment"]}


def leave_deposit_open(banks: Banks) -> None:
    """AB's gateway must be stopped, and one other deposit must be open."""
    invoice(banks, WAITING, status=4, timeout=10)
    banks.session.wait_for("/v1/deposits?bank=AB", {"deposits": [{}, {}]})


def continue_payments(banks: Banks, ids: Json) -> None:
    """The open deposit is credited, five repeats pay nothing, another secret is refused, and two payments arrive."""
    gain = BY_IBAN + FROM_FILE + BY_HAND - RETURNED + WAITING
    expect_balances(banks, gain)
    rows = "".join(f"031,f {amount},{FAY},{amount}.00\n" for amount in (WAITING, BY_HAND, FROM_FILE))
    banks.session.write("again.csv", f"{HEADINGS}\n{rows}")
    again = banks.at_shared(f"pay-file again.csv --run again {PAY_FILE}")
    expect("the invoices under another run", again, {"paid": 0, "paid_before": 3})
    by_iban(banks, BY_IBAN)
    give_back(banks, ids["by_iban"])
    expect("another secret", invoice(banks, NEW, f"not {SECRET}", status=2), {"code": "identity_secret_differs"})
    by_iban(banks, NEW_BY_IBAN)
    invoice(banks, NEW)
    expect_balances(banks, gain + NEW_BY_IBAN + NEW)
    statement = banks.session.text(f"statement {EMIL} --from 2020-01-01 --format csv --sealing-key keys/auditor.key")
    require(REASON in statement, f"Emil's statement lacks the sealed reason of the return: {statement}")
    expect("the balance of the moved account", banks.books.available(GUS, "DEM"), MOVED_BALANCE * 100)


def by_iban(banks: Banks, amount: int) -> None:
    """The amount is the order id, so a second payment of it is a repeat."""
    banks.at_shared(
        f"transfer {amount} DEM --from {EMIL} --to {FAY_IBAN} --run iban --order {amount} --timeout 120 @emil"
    )


def invoice(banks: Banks, amount: int, secret: str = SECRET, status: int = 0, timeout: int = 120) -> Json:
    identity = f"--supplier 31 --invoice F-0{amount} --identity-secret '{secret}'"
    return banks.at_shared(
        f"transfer {amount} DEM --from {EMIL} --to {FAY} {identity} --timeout {timeout} @emil", status
    )


def give_back(banks: Banks, payment: str) -> None:
    banks.at_ab(f"return {payment} {RETURNED} --reason '{REASON}' --idempotency-key {FAY}/back --timeout 120 @fay")


def expect_balances(banks: Banks, gain: int) -> None:
    """Waits until Fay has gained exactly so many DEM from Emil."""

    def compare() -> None:
        found = [banks.books.available(FAY, "DEM"), banks.session.api.available(EMIL, "DEM")]
        expect("balances of Fay and Emil", found, [gain * 100, (OPENING_BALANCE - gain) * 100])

    banks.shared.eventually(compare)
