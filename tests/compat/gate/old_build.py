"""Builds the binaries of a release from git history, once per cache directory."""

import fcntl
import os
import shutil
import subprocess
from pathlib import Path

from gate.cli_help import BINARY_NAMES
from gate.expect import require
from gate.release import PROJECT, Release


def build(release: Release) -> Path:
    """Returns the directory of the binaries. It appears atomically, so an interrupted build is resumed."""
    cache = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "syndic" / "releases" / release.commit
    cache.mkdir(parents=True, exist_ok=True)
    finished = cache / "bin"
    with (cache / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not finished.exists():
            source, target, staging = cache / "source", cache / "target", cache / "bin.new"
            export_source(release, source)
            print(f"building release {release.version} in {cache} (once; as long as a first build)", flush=True)
            compile_source(source, target)
            staging.mkdir(exist_ok=True)
            for name in BINARY_NAMES:
                shutil.copy(target / "release" / name, staging)
            staging.rename(finished)
            shutil.rmtree(target)
            shutil.rmtree(source)
    return finished


def export_source(release: Release, source: Path) -> None:
    archive = subprocess.run(["git", "-C", PROJECT, "archive", release.commit], capture_output=True)
    require(
        archive.returncode == 0,
        f"cannot read commit {release.commit[:7]} (release {release.version}) from git history: "
        f"{archive.stderr.decode(errors='replace').strip()}\n"
        "hint:  in a shallow clone run `git fetch --unshallow`; or pass the release's binaries with --old-bin DIR",
    )
    shutil.rmtree(source, ignore_errors=True)
    source.mkdir()
    subprocess.run(["tar", "-x", "-C", source], input=archive.stdout, check=True)


def compile_source(source: Path, target: Path) -> None:
    # The RocksDB that release 0.1.0 bundles omits <cstdint>, which GCC 13 and newer require.
    flags = f"{os.environ.get('CXXFLAGS', '')} -include cstdint".strip()
    environment = {**os.environ, "CARGO_TARGET_DIR": str(target), "CXXFLAGS": flags}
    command = ["cargo", "build", "--release", "--locked", "-p", "syndic-node", "-p", "syndic-cli"]
    status = subprocess.run(command, cwd=source, env=environment).returncode
    require(status == 0, f"cargo build in {source} exited with status {status}")
