"""Machines with a directory and a node each, and the frame of a test case."""

import json
import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import time
import urllib.error
import urllib.request
from collections.abc import Callable, Iterable, Sequence
from contextlib import ExitStack
from functools import partial
from pathlib import Path
from typing import Any

import manual
from demokit.steps import wait_until

PATIENCE_SECONDS = 90
HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))
# The caller's settings must not lead a command to another node or database.
ENVIRONMENT = {name: value for name, value in os.environ.items() if not name.startswith(("SYNDIC_", "PG"))}


def eventually[T](what: str, check: Callable[[], T | None]) -> T:
    return wait_until(check, what, PATIENCE_SECONDS)


def end(process: subprocess.Popen[bytes]) -> None:
    process.kill()
    process.wait()


class Case:
    def __init__(self, name: str, first_port: int, cleanup: ExitStack) -> None:
        self.name, self.cleanup, self.started = name, cleanup, time.monotonic()
        self.directory = Path(tempfile.mkdtemp(prefix=f"{name}-", dir=".")).resolve()
        self.ports = iter(range(first_port, first_port + 100))

    def port(self) -> int:
        for port in self.ports:
            with socket.socket() as probe:
                probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
                try:
                    probe.bind(("127.0.0.1", port))
                except OSError:
                    continue
            return port
        raise AssertionError("no port is free")

    def address(self) -> str:
        return f"127.0.0.1:{self.port()}"

    def passed(self, what: str) -> None:
        print(f"ok: {self.name}, {time.monotonic() - self.started:.0f} s: {what}", flush=True)


def main(name: str, test: Callable[[Case], None]) -> None:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    with ExitStack() as cleanup:
        case = Case(name, int(sys.argv[1]), cleanup)
        try:
            test(case)
        except Exception:
            for log in sorted(case.directory.glob("*/*.log")):
                print(f"==> {log}", *log.read_text().splitlines()[-8:], sep="\n", file=sys.stderr)
            raise


class Machine:
    def __init__(self, case: Case, name: str) -> None:
        self.case, self.name, self.directory = case, name, case.directory / name
        self.directory.mkdir()
        self.code = name.upper()
        self.listen, self.api, self.metrics = case.address(), case.address(), case.address()
        self.environment = {**ENVIRONMENT, "SYNDIC_NODE": f"http://{self.api}", "HOME": str(self.directory)}
        self.node: subprocess.Popen[bytes] | None = None

    def attempt(self, command: str, typed: str = "") -> subprocess.CompletedProcess[str]:
        """Without a terminal, psql reads passwords from standard input."""
        return subprocess.run(
            ["bash", "-euo", "pipefail", "-c", command],
            cwd=self.directory,
            env=self.environment,
            input=typed,
            capture_output=True,
            text=True,
            timeout=PATIENCE_SECONDS,
            start_new_session=True,
            check=False,
        )

    def run(self, command: str, typed: str = "") -> str:
        done = self.attempt(command, typed)
        assert done.returncode == 0, (
            f"{self.name}: {command}\nexited with {done.returncode}\n{done.stdout}{done.stderr}"
        )
        return done.stdout

    def follow(self, commands: str, typed: str = "") -> str:
        """Runs a code block of the manual, and stands in for systemd."""
        systemctl = {"enable --now": self.start, "reload": self.reload, "restart": self.restart}
        output = ""
        for command in commands.splitlines():
            if action := re.fullmatch("sudo systemctl (.*) syndic-node", command):
                systemctl[action[1]]()
            else:
                assert "sudo" not in command, command
                output += self.run(command, typed)
        return output

    def launch(self, log: str, command: str) -> subprocess.Popen[bytes]:
        with (self.directory / log).open("a") as output:
            process = subprocess.Popen(
                ["bash", "-c", f"exec {command}"],
                cwd=self.directory,
                env=self.environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
            )
        self.case.cleanup.callback(end, process)
        return process

    def start(self, is_admitted: bool = True) -> None:
        self.node = node = self.launch("node.log", "syndic-node run")

        def answers() -> bool:
            assert node.poll() is None, f"the node of {self.name} exited with {node.returncode}"
            return self.get("/health/live")[0] != 0

        if is_admitted:
            eventually(f"{self.name} answers", answers)

    def stop(self) -> None:
        assert self.node
        self.node.terminate()
        assert self.node.wait(PATIENCE_SECONDS) == 0, f"the node of {self.name} did not stop cleanly"

    def restart(self) -> None:
        self.stop()
        self.start()

    def reload(self) -> None:
        assert self.node
        self.node.send_signal(signal.SIGHUP)

    def read(self, name: str) -> str:
        path = self.directory / name
        return path.read_text() if path.exists() else ""

    def send(self, name: str, other: Machine, as_name: str | None = None) -> None:
        self.run(f"cp -p {name} '{other.directory}/{as_name or name}'")

    def get(self, path: str) -> tuple[int, Any]:
        return self.post(path, None)

    def post(self, path: str, body: object) -> tuple[int, Any]:
        """Returns the status, or 0 if the node does not answer, and the body."""
        data = None if body is None else json.dumps(body).encode()
        request = urllib.request.Request(f"http://{self.api}{path}", data, {"Content-Type": "application/json"})
        try:
            response = HTTP.open(request, timeout=PATIENCE_SECONDS)
        except urllib.error.HTTPError as error:
            response = error
        except OSError:
            return 0, {}
        with response:
            text = response.read().decode()
            return response.status, json.loads(text) if "json" in response.headers.get("Content-Type", "") else text

    def status(self) -> Any:
        return self.get("/v1/status")[1]

    def vote_keys(self) -> dict[str, str]:
        """The validators that this node knows."""
        return {each["institution"]: each["vote_key"] for each in self.get("/v1/validators")[1].get("validators", [])}

    def checks(self) -> dict[str, Any]:
        """The checks of `syndic-node doctor`, by name. Of several with one name, the first counts."""
        report = json.loads(self.attempt("syndic-node doctor --json").stdout)
        return {each["check"]: each for each in reversed(report["checks"])}

    def metric(self, name: str) -> float | None:
        found = re.search(rf"(?m)^syndic_{re.escape(name)} (\S+)$", str(self.get("/metrics")[1]))
        return float(found[1]) if found else None

    def connected(self) -> set[str]:
        return {peer["institution"] for peer in self.get("/v1/status")[1].get("peers", []) if peer["is_connected"]}

    def new_key(self, name: str) -> str:
        return self.run(f"syndic keys new --unprotected --out {name}").strip()


