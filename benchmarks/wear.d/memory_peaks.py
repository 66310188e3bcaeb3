"""memory_peaks.py FOLDER KANBAN: prints the table of `benchmarks/memory` for the processes that work in FOLDER.

It measures until AION has counted KANBAN kanban.
"""

import sys
import time
from collections import Counter
from contextlib import suppress
from pathlib import Path

from disk_cost import process_usage, read_proc_value
from row import get_json

ROWS = 6
PROGRAMS = {"beam.smp": "RabbitMQ", "all-in-one": "all-in-one", "embedded-store": "store", "redis-server": "Redis"}
COLUMNS = [*PROGRAMS.values(), "others"]


def anonymous_memory(folder: Path) -> Counter[str]:
    """Returns the anonymous resident memory in KiB for each table column."""
    found: Counter[str] = Counter()
    for pid, usage in process_usage(folder).items():
        with suppress(OSError, IndexError):  # the process has exited
            found[PROGRAMS.get(usage.name, "others")] += read_proc_value(Path("/proc", pid, "status"), "RssAnon")
    return found


def main(folder: Path, kanban_count: int) -> None:
    print("| kanban | minutes |", " | ".join(COLUMNS), "| MiB together |")
    print("|---" * (len(COLUMNS) + 3) + "|")
    start, totals = time.monotonic(), []
    for row in range(1, ROWS + 1):
        peaks = anonymous_memory(folder)
        while (count := get_json("/api/board")["totals"]["kanban"]) < kanban_count * row / ROWS:
            time.sleep(5)
            peaks |= anonymous_memory(folder)
        totals.append(peaks.total())
        cells = " | ".join(f"{kibibytes / 1024:.0f}" for kibibytes in (*(peaks[column] for column in COLUMNS), peaks.total()))
        print(f"| {count:,} | {(time.monotonic() - start) / 60:.0f} | {cells} |", flush=True)
    print(f"\nFrom a third of the run to its end: {totals[-1] / totals[ROWS // 3 - 1] - 1:+.1%}")


if __name__ == "__main__":
    main(Path(sys.argv[1]), int(sys.argv[2]))
