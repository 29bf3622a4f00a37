"""The fixtures that several tests use."""

import os
import threading
from collections.abc import Iterator
from pathlib import Path

import pytest
from scripted import ScriptedNode

from syndic import Client

# The tests import the source tree, so pytest does not find the package's entry point.
pytest_plugins = ["syndic._pytest_plugin"]

if "SYNDIC_BIN" in os.environ:
    os.environ.setdefault("SYNDIC_DEV_PROGRAM", str(Path(os.environ["SYNDIC_BIN"], "syndic-node")))


@pytest.fixture
def node() -> Iterator[ScriptedNode]:
    with ScriptedNode() as server:
        threading.Thread(target=server.serve_forever, args=(0.005,), daemon=True).start()
        yield server
        server.shutdown()


@pytest.fixture
def client(node: ScriptedNode) -> Iterator[Client]:
    with Client(node.url) as connected:
        yield connected
