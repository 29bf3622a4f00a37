"""The `wrapped-keys` check: the current node unwraps the keys that a release wrapped with a SoftHSM token."""

import shutil

from gate import archive
from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.expect import expect, require
from gate.network import Network
from gate.release import Context

ARCHIVE, PIN = "wrapped-keys.tar.xz", "123456"
CONFIG = ("--config", "node-1/node.toml")
SOFTHSM = {"SOFTHSM2_CONF": "softhsm2.conf"}
SETTINGS = """
key_wrap = "pkcs11:token=gate;object=wrap?module-path=/usr/lib/softhsm/libsofthsm2.so"
key_wrap_pin = "../pin"
"""


def record(binaries: Binaries) -> dict[str, bytes]:
    binaries, workdir = binaries.with_variables(SOFTHSM), binaries.workdir
    network = Network(workdir, RECORDED_BASE_PORT)
    network.create(binaries)
    node, *others = network.nodes
    for other in others:
        shutil.rmtree(other.directory)
    for folder in ("tokens", "plain"):
        (workdir / folder).mkdir()
    for key in node.directory.glob("*.key"):
        shutil.copy(key, workdir / "plain")
    (workdir / "softhsm2.conf").write_text("directories.tokendir = tokens\n", encoding="utf-8")
    (workdir / "pin").touch(0o600)
    (workdir / "pin").write_text(PIN, encoding="utf-8")
    binaries.run("/usr/bin/softhsm2-util", "--init-token", "--free", "--label", "gate", "--pin", PIN, "--so-pin", PIN)
    node.config.write_text(node.config.read_text(encoding="utf-8") + SETTINGS, encoding="utf-8")
    binaries.run("syndic-node", "wrap-keys", *CONFIG)
    return {ARCHIVE: archive.pack(workdir)}


def check(context: Context) -> str:
    binaries, workdir = context.binaries.with_variables(SOFTHSM), context.binaries.workdir
    archive.unpack(context.release.directory / ARCHIVE, workdir, context.base_port)
    keys = sorted((workdir / "plain").iterdir())
    require(bool(keys), "no key is recorded")

    def plain() -> list[str]:
        return [key.name for key in keys if key.read_bytes() == (workdir / "node-1" / key.name).read_bytes()]

    expect("keys that are stored in plain form", plain(), [])
    binaries.run("syndic-node", "check-config", *CONFIG)
    # This also unwraps the vote key, which is in the vote journal.
    binaries.run("syndic-node", "wrap-keys", "--unwrap", *CONFIG)
    expect("unwrapped keys", plain(), [key.name for key in keys])
    return "node key and vote key unwrapped"
