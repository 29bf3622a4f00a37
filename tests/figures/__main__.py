"""The entry point. `scripts/figures` checks the arguments, and has the help."""

import argparse
import sys
from pathlib import Path

from . import charts, page, tables
from .measure import measure
from .results import FiguresError, Results

CHECKOUT = Path(__file__).resolve().parents[2]
PAGE = CHECKOUT / "docs/reference/performance.md"
IMAGES = CHECKOUT / "docs/images"
OTHERS_SHARE_MAX = 0.05


def render(results: Results) -> None:
    """Makes everything before it writes anything, so that an error leaves the manual as it was."""
    files = {
        PAGE: page.fill(PAGE.read_text(encoding="utf-8"), tables.blocks(results)),
        IMAGES / "latency-against-load.svg": charts.latency_against_load(results),
        IMAGES / "cost-against-age.svg": charts.cost_against_age(results),
    }
    for path, text in files.items():
        path.write_text(text, encoding="utf-8")
        print(f"wrote {path.relative_to(CHECKOUT)}", file=sys.stderr)


def warn_of_other_programs(results: Results) -> None:
    busy = {part: share for part, share in results.others_shares().items() if share > OTHERS_SHARE_MAX}
    for part, share in busy.items():
        print(f"warning: other programs used {share:.0%} of the machine during {part}", file=sys.stderr)
    if busy:
        print(f"hint:  to repeat a part, delete its file in {results.directory} and add --resume", file=sys.stderr)


def main() -> int:
    parser = argparse.ArgumentParser(prog="scripts/figures")
    parser.add_argument("--results", type=Path, required=True)
    parser.add_argument("--programs", type=Path, help="measure these programs first")
    parser.add_argument("--peer", type=Path)
    parser.add_argument("--resume", action="store_true")
    arguments = parser.parse_args()
    results = Results(arguments.results.resolve())
    try:
        if arguments.programs:
            peer = arguments.peer.resolve() if arguments.peer else None
            measure(CHECKOUT, arguments.programs.resolve(), peer, results, resume=arguments.resume)
        render(results)
        warn_of_other_programs(results)
    except (FiguresError, OSError) as error:
        print(f"error: {error}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        print("interrupted: --resume continues the run", file=sys.stderr)
        return 130
    return 0


sys.exit(main())
