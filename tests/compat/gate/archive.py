"""Packs a recorded directory, and unpacks it for other ports."""

import io
import lzma
import re
import subprocess
import tarfile
from pathlib import Path, PurePath

from gate.expect import require

# Networks are recorded with this base port.
RECORDED_BASE_PORT = 21000
# Logs contain absolute paths, and so does the `network.json` that each start of `syndic-node dev` writes.
UNARCHIVED = re.compile(
    r"LOG(\.old.*)?|(node|step|bridge|gateway|access)\.log.*|pid|postgres|search|unknown-key\.toml|network\.json"
)
FILES_WITH_PORTS = ("**/members", "**/node.toml", "**/gateway.toml", "bridge/*.toml", "files/profiles.toml")


def pack(directory: Path) -> bytes:
    def member(info: tarfile.TarInfo) -> tarfile.TarInfo | None:
        if UNARCHIVED.fullmatch(PurePath(info.name).name):
            return None
        contents = (directory / info.name).read_bytes() if info.isfile() else info.linkname.encode()
        require(str(directory.parent).encode() not in contents, f"{info.name} names {directory.parent}")
        info.uid, info.gid, info.uname, info.gname = 0, 0, "", ""
        return info

    packed = io.BytesIO()
    with tarfile.open(fileobj=packed, mode="w") as tar:
        tar.add(directory, ".", filter=member)
    # The nodes' data is nearly the same, and xz's window is large enough to notice.
    return lzma.compress(packed.getvalue())


def unpack(archive: Path, directory: Path, base_port: int) -> None:
    # tar would need the xz program.
    packed, flags = archive.read_bytes(), "-xzpf"
    if archive.suffix == ".xz":
        packed, flags = lzma.decompress(packed), "-xpf"
    subprocess.run(["tar", flags, "-", "--no-same-owner"], input=packed, cwd=directory, check=True)
    for path in (path for pattern in FILES_WITH_PORTS for path in directory.glob(pattern)):
        path.write_text(with_ports(path.read_text(encoding="utf-8"), base_port), encoding="utf-8")


def with_ports(text: str, base_port: int) -> str:
    return re.sub(r"(?<=127\.0\.0\.1:)\d+", lambda port: str(int(port[0]) + base_port - RECORDED_BASE_PORT), text)
