"""The generated blocks of the page, as Markdown. Each figure is in one of them.

Several cases measure plain transfers again as their baseline. Only the rate of `headline` is shown; the others give
ratios.
"""

from collections.abc import Iterable, Sequence
from statistics import mean

from .results import RUN, Results

NODES = 4
STAGES = ("decode", "verify", "admit", "execute", "commit", "background")
# A test in client/src/sizing.rs reads the first cell of the three rows about bytes on disk, as an integer.
AGE_ROWS = (
    "CPU time for each payment, µs",
    "reads by the execution of each payment",
    "the same with the default `key_cache`",
    "bytes written for each payment",
    "bytes of history for each payment",
    "bytes of the search index for each payment",
    "bytes for each retained key",
    "table files, MB",
    "longest commit during a backup, a snapshot and pruning, ms",
    "reads to find a transaction",
    "reads for a page of an idle account's history",
    "bytes that a daily backup adds, for each payment of the day",
    "bytes that its check reads, for each payment of the day",
    "bytes that pruning a day reads, for each payment of the day",
    "opening the stores, ms",
    "memory of the open table files, kB",
)


def blocks(results: Results) -> dict[str, str]:
    return {
        "machine": machine(results),
        "comparison": comparison(results),
        "payments": payments(results),
        "conditions": conditions(results),
        "curve": curve(results),
        "latency": latency(results),
        "distance": distance(results),
        "resources": resources(results),
        "interbank": interbank(results),
        "stages": stages(results),
        "traffic": traffic(results),
        "age": age(results),
    }


def machine(results: Results) -> str:
    run = results.file(RUN)
    rows = [
        ("Date", run.text("date")),
        ("Syndic", f"{run.text('version')}, release build"),
        ("Peer", results.of("peer-before").text("peer") if results.has_peer else "not measured"),
        ("Processor", run.text("setup", "processor")),
        ("Cores", figure(run.number("setup", "cores"), decimals=0)),
        ("Memory", f"{run.number('setup', 'memory_gib')} GiB"),
        ("CPU use of other programs", f"at most {max(results.others_shares().values()):.0%}; unknown for `interbank`"),
    ]
    return table(("This run", ""), rows)


def comparison(results: Results) -> str:
    headline = results.of("headline").at("headline")
    measures = (
        ("signed transfers a second", "transfers_per_second", "transfers_per_second"),
        ("p50 at 100 single payments a second, ms", "p50_ms_at_100", "at_100_p50_ms"),
        ("p50 at 300 single payments a second, ms", "p50_ms_at_300", "at_300_p50_ms"),
    )
    if not results.has_peer:
        rows = [[title, figure(headline.number(key))] for title, key, _ in measures]
        return table(("Measure", "Syndic"), rows) + "\n\nCometBFT was not measured in this run."
    rows = []
    for title, key, peer_key in measures:
        own = headline.number(key)
        peer = [results.of(part).number(peer_key) for part in ("peer-before", "peer-after")]
        rows.append([title, figure(own), *map(figure, peer), ratio(own / mean(peer))])
    return table(("Measure", "Syndic", "CometBFT before", "CometBFT after", "Ratio to their mean"), rows)


def payments(results: Results) -> str:
    headline = results.of("headline").at("headline")
    plain = headline.number("transfers_per_second")
    rates = {
        "transfers with idempotency keys": plain * headline.number("keyed_ratio"),
        "transfers with [dated keys](ledger/dated-keys.md)": plain * headline.number("dated_ratio"),
        "one transfer in each request": plain * headline.number("singles_ratio"),
        "the same with a key, among a million accounts": headline.number("single_keyed", "per_second"),
        "orders of one payer's file": headline.number("orders_per_second"),
    }
    rows = [(title, figure(rate), ratio(rate / plain)) for title, rate in rates.items()]
    return table(("Workload", "Per second", "Ratio to signed transfers"), rows)


def conditions(results: Results) -> str:
    plain, [nodes, *_] = results.of("plain"), results.of("nodes").items("nodes")
    rate = "transfers_per_second"
    baseline = plain.number(rate)
    declared = results.of("declared").at("declared")
    ratios = (
        ("plain", "requests of 25 transfers", plain.number("small_requests", rate) / baseline),
        ("tls", "TLS with scoped tokens and an access log", results.of("tls").number("tls", "ratio")),
        ("merchant", "all transfers to one account", results.of("merchant").number("merchant", rate) / baseline),
        ("dead", "one node stopped, which frees CPU time", results.of("dead").number("one_dead", "ratio")),
        ("nodes", f"{nodes.number('nodes')} nodes on the same cores", nodes.number(rate) / baseline),
        (
            "contracts",
            "calls of the stamp card contract, one in ten with a payment",
            results.of("contracts").number("contracts", "ratio"),
        ),
        ("declared", "a file that declares its invoices, against the same file undeclared", declared.number("ratio")),
    )
    return table(("Case", "Workload", "Ratio"), [(f"`{case}`", title, ratio(value)) for case, title, value in ratios])


