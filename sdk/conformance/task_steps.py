"""Tasks as a runner's steps, and the comparison of what it observes."""

from collections.abc import Iterable
from dataclasses import dataclass, replace

from demokit.steps import StepError
from expectations import Present, matches
from interception import Point, intercepting
from network import DevNetwork, Json
from runner import Runner

ASSET = "DEM"
ONE_SUBMISSION: tuple[Point, ...] = (("before", 1), ("after", 1))
TWO_SUBMISSIONS: tuple[Point, ...] = (*ONE_SUBMISSION, ("before", 2), ("after", 2))


@dataclass(frozen=True)
class Task:
    name: str
    task: str
    key_files: list[str]
    args: Json
    #: Where the application is killed, one run after the other.
    kills: tuple[Point, ...] = ONE_SUBMISSION

    def step(self, url: str) -> Json:
        fields = {"name": self.name, "op": "task", "client": {"nodes": [url]}, "task": self.task, "args": self.args}
        return fields | ({"key_files": self.key_files} if self.key_files else {})

    def again(self, name: str, **args: object) -> Task:
        return replace(self, name=f"{self.name}-{name}", args=self.args | args)

    def ends(self, outcome: str) -> tuple[Task, Json]:
        """The task with the observation of a success."""
        result = {"outcome": outcome, "transaction": Present(), "details_known": True}
        if self.task == "pay_out":
            return self, {"outcome": outcome, "lines": [result | {"id": line["id"]} for line in self.args["lines"]]}
        return self, result


class Steps:
    """One runner on one network."""

    def __init__(self, runner: Runner, network: DevNetwork, label: str) -> None:
        self.runner, self.network, self.label = runner, network, label
        self.failures: list[str] = []
        self.accounts = {name: str(each["account"]) for name, each in network.accounts.items()}
        self.keys = {name: str(each["key_file"]) for name, each in (network.accounts | network.institutions).items()}

    def _task(self, label: str, task: str, signers: str, /, **args: object) -> Task:
        return Task(label, task, [self.keys[each] for each in signers.split()], {"idempotency_key": label} | args)

    def _compare(self, name: str, pattern: object, found: object) -> None:
        if not matches(pattern, found):
            self.failures.append(f"{self.label}, {name}: expected {str(pattern)[:600]}, got {str(found)[:600]}")

    def expect(self, cases: list[tuple[Task, Json]], log: str, url: str | None = None) -> dict[str, Json]:
        observed = self.runner.observe([task.step(url or self.network.open_url) for task, _ in cases], log)
        for task, pattern in cases:
            self._compare(task.name, pattern, observed.get(task.name))
        return observed

    def kill_each(self, tasks: Iterable[Task]) -> None:
        def kill() -> bool:
            self.runner.kill()
            return False

        for task in tasks:
            for number, point in enumerate(task.kills):
                with intercepting(self.network, point, kill) as url:
                    observed = self.runner.observe([task.step(url)], f"{task.name}-{number}")
                if not self.runner.was_killed:
                    raise StepError(f"{task.name} ended without submission {point[1]}: {str(observed)[:600]}")
