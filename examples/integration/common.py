"""What all parts of the demonstration use: its settings and its time limits."""

from dataclasses import dataclass
from functools import partial
from pathlib import Path

from demokit import commands, steps

CHECKOUT = Path(__file__).resolve().parents[2]
PATIENCE_SECONDS = 240

#: The pause is short, because an outage must begin while a portion of the orders is still being paid.
wait_until = partial(steps.wait_until, seconds=PATIENCE_SECONDS, pause=0.05)
run = partial(commands.run, seconds=2 * PATIENCE_SECONDS)


@dataclass(frozen=True)
class Settings:
    directory: Path
    binaries: Path
    base_port: int

    def port(self, service: str) -> int:
        """The APIs of the nodes begin 100 ports above the base, and the other services 110. Kafka takes two."""
        services = ("grpc", "grpc-tls", "metrics", "webhook", "postgres", "kafka")
        return self.base_port + 110 + services.index(service)
