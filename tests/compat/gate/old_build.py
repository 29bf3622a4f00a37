"""Builds the binaries of a release from git history, once per cache directory."""

import fcntl
import os
import shutil
import subprocess
from collections.abc import Sequence
from dataclasses import replace
from pathlib import Path

from gate.binaries import Binaries
from gate.expect import require
from gate.release import CACHE, PROJECT, Context, Release

# Packages keep their names in every release, wherever their folders are.
PACKAGES = {
    "syndic": "syndic-cli",
    "syndic-node": "syndic-node",
    "syndic-bridge": "syndic-bridge",
    "syndic-gateway": "syndic-gateway",
}


def binaries(context: Context) -> Binaries:
    """The release's binaries: those of `--old-bin`, or else a build."""
    release = context.release
    old = replace(context.binaries, directory=context.old_bin or build(release))
    version, wanted = old.run("syndic-node", "--version"), release.load("release.json")["reported_version"]
    require(wanted in version.split(), f"{old.directory} holds {version.strip()}, not release {release.version}")
    return old


def build(release: Release) -> Path:
    """Returns the directory of the binaries. It appears atomically, so an interrupted build is resumed."""
    cache = CACHE / "releases" / release.commit
    cache.mkdir(parents=True, exist_ok=True)
    finished = cache / "bin"
    with (cache / "lock").open("w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not finished.exists():
            source, target, staging = cache / "source", cache / "target", cache / "bin.new"
            export_source(release, source)
            print(f"building release {release.version} in {cache} (once; as long as a first build)", flush=True)
            compile_source(source, target, release.programs)
            staging.mkdir(exist_ok=True)
            for name in release.programs:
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


def compile_source(source: Path, target: Path, programs: Sequence[str]) -> None:
    # The RocksDB that the releases bundle omits <cstdint>, which GCC 13 and newer require.
    flags = f"{os.environ.get('CXXFLAGS', '')} -include cstdint".strip()
    environment = {**os.environ, "CARGO_TARGET_DIR": str(target), "CXXFLAGS": flags}
    command = ["cargo", "build", "--release", "--locked", *(f"--package={PACKAGES[name]}" for name in programs)]
    status = subprocess.run(command, cwd=source, env=environment).returncode
    require(status == 0, f"cargo build in {source} exited with status {status}")