def curve(results: Results) -> str:
    rows = [
        [
            figure(series.number("in_request"), decimals=0),
            *(figure(point.number(key)) for key in ("per_second", "p50_ms", "p99_ms")),
        ]
        for series in results.of("curve").items("curve")
        for point in series.items("points")
    ]
    return table(("Transfers in a request", "Transfers a second", "p50, ms", "p99, ms"), rows)


def latency(results: Results) -> str:
    keyed = results.of("headline").number("headline", "single_keyed", "p50_ms_at_300")
    rows = [
        ("one payment at a time", figure(results.of("plain").number("lone_p50_ms"))),
        ("300 single payments a second with idempotency keys, among a million accounts", figure(keyed)),
    ]
    return table(("Workload", "p50, ms"), rows)


def distance(results: Results) -> str:
    steady = "at_20_answer_mean_ms"
    cases = (
        ("20 a second, no delay", "local", None),
        ("a lone payment, 100 ms", "lone", ("peer-delay", "lone_answer_mean_ms")),
        ("20 a second, 100 ms", "low_rate", ("peer-delay", steady)),
        ("the same with one validator dead", "one_dead", ("peer-dead", steady)),
        ("1,000 a second in requests of 10, 100 ms", "high_rate", None),
        ("20 a second, three regions 40, 80 and 110 ms apart", "regions", ("peer-regions", steady)),
        ("20 a second, one validator 300 ms away", "one_distant", ("peer-slow", steady)),
    )
    rows = []
    for title, key, peer in cases:
        row = [title, figure(results.of("distance").number("distance", key, "answer_mean_ms"))]
        if results.has_peer:
            row.append(figure(results.of(peer[0]).number(peer[1])) if peer else "not compared")
        rows.append(row)
    return table(("Case", "Syndic, mean ms", *(["CometBFT, mean ms"] if results.has_peer else [])), rows)


def resources(results: Results) -> str:
    full = results.of("plain")
    small = full.at("small_requests")
    full_cpu, small_cpu = (each.number("cpu_seconds_per_thousand") * 1000 / NODES for each in (full, small))
    rows = [
        # The small requests come last, so their peak includes the rounds before them.
        ("peak memory", f"{figure(small.number('peak_rss_mb'))} MB"),
        ("disk space for each transfer", f"{figure(full.number('stored_bytes_per_thousand') / 1000)} bytes"),
        ("CPU time for each transfer, in requests of 250", f"{figure(full_cpu)} µs"),
        ("the same in requests of 25", f"{figure(small_cpu)} µs"),
    ]
    return table(("Resource", "One node"), rows)


def interbank(results: Results) -> str:
    case = results.of("interbank").at("interbank")
    measures = (
        ("shared ledger", "payments a second in full bundles", "bundles", "payments_per_second"),
        ("shared ledger", "bytes for each payment", "bundles", "bytes_per_payment"),
        ("shared ledger", "a node's CPU time for each payment, µs", "bundles", "node_cpu_microseconds_per_payment"),
        ("between private ledgers", "payments a second on one lane", "gateway", "payments_per_second"),
        ("between private ledgers", "p50 of a lone payment, ms", "lone", "payment_p50_ms"),
    )
    rows = [(path, title, figure(case.number(*keys))) for path, title, *keys in measures]
    return table(("Path", "Measure", "Result"), rows)


def stages(results: Results) -> str:
    times = results.stages()
    kinds = {"transfer": "transfer", "keyed": "with an idempotency key", "line": "a file's line"}
    rows = [
        [
            title,
            f"{accounts:,}",
            *(figure(times.number(kind, str(accounts), stage, may_be_zero=True), decimals=1) for stage in STAGES),
        ]
        for kind, title in kinds.items()
        for accounts in (1000, 1_000_000)
    ]
    return table(("Payment", "Accounts", *(f"{stage.capitalize()}, µs" for stage in STAGES)), rows)


def traffic(results: Results) -> str:
    columns = {
        "validators": "Validators",
        "messages": "Messages sent",
        "certificates": "Of these, certificates",
        "bytes": "Bytes sent",
        "signature checks": "Signatures verified",
    }
    rows = [[figure(row.number(key), decimals=0) for key in columns] for row in results.traffic()]
    return table(list(columns.values()), rows)


def age(results: Results) -> str:
    ages = results.ages()
    rows = [
        [name, *(figure(figures.number(name, may_be_zero="reads " in name)) for figures in ages.values())]
        for name in AGE_ROWS
    ]
    return table(("Measure", *(f"Day {day:,}" for day in ages)), rows)


def table(heading: Sequence[str], rows: Iterable[Sequence[str]]) -> str:
    return "\n".join(f"| {' | '.join(cells)} |" for cells in (heading, ["---"] * len(heading), *rows))


def figure(value: float, *, decimals: int | None = None) -> str:
    """By default, only a value below 10 has decimals."""
    if decimals is None:
        decimals = (value < 10) + (value < 1)
    return f"{value:,.{decimals}f}"


def ratio(value: float) -> str:
    return figure(value, decimals=2)
