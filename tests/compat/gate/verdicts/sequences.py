"""The pairs that meet the duplicate check: seeded samples of the combinations of a story, a shape and a layout."""

from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from itertools import product
from typing import Any

from gate.verdicts.exports import ID_HEADINGS, INVOICES, PERIODS, Shape, pair
from gate.verdicts.pair import Layout, Pair, draw, pick
from gate.verdicts.stories import STORIES

# In the order of the fields of `Shape`. The days lie on both sides of the five in which a payment is recent.
DIMENSIONS: dict[str, Sequence[Any]] = {
    "story": [story for story in STORIES if story not in ("window", "early")],
    "ids": list(ID_HEADINGS),
    "texts": ["no-text", "one-text", "own-text", "debt-text"],
    "dates": ["undated", "dated"],
    "day": [0, 1, 7],
    "runs": ["same-run", "new-run", "day-run"],
    "size": [3],
    "extra": [""],
}
OTHER_RUNS, TEXTS = ["new-run", "day-run"], ["one-text", "own-text"]


@dataclass(frozen=True)
class Region:
    """A part of the space in which one rule decides. Each story gets `count` shapes from it."""

    stories: Sequence[str]
    count: int
    limits: Mapping[str, Sequence[Any]] = field(default_factory=dict)
    # By default an unversioned layout and a versioned one.
    layouts: Sequence[Layout] = ()


def _region(stories: str, count: int, *layouts: Layout, **limits: Sequence[Any]) -> Region:
    return Region(stories.split() or DIMENSIONS["story"], count, limits, layouts)


