"""`scripts/demo interbank`: pays a bank's orders from its private ledger to two other banks, through outages."""

import argparse
import signal
import sys
import time
from contextlib import ExitStack
from http.client import HTTPException
from pathlib import Path

import evidence
import outages
import privacy
import retail
import samples
from compare import Comparison, Positions
from core_gateway import CoreGateway, Database
from core_system import CoreSystem
from demokit.commands import run
from demokit.steps import PATIENCE_SECONDS, Json, StepError, concurrently, print_json, require, say, wait_until
from ledgers import Consortium
from orders import CORE_BANK, PAYER_BANK, PRIVATE_BANK, SECOND_CORE_BANK, THIRD_BANK, Order, read_orders
from paying import PaymentFile
from screening import Screening

STOP_SIGNALS = (signal.SIGINT, signal.SIGTERM, signal.SIGHUP)
#: Fewer orders would not show every ending.
ORDERS_MIN = 200
#: Each outage gets every eighth order, up to this many. The rest is paid afterwards.
PORTIONS, PORTION_ORDERS_MAX = 8, 60
#: Above the base port. The test network leaves these free, and a core system's gateway takes two.
CORE_PORT, SCREENING_PORT, DATABASE_PORT, SECOND_CORE_PORT = 50, 52, 53, 54
PROBLEMS_SHOWN = 20


class Demonstration:
    def __init__(self, options: argparse.Namespace, orders: list[Order], cleanup: ExitStack) -> None:
        """Starts everything."""
        self.orders, self.schemas = orders, options.schemas
        syndic, directory, port = options.binaries / "syndic", options.dir, options.base_port
        say(f"1. Starting a shared ledger, the private ledgers of AB and CD, and two core systems in {directory}")
        testnet = (syndic, "testnet", "--dir", directory)
        cleanup.callback(lambda: (directory / "members").exists() and bool(run(*testnet, "down")))
        members = ("--private", f"{PAYER_BANK},{PRIVATE_BANK}", "--accounts-only", SECOND_CORE_BANK)
        run(*testnet, "up", *members, "--no-payment", "--epoch", 0, "--base-port", port)
        self.consortium = Consortium(syndic, directory)
        self.consortium.admit(SECOND_CORE_BANK)
        self.consortium.fund(CORE_BANK, samples.FUNDS)
        self.screening = Screening(port + SCREENING_PORT, orders)
        cleanup.callback(self.screening.stop)
        self.database = Database(directory / "postgres", port + DATABASE_PORT)
        cleanup.callback(self.database.stop)
        shared, database_url = self.consortium.shared, self.database.start()
        self.gateway = CoreGateway(CORE_BANK, shared, port + CORE_PORT, database_url, self.screening.table)
        cleanup.callback(self.gateway.kill)
        receiver = CoreGateway(SECOND_CORE_BANK, shared, port + SECOND_CORE_PORT, database_url, "")
        cleanup.callback(receiver.kill)
        concurrently(CoreGateway.start, (self.gateway, receiver))
        self.exchange = samples.Exchange(self.gateway, receiver, options.samples)
        self.core = CoreSystem(self.gateway, orders)
        cleanup.callback(self.core.stop)
        self.core.start()
        private = self.consortium.private
        concurrently(lambda bank: private[bank].open_customers(bank, orders + retail.ORDERS), private)
        # By default, a file waits out an outage for hours, and no order would time out.
        sending = f"\n[sending]\nexpires_seconds = {outages.EXPIRES_SECONDS}\nfile_wait_seconds = 0\n"
        self.consortium.configure_gateways(self.screening.table + sending)
        self.consortium.await_gateways()

    def tell(self) -> Json:
        consortium, orders = self.consortium, self.orders
        before = Positions.read(consortium)
        say("2. Confirmation of payee")
        report: Json = {"orders": len(orders), "payee_checks": evidence.confirm_payees(consortium, orders)}
        say(f"3. Paying {len(orders)} orders, some of them while:")
        report["outages"] = self.pay_through_outages()
        file = PaymentFile(consortium.private[PAYER_BANK], "orders", orders)
        file.pay()
        told = file.outcomes()
        file.pay()
        report["paid_by_repeating"] = file.summary["paid"]
        require(file.summary["paid"] == 0, f"paying the file again paid {file.summary['paid']} orders")

        say("4. Comparing the books")
        comparison = self.compare(told, before)
        report |= comparison.report()
        say(f"  {report['credited']} orders were credited once, and {report['returned']} were returned once")
        for bank, endings in report["by_payee_bank"].items():
            say(f"  to {bank}: " + ", ".join(f"{count} {name.replace('_', ' ')}" for name, count in endings.items()))
        changes = ", ".join(f"{bank} {amount:+}" for bank, amount in report["settlement_accounts"].items())
        say(f"  each bank's customers gained what its settlement account did: {changes}")

        self.core.stop()
        say("5. Shops on a private ledger and on the shared ledger")
        report["retail"], by_retail = retail.deal(consortium)
        say(f"6. Sample pacs.008 from {CORE_BANK} to {SECOND_CORE_BANK}")
        report["samples"], by_samples = self.exchange.run()
        gains = {
            bank: cents + by_retail.get(bank, 0) + by_samples.get(bank, 0)
            for bank, cents in comparison.settlement.items()
        }
        expected = before.after(gains)
        wait_until(lambda: Positions.read(consortium) == expected, f"the banks have {expected}")

        say("7. Proof and supervision")
        first = report["outages"][0]
        report["proof"] = evidence.prove(consortium, comparison.credited[-1], orders)
        report["bundle"] = evidence.open_bundle(consortium, first["receiver"], first["bundle"])
        report["audits"] = evidence.audit(consortium, gains)
        report["messages"] = evidence.check_messages(self.core, self.schemas)
        say(f"8. What the third member {THIRD_BANK} sees")
        hidden = privacy.secrets_of(orders) | retail.secrets() | self.exchange.secrets()
        return report | {"third_member": privacy.check(consortium.shared, hidden)}

    def pay_through_outages(self) -> list[Json]:
        endured = []
        for number, outage in enumerate(outages.plan(self.consortium, self.gateway, self.database)):
            portion = self.orders[number::PORTIONS][:PORTION_ORDERS_MAX]
            file = PaymentFile(self.consortium.private[PAYER_BANK], f"portion-{number + 1}", portion)
            endured.append(outages.endure(outage, self.consortium, self.screening, file))
            self.consortium.await_gateways()
            self.gateway.await_ready()
            self.core.check()
        return endured

    def compare(self, told: dict[str, str], before: Positions) -> Comparison:
        """Repeats the comparison while the banks are still booking. Waiting cannot hide a doubled payment."""
        deadline = time.monotonic() + PATIENCE_SECONDS
        while True:
            self.core.check()
            comparison = Comparison(self.consortium, self.core, self.orders, told)
            if not comparison.problems:
                comparison.check_balances(before)
            if not comparison.problems:
                break
            problems = "\n  ".join(comparison.problems[:PROBLEMS_SHOWN])
            require(
                time.monotonic() < deadline, f"the books have {len(comparison.problems)} differences:\n  {problems}"
            )
            time.sleep(1)
        missing = comparison.missing_endings()
        require(not missing, f"the books agree, but no order ended as: {', '.join(missing)}")
        return comparison


