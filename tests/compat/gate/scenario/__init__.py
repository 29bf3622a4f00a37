"""A consortium's first days, which use every instruction family that was added after release 0.1.0.

`gate.record` plays it with a release's binaries and stores the result. The `old-clients` check plays it with a
release's CLI and bridge against the current nodes. Commands for a later protocol therefore need a condition on the
protocol of the release.
"""

import shutil
import time
from collections.abc import Callable

from gate import bridge, mirror
from gate.binaries import Binaries
from gate.bridge import Bridge
from gate.clock import DAY_MILLISECONDS, Clock
from gate.expect import Json
from gate.network import POSTGRES_PORT_OFFSET
from gate.scenario import (
    credentials,
    endings,
    files,
    first_day,
    last_day,
    machines,
    protocol_4,
    protocol_5,
    protocol_6,
    protocol_7,
)
from gate.scenario.session import Session

EPOCH_SECONDS = 20
# Long enough for a key recovery, and for the first payment of a standing order.
PAUSE_DAYS = 4


class Scenario:
    """`servers` create and run the network; `clients` are the CLI and the bridge. Both work in the same directory."""

    def __init__(self, servers: Binaries, clients: Binaries, base_port: int, protocol: int) -> None:
        """`protocol` is the newest one that the clients know."""
        self.has_protocol_4 = protocol >= protocol_4.PROTOCOL
        self.has_protocol_5 = protocol >= protocol_5.PROTOCOL
        self.has_protocol_6 = protocol >= protocol_6.PROTOCOL
        self.has_protocol_7 = protocol >= protocol_7.PROTOCOL
        self.base_port, self.workdir = base_port, servers.workdir
        self.clock = Clock(self.workdir.parent)
        self.servers = servers.with_variables(self.clock.variables)
        self.session = Session(clients.with_variables(self.clock.variables), base_port)
        self.network = self.session.network
        self.bridge = Bridge(self.session.binaries, base_port)
        # The last block whose events the bridge has delivered, and what the bridge showed then.
        self.height = 0
        self.metrics: Json = None
        self.columns: Json = None
        self.rows: Json = None

    def play(self, addition: Callable[[Session], None] | None = None) -> None:
        """Leaves a stopped network, with the bridge's cursor and a dump of its mirror as of the first day.

        `addition` runs at the start of the last day.
        """
        self.clock.set(int(time.time() * 1000) - PAUSE_DAYS * DAY_MILLISECONDS)
        self.network.create_testnet(self.servers, EPOCH_SECONDS)
        credentials.issue(self.servers, self.session, self.base_port, has_dead_letters=self.has_protocol_4)
        if self.has_protocol_4:
            machines.create(self.servers, self.network, self.base_port)
        if self.has_protocol_6:
            machines.invite(self.servers, self.network)
        if self.has_protocol_7:
            machines.begin_repositories(self.servers)
        cursors, saved = self.workdir / "bridge/data", self.workdir.parent / "cursors"
        with mirror.postgres(self.workdir / "postgres", self.base_port + POSTGRES_PORT_OFFSET) as database:
            with self.network.running(self.servers), self.bridge.running():
                first_day.play(self.session)
                endings.play(self.session)
                if self.has_protocol_4:
                    protocol_4.first_day(self.session)
                if self.has_protocol_5:
                    protocol_5.first_day(self.session)
                if self.has_protocol_6:
                    protocol_6.first_day(self.session)
                if self.has_protocol_7:
                    protocol_7.first_day(self.session)
                self.bridge.wait_for(self.session.height)
            (self.workdir / "bridge/mirror.sql").write_text(database.dump(bridge.SCHEMA), encoding="utf-8")
            shutil.copytree(cursors, saved)
            if self.has_protocol_7:
                self.servers.run("syndic-node", *machines.INCREMENTAL_BACKUP.split())

            self.clock.set(int(time.time() * 1000))
            with self.network.running(self.servers), self.bridge.running():
                if addition:
                    addition(self.session)
                if self.has_protocol_5:
                    protocol_5.last_day(self.session)
                last_day.play(self.session)
                if self.has_protocol_4:
                    protocol_4.last_day(self.session)
                if self.has_protocol_6:
                    protocol_6.last_day(self.session)
                if self.has_protocol_7:
                    protocol_7.last_day(self.session)
                files.write(self.session)
                self.height = self.session.height
                self.bridge.wait_for(self.height)
                self.network.expect_agreement(self.height)
                self.metrics, self.columns = self.bridge.metric_families(), database.columns(bridge.SCHEMA)
                self.rows = database.rows(bridge.SCHEMA)
        shutil.copytree(saved, cursors, dirs_exist_ok=True)
