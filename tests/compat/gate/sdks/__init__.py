"""The `sdks` check: each SDK has all its released public names, and a released program still compiles and runs."""

from collections.abc import Collection, Sequence
from pathlib import Path

from gate import dev, transactions
from gate.binaries import Binaries
from gate.expect import GateError, Json, expect_no_faults, require
from gate.release import Context, Release
from gate.sdks import stored_tasks
from gate.sdks.languages import Command, Go, Java, Python, Sdk, TypeScript

LANGUAGES: tuple[type[Sdk], ...] = (Python, TypeScript, Go, Java)


def check(context: Context, releases: Sequence[Release]) -> str:
    """All releases share one build and one listing of each SDK, and one new network."""
    binaries, workdir = context.binaries, context.binaries.workdir
    programs: dict[Release, dict[str, Sequence[str | Path]]] = {release: {} for release in releases}
    faults: list[str] = []
    names: set[str] = set()
    for language in LANGUAGES:
        sdk = language(context.sdk_dir, workdir)
        try:
            released = {name for each in releases for name in each.text(f"sdk/{sdk.name}.names").splitlines()}
            names |= released
            faults += name_faults(sdk.name, released, sdk.public_names())
            for release, command in zip(releases, compile_programs(sdk, releases), strict=True):
                programs[release][sdk.name] = command
        except GateError as error:
            faults.append(f"{sdk.name}: {error}")
    expect_no_faults(faults)

    with dev.running(binaries, context.base_port, "new") as api:
        operator = transactions.read_key(workdir / "new/keys/AB.key")
        transactions.apply(api, operator, transactions.create_currency("GATE", "AB"))
        for release in releases:
            stored_tasks.run(programs[release], api, workdir / "new", "done")
    for release in releases:
        if release.has(stored_tasks.ARCHIVE):
            stored_tasks.repeat(release, binaries, context.base_port, programs[release])
    return f"{len(names)} public names, {len(releases) * len(LANGUAGES)} programs"


def compile_programs(sdk: Sdk, releases: Sequence[Release]) -> list[Command]:
    folders = {release.directory / "sdk": sdk.workdir / release.version for release in releases}
    for built in folders.values():
        built.mkdir(exist_ok=True)
    return sdk.compile(folders)


def name_faults(language: str, old: Collection[str], new: Collection[str]) -> list[str]:
    require(bool(old), f"no name of the {language} SDK is recorded")
    return [f"removed or changed in the {language} SDK: {name}" for name in sorted(set(old) - set(new))]


def record_tasks(release: Release, directory: Path, binaries: Binaries) -> dict[str, Json]:
    sdks = (language(directory, binaries.workdir) for language in LANGUAGES)
    programs = {sdk.name: compile_programs(sdk, [release])[0] for sdk in sdks}
    return stored_tasks.record(binaries, programs, Python(directory, binaries.workdir))


def record_names(directory: Path, workdir: Path) -> dict[str, bytes]:
    sdks = (language(directory, workdir) for language in LANGUAGES)
    lists = {sdk.name: sorted(set(sdk.public_names())) for sdk in sdks}
    return {f"sdk/{name}.names.gz": "".join(f"{each}\n" for each in names).encode() for name, names in lists.items()}
