"""A directory of `syndic-node dev` in which a release's SDKs did every task.

A task's fingerprint and defaults are stored data: if a later SDK changed them, a repeat would be a conflict.
"""

from collections.abc import Mapping, Sequence
from pathlib import Path

from gate import archive, bank_store, dev, transactions
from gate.api import Api
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries, output
from gate.clock import DAY_MILLISECONDS, HOUR_MILLISECONDS, Clock
from gate.expect import Json, expect, require
from gate.release import Release
from gate.sdks.languages import Python

ARCHIVE = "dev.tar.xz"
ALICE = "AB11-1001"
# The command of each language's program.
Programs = Mapping[str, Sequence[str | Path]]


def run(programs: Programs, api: Api, directory: Path, outcome: str) -> None:
    for name, command in programs.items():
        said = output([*command, api.url, directory, outcome])
        require(said.splitlines()[-1:] == ["ok"], f"the {name} program did not end with ok: {said[-1000:]}")


def record(binaries: Binaries, programs: Programs, python: Python) -> dict[str, Json]:
    directory = binaries.workdir / "dev"
    with dev.running(binaries, RECORDED_BASE_PORT, directory.name) as api:
        api.post("/dev/clock/advance", {"by": "1d"})
        run(programs, api, directory, "done")
        top_up = {"kind": "top-up", "account": ALICE, "asset": "DEM", "amount": "5000", "name": "Alice"}
        bank_store.send_request(api, transactions.read_key(directory / "keys/alice.key"), python.interpreter, **top_up)
        clock = api.get("/dev/clock")
        recorded = {
            "/v1/bank-requests": {"requests": api.get("/v1/bank-requests")["requests"]},
            f"/v1/accounts/{ALICE}/balances": {"balances": api.balances(ALICE)},
        }
    made = int(clock["now"]) - int(clock["ahead"])
    return {ARCHIVE: archive.pack(directory), "dev.json": {"made": made, "answers": recorded}}


def repeat(release: Release, binaries: Binaries, base_port: int, programs: Programs) -> None:
    """The current SDKs must find every task done."""
    recorded, directory = release.load_answers("dev.json"), binaries.workdir / f"dev-{release.version}"
    directory.mkdir()
    archive.unpack(release.directory / ARCHIVE, directory, base_port)
    clock = Clock(binaries.workdir)
    clock.set(recorded["made"])
    with dev.running(binaries.with_variables(clock.variables), base_port, directory.name) as api:
        ahead = int(api.get("/dev/clock")["ahead"])
        require(ahead > DAY_MILLISECONDS - HOUR_MILLISECONDS, f"the advanced clock went back: it is {ahead} ms ahead")
        run(programs, api, directory, "already_done")
        for path, wanted in recorded["answers"].items():
            expect(path, api.get(path), wanted)
