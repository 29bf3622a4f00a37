"""Prints promtool rule tests for the manual's planned procedures: which alerts fire at any time during each.

Every case starts from a healthy bank AB with a validator, a standby and a replica, and changes the samples that the
procedure changes. Failures that resemble a procedure are cases too, because they must still page.
"""

import json
from pathlib import Path

RULES = Path(__file__).resolve().parents[2] / "deploy" / "monitoring" / "alerts.yml"
STEP_SECONDS = 15
MINUTES = 12
STEPS = MINUTES * 60 // STEP_SECONDS
ROLES = ("validator", "standby", "replica", "observer")
VERDICTS = ("ok", "warning", "unknown", "failed")
REQUESTS = 'syndic_http_requests_total{listener="api",route="/v1/bank-requests",status="%d"}'
OWN_SLOTS = 'syndic_validator_leader_slots{validator="AB"}'


def steps(start: float, end: float) -> range:
    return range(int(start * 60) // STEP_SECONDS, int(end * 60) // STEP_SECONDS)


class Machine:
    """The samples of one node. Times are in minutes."""

    def __init__(self, name: str, role: str, institution: str = "AB", chain: str = "shared") -> None:
        self.name = name
        self.series: dict[str, list[int | None]] = {
            "syndic_height": list(range(STEPS)),
            REQUESTS % 200: [80 * step for step in range(STEPS)],
        }
        is_paired = int(role != "replica")
        healthy = {
            "up": 1,
            f'syndic_build_info{{institution="{institution}",chain="{chain}"}}': 1,
            OWN_SLOTS: 5,
            REQUESTS % 503: 0,
            "process_start_time_seconds": 0,
            "syndic_problem": 0,
            "syndic_synced": 1,
            "syndic_standby_registered": is_paired,
            "syndic_standby_connected": is_paired,
        }
        for series, value in healthy.items():
            self.set(series, value)
        for condition in ("node", "seat", *(("quorum", "partner") if is_paired else ("upstream",))):
            self.judge(condition, "ok")
        self.become(role)

    def set(self, series: str, value: int | None, start: float = 0, end: float = MINUTES) -> None:
        samples = self.series.setdefault(series, [None] * STEPS)
        for step in steps(start, end):
            samples[step] = value

    def judge(self, condition: str, verdict: str, start: float = 0, end: float = MINUTES) -> None:
        """A node exports only the present verdict of a condition."""
        for each in VERDICTS:
            series = f'syndic_condition{{condition="{condition}",verdict="{each}"}}'
            if each == verdict or series in self.series:
                self.set(series, 1 if each == verdict else None, start, end)

    def become(self, role: str, start: float = 0) -> None:
        for each in ROLES:
            self.set(f'syndic_role{{role="{each}"}}', int(each == role), start)
        self.set("syndic_voting", int(role == "validator"), start)

    def stop(self, start: float, end: float) -> None:
        for series in self.series:
            self.set(series, 0 if series == "up" else None, start, end)
        self.set("process_start_time_seconds", int(end * 60), end)

    def lose_store(self, start: float, end: float) -> None:
        """A fifth of the requests need the store."""
        self.judge("bank-store", "failed", start, end)
        for count, step in enumerate(steps(start, end), 1):
            self.set(REQUESTS % 503, 20 * count, step * STEP_SECONDS / 60)

    def input_series(self) -> list[dict[str, str]]:
        def selector(series: str) -> str:
            name, _, labels = series.rstrip("}").partition("{")
            return f'{name}{{job="syndic",instance="{self.name}",{labels}}}'

        return [
            {"series": selector(series), "values": " ".join("stale" if each is None else str(each) for each in samples)}
            for series, samples in self.series.items()
        ]


class Bank:
    def __init__(self) -> None:
        self.first, self.second = Machine("first", "validator"), Machine("second", "standby")
        self.replica = Machine("replica", "replica")
        # Their votes must never count for AB.
        strangers = [Machine("cd", "validator", institution="CD"), Machine("private", "validator", chain="private")]
        self.machines = [self.first, self.second, self.replica, *strangers]

    def stop(self, machine: Machine, start: float, end: float) -> None:
        if machine is not self.replica:
            for partner in (self.first, self.second):
                partner.set("syndic_standby_connected", 0, start, end)
                partner.judge("partner", "warning", start, end)
                partner.judge("failover", "failed", start, end)
            self.replica.judge("upstream", "warning", start, end)
        machine.stop(start, end)

    def lose_votes(self, start: float, end: float) -> None:
        for machine in (self.first, self.second, self.replica):
            machine.judge("seat", "failed", start, end)

    def take_over(self, start: float, epoch_end: float) -> None:
        self.second.become("observer", start)
        self.second.become("validator", epoch_end)
        self.first.become("standby", epoch_end)


def take_over_for_maintenance(bank: Bank) -> list[str]:
    bank.take_over(1, 5)
    bank.stop(bank.first, 5, MINUTES)
    return ["warning SyndicStandbyDisconnected second", "warning SyndicUpstreamDisconnected replica"]


def upgrade_each_machine(bank: Bank) -> list[str]:
    for start, machine in ((1, bank.second), (4, bank.first), (7, bank.replica)):
        if machine is bank.first:
            bank.lose_votes(start, start + 1.75)
        bank.stop(machine, start, start + 0.75)
        # The first scrape comes before the node has found its peers.
        machine.judge("upstream" if machine is bank.replica else "quorum", "failed", start + 0.75, start + 1)
        machine.judge("node", "failed", start + 0.75, start + 2)
        machine.set("syndic_problem", 1, start + 0.75, start + 1)
        machine.set("syndic_synced", 0, start + 0.75, start + 2)
        machine.set("syndic_voting", 0, start + 0.75, start + 2)
    return []


def stop_the_standby(bank: Bank) -> list[str]:
    """The failed condition `failover` opens a ticket."""
    bank.stop(bank.second, 0.5, MINUTES)
    return [
        "warning SyndicStandbyDisconnected first",
        "warning SyndicNodeWarning first",
        "warning SyndicUpstreamDisconnected replica",
    ]


def let_a_replica_catch_up(bank: Bank) -> list[str]:
    bank.replica.set("syndic_synced", 0)
    bank.replica.judge("node", "failed")
    return ["warning SyndicNodeBehind replica"]


def add_a_standby(bank: Bank) -> list[str]:
    bank.second.become("observer")
    bank.second.become("standby", 6)
    for machine in (bank.first, bank.second):
        machine.set("syndic_standby_registered", 0, 0, 6)
        machine.set("syndic_standby_connected", 0, 0, 6)
    return []


def rotate_the_node_key(bank: Bank) -> list[str]:
    """`upstream` lists both keys until the members have voted."""
    bank.replica.judge("upstream", "warning", 1, 8)
    return ["warning SyndicUpstreamDisconnected replica"]


def withdraw_the_candidacy(bank: Bank) -> list[str]:
    bank.first.become("observer", 2)
    for machine in bank.machines:
        machine.set(OWN_SLOTS, None, 2)
    return ["warning SyndicLeftValidatorSet first"]


def move_the_database_within_two_minutes(bank: Bank) -> list[str]:
    for machine in (bank.first, bank.second, bank.replica):
        machine.lose_store(3, 4.75)
    return []


def failure_the_database_stays_down(bank: Bank) -> list[str]:
    bank.replica.lose_store(1, MINUTES)
    return ["critical SyndicBankStoreDown replica", "critical SyndicHttpErrors replica"]


def failure_neither_machine_votes_during_a_take_over(bank: Bank) -> list[str]:
    bank.take_over(1, 10)
    bank.first.set("syndic_voting", 0, 5, 10)
    bank.lose_votes(5, 10)
    return ["critical SyndicNotVoting first", "critical SyndicNotVoting second"]


def failure_the_validator_does_not_vote_beside_its_standby(bank: Bank) -> list[str]:
    bank.first.set("syndic_voting", 0, 5)
    bank.lose_votes(5, MINUTES)
    return ["critical SyndicNotVoting first"]


def failure_the_old_machine_stops_before_the_epoch_ends(bank: Bank) -> list[str]:
    bank.take_over(1, 9)
    bank.lose_votes(5, 9)
    bank.stop(bank.first, 5, 9)
    return ["critical SyndicNodeDown first", "critical SyndicNotVoting second"]


def failure_both_machines_stop(bank: Bank) -> list[str]:
    bank.lose_votes(5, 9)
    bank.stop(bank.second, 5, 9)
    bank.first.stop(5, 9)
    return ["critical SyndicNodeDown first", "critical SyndicNodeDown second", "critical SyndicNotVoting replica"]


def failure_a_replica_stops_while_the_standby_is_down(bank: Bank) -> list[str]:
    bank.stop(bank.second, 5, 9)
    bank.stop(bank.replica, 5, 9)
    return ["critical SyndicNodeDown replica"]


def failure_a_connected_standby_is_not_scraped(bank: Bank) -> list[str]:
    bank.second.stop(5, 9)
    return ["critical SyndicNodeDown second"]


CASES = (
    take_over_for_maintenance,
    upgrade_each_machine,
    stop_the_standby,
    let_a_replica_catch_up,
    add_a_standby,
    rotate_the_node_key,
    withdraw_the_candidacy,
    move_the_database_within_two_minutes,
    failure_the_database_stays_down,
    failure_neither_machine_votes_during_a_take_over,
    failure_the_validator_does_not_vote_beside_its_standby,
    failure_the_old_machine_stops_before_the_epoch_ends,
    failure_both_machines_stop,
    failure_a_replica_stops_while_the_standby_is_down,
    failure_a_connected_standby_is_not_scraped,
)


def rule_tests() -> str:
    """Returns the tests as JSON, which promtool reads as YAML."""
    fired = f'group by (severity, alertname, instance) (max_over_time(ALERTS{{alertstate="firing"}}[{MINUTES}m]))'
    labels = '{{severity="{}",alertname="{}",instance="{}"}}'
    tests = []
    for case in CASES:
        bank = Bank()
        expected = [{"labels": labels.format(*alert.split()), "value": 1} for alert in case(bank)]
        tests.append(
            {
                "name": case.__name__,
                "interval": f"{STEP_SECONDS}s",
                "input_series": [series for machine in bank.machines for series in machine.input_series()],
                "promql_expr_test": [{"expr": fired, "eval_time": f"{MINUTES - 1}m", "exp_samples": expected}],
            }
        )
    return json.dumps({"rule_files": [str(RULES)], "evaluation_interval": f"{STEP_SECONDS}s", "tests": tests})


if __name__ == "__main__":
    print(rule_tests())
