"""Checks the alert rules, the scrape configuration and the dashboard. Started by tests/monitoring/run."""

import json
import math
import os
import re
import secrets
import signal
import subprocess
import sys
import tempfile
import urllib.error
import urllib.parse
import urllib.request
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import procedures
from demokit.commands import run
from demokit.network import Network
from demokit.steps import StepError, polling

ROOT = Path(__file__).resolve().parents[2]
MONITORING = ROOT / "deploy" / "monitoring"
RUNBOOK = "docs/operate/alerts.md"
NODES = 4
TIMEOUT_SECONDS = 60

# promtool wants base units, but release 0.1.0 has these names and they cannot change.
RELEASED_NAMES = {
    "syndic_commit_microseconds_total",
    "syndic_execute_microseconds_total",
    "syndic_journal_microseconds_total",
}

HTTP = urllib.request.build_opener(urllib.request.ProxyHandler({}))


def require(what: str, problems: list[str]) -> None:
    if problems:
        raise StepError("\n  ".join([what, *problems]))
    print(f"ok: {what}", flush=True)


def eventually(what: str, find_problems: Callable[[], list[str]]) -> None:
    problems: list[str] = []
    try:
        for _ in polling(what, TIMEOUT_SECONDS, pause=0.5):
            if not (problems := find_problems()):
                break
    except StepError as error:
        raise StepError("\n  ".join([str(error), *problems])) from error
    require(what, problems)


def get(url: str) -> str:
    try:
        with HTTP.open(url, timeout=TIMEOUT_SECONDS) as response:
            return str(response.read().decode())
    except urllib.error.HTTPError as error:
        raise StepError(f"{urllib.parse.unquote_plus(url)}: {error.code} {error.read().decode()}") from error


class Monitored(Network):
    """A test network in which every node has a metrics listener, and node 1 also serves its API over TLS."""

    def __init__(self, programs: Path, directory: Path, base_port: int) -> None:
        super().__init__(programs / "syndic", f"http://127.0.0.1:{base_port + 100}", directory)
        self.programs, self.base_port = programs, base_port
        self.targets = [f"127.0.0.1:{base_port + 150 + index}" for index in range(NODES)]
        self.tls_url = f"https://127.0.0.1:{base_port + 160}"
        self.gateway = f"127.0.0.1:{base_port + 170}"
        self.token = ""

    def start(self) -> None:
        self.testnet("up", "--no-payment", "--nodes", str(NODES), "--base-port", str(self.base_port))
        self.testnet("down")
        for number, target in enumerate(self.targets, 1):
            config = self.config(number)
            config.write_text(f'{config.read_text()}metrics = "{target}"\n')
        self.administer(1, "certificate", "new", "--host", "127.0.0.1")
        config = self.config(1)
        config.write_text(re.sub(r'(?m)^(api = "[^"]+)', rf"\1,{self.tls_url}", config.read_text()))
        self.token = self.administer(1, "token", "create", "test", "--role", "operator")
        self.testnet("up")

    def pay(self) -> None:
        """Pays between the accounts that `testnet up` opened."""
        connection = ["--node", self.tls_url, "--token", self.token, "--ca", str(self.directory / "node-1/tls/ca.pem")]
        payment = ["transfer", "0.01", "DEM", "--from", "AB11-1001", "--to", "CD23-2002"]
        run(self.program, *connection, *payment, "--key", self.key("alice"))


@contextmanager
def running_gateway(network: Monitored) -> Iterator[None]:
    """Runs a gateway. The network is no private ledger, so the gateway exports its metrics but moves no payment."""
    config, nodes = network.directory / "gateway.toml", f'["http://127.0.0.1:{network.base_port + 100}"]'
    (network.directory / "gateway.token").write_text(secrets.token_hex(16))
    config.write_text(f"""\
bank = "AB"
other_banks = ["CD"]
currencies = {{ DEM = 2 }}
metrics = "{network.gateway}"
private = {{ nodes = {nodes}, key_file = "keys/bob.key" }}
api = {{ listen = "127.0.0.1:{network.base_port + 171}", token_file = "gateway.token" }}

[shared]
nodes = {nodes}
settlement_account = "AB11-1001"
key_file = "keys/alice.key"
sealing_key_files = ["keys/alice.key"]
""")
    with subprocess.Popen([network.programs / "syndic-gateway", "run", "--config", config]) as process:
        try:
            yield
        finally:
            process.kill()


class Prometheus:
    def __init__(self, address: str) -> None:
        self.address = address

    def api(self, path: str, parameters: dict[str, str] | None = None) -> Any:
        return json.loads(get(f"http://{self.address}/api/v1/{path}?{urllib.parse.urlencode(parameters or {})}"))[
            "data"
        ]

    def has_data(self, query: str) -> bool:
        """NaN, such as the quantile of an empty histogram, does not count."""
        return any(math.isfinite(float(series["value"][1])) for series in self.api("query", {"query": query})["result"])

    def rules(self) -> list[Any]:
        return [rule for group in self.api("rules")["groups"] for rule in group["rules"]]


