"""Nodes that are not current."""

import threading
from collections.abc import Iterator

import pytest
from scripted import Response, ScriptedNode, problem

import syndic


@pytest.fixture
def pair() -> Iterator[list[ScriptedNode]]:
    nodes = [ScriptedNode(), ScriptedNode()]
    for each in nodes:
        threading.Thread(target=each.serve_forever, args=(0.01,)).start()
    yield nodes
    for each in nodes:
        each.shutdown()
        each.server_close()


@pytest.mark.parametrize("answer", [(200, {"payments": []}), problem(404, "not-found")])
def test_a_read_leaves_a_cut_off_node(pair: list[ScriptedNode], answer: Response) -> None:
    pair[0].marks, pair[0].responses = {"Syndic-Cut-Off": "true"}, [answer]
    pair[1].responses = [(200, {"payments": [1]})]
    with syndic.Client([each.url for each in pair]) as client:
        assert client.get("/v1/payments") == {"payments": [1]}


def test_without_a_current_node_a_read_reports_and_nothing_is_concluded(pair: list[ScriptedNode]) -> None:
    for each in pair:
        each.marks = {"Syndic-Stale": "halted"}
        each.responses = [(200, {"bookings": [], "checks": [], "id": "22" * 32, "state": "expired"})]
    seen: dict[str, str] = {}
    with syndic.Client([each.url for each in pair], on_stale=seen.__setitem__, read_timeout=1) as client:
        assert list(client.bookings()) == []
        assert seen == {"/v1/bookings": "halted"}
        with pytest.raises(syndic.ApiError, match="not current"):
            client.check_payments(payments=[])
        with pytest.raises((syndic.ApiError, syndic.NodeError), match="not current"):
            client.outcome("22" * 32)


def test_a_stream_outlasts_a_halt(node: ScriptedNode) -> None:
    def resume(_: bytes) -> str:
        node.marks = {}
        return ""

    node.marks = {"Syndic-Stale": "halted"}
    node.responses = [*[problem(503, "not-ready")] * 4, (200, resume)]
    with syndic.Client(node.url) as client, client.events(retry_for=0.2) as stream:
        assert stream.cursor == "4:0"