def demonstrate(options: argparse.Namespace) -> Json:
    orders = read_orders(options.orders, options.limit)
    require(len(orders) >= ORDERS_MIN, f"the demonstration needs at least {ORDERS_MIN} orders, not {len(orders)}")
    with ExitStack() as cleanup:
        try:
            return Demonstration(options, orders, cleanup).tell()
        finally:
            # A second Ctrl-C must not leave servers behind. Unlike SIG_IGN, a handler is not inherited by commands.
            for number in STOP_SIGNALS:
                signal.signal(number, lambda *_: None)
            say("stopping everything")


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    for name in ("--dir", "--binaries", "--orders"):
        parser.add_argument(name, type=Path, required=True)
    parser.add_argument("--base-port", type=int, required=True)
    parser.add_argument("--limit", type=int, help="pay only the first orders of the file")
    parser.add_argument("--schemas", type=Path, help="directory of XSD files; without it, xmllint does not run")
    parser.add_argument("--samples", type=Path, help="directory with pacs.008; without it, some are generated")
    parser.add_argument("--generated", action="store_true", help="the orders are not the real ones")
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    for number in STOP_SIGNALS:
        signal.signal(number, lambda received, _: sys.exit(128 + received))
    started = time.monotonic()
    try:
        report = demonstrate(options)
    except (StepError, OSError, HTTPException) as error:
        say(f"error: {error}")
        return 1
    say("Every order was credited or returned exactly once, and the third member saw no private customer.")
    if options.json:
        print_json(report | {"generated": options.generated, "seconds": round(time.monotonic() - started, 1)})
    return 0


if __name__ == "__main__":
    sys.exit(main())