@contextmanager
def scraping(network: Monitored, directory: Path, port: int) -> Iterator[Prometheus]:
    """Runs Prometheus with the example configuration, changed only in its targets and intervals."""
    example = (MONITORING / "prometheus.yml").read_text()
    lists = [network.targets, [network.gateway]]
    first, *others = re.split(r"(?m)(?<=^ {6}- targets: ).*", example)
    if len(others) != len(lists):
        raise StepError(f"prometheus.yml has {len(others)} lists of targets instead of {len(lists)}")
    config = first + "".join(json.dumps(targets) + rest for targets, rest in zip(lists, others, strict=True))
    (directory / "prometheus.yml").write_text(re.sub(r"_interval: \w+", "_interval: 1s", config))
    (directory / "alerts.yml").symlink_to(MONITORING / "alerts.yml")
    address, log = f"127.0.0.1:{port}", directory / "prometheus.log"
    options = ["--config.file=prometheus.yml", "--storage.tsdb.path=tsdb", f"--web.listen-address={address}"]
    with log.open("w") as output:
        process = subprocess.Popen(["prometheus", *options], cwd=directory, stdout=output, stderr=output)

    def not_ready() -> list[str]:
        text = log.read_text()
        if process.poll() is not None:
            raise StepError(f"Prometheus exited\n{text}")
        return [] if "Server is ready" in text else [text]

    try:
        eventually("Prometheus starts", not_ready)
        yield Prometheus(address)
    finally:
        process.kill()
        process.wait()


def check_files() -> None:
    run("promtool", "check", "rules", "--lint-fatal", MONITORING / "alerts.yml")
    run("promtool", "check", "config", MONITORING / "prometheus.yml")
    run("promtool", "test", "rules", MONITORING / "alerts-test.yml")
    print("ok: promtool accepts the rules and the configuration, and the rule tests pass", flush=True)
    with tempfile.NamedTemporaryFile("w", suffix=".yml") as tests:
        print(procedures.rule_tests(), file=tests, flush=True)
        run("promtool", "test", "rules", tests.name)
    print("ok: no planned procedure pages, and the failures that resemble one do", flush=True)


def check_alerts_are_complete(rules: list[Any]) -> None:
    tests = (MONITORING / "alerts-test.yml").read_text()
    cases = set(re.findall(r"(?m)^ +- alertname: (\w+)\n +eval_time: \w+\n +exp_alerts:\s+(\[\]|-)", tests))
    headings = set(re.findall(r"(?m)^### (\w+)$", (ROOT / RUNBOOK).read_text()))
    problems = [f"{name}: has a runbook section but no rule" for name in headings - {rule["name"] for rule in rules}]
    for rule in rules:
        name, annotations = rule["name"], rule["annotations"]
        needs = {
            "a test in which it fires": (name, "-") in cases,
            "a test in which it is silent": (name, "[]") in cases,
            "the severity critical or warning": rule["labels"].get("severity") in ("critical", "warning"),
            "a summary": annotations.get("summary"),
            "a link to its own runbook section": annotations.get("runbook") == f"{RUNBOOK}#{name.lower()}",
            f"a section in {RUNBOOK}": name in headings,
        }
        problems += [f"{name}: needs {need}" for need, is_met in needs.items() if not is_met]
    require(f"each of {len(rules)} alerts has tests, a severity, a summary and a runbook", problems)


def check_exposition(target: str) -> None:
    text = get(f"http://{target}/metrics")
    lint = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True, check=False)
    findings = set((lint.stdout + lint.stderr).splitlines())
    excused = {f'{name} use base unit "seconds" instead of "microseconds"' for name in RELEASED_NAMES}
    released = json.loads((ROOT / "tests/compat/releases/0.1.0/metrics.json").read_text())
    require(
        f"promtool accepts /metrics, apart from {len(RELEASED_NAMES)} released names",
        sorted(findings - excused)
        + [f"excused, but promtool did not report it: {finding}" for finding in excused - findings]
        + [f"excused, but not in release 0.1.0: {name}" for name in RELEASED_NAMES - set(released)],
    )


def unknown_names(prometheus: Prometheus, query: str) -> list[str]:
    """Lists the metrics of a query, and the labels in their selectors, that no node or gateway exports."""
    bare = re.sub(r'"[^"]*"|\[[^]]*]|\b(by|without|on|ignoring|group_left|group_right) *\([^)]*\)', " ", query)
    problems = []
    for name, matchers in re.findall(r"\b([a-zA-Z_][\w:]*)\b(?!\()(?:\{([^}]*)})?", bare):
        if name in ("and", "or", "unless", "bool", "offset", "sum", "min", "max", "avg", "count"):
            continue
        exported = {label for series in prometheus.api("series", {"match[]": name}) for label in series}
        if not exported:
            problems.append(f"no metric {name}")
            continue
        problems += [f"{name} has no label {label}" for label in set(re.findall(r"\w+", matchers)) - exported]
        if "job" not in matchers:
            problems.append(f"{name} is not restricted to the job")
    return problems


