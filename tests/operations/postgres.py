"""A PostgreSQL server on loopback, with TLS and the access rule of the production guide."""

import os
import shutil
import signal
import subprocess
import tempfile
from pathlib import Path

import manual
from machines import PATIENCE_SECONDS, Machine, eventually

# PostgreSQL refuses to run as root.
USER = "postgres" if os.geteuid() == 0 else None


class Server:
    def __init__(self, administrator: Machine, name: str) -> None:
        self.administrator, self.name, self.port = administrator, name, administrator.case.port()
        self.url = f"postgresql://postgres@127.0.0.1:{self.port}/bank"
        self.process: subprocess.Popen[bytes] | None = None
        # The server's user may be unable to reach the working directory.
        self.home = Path(tempfile.mkdtemp(prefix="syndic-postgres.", dir="/var/tmp"))
        self.data = self.home / "data"
        administrator.case.cleanup.callback(shutil.rmtree, self.home)
        administrator.case.cleanup.callback(self.stop)
        for file in ("database-ca.pem", "database.key"):
            shutil.copy(administrator.directory / file, self.home)
        if USER:
            for path in (self.home, *self.home.iterdir()):
                shutil.chown(path, USER)

    def launch(self, *command: str | Path) -> subprocess.Popen[bytes]:
        with (self.administrator.directory / f"{self.name}.log").open("a") as log:
            environment = {**self.administrator.environment, "HOME": str(self.home)}
            return subprocess.Popen(command, cwd=self.home, env=environment, user=USER, stdout=log, stderr=log)

    def initialise(self) -> None:
        initdb = self.launch("initdb", "-D", self.data, "-U", "postgres", "-E", "UTF8", "--locale", "C", "--no-sync")
        assert initdb.wait(PATIENCE_SECONDS) == 0, "initdb failed"
        nodes = manual.block("production.md", "Create the database", "hostssl", {"10.0.1.0/24": "127.0.0.1/32"})
        (self.data / "pg_hba.conf").write_text(f"host all,replication postgres 127.0.0.1/32 trust\n{nodes}")
        self.start()

    def replicate(self, primary: Server) -> None:
        self.stop()
        shutil.rmtree(self.data)
        options = ["--write-recovery-conf", "--checkpoint=fast", "--no-sync"]
        copy = self.launch("pg_basebackup", "--dbname", primary.url, "-D", self.data, *options)
        assert copy.wait(PATIENCE_SECONDS) == 0, "pg_basebackup failed"
        self.start()

    def start(self) -> None:
        settings = ["fsync=off", "shared_buffers=16MB", "ssl=on"]
        settings += [f"ssl_cert_file={self.home}/database-ca.pem", f"ssl_key_file={self.home}/database.key"]
        address = ["-h", "127.0.0.1", "-p", str(self.port), "-k", ""]
        self.process = self.launch("postgres", "-D", self.data, *address, *(f"--{each}" for each in settings))
        ready = f"pg_isready --dbname {self.url}"
        eventually(f"{self.name} accepts connections", lambda: self.administrator.attempt(ready).returncode == 0)

    def stop(self) -> None:
        if self.process:
            self.signal_all(signal.SIGCONT)
            self.process.send_signal(signal.SIGINT)
            self.process.wait(PATIENCE_SECONDS)
            self.process = None

    def signal_all(self, number: signal.Signals) -> None:
        """Each of the server's processes has a process group of its own."""
        assert self.process
        self.process.send_signal(number)
        for status in Path("/proc").glob("[0-9]*/status"):
            try:
                if f"\nPPid:\t{self.process.pid}\n" in status.read_text():
                    os.kill(int(status.parent.name), number)
            except FileNotFoundError, ProcessLookupError:
                continue

    def sql(self, statement: str, database: str = "bank") -> str:
        url = self.url.removesuffix("bank") + database
        return self.administrator.run(f"psql -XAtq -v ON_ERROR_STOP=1 --dbname {url}", statement).strip()

    def create_bank(self, password: str) -> None:
        script = manual.block("production.md", "Create the database", "CREATE ROLE")
        (self.administrator.directory / "create.sql").write_text(script)
        url = self.url.removesuffix("bank") + "postgres"
        self.administrator.run(f"psql -X -v ON_ERROR_STOP=1 --dbname {url} --file create.sql", f"{password}\n" * 2)
