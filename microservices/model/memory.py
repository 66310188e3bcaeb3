"""Reports the memory that this process has used and may use, in MiB."""

import contextlib
import re
from pathlib import Path


def peak_mib() -> int:
    """Returns the peak resident set size."""
    return _kibibytes("/proc/self/status", "VmHWM") // 1024


def available_mib() -> int:
    """Returns the machine's available memory, or the container's limit if that is lower."""
    free = _kibibytes("/proc/meminfo", "MemAvailable") // 1024
    with contextlib.suppress(OSError, ValueError):  # the file is missing outside a container, and holds 'max' if there is no limit
        return min(free, int(Path("/sys/fs/cgroup/memory.max").read_text()) // 2**20)
    return free


def _kibibytes(file: str, field: str) -> int:
    return int(re.findall(rf"^{field}:\s*(\d+)", Path(file).read_text(), re.MULTILINE)[0])
