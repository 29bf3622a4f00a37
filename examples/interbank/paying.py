"""Pays orders on AB's private ledger with `syndic pay-file`, as its customers do."""

import csv
import json
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager

from demokit.accounts import from_minor_units
from demokit.steps import PATIENCE_SECONDS, Json, StepError
from ledgers import CUSTOMERS_KEY, Ledger
from orders import CURRENCY, Order

LAYOUT = f"""\
payer.account_column = "payer"
payee.account_column = "payee"
amount = {{ column = "amount", asset = "{CURRENCY}" }}
order.column = "order"
end_to_end_id.column = "reference"
remittance.column = "remittance"
"""
#: The exit statuses of `syndic pay-file` that ask for a repetition, and those after which every order has its outcome.
UNFINISHED, FINISHED = (3, 4), (0, 1)
ATTEMPTS_MAX = 3


class PaymentFile:
    """All files have the same run, so an order that is in two of them is paid once."""

    def __init__(self, ledger: Ledger, name: str, orders: list[Order]) -> None:
        self.path = ledger.directory / "files" / f"{name}.csv"
        self.result, self.log = self.path.with_suffix(".result.csv"), self.path.with_suffix(".log")
        layout = self.path.with_suffix(".toml")
        layout.write_text(LAYOUT)
        with self.path.open("w", newline="", encoding="utf-8") as file:
            writer = csv.writer(file)
            writer.writerow(("order", "reference", "payer", "payee", "amount", "remittance"))
            for each in orders:
                accounts = each.payer.account, each.payee.account
                writer.writerow((each.id, each.id, *accounts, from_minor_units(each.cents), each.remittance))
        files = ("--layout", layout, "--result", self.result, "--payer-key", ledger.cli.key(CUSTOMERS_KEY))
        options = ("--run", "orders", "--allow-similar", "--timeout", PATIENCE_SECONDS)
        command = (ledger.program, "--node", ",".join(ledger.urls), "--json", "pay-file", self.path, *files, *options)
        self.command = [str(word) for word in command]
        self.summary: Json = {}

    @contextmanager
    def paying(self) -> Iterator[subprocess.Popen[bytes]]:
        """Pays while the block runs, and then repeats the command until no order is pending."""
        with self._attempt() as process:
            yield process
        for _ in range(ATTEMPTS_MAX - 1):
            if process.returncode in UNFINISHED:
                with self._attempt() as process:
                    pass
        if process.returncode not in FINISHED:
            raise StepError(f"syndic pay-file exited with status {process.returncode}:\n{self.log.read_text()}")
        self.summary = json.loads(self.path.with_suffix(".json").read_text())

    def pay(self) -> None:
        with self.paying():
            pass

    def outcomes(self) -> dict[str, str]:
        """What the customer is told about each order."""
        with self.result.open(newline="", encoding="utf-8-sig") as file:
            return {row["order"]: row["outcome"] for row in csv.DictReader(file)}

    @contextmanager
    def _attempt(self) -> Iterator[subprocess.Popen[bytes]]:
        with (
            self.path.with_suffix(".json").open("wb") as output,
            self.log.open("ab") as log,
            subprocess.Popen(self.command, stdin=subprocess.DEVNULL, stdout=output, stderr=log) as process,
        ):
            try:
                yield process
                process.wait()
            finally:
                process.kill()
