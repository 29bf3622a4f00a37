import decimal
from decimal import Decimal
from pathlib import Path
from typing import Any

import pytest
from support import DATA, syndic_command

from syndic import AccountId, Key, KeyFileError, from_minor_units, to_minor_units


def test_accounts_have_check_digits() -> None:
    assert AccountId.parse("YZ17-87144583") == AccountId("YZ", 87144583)
    assert str(AccountId("AB", 1001)) == "AB11-1001"


@pytest.mark.parametrize("text", ["AB12-1001", "AB11-1010", "AB-1001", "ab11-1001", "AB11-01001", "AB11-1001\n", ""])
def test_a_mistyped_account_is_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"check digits|not an account"):
        AccountId.parse(text)


def test_amounts_are_exact_in_any_decimal_context() -> None:
    with decimal.localcontext() as context:
        context.prec = 3
        assert to_minor_units("184467440737095516.15", 2) == 2**64 - 1
        assert to_minor_units(Decimal("12.500"), 2) == 1250
        assert to_minor_units(12, 2) == 1200
        assert str(from_minor_units(2**64 - 1, 2)) == "184467440737095516.15"
        assert str(from_minor_units(1250, 2)) == "12.50"


@pytest.mark.parametrize(
    "amount", [12.5, True, "12.505", "-1", "1e3", "1,5", "184467440737095516.16", Decimal("NaN"), Decimal("1e-9999")]
)
def test_an_inexact_or_impossible_amount_is_refused(amount: Any) -> None:
    with pytest.raises((TypeError, ValueError)):
        to_minor_units(amount, 2)


def test_a_key_file_of_the_command_line_is_read_and_checked(tmp_path: Path) -> None:
    path = tmp_path / "a.key"
    created = syndic_command("keys", "new", "--unprotected", "--out", path)
    text = path.read_text()
    secret = text.split()[-1]
    key = Key.load(path)
    assert str(key.public_key) in created.stdout
    assert secret not in repr(key)

    for damaged, message in (
        (text.replace(secret, "11" * 32), "does not belong"),
        (text.replace(secret, secret[:-1]), "damaged"),
        (text.replace("protection: none", "protection: pkcs11"), "implement a Signer"),
        (text.replace("secret: ", ""), "not a key file"),
        ("", "not a key file"),
    ):
        path.write_text(damaged)
        with pytest.raises(KeyFileError, match=message):
            Key.load(path)


def test_a_passphrase_is_normalised_as_by_the_command_line() -> None:
    # `syndic keys new` wrote this file, and was given the accented letter as one character.
    path = DATA / "passphrase-key.txt"
    assert str(Key.load(path, "correct horse cafe\u0301 staple").public_key) in path.read_text()
    with pytest.raises(KeyFileError, match="needs a passphrase"):
        Key.load(path)
