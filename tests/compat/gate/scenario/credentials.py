"""The first node's TLS listener and credentials, and the files of the bridge that follows it."""

import re

from gate import bridge, table_keys
from gate.binaries import Binaries
from gate.expect import expect_no_faults
from gate.network import TLS_API_PORT_OFFSET
from gate.scenario.session import Session

LASTING = ("--config", "node-1/node.toml", "--expires", "3000d")
EVERY_BRIDGE_KEY = """nodes = ["{url}"]
token_file = "../files/bridge.token"
ca = "../node-1/tls/ca.pem"
client_certificate = "../files/books.pem"
data = "every-key"
metrics = "127.0.0.1:{metrics_port}"

[[webhook]]
name = "shop"
{selection}
url = "https://shop.example/hooks"
secret_file = "webhook.secret"
ca = "../node-1/tls/ca.pem"
allow_http = false
timeout_seconds = 15
concurrency = 8

[[kafka]]
name = "bus"
{selection}
topic = "syndic.events"
properties = {{ "bootstrap.servers" = "kafka.example:9092" }}

[[postgres]]
name = "reports"
after = "0:0"
url = "host=db.example user=syndic dbname=reports"
password_file = "../postgres/password"
ca = "../node-1/tls/ca.pem"
schema = "reports"
"""
SELECTION = """after = "now"
institutions = ["CD"]
accounts = ["AB11-1001"]
types = [
  "org.syndic.booking.debit", "org.syndic.booking.credit",
  "org.syndic.transaction.applied", "org.syndic.transaction.refused",
]
kinds = ["transfer"]"""


def issue(servers: Binaries, session: Session, base_port: int, has_dead_letters: bool) -> None:
    """The nodes must be stopped."""
    workdir, url = servers.workdir, f"https://127.0.0.1:{base_port + TLS_API_PORT_OFFSET}"
    for folder in ("files", "bridge"):
        (workdir / folder).mkdir()
    servers.run("syndic-node", "certificate", "new", "--host", "127.0.0.1", *LASTING)
    client = ("books", "--role", "reader", "--scope", "CD", "--out", "files/books.pem")
    servers.run("syndic-node", "certificate", "client", *client, *LASTING)
    tokens = (("bridge", "reader", "all"), ("shop", "submitter", "AB11-1001"), ("revoked", "reader", "all"))
    for name, role, scope in tokens:
        token = servers.run("syndic-node", "token", "create", name, "--role", role, "--scope", scope, *LASTING)
        session.write(f"files/{name}.token", token)
    servers.run("syndic-node", "token", "revoke", "revoked", *LASTING[:2])
    config = session.network.nodes[0].config
    settings = re.sub(r'(?m)^(api = ".*)"$', rf'\1,{url}"', config.read_text(encoding="utf-8"))
    config.write_text(f'{settings}tls_client_ca = "tls/ca.pem"\n', encoding="utf-8")
    session.objects["tls_url"] = url

    session.write(bridge.SECRET, session.binaries.run("syndic-bridge", "secret"))
    session.write(bridge.CONFIG, bridge.configuration(base_port))
    selection = SELECTION + ("\ndead_letter_after = 5" if has_dead_letters else "")
    every_key = EVERY_BRIDGE_KEY.format(url=url, metrics_port=base_port + 8, selection=selection)
    (workdir / "bridge/every-key.toml").write_text(every_key, encoding="utf-8")
    headings = ["", *re.findall(r"(?m)^\[\[\w+\]\]$", every_key)]
    tables = zip(headings, re.split(r"(?m)^\[\[\w+\]\]$", every_key), strict=True)
    used = {heading: re.findall(r"(?m)^(\w+) =", table) for heading, table in tables}
    used[""] += [heading.strip("[]") for heading in headings[1:]]
    expect_no_faults(table_keys.faults("bridge", table_keys.read(session.binaries, "bridge"), used))
