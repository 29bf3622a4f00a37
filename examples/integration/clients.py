"""The ledger's clients: the first payment of each SDK, grpcurl, and a generated gRPC client."""

import json
import re
from pathlib import Path

from common import CHECKOUT, run
from demokit.steps import Json, require, say
from network import ALICE, BOB, TLS_NODE, Consortium

LANGUAGES = ("go", "java", "python", "typescript")
EXAMPLE_AMOUNT = "1250"
#: grpcurl exits with 64 plus the gRPC status code.
PERMISSION_DENIED, UNAUTHENTICATED = 64 + 7, 64 + 16


def pay_with_each_sdk(network: Consortium) -> Json:
    """Runs the examples, and returns the transaction of each."""
    variables = {
        "SYNDIC_NODE": network.url(1),
        "SYNDIC_KEY_FILE": str(network.key("alice")),
        "SYNDIC_TO": BOB,
    }
    holder = run(network.settings.binaries / "syndic", "keys", "show", network.key("alice"))
    transactions = {}
    for number, language in enumerate(LANGUAGES, start=8001):
        # The examples use the same idempotency key, so each needs a payer of its own.
        variables["SYNDIC_FROM"] = network.open_funded(number, holder, "100")
        before = network.credits(BOB)
        printed = run(CHECKOUT / "sdk" / language / "conformance", "--example", variables=variables)
        ids = re.findall(r"\b[0-9a-f]{64}\b", printed)
        require(len(ids) == 1, f"the {language} example printed no transaction id: {printed}")
        network.written_height = int(network.get(f"/v1/transactions/{ids[0]}")["height"])
        expected = [*before, (ids[0], EXAMPLE_AMOUNT)]
        require(network.credits(BOB) == expected, f"the {language} SDK did not pay exactly once")
        say(f"  {language:<10} paid 12.50 DEM in block {network.written_height}")
        transactions[language] = ids[0]
    return transactions


def open_grpc(network: Consortium) -> str:
    """Opens gRPC on node 1, and with TLS on another node. Returns a token that is limited to Alice's account."""
    network.administer(TLS_NODE, "certificate", "new", "--host", "127.0.0.1")
    token = network.administer(TLS_NODE, "token", "create", "shop", "--role", "submitter", "--scope", ALICE)
    network.configure(1, f'grpc = "127.0.0.1:{network.settings.port("grpc")}"')
    network.configure(TLS_NODE, f'grpc = "https://127.0.0.1:{network.settings.port("grpc-tls")}"')
    return token


def try_grpcurl(network: Consortium, grpcurl: Path, token: str) -> Json:
    plain = ("-plaintext", f"127.0.0.1:{network.settings.port('grpc')}")
    tls = ("-cacert", network.ca, f"127.0.0.1:{network.settings.port('grpc-tls')}")
    # grpcurl reads the token from its environment, which keeps it out of the process list.
    authorized = ("-expand-headers", "-H", "authorization: Bearer ${TOKEN}")
    # With the .proto file, a refusal comes from the call itself and not from reflection.
    proto = ("-import-path", CHECKOUT / "grpc" / "proto", "-proto", "syndic/v1/ledger.proto")

    def balances(account: str, *options: object, status: int = 0) -> str:
        request = ("-emit-defaults", "-d", json.dumps({"account": account}))
        method = "syndic.v1.Ledger/GetBalances"
        return run(grpcurl, *request, *options, method, variables={"TOKEN": token}, statuses=[status])

    services = run(grpcurl, *plain, "list").split()
    require({"syndic.v1.Ledger", "grpc.health.v1.Health"} <= set(services), f"reflection lists only {services}")

    # Both nodes have executed the payments once these reads return.
    network.get("/v1/status", TLS_NODE)
    expected = network.get(f"/v1/accounts/{ALICE}/balances")["balances"]
    for options in (plain, (*authorized, *tls)):
        found = json.loads(balances(ALICE, *options))["balances"]
        require(found == expected, f"gRPC reports the balances {found}, but HTTP reports {expected}")
    balances(ALICE, *proto, *tls, status=UNAUTHENTICATED)
    balances(BOB, *proto, *authorized, *tls, status=PERMISSION_DENIED)

    health = json.loads(run(grpcurl, *plain, "grpc.health.v1.Health/Check"))["status"]
    require(health == "SERVING", f"the health service reports {health}")
    say("  grpcurl    reflection, health and balances work; no token and the wrong scope are refused")
    return {"services": services, "health": health}


def run_go_client(network: Consortium, program: Path, token: str) -> Json:
    connection = ("-address", f"127.0.0.1:{network.settings.port('grpc-tls')}", "-ca", network.ca)
    payer = ("-chain", network.get("/v1/status")["chain"], "-key", network.key("alice"), "-from", ALICE, "-to", BOB)
    report: Json = json.loads(run(program, *connection, *payer, variables={"SYNDIC_TOKEN": token}))
    say(
        f"  Go client  {report['applied']} payments applied, singly and in a stream; "
        f"{report['bookings']} bookings agree in {report['history_pages']} history pages and in resumed events"
    )
    return report
