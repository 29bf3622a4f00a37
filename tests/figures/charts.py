"""The two charts, as static SVG. The same results give the same bytes.

A chart has a white background of its own, so that it is readable on a dark page too.
"""

import io

import matplotlib
from matplotlib.axes import Axes
from matplotlib.figure import Figure
from matplotlib.ticker import LogLocator, NullLocator

from .results import Results

BLUE, ORANGE, INK, GRID = "#2563eb", "#c2570c", "#1b2733", "#dde2e7"
NUMBER = "{x:,g}"

matplotlib.rcParams.update(
    {
        # Text stays text, which keeps the files small. The salt replaces random ids.
        "svg.fonttype": "none",
        "svg.hashsalt": "syndic",
        "font.sans-serif": ["DejaVu Sans", "Helvetica", "Arial"],
        "font.size": 10,
        "text.color": INK,
        "axes.labelcolor": INK,
        "axes.titlesize": 11,
        "axes.spines.top": False,
        "axes.spines.right": False,
        "axes.grid": True,
        "grid.color": GRID,
        "legend.frameon": False,
        "lines.markersize": 5,
    }
)


def latency_against_load(results: Results) -> str:
    """One panel for each size of request. The latency axis is logarithmic, because queues grow near the maximum."""
    all_series = results.of("curve").items("curve")
    figure = new_figure()
    panels = figure.subplots(1, len(all_series), sharey=True, squeeze=False)[0]
    for axes, series in zip(panels, all_series, strict=True):
        points, size = series.items("points"), series.number("in_request")
        rates = [point.number("per_second") for point in points]
        axes.plot(rates, [point.number("p99_ms") for point in points], "s--", color=ORANGE, label="p99")
        axes.plot(rates, [point.number("p50_ms") for point in points], "o-", color=BLUE, label="p50")
        axes.set_title("One transfer in each request" if size == 1 else f"{size} transfers in each request")
        axes.set_xlabel("Transfers a second")
        axes.set_xlim(left=0)
        axes.locator_params(axis="x", nbins=5)
        axes.xaxis.set_major_formatter(NUMBER)
    first = panels[0]
    first.set_yscale("log")
    first.yaxis.set_major_locator(LogLocator(subs=(1, 2, 5)))
    first.yaxis.set_minor_locator(NullLocator())
    first.yaxis.set_major_formatter(NUMBER)
    first.set_ylabel("Time until final on all nodes, ms")
    first.legend()
    return svg_of(figure)


def cost_against_age(results: Results) -> str:
    """One panel for each cost of a payment. Each starts at zero, so that the slopes can be compared."""
    ages = results.ages()

    def plot(axes: Axes, row: str, style: str = "o-", color: str = BLUE, label: str | None = None) -> None:
        costs = [figures.number(row, may_be_zero=True) for figures in ages.values()]
        axes.plot(list(ages), costs, style, color=color, label=label, clip_on=False)

    figure = new_figure()
    cpu, written, reads = figure.subplots(1, 3)
    plot(cpu, "CPU time for each payment, µs")
    plot(written, "bytes written for each payment")
    plot(reads, "the same with the default `key_cache`", "s--", ORANGE, "default key_cache")
    plot(reads, "reads by the execution of each payment", label="sized key_cache")
    titles = ("CPU time per payment, µs", "Bytes written per payment", "Reads to execute a payment")
    for axes, title in zip((cpu, written, reads), titles, strict=True):
        axes.set_title(title)
        axes.set_xlabel("Age in days (logarithmic)")
        axes.set_xscale("log")
        axes.set_xticks(list(ages), [f"{day:,}" for day in ages])
        axes.xaxis.set_minor_locator(NullLocator())
        axes.set_ylim(0, axes.get_ylim()[1] * 1.25)
        axes.yaxis.set_major_formatter(NUMBER)
    reads.legend(loc="upper left")
    return svg_of(figure)


def new_figure() -> Figure:
    figure = Figure(figsize=(9, 3.4), facecolor="white")
    figure.set_layout_engine("constrained", w_pad=0.12, h_pad=0.12)
    return figure


def svg_of(figure: Figure) -> str:
    text = io.StringIO()
    figure.savefig(text, format="svg", metadata=dict.fromkeys(("Creator", "Date", "Format", "Type")))
    return "".join(f"{line.strip()}\n" for line in text.getvalue().splitlines())
