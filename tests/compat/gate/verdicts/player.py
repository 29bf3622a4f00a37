"""Plays all pairs on one `syndic-node dev`. Each has a firm of its own, and they share the advances of the clock."""

import hashlib
from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial

from gate import dev, transactions
from gate.api import Api
from gate.binaries import Binaries
from gate.clock import DAY_MILLISECONDS, HOUR_MILLISECONDS, Clock
from gate.expect import Json
from gate.jobs.player import milliseconds
from gate.network import API_PORT_OFFSET
from gate.transactions import Key
from gate.verdicts import verdict
from gate.verdicts.pair import ASSET, PARTIES, Pair, day_text, mandate_of
from gate.verdicts.verdict import EARLIER_FILE_UNPAID, Verdict

START = milliseconds(f"{day_text(0)}T08:00")
# Commands mostly wait for a block.
WORKERS = 8
INSTRUCTIONS_MAX = 64
FUNDS = 1_000_000
SECRET = hashlib.sha256(b"verdicts").digest()
KEY = Key.from_private_bytes(SECRET)


def play(binaries: Binaries, base_port: int, pairs: Sequence[Pair]) -> dict[str, Verdict]:
    """The verdicts by the names of the pairs. The binaries' clock is fixed, so today's date has no effect."""
    clock = Clock(binaries.workdir)
    clock.set(START - HOUR_MILLISECONDS)
    url = Api(base_port + API_PORT_OFFSET).url
    binaries = binaries.with_variables({**clock.variables, "TZ": "UTC", "SYNDIC_NODE": url})
    key_file = binaries.workdir / "firm.key"
    key_file.touch(0o600)
    key_file.write_text(
        f"syndic key 1\npublic: {transactions.public_key(KEY)}\nprotection: none\nsecret: {SECRET.hex()}\n", "utf-8"
    )
    verdicts: dict[str, Verdict] = {}
    with dev.running(binaries, base_port, "dev") as api, ThreadPoolExecutor(WORKERS) as pool:
        _open_accounts(api, binaries, pairs)
        for day in sorted({file.day for pair in pairs for file in pair.files}):
            today = binaries.with_variables({"SYNDIC_CHAIN_TIME": _advance(api, day)})
            open_pairs = [pair for pair in pairs if pair.name not in verdicts]
            for found in pool.map(partial(_play_day, today, api, day), open_pairs):
                verdicts |= found
    return verdicts


def _open_accounts(api: Api, binaries: Binaries, pairs: Sequence[Pair]) -> None:
    def apply(key: Key, instructions: Sequence[Json]) -> None:
        for start in range(0, len(instructions), INSTRUCTIONS_MAX):
            transactions.apply(api, key, *instructions[start : start + INSTRUCTIONS_MAX])

    issuer, other = (transactions.read_key(binaries.workdir / "dev" / "keys" / f"{code}.key") for code in ("AB", "CD"))
    apply(other, [transactions.open_account(party, KEY) for party in PARTIES])
    apply(issuer, [transactions.open_account(pair.firm, KEY) for pair in pairs])
    apply(issuer, [transactions.mint(ASSET, pair.firm, FUNDS) for pair in pairs])
    apply(issuer, [transactions.mint(ASSET, party, FUNDS * len(pairs)) for party in PARTIES])
    terms = {"terms": {"asset": ASSET, "from": str(START), "scheme": "core"}, "limits": {"each": str(FUNDS)}}
    grants = [
        {"kind": "mandate-grant", "payer": party, "creditor": pair.firm, "reference": mandate_of(place), **terms}
        for pair in pairs
        if pair.collects
        for place, party in enumerate(PARTIES)
    ]
    apply(KEY, grants)


def _advance(api: Api, day: int) -> str:
    """Later days begin at a later hour, so that on a slow machine too, whole days have passed since each payment."""
    clock = api.get("/dev/clock")
    gap = START + day * DAY_MILLISECONDS + min(day, 8) * HOUR_MILLISECONDS - int(clock["now"])
    if gap > 0:
        clock = api.post("/dev/clock/advance", {"milliseconds": gap})
    return str(clock["chain_time"])


def _play_day(binaries: Binaries, api: Api, day: int, pair: Pair) -> dict[str, Verdict]:
    """Pays the pair's files of that day, and gives its verdict once the last is played or an earlier one fails."""
    directory = binaries.workdir / pair.firm
    for file in (file for file in pair.files if file.day == day):
        directory.mkdir(exist_ok=True)
        (directory / file.name).write_text(file.text, encoding="utf-8")
        if file.layout:
            (directory / f"{file.name}.toml").write_text(file.layout, encoding="utf-8")
        is_last = file is pair.files[-1]
        before = api.available(pair.firm, ASSET) if is_last else 0
        done = replace(binaries, workdir=directory).attempt([*pair.command(file), "--key", "../firm.key", "--json"])
        if is_last:
            moved = abs(api.available(pair.firm, ASSET) - before)
            found = verdict.read(directory, file, len(pair.rows), done, moved)
            return {pair.name: found}
        if done.returncode != 0:
            said = " ".join((done.stdout or done.stderr).split())
            return {pair.name: Verdict(done.returncode, 0, (), EARLIER_FILE_UNPAID, said=f"{file.name}: {said}")}
    return {}
