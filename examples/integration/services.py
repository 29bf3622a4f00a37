"""The bank's own systems: a Kafka broker and a PostgreSQL server, which scripts/services.sh runs."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from typing import Any

from confluent_kafka import OFFSET_BEGINNING, Consumer, KafkaError, TopicPartition

from common import CHECKOUT, PATIENCE_SECONDS, Settings, run
from demokit.steps import StepError

TOPIC = "syndic.events"


class Service:
    def __init__(self, settings: Settings, name: str) -> None:
        self.name = name
        self.directory = settings.directory / name
        self.port = settings.port(name)

    def control(self, action: str, *arguments: object) -> None:
        run(CHECKOUT / "scripts" / "services.sh", f"{self.name}-{action}", self.directory, *arguments)

    def start(self) -> None:
        self.control("start", self.port)

    def kill(self) -> None:
        self.control("kill")

    def stop(self) -> None:
        self.control("stop")


class Database(Service):
    def __init__(self, settings: Settings) -> None:
        super().__init__(settings, "postgres")
        self.url = f"host=127.0.0.1 port={self.port} user=syndic dbname=postgres"
        self.password_file = self.directory / "password"

    def psql(self, *arguments: object) -> str:
        program = run(CHECKOUT / "scripts" / "services.sh", "postgres-install") + "/psql"
        variables = {"PGPASSWORD": self.password_file.read_text().strip(), "PGCLIENTENCODING": "UTF8"}
        return run(program, "--no-psqlrc", "--set=ON_ERROR_STOP=1", *arguments, self.url, variables=variables)

    def rows(self, query: str) -> list[dict[str, Any]]:
        lines = self.psql("--tuples-only", "--no-align", "--command", f"SELECT to_json(r) FROM ({query}) AS r")
        return [json.loads(line) for line in lines.split("\n") if line]


@dataclass(frozen=True)
class Record:
    partition: int
    key: str
    value: bytes


class Broker(Service):
    def __init__(self, settings: Settings) -> None:
        super().__init__(settings, "kafka")
        self.address = f"127.0.0.1:{self.port}"

    def records(self) -> Iterator[Record]:
        """Reads the whole topic. The records of each partition are in order."""
        settings = {"group.id": "demo", "enable.auto.commit": False, "enable.partition.eof": True}
        consumer = Consumer({"bootstrap.servers": self.address, **settings})
        try:
            unfinished = set(consumer.list_topics(TOPIC, timeout=PATIENCE_SECONDS).topics[TOPIC].partitions)
            consumer.assign([TopicPartition(TOPIC, partition, OFFSET_BEGINNING) for partition in unfinished])
            while unfinished:
                message = consumer.poll(PATIENCE_SECONDS)
                if message is None:
                    raise StepError("timed out reading the Kafka topic")
                error, partition = message.error(), message.partition() or 0
                if error is None:
                    yield Record(partition, (message.key() or b"").decode(), message.value() or b"")
                elif error.code() == KafkaError._PARTITION_EOF:
                    unfinished.discard(partition)
                else:
                    raise StepError(f"cannot read the Kafka topic: {error}")
        finally:
            consumer.close()
