"""Records a release's verdicts from its own programs. A pair that it has recorded is never played again."""

import argparse
import sys
import tempfile
from pathlib import Path

from gate.archive import RECORDED_BASE_PORT
from gate.binaries import Binaries
from gate.verdicts import all_pairs, player, records
from gate.verdicts.verdict import EARLIER_FILE_UNPAID


def main() -> int:
    parser = argparse.ArgumentParser(prog="python -m gate.verdicts.record", description=__doc__)
    parser.add_argument("version")
    parser.add_argument("bin", type=lambda path: Path(path).resolve())
    parser.add_argument("--base-port", type=int, default=RECORDED_BASE_PORT)
    options = parser.parse_args()
    pairs = {pair.name: pair for pair in all_pairs() if records.can_play(options.version, pair)}
    earlier = records.load().get(options.version, {})
    column = {name: entry for name, entry in earlier.items() if name in pairs and entry[0] == pairs[name].digest}
    new = [pair for name, pair in pairs.items() if name not in column]
    with tempfile.TemporaryDirectory(prefix="syndic-gate-") as workdir:
        found = player.play(Binaries(options.bin, Path(workdir).resolve()), options.base_port, new)
    for name, verdict in found.items():
        # Statuses above 2 report trouble with the node, and judge no file.
        if verdict.code == EARLIER_FILE_UNPAID or not 0 <= verdict.status <= 2:
            print(f"not recorded: {name}: {verdict} {verdict.said}")
        else:
            column[name] = (pairs[name].digest, verdict)
    records.save(options.version, column)
    print(f"{options.version}: played {len(new)} pairs, and has verdicts for {len(column)} of {len(pairs)}")
    return 0 if len(column) == len(pairs) else 1


if __name__ == "__main__":
    sys.exit(main())
