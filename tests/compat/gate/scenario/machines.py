"""The files that an operator keeps beside a validator: a standby, a replica, backups, invitations."""

import json

from gate.binaries import Binaries
from gate.network import API_PORT_OFFSET, Network

# The age key whose 32 bytes are all 0x42.
IDENTITY = "AGE-SECRET-KEY-1GFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPYYSJZGFPQ4EGAEX"
RECIPIENT = "age1zvkyg2lqzraa2lnjvqej32nkuu0ues2s82hzrye869xeexvn73equnujwj"
INCREMENTAL_BACKUP = "backup --incremental files/repository --config node-3/node.toml"


def create(servers: Binaries, network: Network, base_port: int) -> None:
    """Call this while the chain is short: an encrypted backup cannot be compressed."""
    node = network.nodes[2]
    node_key = json.loads((node.directory / "institution.json").read_text(encoding="utf-8"))["node_key"]
    peers = ",".join(f"{peer.institution}=127.0.0.1:{peer.port}" for peer in network.nodes)
    roles = {
        "standby": ("--node-key", f"{node.name}/node.key", "--peers", peers),
        "replica": ("--upstream", f"{node_key}@127.0.0.1:{node.port}"),
    }
    for port, (role, flags) in enumerate(roles.items(), start=base_port + 8):
        servers.run(
            *("syndic-node", "init", f"--{role}", "--institution", node.institution, "--join", "genesis.json", *flags),
            *("--dir", role, "--listen", f"127.0.0.1:{port}", "--api", f"127.0.0.1:{port + API_PORT_OFFSET}"),
        )
    (servers.workdir / "files/backup.key").write_text(f"{IDENTITY}\n", encoding="utf-8")
    servers.run("syndic-node", "backup", "files/backup.age", "--encrypt-to", RECIPIENT, "--config", str(node.config))


def invite(servers: Binaries, network: Network) -> None:
    """Writes the invitations of a standby and a replica. They need release 0.5.0."""
    node = network.nodes[1]
    for role in ("standby", "replica"):
        flags = ("--address", f"127.0.0.1:{node.port}", "--out", f"files/{role}.invitation")
        servers.run("syndic-node", "invite", f"--{role}", *flags, "--config", f"{node.name}/node.toml")


def begin_repositories(servers: Binaries) -> None:
    """A plain and an encrypted repository of incremental backups. They need release 0.6.0, and a short chain too."""
    servers.run("syndic-node", *INCREMENTAL_BACKUP.split())
    flags = ("--encrypt-to", RECIPIENT, "--config", "node-3/node.toml")
    servers.run("syndic-node", "backup", "--incremental", "files/encrypted-repository", *flags)
