"""Measures the disk writes, flushes, CPU time and memory of the processes that work on one file system."""

import os
import subprocess
import sys
import time
from collections import defaultdict
from contextlib import suppress
from pathlib import Path
from typing import NamedTuple

SECTOR_BYTES = 512
SECONDS_PER_DAY = 86_400


class Usage(NamedTuple):
    """The disk writes and CPU time of one process since it started, and its current memory (proportional set size)."""

    name: str
    written_bytes: int  # without the file system's journal
    cpu_seconds: float
    mebibytes: float


def disk_counters(mount: Path) -> tuple[int, int]:
    """Syncs the file system, and returns its device's total bytes written and flush count."""
    subprocess.run(["sync", "--file-system", mount], check=True)
    device = mount.stat().st_dev
    fields = Path(f"/sys/dev/block/{os.major(device)}:{os.minor(device)}/stat").read_text().split()
    # Counting from 0, field 6 is the number of sectors written, and field 15 the number of flushes.
    return int(fields[6]) * SECTOR_BYTES, int(fields[15])


def process_usage(mount: Path) -> dict[str, Usage]:
    """Returns the usage of the other processes that work on the file system, keyed by process id."""
    found = {}
    for folder in Path("/proc").glob("[0-9]*"):
        with suppress(OSError, IndexError):  # the process has exited
            command = (folder / "cmdline").read_text(errors="replace")
            if int(folder.name) != os.getpid() and (str(mount) in command or (folder / "cwd").readlink().is_relative_to(mount)):
                name = next((jar for jar in ("all-in-one", "embedded-store") if f"{jar}.jar" in command), (folder / "comm").read_text().strip())
                # Include the CPU time of finished children.
                ticks = sum(map(int, (folder / "stat").read_text().rsplit(")", 1)[1].split()[11:15]))
                written, memory = read_proc_value(folder / "io", "write_bytes"), read_proc_value(folder / "smaps_rollup", "Pss")
                found[folder.name] = Usage(name, written, ticks / os.sysconf("SC_CLK_TCK"), memory / 1024)
    return found


def read_proc_value(file: Path, key: str) -> int:
    return int(file.read_text().split(f"\n{key}:")[1].split()[0])


def measure(mount: Path, seconds: float) -> str:
    """Returns the table cells for GB per day, flushes per second, percent of a core and MiB. Prints details to standard error."""
    (written, flushes), before, start = disk_counters(mount), process_usage(mount), time.time()
    time.sleep(seconds)
    (written_now, flushes_now), after, seconds = disk_counters(mount), process_usage(mount), time.time() - start
    to_gigabytes_a_day = SECONDS_PER_DAY / seconds / 1e9
    programs = defaultdict(list)
    for pid, now in after.items():
        earlier = before.get(pid, Usage(now.name, 0, 0, 0))
        programs[now.name].append(
            ((now.written_bytes - earlier.written_bytes) * to_gigabytes_a_day, 100 * (now.cpu_seconds - earlier.cpu_seconds) / seconds, now.mebibytes)
        )
    core_percent = memory = 0.0
    for name, instances in sorted(programs.items()):
        gigabytes, percent, mebibytes = (sum(column) for column in zip(*instances, strict=True))
        core_percent, memory = core_percent + percent, memory + mebibytes
        print(f"  {len(instances):2} x {name:16} {gigabytes:7.2f} GB a day {percent:5.1f} % {mebibytes:5.0f} MiB", file=sys.stderr)
    subprocess.run(["find", mount, "-type", "f", "-newermt", f"@{start}", "-printf", "  changed: %P, %s bytes\n"], stdout=sys.stderr, check=False)
    return f"{(written_now - written) * to_gigabytes_a_day:.1f} | {(flushes_now - flushes) / seconds:.1f} | {core_percent:.1f} | {memory:.0f}"
