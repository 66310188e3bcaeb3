"""Starts a separate AION for a measurement, with its own ports and folder, and reads the resource use of its processes."""

from __future__ import annotations

import json
import os
import re
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from measures import HERE
from measures.inside import FIGURES_FILE

TICKS_PER_SECOND = os.sysconf("SC_CLK_TCK")
START_TIMEOUT_SECONDS = 300
# The time to wait after the last frame, and the time for which the idle load is then measured. The idle load is measured last, because the
# JVMs are busy compiling after the start.
COOL_DOWN_SECONDS, IDLE_SECONDS = 10, 30
# For each row of the report, the names of the pid files that its processes may have.
SERVER_PID_FILES = {"RabbitMQ": ("beam", "rabbitmq", "epmd"), "Redis": ("redis",), "AION and its log store": ("all-in-one", "store")}


def run_with_aion(services_yml: str, *arguments: str) -> int:
    """Runs `measure` with these arguments while AION runs the given services.yml, and returns the exit status."""
    with tempfile.TemporaryDirectory() as folder:
        file = Path(folder, "services.yml")
        file.write_text(services_yml)
        command = [str(HERE / "../../scripts/run"), "--services", str(file), "--provider", "packages", "--state", f"{folder}/state"]
        command += ["--ports", os.environ.get("PORTS", "14000"), "--", str(HERE / "measure"), *arguments]
        return subprocess.run(command, check=False).returncode


@dataclass(frozen=True, slots=True)
class ProcessUsage:
    """The resource use of a process so far."""

    cpu_seconds: float
    resident_mib: int


class Device:
    """The running AION that is being measured."""

    def __init__(self) -> None:
        """Finds AION through the environment variables that `scripts/run` sets."""
        self.home, self._state = Path(os.environ["AION_HOME"]), Path(os.environ["AION_STATE"])

    def recorded_figures(self, instance: str) -> dict[str, float]:
        """Returns the figures that measures.inside has written for the instance, or an empty dict if there are none yet."""
        try:
            found: dict[str, float] = json.loads((self.home / "Data" / instance / FIGURES_FILE).read_text())
        except OSError:
            return {}
        return found

    def wait_until(self, condition: Callable[[], bool]) -> None:
        """Waits for the condition. Exits the program after START_TIMEOUT_SECONDS."""
        deadline = time.monotonic() + START_TIMEOUT_SECONDS
        while not condition():
            if time.monotonic() > deadline:
                sys.exit(f"measure: no frame was handed on within {START_TIMEOUT_SECONDS} s; the files {self.home}/run/*/output.log say why")
            time.sleep(0.2)

    def instance_usage(self, name: str) -> ProcessUsage:
        """Returns the resource use of an instance, such as camera-001."""
        return _read_usage(self.home / f"run/{name}/pid")

    def server_usage(self) -> dict[str, ProcessUsage]:
        """Returns the resource use of RabbitMQ, Redis and AION itself."""
        found: dict[str, ProcessUsage] = {}
        for label, names in SERVER_PID_FILES.items():
            files = [file for name in names if (file := self._state / f"run/{name}.pid").exists()]
            usages = [_read_usage(file) for file in files]
            found[label] = ProcessUsage(sum(usage.cpu_seconds for usage in usages), sum(usage.resident_mib for usage in usages))
        return found


def _read_usage(file: Path) -> ProcessUsage:
    """Reads the usage of the process that a pid file names."""
    pid = file.read_text().split()[0]
    # After the command name, fields 11 and 12 (counted from 0) are the user and system time in ticks.
    fields = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()
    memory = re.search(r"VmRSS:\s+(\d+)", Path(f"/proc/{pid}/status").read_text())
    return ProcessUsage((int(fields[11]) + int(fields[12])) / TICKS_PER_SECOND, int(memory[1]) // 1024 if memory else 0)
