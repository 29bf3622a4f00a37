"""The `data` check: the current binaries continue a network that a release wrote.

The binaries run with their clock set to a fixed number of days after the recording. The recorded offers, gifts and
idempotency keys therefore never expire, and the result does not depend on today's date.
"""

import re
import shlex
import shutil
import subprocess
import time
from collections.abc import Sequence

from gate.api import Api
from gate.binaries import Binaries
from gate.expect import DEADLINE_SECONDS, Json, expect, require
from gate.network import Network
from gate.release import PROJECT, Context

DAY_MILLISECONDS = 86_400_000
# Networks are recorded with this base port.
RECORDED_BASE_PORT = 21000
# The ledger deletes a decided proposal after seven days.
PROPOSALS_KEPT_DAYS = 6
HISTORY_PAGE_SIZE = 20


def check(context: Context) -> str:
    return RecordedNetwork(context).check()


class RecordedNetwork:
    def __init__(self, context: Context) -> None:
        self.context = context
        self.expected = context.release.load("expected.json")
        self.actions = context.release.load("actions.json")
        self.workdir = context.binaries.workdir
        self.network = Network(self.workdir, context.base_port)
        self.api = self.network.nodes[0].api
        self.start_time = self.expected["made"] + int(context.days_ahead * DAY_MILLISECONDS)
        self.has_open_objects = self.start_time < self.expected["lasting_until"]
        self.binaries = with_clock(context.binaries, self.start_time)

    def check(self) -> str:
        nodes = self.network.nodes
        self.unpack()
        self.verify_old_files()
        nodes[0].verify(self.binaries)
        with self.network.running(self.binaries):
            self.expect_clock_is_set()
            compared = sum(self.compare_answers(node.api) for node in nodes)
            self.network.eventually(self.expect_reservations_follow_the_clock)
            height = self.transact()
            self.network.expect_agreement(height)
            self.network.expect_sound_audit(self.binaries)
            self.verify_new_proofs()
            self.expect_testnet_status()
        nodes[0].verify(self.binaries)
        self.restore_backup(height)
        scope = "" if self.has_open_objects else "; the open objects have expired and were NOT checked"
        return f"{self.expected['height']} blocks replayed, {compared} answers compared, backup restored{scope}"

    def unpack(self) -> None:
        archive = self.context.release.directory / "network.tar.gz"
        subprocess.run(["tar", "-xzpf", archive, "--no-same-owner"], cwd=self.workdir, check=True)
        for path in [self.workdir / "members", *(node.config for node in self.network.nodes)]:
            path.write_text(self.with_own_ports(path.read_text(encoding="utf-8")), encoding="utf-8")

    def with_own_ports(self, text: str) -> str:
        shift = self.context.base_port - RECORDED_BASE_PORT
        return re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(int(port[0]) + shift), text)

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

    def expect_clock_is_set(self) -> None:
        elapsed = int(self.api.get("/v1/status")["node_time"]) - self.start_time
        require(abs(elapsed) < DAY_MILLISECONDS / 24, "scripts/clock.c did not set the clock of the nodes")

    def compare_answers(self, api: Api) -> int:
        answers = {"/v1/status": {"chain": self.expected["chain"]}, **self.expected["forever"]}
        if self.has_open_objects:
            answers.update(self.expected["lasting"])
        if self.context.days_ahead < PROPOSALS_KEPT_DAYS:
            answers.update(self.expected["proposals"])
        for path, wanted in answers.items():
            expect(api.url + path, api.get(path), wanted)
        for account, wanted in self.expected["histories"].items():
            found = api.history(account, HISTORY_PAGE_SIZE)
            # Releasing an expired reservation adds an entry.
            may_grow = not self.has_open_objects or account == self.expected["ending_account"]["account"]
            expect(f"history of {account}", found[-len(wanted) :] if may_grow else found, wanted)
        return len(answers) + len(self.expected["histories"])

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
            for action in actions["repetitions"]:
                expect(action["command"], self.run_action(action), action["answer"])
            path = f"/v1/accounts/{accounts[actions['unchanged_account']]}/balances"
            expect("balances after repeating old orders", self.api.get(path), self.expected["lasting"][path])
        expect("amount received", self.api.available(payee, asset) - before, actions["received"])
        return self.apply_all(actions["open_objects"]) if self.has_open_objects else height

    def apply_all(self, actions: Sequence[Json]) -> int:
        height = 0
        for action in actions:
            outcome = self.run_action(action, "--timeout", str(DEADLINE_SECONDS - 30))
            expect(action["command"], outcome, {"state": "applied"})
            height = int(outcome["height"])
        return height

    def run_action(self, action: Json, *flags: str) -> Json:
        names = {**self.expected["accounts"], **self.expected["objects"]}
        words = [self.with_own_ports(word.format(**names)) for word in shlex.split(action["command"])]
        return self.binaries.with_variables(action.get("environment", {})).syndic_json(*words, *flags)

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
        """Replaces the last node's chain with the old backup. The node keeps its vote journal and catches up."""
        node = self.network.nodes[-1]
        for part in ("chain", "batches"):
            shutil.rmtree(node.directory / "data" / part)
        self.binaries.run("syndic-node", "restore", "backup", "--config", str(node.config))
        node.verify(self.binaries)
        with self.network.running(self.binaries):
            self.network.expect_agreement(height)


def with_clock(binaries: Binaries, milliseconds: int) -> Binaries:
    """Preloads `scripts/clock.c`, so that the binaries' clock now reads `milliseconds` since 1970 and runs on."""
    library, link = binaries.workdir / "clock.so", binaries.workdir / "clock-offset"
    subprocess.run(["cc", "-shared", "-fPIC", "-o", library, PROJECT / "scripts" / "clock.c"], check=True)
    link.symlink_to(str(int(milliseconds / 1000 - time.time()) + 1))
    return binaries.with_variables({"LD_PRELOAD": str(library), "CLOCK_AHEAD_LINK": str(link)})
