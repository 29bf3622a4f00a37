"""The vote that activates a protocol version."""

from functools import partial

from gate.binaries import Binaries
from gate.expect import expect, require
from gate.network import Network, Node

# Far enough ahead that a network which ignored `protocol_from` would activate too early.
EPOCHS_AHEAD = 3


class Activation:
    """One proposal, made and approved with the commands of docs/operate/upgrade.md."""

    def __init__(self, network: Network, binaries: Binaries, protocol: int) -> None:
        self.network, self.binaries, self.protocol = network, binaries, protocol
        self.api = network.nodes[0].api
        self.number = ""
        self.epoch = 0

    def propose(self) -> None:
        """Waits until all nodes have reported support, because members cannot approve earlier without --force."""
        proposer = self.network.nodes[0]
        self.epoch = int(proposer.status()["epoch"]) + EPOCHS_AHEAD
        settings = ("--set", f"protocol={self.protocol}", "--set", f"protocol_from={self.epoch}")
        made = self.binaries.syndic_json("proposal", "new", *settings, *signed_by(proposer))
        self.network.expect_agreement(int(made["height"]))
        proposals = self.api.get("/v1/proposals")["proposals"]
        expect("proposals", proposals, [{"transaction": made["transaction"]}])
        self.number = proposals[0]["number"]
        self.network.eventually(lambda: self._expect_proposal(status="open", warnings=[]))

    def approve(self) -> None:
        """With the proposer, two more of the four members are enough."""
        for voter in self.network.nodes[1:3]:
            self._expect_proposal(status="open")
            vote = self.binaries.syndic_json("proposal", "vote", self.number, "--approve", *signed_by(voter))
            self.network.expect_agreement(int(vote["height"]))
        self._expect_proposal(status="enacted")

    def wait_until_active(self) -> None:
        for node in self.network.nodes:
            self.network.eventually(partial(self._expect_active, node))
            epoch = int(node.status()["epoch"])
            require(epoch >= self.epoch, f"protocol {self.protocol} began by epoch {epoch}, before epoch {self.epoch}")

    def _expect_active(self, node: Node) -> None:
        expect(f"protocol of {node.name}", node.status()["protocol"], {"in_force": self.protocol})

    def _expect_proposal(self, **wanted: object) -> None:
        expect(f"proposal {self.number}", self.api.get(f"/v1/proposals/{self.number}"), wanted)


def signed_by(node: Node) -> tuple[str, ...]:
    return ("--by", node.institution, "--key", f"keys/{node.institution}.key", "--node", node.api.url)
