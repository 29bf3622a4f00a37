"""Direct payments between Carol, on the shared ledger, and Dora, on AB's private ledger. They need protocol 5."""

from gate import transactions
from gate.expect import Json, expect
from gate.interbank.banks import DETAILS, OPERATOR, Banks

CAROL, DORA = transactions.account_id("EF", 3003), transactions.account_id("AB", 1002)
# Dora's account under the pattern that `syndic testnet` publishes for AB.
DORA_IBAN = "DE{:02}100000010000001002".format(98 - int("100000010000001002131400") % 97)
# In whole DEM. No two sets of them have the same sum.
RETURNED, CREDITED, DEPOSITED, WAITING, NEW = 1, 2, 4, 8, 16
OPENING_BALANCE = 100


def pay_and_recall(banks: Banks) -> dict[str, str]:
    """A credit, and a deposit whose recall Dora declines. Returns their ids on the shared ledger."""
    session = banks.session
    session.open_account("carol", "EF", 3003)
    session.apply(f"asset mint DEM {OPENING_BALANCE} --to {CAROL} @AB")
    banks.at_ab(f"account open {DORA} --holder {session.new_key('dora')} --label Dora {OPERATOR}")
    banks.at_ab(f"asset mint DEM {OPENING_BALANCE} --to {DORA} {OPERATOR}")
    credit(banks)
    deposited = f"{deposit(banks, DEPOSITED)['transaction']}:0"
    expect_balances(banks, DEPOSITED - CREDITED)
    session.text(f"recall {deposited} --code DUPL @carol")
    banks.shared.eventually(lambda: expect("recalls", banks.books.get("/v1/notices", account=DORA), {"notices": [{}]}))
    (received,) = banks.books.get("/v1/bookings", account=DORA, amount=DEPOSITED * 100)["bookings"]
    banks.at_ab(f"interbank refuse {received['payment']} --code CUST --timeout 120 @dora")
    (credited,) = session.api.get("/v1/bookings", account=CAROL, amount=CREDITED * 100)["bookings"]
    return {"credit": credited["payment"], "deposit": deposited}


def leave_deposit_open(banks: Banks) -> None:
    """AB's gateway must be stopped."""
    deposit(banks, WAITING, status=4, timeout=30)
    banks.session.wait_for("/v1/deposits?bank=AB", {"deposits": [{"amount": str(WAITING * 100)}]})


def continue_payments(banks: Banks, ids: Json) -> None:
    """The open deposit is credited, three repeats pay nothing, and a part of the stored credit goes back."""
    gain = DEPOSITED - CREDITED + WAITING
    expect_balances(banks, gain)
    credit(banks)
    for amount in (DEPOSITED, WAITING, NEW):
        deposit(banks, amount)
    banks.session.text(f"return {ids['credit']} {RETURNED} --timeout 120 @carol")
    expect_balances(banks, gain + NEW + RETURNED)
    shown = banks.session.text(f"interbank direct {ids['credit']} --sealing-key keys/auditor.key --json")
    expect("Dora in the sealed line of the stored credit", DORA in shown, True)


def credit(banks: Banks) -> None:
    banks.at_ab(f"transfer {CREDITED} DEM --from {DORA} --to {CAROL} {DETAILS} {order(CREDITED, 120)} @dora")


def deposit(banks: Banks, amount: int, status: int = 0, timeout: int = 120) -> Json:
    command = f"transfer {amount} DEM --from {CAROL} --to {DORA_IBAN} {DETAILS} {order(amount, timeout)} @carol"
    return banks.at_shared(command, status)


def order(amount: int, timeout: int) -> str:
    """The amount is the order id, so a second payment of it is a repeat."""
    return f"--run direct --order {amount} --timeout {timeout}"


def expect_balances(banks: Banks, gain: int) -> None:
    """Waits until Dora has gained exactly so many DEM from Carol."""

    def compare() -> None:
        found = [banks.books.available(DORA, "DEM"), banks.session.api.available(CAROL, "DEM")]
        expect("balances of Dora and Carol", found, [(OPENING_BALANCE + each) * 100 for each in (gain, -gain)])

    banks.shared.eventually(compare)
