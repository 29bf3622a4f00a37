"""The parts of a run, in their order. The page describes their sizes, so change both together.

The peer is a program without arguments. It measures four CometBFT validators by the method of `scripts/bench`, and
prints one JSON object with its name and version in `peer`:

- By default, the object has `transfers_per_second`, `at_100_p50_ms` and `at_300_p50_ms`.
- With the one-way delays `DELAY`, `REGIONS` or `SLOW` in its environment, it has `at_20_answer_mean_ms`, and
  `lone_answer_mean_ms` unless `LONE` is 0. `DEAD=1` kills a validator, and `MEMPOOL` selects CometBFT's mempool.
"""

from dataclasses import dataclass, field

PEER = "peer"
# Half the payments of `scripts/soak-age`, which alone would take a third of the run.
AGE_DIVISORS = ("131072", "64")
AGE_DAYS = ("30", "90", "365", "1100")


@dataclass(frozen=True)
class Part:
    """One run of one program."""

    name: str
    # A path in the directory of the build, or PEER.
    program: str
    arguments: tuple[str, ...] = ()
    environment: dict[str, str] = field(default_factory=dict)
    # The CPU time of detached processes cannot be told from that of other programs.
    detaches_processes: bool = False


def bench(case: str) -> Part:
    return Part(case, "bench", ("--json", "--only", case))


def quick_bench(case: str, *, detaches_processes: bool = False) -> Part:
    arguments = ("--json", "--quick", "--transfers", "30000", "--only", case)
    return Part(case, "bench", arguments, detaches_processes=detaches_processes)


def distant_peer(name: str, **environment: str) -> Part:
    return Part(name, PEER, environment={"MEMPOOL": "flood", **environment})


PARTS = (
    Part("peer-before", PEER),
    bench("headline"),
    Part("peer-after", PEER),
    bench("curve"),
    # `merchant` and `nodes` are compared with `plain`, so they run next to it.
    quick_bench("merchant"),
    quick_bench("plain"),
    quick_bench("nodes"),
    quick_bench("tls"),
    quick_bench("dead"),
    quick_bench("contracts"),
    bench("declared"),
    quick_bench("interbank", detaches_processes=True),
    bench("distance"),
    distant_peer("peer-delay", DELAY="100ms"),
    distant_peer("peer-dead", DELAY="100ms", DEAD="1", LONE="0"),
    distant_peer("peer-regions", REGIONS="40ms,110ms,80ms", LONE="0"),
    distant_peer("peer-slow", SLOW="300ms", LONE="0"),
    Part("stages", "stages", ("--json", "--blocks", "32", "--only", "transfer,keyed,line")),
    Part("traffic", "simulate", ("--traffic", "4,16,50,100")),
    Part("age", "examples/age", (*AGE_DIVISORS, *AGE_DAYS)),
)


def parts(*, has_peer: bool) -> list[Part]:
    return [part for part in PARTS if has_peer or part.program != PEER]