ISO: dict[str, Any] = {"ids": ["row", "staff", "invoice", "generated"], "dates": ["dated"]}
SAME_DAY: dict[str, Any] = {"day": [0], "runs": OTHER_RUNS, "dates": ["undated"]}
WINDOW: dict[str, Any] = {"extra": ["only-new"], "day": [2], "runs": ["new-run"], "dates": ["dated"]}
NEXT_WEEK: dict[str, Any] = {"day": [7], "runs": OTHER_RUNS, "dates": ["dated"], "texts": TEXTS}
DATED_PERIODS: dict[str, Any] = {"ids": PERIODS, "dates": ["dated"], "runs": OTHER_RUNS}
REGIONS = (
    # The whole space.
    _region("", 3, size=[1, 3, 4], day=[0, 1, 7, 28]),
    _region("", 1, extra=["only-new"]),
    _region("", 2, Layout.NONE, **ISO),
    _region("", 1, Layout.VERSION_2, ids=INVOICES + PERIODS, day=[0, 1, 28]),
    _region("copy other-amounts all-corrected", 2, extra=["collect"], runs=OTHER_RUNS, day=[0, 1]),
    _region("copy equal-amounts grown", 2, Layout.NONE, extra=["collect"], **ISO),
    # Exact keys.
    _region("copy grown", 2, runs=["same-run"], ids=["row", "staff", "invoice"], day=[0, 28]),
    # The ids and texts of a run on its own day, with other amounts.
    _region("other-amounts all-corrected", 3, ids=["row", *PERIODS], texts=["own-text"], **SAME_DAY),
    _region("other-amounts all-corrected", 1, ids=["seller-ref"], texts=["own-text"], **SAME_DAY),
    # A copy under generated ids.
    *(
        _region("equal-amounts copy", 2, *layouts, ids=["generated"], texts=TEXTS, dates=["dated"], day=[0])
        for layouts in ((), (Layout.NONE,))
    ),
    _region("copy reordered", 1, ids=["generated"], texts=TEXTS, dates=["dated"], day=[1, 7], runs=OTHER_RUNS),
    # With --only-new: a row that differs only in its date.
    _region("window", 2, ids=["entry"], texts=TEXTS, size=[1, 2], **WINDOW),
    _region("window", 3, ids=["row", "invoice", "generated"], texts=[*TEXTS, "debt-text"], size=[2], **WINDOW),
    _region(
        "equal-amounts redated",
        2,
        extra=["only-new"],
        ids=["row", *PERIODS],
        texts=TEXTS,
        dates=["dated"],
        day=[1],
        runs=OTHER_RUNS,
    ),
    _region("grown", 2, extra=["only-new"], ids=["entry", "generated"], texts=TEXTS, day=[1], runs=["day-run"]),
    # With --only-new: a reference that may name the customer.
    _region("equal-amounts copy grown", 1, extra=["only-new"], ids=["customer-ref"], texts=TEXTS, **SAME_DAY),
    _region("equal-amounts redated", 1, extra=["only-new"], ids=["customer-no"], dates=["dated"], day=[7]),
    _region("equal-amounts redated", 1, extra=["unique-only-new"], ids=["customer-no"], **NEXT_WEEK),
    _region("instalments other-amounts", 1, extra=["only-new"], ids=["invoice", "seller-ref"], day=[1]),
    # A run that is used again for a later payday.
    *(
        _region(
            "equal-amounts redated early",
            1,
            *layouts,
            ids=["row", "staff"],
            texts=TEXTS,
            dates=["dated"],
            day=[7, 28],
            runs=["same-run"],
        )
        for layouts in ((), (Layout.NONE,))
    ),
    # Another amount under a used reference.
    _region("instalments one-instalment all-corrected one-corrected", 2, ids=INVOICES, day=[0, 1], runs=OTHER_RUNS),
    _region("instalments copy", 1, ids=INVOICES, extra=["unique"], day=[1, 28], runs=OTHER_RUNS),
    # A seller's number as the reference of every day.
    _region("other-amounts one-equal-amount copy", 2, ids=["seller-ref", "customer-no"], day=[1], runs=["day-run"]),
    # A few rows that equal those of another run.
    _region(
        "chance-amount one-left-over overlap",
        3,
        ids=["row", *PERIODS],
        texts=["no-text", *TEXTS],
        dates=["undated"],
        day=[0, 1],
        runs=["new-run"],
        size=[4],
    ),
    # Daily wages, and yesterday's export under today's run.
    _region("equal-amounts copy", 1, ids=PERIODS, texts=["own-text"], dates=["undated"], day=[1], runs=["day-run"]),
    # Declarations: a period that was not updated, and files from before or beside the declaration.
    _region("equal-amounts copy", 2, Layout.VERSION_2, ids=PERIODS, extra=["stale-period"], day=[1, 28]),
    _region(
        "copy equal-amounts instalments",
        2,
        Layout.VERSION_2,
        ids=INVOICES + PERIODS,
        extra=["was-undeclared"],
        day=[1, 28],
        runs=OTHER_RUNS,
    ),
    _region("copy equal-amounts instalments", 1, ids=INVOICES, extra=["was-declared"], day=[28], runs=OTHER_RUNS),
    # Version 3: the identities, and the doubts about a later date and about a paid file under another period.
    _region(
        "copy grown one-corrected equal-amounts instalments", 2, Layout.VERSION_3, ids=INVOICES + PERIODS, day=[1, 28]
    ),
    _region("equal-amounts", 2, Layout.VERSION_3, extra=["stale-period"], day=[1], **DATED_PERIODS),
    _region("copy", 1, Layout.VERSION_3, extra=["next-period"], day=[1], **DATED_PERIODS),
    _region("copy", 1, Layout.VERSION_3, extra=["whole-month"], day=[28], **DATED_PERIODS),
)


def pairs() -> Iterator[Pair]:
    for region in REGIONS:
        for story in region.stories:
            dimensions = {**DIMENSIONS, **region.limits, "story": [story]}
            shapes = [Shape(*values) for values in product(*dimensions.values())]
            shapes.sort(key=lambda shape: draw(2**64, shape.name((*region.layouts, Layout.UNVERSIONED)[0])))
            for shape in shapes[: region.count]:
                yield from (pair(shape, layout) for layout in region.layouts or _layouts(shape))


def _layouts(shape: Shape) -> list[Layout]:
    """Version 2 takes a turn where it declares only ids, because identities replace the rules."""
    has_identities = shape.ids in INVOICES + PERIODS
    versions = [Layout.VERSION_1] if has_identities else [Layout.VERSION_1, Layout.VERSION_1, Layout.VERSION_2]
    return [Layout.UNVERSIONED, pick(versions, shape.name(Layout.UNVERSIONED), "version")]
