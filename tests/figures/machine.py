"""What Linux says about this machine."""

import os
import platform
import resource
from pathlib import Path

# The widest one that the processor has is named, because the speed of signature checks depends on it.
VECTOR_EXTENSIONS = {"avx512ifma": "AVX-512 IFMA", "avx512f": "AVX-512", "avx2": "AVX2", "asimd": "NEON"}


def describe() -> dict[str, str | int]:
    processor = fields_of(Path("/proc/cpuinfo"))
    flags = processor.get("flags", processor.get("Features", "")).split()
    name = processor.get("model name", platform.machine())
    extension = next((f" with {title}" for flag, title in VECTOR_EXTENSIONS.items() if flag in flags), "")
    memory_kib = int(fields_of(Path("/proc/meminfo"))["MemTotal"].split()[0])
    return {
        "processor": name + extension + (", in a virtual machine" if "hypervisor" in flags else ""),
        "cores": cores(),
        "memory_gib": round(memory_kib / 2**20),
    }


def cores() -> int:
    return len(os.sched_getaffinity(0))


def others_cpu_seconds() -> float:
    """The CPU time of this process's cores since boot, less that of the children that it has waited for."""
    names = {f"cpu{core}" for core in os.sched_getaffinity(0)}
    rows = (line.split() for line in Path("/proc/stat").read_text().splitlines())
    # User, nice and system time. Interrupts mostly serve the benchmark's own sockets and files.
    ticks = sum(int(count) for row in rows if row[0] in names for count in row[1:4])
    children = resource.getrusage(resource.RUSAGE_CHILDREN)
    return ticks / os.sysconf("SC_CLK_TCK") - children.ru_utime - children.ru_stime


def fields_of(path: Path) -> dict[str, str]:
    lines = (line.partition(":") for line in path.read_text().splitlines())
    return {name.strip(): value.strip() for name, _, value in lines}
