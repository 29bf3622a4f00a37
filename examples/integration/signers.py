"""Payments signed by keys that `syndic` never sees: SM2 in OpenSSL, and P-256 in SoftHSM."""

import json
import secrets
from collections.abc import Mapping
from pathlib import Path

from common import PATIENCE_SECONDS, run
from demokit.steps import Json, require, say
from network import BOB, Consortium

SOFTHSM = "/usr/lib/softhsm/libsofthsm2.so"
AMOUNT, AMOUNT_IN_CENTS = "7.00", "700"


def key_in_openssl(network: Consortium, key_file: Path) -> str:
    """Writes a key file that runs OpenSSL for each signature. Returns the public key."""
    secret, public = key_file.with_suffix(".pem"), key_file.with_suffix(".public.pem")
    run("openssl", "genpkey", "-algorithm", "SM2", "-out", secret)
    run("openssl", "pkey", "-in", secret, "-pubout", "-out", public)
    # The command runs in the key file's directory.
    sign = ("openssl", "pkeyutl", "-sign", "-rawin", "-inkey", secret.name)
    sm2 = ("-digest", "sm3", "-pkeyopt", "distid:1234567812345678")
    syndic = network.settings.binaries / "syndic"
    return run(syndic, "keys", "import", "--public", public, "--out", key_file, "--", *sign, *sm2)


def new_token(directory: Path) -> dict[str, str]:
    """Creates a SoftHSM token, and returns the environment variables for using it."""
    tokens, configuration, pin_file = directory / "tokens", directory / "softhsm2.conf", directory / "pin"
    tokens.mkdir()
    configuration.write_text(f"directories.tokendir = {tokens}\n", encoding="utf-8")
    pin = secrets.token_hex(8)
    pin_file.write_text(pin, encoding="utf-8")
    variables = {"SOFTHSM2_CONF": str(configuration), "SYNDIC_PIN_FILE": str(pin_file)}
    pins = ("--pin", pin, "--so-pin", secrets.token_hex(8))
    run("softhsm2-util", "--init-token", "--free", "--label", "bank", *pins, variables=variables)
    return variables


def key_in_token(network: Consortium, key_file: Path, variables: Mapping[str, str]) -> str:
    """Generates a key inside the token, and writes its key file. Returns the public key."""
    uri = f"pkcs11:token=bank;object=treasury?module-path={SOFTHSM}"
    syndic = network.settings.binaries / "syndic"
    return run(syndic, "keys", "new", "--scheme", "p256", "--pkcs11", uri, "--out", key_file, variables=variables)


def pay(network: Consortium, number: int, public: str, key_file: Path, variables: Mapping[str, str]) -> Json:
    """Opens and funds an account whose only key is `public`, and pays Bob from it."""
    payer = network.open_funded(number, public, AMOUNT)
    transfer = ("transfer", AMOUNT, "DEM", "--from", payer, "--to", BOB)
    command = network.command(*transfer, "--key", key_file, "--timeout", PATIENCE_SECONDS)
    outcome = json.loads(run(*command, variables=variables))
    network.written_height = int(outcome["height"])
    credited = network.credits(BOB).count((outcome["transaction"], AMOUNT_IN_CENTS))
    require(credited == 1, f"the payment signed by {public} was credited {credited} times")
    return {"public_key": public, "account": payer, "transaction": outcome["transaction"], "state": outcome["state"]}


def pay_with_each_signer(network: Consortium) -> Json:
    directory = (network.directory / "signers").absolute()
    directory.mkdir(mode=0o700)
    variables = new_token(directory)
    sm2, p256 = directory / "sm2.key", directory / "p256.key"
    signers = (
        ("OpenSSL", "sm2", sm2, key_in_openssl(network, sm2)),
        ("SoftHSM", "p256", p256, key_in_token(network, p256, variables)),
    )
    report = {}
    for number, (name, scheme, key_file, public) in enumerate(signers, start=8101):
        require(public.startswith(f"{scheme}:"), f"the key in {name} is {public}, not a {scheme} key")
        report[name.lower()] = {"scheme": scheme} | pay(network, number, public, key_file, variables)
        say(f"  {name:<10} signed {AMOUNT} DEM with its {scheme} key, final in block {network.written_height}")
    return report
