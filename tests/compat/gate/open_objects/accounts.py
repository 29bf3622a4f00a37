"""Stories of keys, names and customer checks."""

from collections.abc import Iterator

from gate.expect import require
from gate.open_objects.case import Case, Story
from gate.scenario import first_day
from gate.scenario.first_day import PAY, date

BANK_CODE = "37040044"
IBAN, OTHER_IBAN = "DE89370400440532013000", "DE62370400440532013001"


def grant_till(case: Case) -> None:
    case.open("alice", "bob")
    case.new_key("till")
    case.apply("restricted-key grant {alice} keys/till.key --allow transfer --daily-limit '20 DEM' --for 60d @alice")


def restricted_key_keeps_its_limit(case: Case) -> Iterator[None]:
    grant_till(case)
    yield
    case.refuse(f"transfer 21 DEM {PAY} @till", "key_daily_limit")
    case.apply(f"transfer 20 DEM {PAY} @till", "restricted-key revoke {alice} keys/till.key @alice")
    case.paid("alice", "bob", 20_00)
    case.refuse(f"transfer 1 DEM {PAY} @till", "unauthorised")


def restricted_key_stays_dead(case: Case) -> Iterator[None]:
    grant_till(case)
    case.apply(f"transfer 1 DEM {PAY} @till", f"account set-keys {{alice}} --holder {case.new_key('new')} @alice")
    case.paid("alice", "bob", 1_00)
    yield
    case.apply("account set-keys {alice} --holder {alice_key} @new")
    case.refuse(f"transfer 2 DEM {PAY} @till", "unauthorised")


def key_recovery_completes(case: Case) -> Iterator[None]:
    case.open("alice", "bob")
    case.apply(f"key-recovery start {{alice}} --holder {case.new_key('found')} --delay 3d @AB")
    yield
    case.refuse(f"transfer 1 DEM {PAY} @found", "unauthorised")
    yield
    case.apply("key-recovery complete {alice} @found", f"transfer 3 DEM {PAY} @found")
    case.paid("alice", "bob", 3_00)
    case.refuse(f"transfer 1 DEM {PAY} @alice", "unauthorised")


def alias_and_bank_code_keep_their_owner(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "treasury")
    case.apply(f"alias add CD {BANK_CODE} @CD", f"alias add {{bob}} {IBAN} @CD")
    yield
    case.write("files/orders.csv", f"Order id;IBAN;Amount (DEM)\nS-1;{IBAN};11,00\n")
    case.text("file inspect files/orders.csv --payer {alice} --save-layout files/layout.toml")
    case.text("pay-file files/orders.csv --layout files/layout.toml --run salaries @alice")
    case.paid("alice", "bob", 11_00)
    case.refuse(f"alias add {{treasury}} {OTHER_IBAN} @EF", "foreign_bank_code")
    case.apply(f"alias add {{bob}} {OTHER_IBAN} @CD")


def customer_check_and_sealing_keys_serve(case: Case) -> Iterator[None]:
    case.open("alice", "bob", "alice_cd")
    first_day.customer_checks(case)
    case.paid("alice", "bob", 3_00)
    yield
    case.text("kyc open files/dossier.sealed --sealing-key keys/cd_sealing.key --out received")
    case.apply(
        "kyc rely {alice_cd} --on {alice} --dossier received/dossier.json @CD",
        "asset create CHECKED --issuer EF --name Checked --decimals 0 --kyc-level 2 @EF",
        f"transfer 1 DEM {PAY} --seal --remittance 'therapy, 10 March' @alice",
    )
    case.paid("alice", "bob", 1_00)
    case.mint("CHECKED", "alice", 1)
    case.mint("CHECKED", "alice_cd", 1)
    yield
    period = f"--from {{first_date}} --to {date(case, -1)}"
    statement = case.text(f"statement {{bob}} {period} --format csv --sealing-key keys/cd_sealing.key")
    for text in ("therapy, 3 March", "therapy, 10 March"):
        require(text in statement, f"the statement lacks the sealed text {text!r}")


STORIES: tuple[Story, ...] = (
    restricted_key_keeps_its_limit,
    restricted_key_stays_dead,
    key_recovery_completes,
    alias_and_bank_code_keep_their_owner,
    customer_check_and_sealing_keys_serve,
)