def dashboard_queries(prometheus: Prometheus, targets: list[str]) -> list[tuple[str, str]]:
    """Returns each query with its panel's title, with the variables replaced as Grafana does for "All"."""
    dashboard = json.loads((MONITORING / "dashboard.json").read_text())
    variables = {variable["name"]: variable for variable in dashboard["templating"]["list"]}
    selector, label = re.findall(r"^label_values\((.+), (\w+)\)$", variables["instance"]["query"])[0]
    instances = prometheus.api(f"label/{label}/values", {"match[]": selector})
    require("the instance variable lists the nodes", [] if sorted(instances) == sorted(targets) else [str(instances)])
    # A collapsed row holds its panels itself.
    panels = [panel for top in dashboard["panels"] for panel in top.get("panels", [top]) if panel["type"] != "row"]
    require(
        "every panel has a query and uses the datasource variable",
        [panel["title"] for panel in panels if not panel["targets"] or panel["datasource"]["uid"] != "${datasource}"],
    )
    return [
        (panel["title"], target["expr"].replace("$instance", "|".join(instances)).replace("$__rate_interval", "1m"))
        for panel in panels
        for target in panel["targets"]
    ]


def check_queries(prometheus: Prometheus, network: Monitored) -> None:
    def unscraped() -> list[str]:
        return [target for target in network.targets if not prometheus.has_data(f'up{{instance="{target}"}} == 1')]

    eventually("Prometheus scrapes every node", unscraped)
    queries = dashboard_queries(prometheus, network.targets)
    named = queries + [(rule["name"], rule["query"]) for rule in prometheus.rules()]
    eventually(
        "every metric and label in an alert or a panel exists",
        lambda: [f"{name}: {problem}" for name, query in named for problem in unknown_names(prometheus, query)],
    )

    def empty() -> list[str]:
        # Rates and quantiles need activity between two scrapes.
        network.pay()
        return [f"{title}: {query}" for title, query in queries if not prometheus.has_data(query)]

    eventually(f"each of {len(queries)} dashboard queries returns data", empty)
    eventually(
        "Prometheus evaluates every alert without an error",
        lambda: [f"{rule['name']}: {rule.get('lastError')}" for rule in prometheus.rules() if rule["health"] != "ok"],
    )


def check_gateway(prometheus: Prometheus, network: Monitored) -> None:
    def silent() -> list[str]:
        query = f'ALERTS{{alertname=~"SyndicGateway(CutOff|Stopped)", instance="{network.gateway}"}}'
        return [] if prometheus.has_data(query) else [query]

    eventually("a gateway that cannot use its books raises an alert", silent)
    text = get(f"http://{network.gateway}/metrics")
    lint = subprocess.run(["promtool", "check", "metrics"], input=text, capture_output=True, text=True, check=False)
    require("promtool accepts the gateway's /metrics", (lint.stdout + lint.stderr).splitlines())


def check_outage(prometheus: Prometheus, network: Monitored) -> None:
    """A pending alert counts as active: the rule tests cover the delay until it fires."""
    watched = ("SyndicNodeDown", "SyndicQuorumLost", "SyndicNotVoting", "SyndicLeftValidatorSet")

    def differences(expected: set[tuple[str, str]]) -> list[str]:
        labels = [alert["labels"] for alert in prometheus.api("alerts")["alerts"]]
        active = {(each["alertname"], each["instance"]) for each in labels if each["alertname"] in watched}
        missing, extra = expected - active, active - expected
        return [f"not active: {alert}" for alert in missing] + [f"unexpectedly active: {alert}" for alert in extra]

    eventually("a healthy network raises no outage alert", lambda: differences(set()))
    first, second, third, fourth = network.targets
    network.testnet("kill", "3")
    network.testnet("kill", "4")
    down = {("SyndicNodeDown", third), ("SyndicNodeDown", fourth)}
    lost = {("SyndicQuorumLost", first), ("SyndicQuorumLost", second)}
    eventually("killing two nodes raises SyndicNodeDown and SyndicQuorumLost", lambda: differences(down | lost))


def main() -> None:
    programs, base_port = Path(sys.argv[1]).resolve(), int(sys.argv[2])
    # Stops the nodes and Prometheus when a test runner ends this process.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))
    # Not even the caller's settings for test networks apply.
    for variable in [name for name in os.environ if name.startswith("SYNDIC_")]:
        del os.environ[variable]
    check_files()
    with tempfile.TemporaryDirectory(prefix="syndic-monitoring-") as name:
        network = Monitored(programs, Path(name) / "network", base_port)
        try:
            network.start()
            for _ in range(3):
                network.pay()
            check_exposition(network.targets[0])
            with running_gateway(network), scraping(network, Path(name), base_port + 190) as prometheus:
                check_alerts_are_complete(prometheus.rules())
                check_queries(prometheus, network)
                check_gateway(prometheus, network)
                check_outage(prometheus, network)
        finally:
            network.stop()


if __name__ == "__main__":
    try:
        main()
    except StepError as error:
        sys.exit(f"FAILED: {error}")
