"""The `sdks` check: each SDK has all its released public names, and a released program still compiles and runs."""

from collections.abc import Collection, Sequence
from pathlib import Path

from gate import transactions
from gate.binaries import output
from gate.expect import GateError, expect_no_faults, require
from gate.network import Network
from gate.release import Context
from gate.sdks.languages import Go, Java, Python, Sdk, TypeScript

LANGUAGES: tuple[type[Sdk], ...] = (Python, TypeScript, Go, Java)


def check(context: Context) -> str:
    release, workdir = context.release, context.binaries.workdir
    commands: dict[str, Sequence[str | Path]] = {}
    faults: list[str] = []
    names = 0
    for language in LANGUAGES:
        sdk = language(context.sdk_dir, workdir)
        released = release.text(f"sdk/{sdk.name}.names").splitlines()
        names += len(released)
        try:
            faults += name_faults(sdk.name, released, sdk.public_names())
            commands[sdk.name] = sdk.compile(release.directory / "sdk")
        except GateError as error:
            faults.append(f"{sdk.name}: {error}")
    expect_no_faults(faults)

    network = Network(workdir, context.base_port)
    network.create(context.binaries)
    with network.running(context.binaries):
        api = network.nodes[0].api
        operator = transactions.read_key(workdir / "keys" / "AB.key")
        transactions.apply(api, operator, transactions.create_currency("GATE", "AB"))
        for name, command in commands.items():
            said = output([*command, api.url, workdir])
            require(said.splitlines()[-1:] == ["ok"], f"the {name} program did not end with ok: {said[-1000:]}")
    return f"{names} public names, {len(commands)} programs"


def name_faults(language: str, old: Collection[str], new: Collection[str]) -> list[str]:
    require(bool(old), f"no name of the {language} SDK is recorded")
    return [f"removed or changed in the {language} SDK: {name}" for name in sorted(set(old) - set(new))]


def record(directory: Path, workdir: Path) -> dict[str, bytes]:
    sdks = (language(directory, workdir) for language in LANGUAGES)
    lists = {sdk.name: sorted(set(sdk.public_names())) for sdk in sdks}
    return {f"sdk/{name}.names.gz": "".join(f"{each}\n" for each in names).encode() for name, names in lists.items()}
