"""The `bridge` check: the current bridge resumes a release's webhook cursor and SQL mirror, without loss or repeat.

The release's bridge stopped halfway through the stored chain. A second pair of sinks starts from genesis, so that
every recorded CloudEvent and row is compared. The clock stays at the end of the recording, when nothing is due.
"""

import json

from gate import bridge, dead_letters, events, metrics, mirror
from gate.bridge import Bridge
from gate.expect import expect, expect_no_faults, require
from gate.network import POSTGRES_PORT_OFFSET
from gate.release import Context
from gate.stored import StoredNetwork

NEW_WEBHOOK, NEW_SCHEMA = "new-shop", "new_mirror"


def check(context: Context) -> str:
    release, stored = context.release, StoredNetwork(context)
    interface, recorded = release.load("bridge.json"), release.load_answers("bridge-output.json")
    workdir, sinks = stored.workdir, Bridge(stored.binaries, context.base_port)
    cursor = json.loads((workdir / f"bridge/data/{bridge.WEBHOOK}.cursor").read_text(encoding="utf-8"))["cursor"]
    outstanding = bridge.after(recorded["events"], cursor)
    require(0 < len(outstanding) < len(recorded["events"]), f"the cursor {cursor} is not amid the recorded events")
    with (workdir / bridge.CONFIG).open("a", encoding="utf-8") as config:
        config.write(bridge.sinks(context.base_port, NEW_WEBHOOK, NEW_SCHEMA))

    with mirror.postgres(workdir / "postgres", context.base_port + POSTGRES_PORT_OFFSET) as database:
        database.execute((workdir / "bridge/mirror.sql").read_text(encoding="utf-8"))
        with stored.network.running(stored.binaries), sinks.running():
            sinks.wait_for(stored.expected["height"])
            faults = metrics.faults(interface["metrics"], sinks.metric_families())
            for name, wanted in ((bridge.WEBHOOK, outstanding), (NEW_WEBHOOK, recorded["events"])):
                faults += events.faults(f"CloudEvent of {name}", wanted, sinks.events(name), "id")
            for schema in (bridge.SCHEMA, NEW_SCHEMA):
                faults += mirror.column_faults(interface["columns"], database.columns(schema))
                rows = database.rows(schema)
                # The nodes add transactions of their own, such as reports of the protocol that they support.
                rows["transactions"] = [
                    row for row in rows["transactions"] if row["height"] <= stored.expected["height"]
                ]
                # A correction does not rewrite the rows that the release has mirrored.
                source = recorded if schema == NEW_SCHEMA else release.load("bridge-output.json")
                faults += mirror.row_faults(schema, source["rows"], rows)
            if "dead_letters" in recorded:
                faults += events.faults("dead letter", recorded["dead_letters"], dead_letters.replay(sinks), "id")
            expect_no_faults(faults)

            payment = stored.run_action(release.load("actions.json")["payments"][0])
            sinks.wait_for(int(payment["height"]))
            transaction = payment["transaction"]
            told = [each["type"] for each in sinks.events(bridge.WEBHOOK) if each["id"].startswith(transaction)]
            expect("a new payment's events", sorted(told), ["org.syndic.booking.credit", "org.syndic.booking.debit"])
            postings = database.rows(bridge.SCHEMA)["postings"][len(recorded["rows"]["postings"]) :]
            expect("a new payment's postings", postings, [{"transaction": transaction}] * 2)
            # This file sets every released key.
            every_key = ("--config", "bridge/every-key.toml", "--sink", "bus", "--after", "now")
            stored.binaries.run("syndic-bridge", "replay", *every_key)
    rows_compared = sum(len(rows) for rows in recorded["rows"].values())
    return (
        f"resumed after {cursor} with {len(outstanding)} events; "
        f"{len(recorded['events'])} CloudEvents and {rows_compared} rows compared"
    )
