"""size.py [CASE...]: runs the cases of benchmarks/size, and prints a table row for each measurement."""

import functools
import resource
import signal
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from pathlib import Path

from size_cases import alarms, budget, keys, lists, many_rules, plcs
from size_device import Device
from size_report import Report

DEFAULT_CASES = ["keys", "budget", "lists", "alarms", "side-75", "side-300", "chain-75", "chain-300", "plcs-50", "plant"]
MAX_MEBIBYTES = 2e9 / 2**20


def find_case(name: str) -> Callable[[Device, Report], None]:
    match name.split("-"):
        case ["side" | "chain" as shape, count] if count.isdecimal():
            return functools.partial(many_rules, count=int(count), is_chain=shape == "chain")
        case ["plcs", count] if count.isdecimal():
            return functools.partial(plcs, count=int(count))
        case ["plant"]:
            return functools.partial(plcs, count=500, is_whole_plant=True)
        case ["keys" | "budget" | "lists" | "alarms"]:
            return {"keys": keys, "budget": budget, "lists": lists, "alarms": alarms}[name]
    raise SystemExit(f"There is no case '{name}'. The cases are: {' '.join(DEFAULT_CASES)}")


def main(names: list[str]) -> bool:
    """Runs the cases, and returns whether all targets were met."""
    cases = {name: find_case(name) for name in names}
    report = Report()
    for name, run in cases.items():
        report.case = name
        with tempfile.TemporaryDirectory() as work:
            Path(work).chmod(0o755)  # for RabbitMQ's user
            device, start = Device(Path(work)), time.monotonic()
            try:
                run(device, report)
                report.count("RabbitMQ's memory alarms", device.log().count("memory resource limit alarm set"), 0)
                report.count("OutOfMemoryError in the log", device.log().count("OutOfMemoryError"), 0)
            except (OSError, RuntimeError, subprocess.SubprocessError) as error:
                report.row("the case failed", error, is_met=False)
                for log in (*Path(work).glob("run.log"), *device.folder.glob("state/log/all-in-one.log")):
                    print(log.read_text(errors="replace")[-3000:], file=sys.stderr)
            finally:
                device.close()
            report.row("peak memory", f"{device.peak_mebibytes:.0f} MiB", "2 GB", is_met=device.peak_mebibytes <= MAX_MEBIBYTES)
            report.seconds("duration of the case", time.monotonic() - start)
    return not report.missed


if __name__ == "__main__":
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # exit cleanly, so that AION is stopped too
    resource.setrlimit(resource.RLIMIT_NOFILE, (4096, 4096))  # each PLC needs two file descriptors
    sys.exit(0 if main(sys.argv[1:] or DEFAULT_CASES) else 1)
