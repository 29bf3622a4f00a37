"""`scripts/demo integration`: connects the SDKs, gRPC, Kafka, PostgreSQL and a webhook to a network."""

import argparse
import signal
import sys
from contextlib import ExitStack
from http.client import HTTPException
from pathlib import Path

import clients
import compare
import outages
import signers
from bridge import Bridge
from common import CHECKOUT, Settings, run
from demokit.steps import Json, StepError, print_json, say
from network import Consortium
from orders import Payer, read_orders
from receiver import Receiver
from services import Broker, Database

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)


def try_clients(network: Consortium, options: argparse.Namespace) -> Json:
    token = clients.open_grpc(network)
    say("each SDK pays once:")
    sdks = clients.pay_with_each_sdk(network)
    say("keys outside syndic:")
    signed = signers.pay_with_each_signer(network)
    say("gRPC:")
    grpc = clients.try_grpcurl(network, options.grpcurl, token)
    return {"sdks": sdks, "signers": signed, "grpc": grpc | clients.run_go_client(network, options.grpc_client, token)}


def pay_through_outages(network: Consortium, path: Path, cleanup: ExitStack) -> Json:
    settings = network.settings
    say("starting Kafka, PostgreSQL, a webhook receiver and syndic-bridge")
    broker, database = Broker(settings), Database(settings)
    for service in (broker, database):
        cleanup.callback(service.stop)
        service.start()
    bridge = Bridge(settings, network.preferred_urls, broker, database)
    receiver = Receiver(settings.port("webhook"), bridge.secret)
    cleanup.callback(receiver.stop)
    cleanup.callback(bridge.stop)
    bridge.start()

    orders, plan = read_orders(path), outages.plan(network, bridge, broker, database, receiver)
    payer = Payer(network, orders, outages.PORTIONS_PER_OUTAGE * len(plan))
    payer.fund()
    bridge.await_height(network.mark())
    say(f"paying {len(orders)} orders in portions, while:")
    endured = [outages.endure(outage, network, bridge, payer) for outage in plan]

    say("comparing every account:")
    ledger = compare.Ledger.read(network)
    report = {
        "orders": len(orders),
        "outages": endured,
        "ledger": compare.check_ledger(ledger, orders),
        "postgres": compare.check_database(ledger, database),
        "kafka": compare.check_topic(ledger, broker),
        "webhooks": compare.check_webhooks(ledger, receiver),
        "replayed": compare.check_replay(network, bridge, receiver),
    }
    reports = settings.directory / "reports.txt"
    reports.write_text(compare.run_reports(ledger, database) + "\n", encoding="utf-8")
    say(f"  reports     the output of bridge/reports.sql is in {reports}")
    return report


def demonstrate(options: argparse.Namespace) -> Json:
    network = Consortium(Settings(options.dir, options.binaries, options.base_port))
    with ExitStack() as cleanup:
        try:
            cleanup.callback(network.stop)
            say(f"starting a network of 4 nodes in {options.dir}")
            network.start()
            if options.orders is None:
                run(CHECKOUT / "scripts" / "sample-data", "berka", options.dir)
            orders = options.orders or options.dir / "berka" / "order.csv"
            report = try_clients(network, options) | pay_through_outages(network, orders, cleanup)
            return report | {"generated": options.orders is None}
        finally:
            # A second Ctrl-C must not leave servers behind. Unlike SIG_IGN, a handler is not inherited by commands.
            for number in STOP_SIGNALS:
                signal.signal(number, lambda *_: None)
            say("stopping everything")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("--dir", "--binaries", "--grpcurl", "--grpc-client"):
        parser.add_argument(name, type=Path, required=True)
    parser.add_argument("--base-port", type=int, required=True)
    parser.add_argument("--orders", type=Path, help="default: generated orders")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    for number in STOP_SIGNALS:
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    try:
        report = demonstrate(options)
    except (StepError, OSError, HTTPException) as error:
        say(f"error: {error}")
        return 1
    say("PostgreSQL, the Kafka topic and the webhooks agree with the ledger.")
    if options.json:
        print_json(report)
    return 0


if __name__ == "__main__":
    sys.exit(main())