def on_all(machines: Iterable[Machine], what: str, check: Callable[[Machine], object]) -> None:
    """Waits until the check is true of each machine."""
    for machine in machines:
        eventually(f"{machine.name} {what}", partial(check, machine))


def all_ready(machines: Iterable[Machine]) -> None:
    on_all(machines, "is ready", lambda machine: machine.get("/health/ready")[0] == 200)


def found(members: Sequence[Machine], description: str) -> None:
    """Founds a network with the second machine as the coordinator, and starts no node."""

    def command(machine: Machine, beginning: str, examples: dict[str, str]) -> str:
        machine.new_key("operator.key")
        text = manual.block("one-node.md", "Found the consortium", beginning, examples).strip()
        return f"{text} -- --api {machine.api} --reveal-links 65536"

    host = members[1]
    guests = [machine for machine in members if machine is not host]
    (host.directory / "genesis.toml").write_text(description)
    examples = {"AB,EF,GH": ",".join(guest.code for guest in guests), "cd.example:7000": host.listen}
    running = [host.launch("found.log", command(host, "syndic found host", examples))]
    invitation = eventually("CD invites", lambda: re.search(r"syndic found join (\S+) ", host.read("found.log")))[1]
    for guest in guests:
        examples = {"AB --name 'Bank AB'": guest.code, "ab.example:7000": guest.listen, "INVITATION": invitation}
        running.append(guest.launch("found.log", command(guest, "syndic found join", examples)))
    assert [process.wait(PATIENCE_SECONDS) for process in running] == [0] * len(members), "the founding failed"


def enact(voters: Sequence[Machine], proposal: str, options: str = "") -> None:
    """The first machine runs a command that creates a proposal, and the others approve it."""
    first = voters[0]
    first.run(f"{proposal.strip()} {options}")
    number = first.get("/v1/proposals")[1]["proposals"][0]["number"]
    for voter in voters[1:]:
        height = max(int(each.status()["height"]) for each in voters)
        vote = f"proposal vote {number} --approve --by {voter.code} --key operator.key {options}"
        voter.run(f"syndic --min-height {height} {vote}")
    on_all(voters, "knows the result", lambda each: each.get(f"/v1/proposals/{number}")[1].get("status") == "enacted")
