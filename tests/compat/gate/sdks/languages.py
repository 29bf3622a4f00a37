"""How each SDK is built, how its public names are listed, and how a program is compiled against it."""

import os
import re
import shutil
import zipfile
from abc import ABC, abstractmethod
from collections.abc import Iterator
from functools import cached_property
from pathlib import Path

from gate.binaries import output
from gate.expect import require
from gate.release import CACHE

HERE = Path(__file__).parent
# These make short runs start faster.
JAVA_OPTIONS = ("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC")


class Sdk(ABC):
    name: str

    def __init__(self, sdk_dir: Path, workdir: Path) -> None:
        self.directory, self.workdir = sdk_dir / self.name, workdir

    @abstractmethod
    def public_names(self) -> list[str]: ...

    @abstractmethod
    def compile(self, programs: Path, built: Path) -> list[str | Path]:
        """Compiles or type-checks this language's program in `programs` into `built`, and returns its command."""


class Python(Sdk):
    name = "python"

    def public_names(self) -> list[str]:
        return output([*self.interpreter, HERE / "python_names.py", "syndic"]).splitlines()

    def compile(self, programs: Path, built: Path) -> list[str | Path]:
        # The SDK's own linter reports errors inside it.
        flags = ["--strict", "--config-file=", "--follow-imports=silent", f"--cache-dir={CACHE / 'mypy-gate'}"]
        variables = {"MYPYPATH": str(self.directory / "src")}
        output([self._tools / "mypy", *flags, programs / "program.py"], variables=variables)
        return [*self.interpreter, programs / "program.py"]

    @property
    def interpreter(self) -> list[str | Path]:
        return ["env", f"PYTHONPATH={self.directory / 'src'}", self._tools / "python", "-B"]

    @cached_property
    def _tools(self) -> Path:
        script = 'set -e; . "$1"; printf %s "$SYNDIC_PYTHON_BIN"'
        return Path(output(["bash", "-c", script, "gate", self.directory / "environment.sh"]))


class TypeScript(Sdk):
    name = "typescript"

    def public_names(self) -> list[str]:
        return output(["node", HERE / "typescript.mjs", "names", self._installed]).splitlines()

    def compile(self, programs: Path, built: Path) -> list[str | Path]:
        bundle = built / "program.mjs"
        output(["node", HERE / "typescript.mjs", "compile", self._installed, programs / "program.mts", bundle])
        return ["node", bundle]

    @cached_property
    def _installed(self) -> Path:
        output([self.directory / "check", "install"])
        return self.directory


class Go(Sdk):
    name = "go"

    def public_names(self) -> list[str]:
        return output(["go", "-C", self.directory, "run", HERE / "go_names.go"]).splitlines()

    def compile(self, programs: Path, built: Path) -> list[str | Path]:
        # A file outside the module is compiled with the module of the working directory.
        output(["go", "-C", self.directory, "build", "-o", built / "go-program", programs / "program.go"])
        return [built / "go-program"]


class Java(Sdk):
    name = "java"

    def public_names(self) -> list[str]:
        return [name for jar in self._jars for name in java_names(javap(jar))]

    def compile(self, programs: Path, built: Path) -> list[str | Path]:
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
