"""The `data` check: the current binaries continue a network that a release wrote.

The binaries run with their clock set to a fixed number of days after the recording. The recorded offers, gifts and
idempotency keys therefore never expire, and the result does not depend on today's date.
"""

import shutil
from collections.abc import Sequence
from functools import partial

from gate import bank_store, events, strict_answers, transactions
from gate.api import Api
from gate.clock import DAY_MILLISECONDS, HOUR_MILLISECONDS
from gate.expect import DEADLINE_SECONDS, Json, concurrently, expect, expect_no_faults, require
from gate.release import PROJECT, Context
from gate.stored import StoredNetwork

# The ledger deletes a decided proposal after seven days.
PROPOSALS_KEPT_DAYS = 6
# A stored file expires seven days after its date, and the recorded nodes are stopped on that date.
FILE_WAITS_DAYS = 6
HISTORY_PAGE_SIZE = 20


def check(context: Context) -> str:
    return RecordedNetwork(context).check()


class RecordedNetwork(StoredNetwork):
    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.actions = context.release.load("actions.json")
        # An hour at least, so that the clock never goes back after `submit_transaction_files`.
        self.start_time = self.expected["made"] + max(int(context.days_ahead * DAY_MILLISECONDS), HOUR_MILLISECONDS)
        files = [each for each in self.expected.get("scheduled", []) if each["name"].startswith("the stored ")]
        expiries = [each["due"] + FILE_WAITS_DAYS * DAY_MILLISECONDS for each in files]
        self.has_open_objects = self.start_time < min([self.expected["lasting_until"], *expiries])
        self.has_bank_store = self.has_open_objects and "bank_store" in self.expected

    def check(self) -> str:
        nodes = self.network.nodes
        self.verify_old_files()
        nodes[0].verify(self.binaries)
        self.submit_transaction_files()
        self.clock.set(self.start_time)
        with self.network.running(self.binaries):
            self.expect_clock_is_set()
            compared = sum(concurrently(self.compare_answers, [node.api for node in nodes])) + self.compare_events()
            self.network.eventually(self.expect_reservations_follow_the_clock)
            if self.has_open_objects:
                self.expect_scheduled_payments()
            if self.has_bank_store:
                compared += bank_store.expect_records(nodes[-1].api, self.expected)
            height = self.transact()
            self.network.expect_agreement(height)
            self.network.expect_sound_audit(self.binaries)
            self.verify_new_proofs()
            self.expect_testnet_status()
        nodes[0].verify(self.binaries)
        self.restore_backup(height)
        scope = "" if self.has_open_objects else "; the open objects have expired and were NOT checked"
        return f"{self.expected['height']} blocks replayed, {compared} answers compared, backup restored{scope}"

    def verify_old_files(self) -> None:
        run = self.binaries.run
        chain = self.expected["chain"]
        require(chain in run("syndic", "genesis", "check", "genesis.json"), f"the chain id is no longer {chain}")
        run("syndic", "verify", "files/proof-balance.json", "--genesis", "genesis.json")
        run("syndic", "verify", "files/proof-receipt.json", "--genesis", "genesis.json")
        run("syndic", "verify", "files/proof-from-checkpoint.json", "--checkpoint", "files/checkpoint.json")
        proof = (self.workdir / "files" / "proof-balance.json").read_text(encoding="utf-8")
        (self.workdir / "forged.json").write_text(proof.replace('"available": "', '"available": "1'), encoding="utf-8")
        run("syndic", "verify", "forged.json", "--genesis", "genesis.json", status=1)
        for action in self.actions.get("offline", []):
            self.run_action(action)
        for command in self.actions.get("node_files", []):
            run("syndic-node", *command.split())

    def submit_transaction_files(self) -> None:
        """Transaction files and payment codes soon expire, so the network first runs at the time of the recording."""
        if actions := self.actions.get("transaction_files"):
            with self.network.running(self.binaries):
                for action in actions:
                    self.run_action(action)

    def expect_clock_is_set(self) -> None:
        elapsed = int(self.api.get("/v1/status")["node_time"]) - self.start_time
        require(abs(elapsed) < HOUR_MILLISECONDS, "scripts/clock.c did not set the clock of the nodes")

    def compare_answers(self, api: Api) -> int:
        answers = {"/v1/status": {"chain": self.expected["chain"]}, **self.expected["forever"]}
        if self.has_open_objects:
            answers.update(self.expected["lasting"])
        if self.context.days_ahead < PROPOSALS_KEPT_DAYS:
            answers.update(self.expected["proposals"])
        for path, wanted in answers.items():
            expect(api.url + path, api.get(path), wanted)
        growing = [self.expected["ending_account"]["account"], *self.expected.get("growing", [])]
        for account, wanted in self.expected["histories"].items():
            found = api.history(account, HISTORY_PAGE_SIZE)
            # Releasing an expired reservation adds an entry, and so does a scheduled payment.
            may_grow = not self.has_open_objects or account in growing
            expect(f"history of {account}", found[-len(wanted) :] if may_grow else found, wanted)
        return len(answers) + len(self.expected["histories"])

    def compare_events(self) -> int:
        release = self.context.release
        if not release.has("events.json"):
            return 0
        recorded, is_strict = release.load_answers("events.json"), strict_answers.rules(release) is not None
        for query, wanted in recorded.items():
            found = events.read(self.api, query, self.expected["height"])
            expect_no_faults(events.faults(f"/v1/events?{query}", wanted, found, "cursor", is_strict))
        return sum(len(wanted) for wanted in recorded.values())

    def expect_scheduled_payments(self) -> None:
        """The nodes make the payments that fell due since the recording, and no others."""
        for payment in self.expected.get("scheduled", []):
            is_due = payment["due"] < int(self.api.get("/v1/status")["node_time"])
            self.network.eventually(partial(self.expect_available, payment, payment["amount"] if is_due else 0))

    def expect_available(self, payment: Json, amount: int) -> None:
        expect(payment["name"], self.api.available(payment["payee"], payment["asset"]), amount)

    def expect_reservations_follow_the_clock(self) -> None:
        """One account has short-lived reservations: each is held until it expires, and released after that."""
        now, owner = int(self.api.get("/v1/status")["node_time"]), self.expected["ending_account"]
        held = dict.fromkeys(owner["totals"], 0)
        for reservation in self.expected["ending"]:
            path = reservation["path"]
            if reservation["until"] > now:
                expect(path, self.api.get(path), reservation["before"])
                held[reservation["asset"]] += reservation["amount"]
            elif self.has_open_objects:
                expect(path, self.api.get(path), reservation["after"])
        wanted = [
            {"asset": asset, "available": str(total - held[asset]), "held": str(held[asset])}
            for asset, total in sorted(owner["totals"].items())
        ]
        expect(f"balances of {owner['account']}", self.api.balances(owner["account"]), wanted)

    def transact(self) -> int:
        """Runs `actions.json`, and returns the height of its last transaction."""
        accounts, actions = self.expected["accounts"], self.actions
        payee, asset = accounts[actions["payee"]], actions["asset"]
        before = self.api.available(payee, asset)
        height = self.apply_all(actions["payments"])
        if self.has_open_objects:
            self.run_without_effect([*actions["repetitions"], *actions.get("reads", [])])
            path = f"/v1/accounts/{accounts[actions['unchanged_account']]}/balances"
            expect("balances after repeating old orders", self.api.get(path), self.expected["lasting"][path])
        expect("amount received", self.api.available(payee, asset) - before, actions["received"])
        return self.complete_open_objects() if self.has_open_objects else height

    def run_without_effect(self, actions: Sequence[Json]) -> None:
        """They change nothing, so they run concurrently. Only those of `pay-file` can share a journal."""
        files = [action for action in actions if action["command"].startswith("pay-file")]
        sequences = [files, *([action] for action in actions if action not in files)]
        concurrently(lambda sequence: [self.run_action(action) for action in sequence], sequences)

    def complete_open_objects(self) -> int:
        for action in self.actions.get("instructions", []):
            key = transactions.read_key(self.workdir / f"keys/{action['signer']}.key")
            transactions.apply(self.api, key, action["instruction"])
        for action in self.actions.get("approvals", []):
            self.run_action(action)
        height = self.apply_all(self.actions["open_objects"])
        for action in self.actions.get("afterwards", []):
            self.run_action(action)
        for name, amount in self.actions.get("balances", {}).items():
            payment = {"name": name, "payee": self.expected["accounts"][name], "asset": self.actions["asset"]}
            self.network.eventually(partial(self.expect_available, payment, amount))
        return height

    def apply_all(self, actions: Sequence[Json]) -> int:
        height = 0
        for action in actions:
            outcome = self.run_action(action, "--timeout", str(DEADLINE_SECONDS - 30))
            expect(action["command"], outcome, {"state": "applied"})
            height = int(outcome["height"])
        return height

    def verify_new_proofs(self) -> None:
        """The old genesis and the old checkpoint are still trust anchors for new proofs."""
        run = self.binaries.run
        checkpoint = ("--checkpoint", "files/checkpoint.json")
        prove = ("syndic", "proof", "balance", self.expected["accounts"][self.actions["payee"]], self.actions["asset"])
        run("syndic", "checkpoint", "new-checkpoint.json", *checkpoint)
        for flags, anchor in (((), ("--genesis", "genesis.json")), (checkpoint, checkpoint)):
            (self.workdir / "new-proof.json").write_text(run(*prove, *flags), encoding="utf-8")
            run("syndic", "verify", "new-proof.json", *anchor)

    def expect_testnet_status(self) -> None:
        table = self.binaries.run(str(PROJECT / "scripts" / "testnet"), "status", "--dir", str(self.workdir))
        is_complete = all(node.api.url in table for node in self.network.nodes) and "stopped" not in table
        require(is_complete, f"scripts/testnet status does not show four running nodes:\n{table}")

    def restore_backup(self, height: int) -> None:
        """Replaces the last node's chain and bank store with the old backup. It keeps its vote journal."""
        node = self.network.nodes[-1]
        for part in ("chain", "batches", *(["bank-store"] if self.has_bank_store else [])):
            shutil.rmtree(node.directory / "data" / part)
        self.binaries.run("syndic-node", "restore", "backup", "--config", str(node.config))
        node.verify(self.binaries)
        with self.network.running(self.binaries):
            self.network.expect_agreement(height)
            if self.has_bank_store:
                bank_store.expect_records(node.api, self.expected)
                bank_store.continue_work(node.api, self.workdir / "keys", self.expected["accounts"]["shop"])
