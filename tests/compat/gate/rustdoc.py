"""Describes the libraries of a checkout with rustdoc's JSON output."""

import json
import os
import subprocess
import tempfile
from pathlib import Path

from gate.expect import require

# The project's own test tools and macros.
NOT_PROMISED = {"syndic-tests", "syndic-bench", "syndic-grpc-generate", "syndic-sim", "syndic-testkit"}
# The documentation of these crates calls them internal.
NOT_PROMISED |= {"syndic-rules", "syndic-service", "syndic-back-office"}


def describe(checkout: Path, flags: str = "", target: Path | None = None, package: str | None = None) -> list[Path]:
    """One file for each promised library, or only for `package`. `flags` are further options of rustdoc."""
    environment = {**os.environ, **({"CARGO_TARGET_DIR": str(target)} if target else {})}
    listing = ["cargo", "metadata", "--no-deps", "--format-version", "1"]
    metadata = json.loads(subprocess.check_output(listing, cwd=checkout, env=environment))
    libraries = {
        each["name"]: Path(metadata["target_directory"], "doc", f"{library['name']}.json")
        for each in metadata["packages"]
        for library in each["targets"]
        if library["kind"] == ["lib"] and each["name"] not in NOT_PROMISED and package in (None, each["name"])
    }
    require(bool(libraries), f"{checkout} has no library {package}")
    # A file that Cargo does not write again must not pass for a current one.
    for path in libraries.values():
        path.unlink(missing_ok=True)
    with tempfile.TemporaryDirectory() as scratch:
        # The JSON output is unstable. Only rustdoc may see RUSTC_BOOTSTRAP, or Cargo would build everything again.
        rustdoc, options = Path(scratch) / "rustdoc", f"-Zunstable-options --output-format json {flags}"
        rustdoc.write_text(f'#!/bin/sh\nRUSTC_BOOTSTRAP=1 exec rustdoc {options} "$@"\n')
        rustdoc.chmod(0o755)
        selection = f"--package={package}" if package else "--workspace"
        command = ["cargo", "doc", "--locked", selection, "--lib", "--no-deps"]
        subprocess.run(command, cwd=checkout, env={**environment, "RUSTDOC": str(rustdoc)}, check=True)
    return sorted(libraries.values())
