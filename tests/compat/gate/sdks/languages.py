"""How each SDK is built, how its public names are listed, and how programs are compiled against it."""

import os
import re
import shutil
import zipfile
from abc import ABC, abstractmethod
from collections.abc import Iterator, Mapping
from functools import cached_property
from itertools import chain
from pathlib import Path

from gate.binaries import output
from gate.expect import require
from gate.release import CACHE

HERE = Path(__file__).parent
# These make short runs start faster.
JAVA_OPTIONS = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")

Command = list[str | Path]
# The folder of each release's programs, and the folder for what is built from them.
Folders = Mapping[Path, Path]


class Sdk(ABC):
    name: str

    def __init__(self, sdk_dir: Path, workdir: Path) -> None:
        self.directory, self.workdir = sdk_dir / self.name, workdir

    @abstractmethod
    def public_names(self) -> list[str]: ...

    @abstractmethod
    def compile(self, folders: Folders) -> list[Command]:
        """Compiles or type-checks this language's program in each folder, and returns their commands."""


class Python(Sdk):
    name = "python"

    def public_names(self) -> list[str]:
        return output([*self.interpreter, HERE / "python_names.py", "syndic"]).splitlines()

    def compile(self, folders: Folders) -> list[Command]:
        # One run of mypy takes each module name only once.
        copies = [
            shutil.copy(programs / "program.py", built / f"program_{built.name.replace('.', '_')}.py")
            for programs, built in folders.items()
        ]
        # The SDK's own linter reports errors inside it.
        flags = ["--strict", "--config-file=", "--follow-imports=silent", f"--cache-dir={CACHE / 'mypy-gate'}"]
        variables = {"MYPYPATH": str(self.directory / "src")}
        output([self._tools / "mypy", *flags, *copies], variables=variables)
        return [[*self.interpreter, programs / "program.py"] for programs in folders]

    @property
    def interpreter(self) -> Command:
        # Bytecode stays out of the checkout, but the SDK is not compiled again for each program.
        variables = [f"PYTHONPATH={self.directory / 'src'}", f"PYTHONPYCACHEPREFIX={CACHE / 'bytecode-gate'}"]
        return ["env", *variables, self._tools / "python"]

    @cached_property
    def _tools(self) -> Path:
        script = 'set -e; . "$1"; printf %s "$SYNDIC_PYTHON_BIN"'
        return Path(output(["bash", "-c", script, "gate", self.directory / "environment.sh"]))


class TypeScript(Sdk):
    name = "typescript"

    def public_names(self) -> list[str]:
        return output(["node", HERE / "typescript.mjs", "names", self._installed]).splitlines()

    def compile(self, folders: Folders) -> list[Command]:
        pairs = [(programs / "program.mts", built / "program.mjs") for programs, built in folders.items()]
        output(["node", HERE / "typescript.mjs", "compile", self._installed, *chain.from_iterable(pairs)])
        return [["node", bundle] for _, bundle in pairs]

    @cached_property
    def _installed(self) -> Path:
        output([self.directory / "check", "install"])
        return self.directory


class Go(Sdk):
    name = "go"

    def public_names(self) -> list[str]:
        return output(["go", "-C", self.directory, "run", HERE / "go_names.go"]).splitlines()

    def compile(self, folders: Folders) -> list[Command]:
        for programs, built in folders.items():
            # A file outside the module is compiled with the module of the working directory.
            output(["go", "-C", self.directory, "build", "-o", built / "go-program", programs / "program.go"])
        return [[built / "go-program"] for built in folders.values()]


class Java(Sdk):
    name = "java"

    def public_names(self) -> list[str]:
        return [name for jar in self._jars for name in java_names(javap(jar))]

    def compile(self, folders: Folders) -> list[Command]:
        return [self._compile(programs, built) for programs, built in folders.items()]

    def _compile(self, programs: Path, built: Path) -> Command:
        classes, libraries = built / "classes", (self._built / "classpath").read_text(encoding="utf-8").strip()
        path = os.pathsep.join([str(classes), *map(str, self._jars), libraries])
        options = [f"-J{option}" for option in JAVA_OPTIONS]
        output([jdk("javac"), *options, "-proc:none", "-cp", path, "-d", classes, programs / "Program.java"])
        return [jdk("java"), *JAVA_OPTIONS, "-cp", path, "Program"]

    @cached_property
    def _built(self) -> Path:
        output([self.directory / "conformance", "--build"])
        return Path(shutil.copytree(self.directory / "target" / "conformance", self.workdir / "jars"))

    @property
    def _jars(self) -> list[Path]:
        """The published artifacts, in whatever version."""
        jars = [jar for artifact in ("sdk", "seata") for jar in self._built.glob(f"syndic-{artifact}-*.jar")]
        require(len(jars) == 2, f"expected one jar each of syndic-sdk and syndic-seata, found {jars}")
        return jars


def jdk(tool: str) -> str:
    return str(Path(os.environ["JAVA_HOME"], "bin", tool)) if os.environ.get("JAVA_HOME") else tool


def javap(jar: Path) -> str:
    with zipfile.ZipFile(jar) as archive:
        classes = [name.removesuffix(".class") for name in archive.namelist() if name.endswith(".class")]
    return output([jdk("javap"), *(f"-J{option}" for option in JAVA_OPTIONS), "-protected", "-cp", jar, *classes])


def java_names(listing: str) -> Iterator[str]:
    """The public classes of `javap`'s output, each with its supertypes and the signatures of its members."""
    blocks = re.findall(r"^public [\w ]*?(?:class|interface) ([\w.$]+)(.*) \{\n((?:  .*\n)*)\}", listing, re.MULTILINE)
    public = {name for name, _, _ in blocks}
    for name, heading, members in blocks:
        if any(name[: dollar.start()] not in public for dollar in re.finditer(r"\$", name)):
            continue
        yield name
        yield from (f"{name} is a {each}" for each in re.findall(r"[\w$]+(?:\.[\w$]+)+", without_generics(heading)))
        for member in members.splitlines():
            signature = re.sub(r"\b(?:final|synchronized|abstract|default) ", "", member.strip().removesuffix(";"))
            if signature.startswith(("public", "protected")):
                yield f"{name}: {signature}"


def without_generics(text: str) -> str:
    while (shorter := re.sub(r"<[^<>]*>", "", text)) != text:
        text = shorter
    return text
