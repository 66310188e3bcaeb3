"""Starts, kills and queries the packaged AION as a simulated device, for benchmarks/recovery.

This process is PID 1 of a PID namespace, whose other processes make up the device. The script's second command-line argument is the folder
of the unpacked package.
"""

import contextlib
import http.client
import itertools
import json
import os
import shutil
import signal
import sqlite3
import subprocess
import sys
import time
import urllib.request
from collections.abc import Callable
from pathlib import Path
from typing import Any

PACKAGE = Path(sys.argv[2])
DISK = PACKAGE / "disk"
HOME = DISK / "home"
LOG = PACKAGE / "service.log"
ENVIRONMENT = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "AION_HOME": str(HOME), "AION_SETTINGS": str(PACKAGE / "none")}
# The services.yml. `rows` stores each kanban's serial number `n`. `alarm` passes a kanban on when the pressure `bar` crosses 180.
SERVICES_YML = """microservices:
  alarm: {readyMade: {alarm: {when: bar > 180}}, nextService: {default: [{name: rows}]}}
  rows: {readyMade: {sql: {url: "sqlite:$(AION_SERVICES_DIR)/rows.db", table: seen, columns: {n: "{n}"}}}}
"""
serial_numbers = itertools.count(1)


def run(*command: object, stdin: str = "") -> None:
    """Runs a command in the device's environment, with `stdin` as its standard input."""
    subprocess.run([str(word) for word in command], env=ENVIRONMENT, input=stdin, text=True, stdout=sys.stderr, check=True)


def start(**variables: str) -> None:
    with LOG.open("a") as log:
        subprocess.Popen([PACKAGE / "scripts/launcher", HOME], env=ENVIRONMENT | variables, stdout=log, stderr=log, cwd="/")


def processes() -> list[int]:
    """Returns the device's processes. Skips those with their own PID namespace, such as a second AION that manages this device."""
    found = []
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):  # the process has exited
            if process.name != "1" and (process / "ns/pid_for_children").samefile("/proc/1/ns/pid"):
                found.append(int(process.name))
    return found


def kill_device() -> None:
    killed = []
    while remaining := processes():
        killed += remaining
        for pid in remaining:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
    # Reap the processes, because their files stay open until their last threads have exited.
    while any(Path(f"/proc/{pid}").exists() for pid in killed):
        os.wait()


def first_start(services_yml: str, **variables: str) -> None:
    """Erases the device, and starts it with `services_yml` as the content of its services.yml."""
    shutil.rmtree(HOME, ignore_errors=True)
    (HOME / "config").mkdir(parents=True)
    (HOME / "config/services.yml").write_text(services_yml)
    run("sync", "-f", HOME)
    start(**variables)


def call_api(method: str, path: str, body: str, content_type: str) -> bool:
    """Sends a request to AION's API, and returns whether it succeeded."""
    try:
        headers = {"Authorization": "Bearer " + (HOME / "token").read_text().strip(), "Content-Type": content_type}
        urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:11080/api" + path, body.encode(), headers, method=method), timeout=10).close()
    except (OSError, http.client.HTTPException):
        return False
    return True


def send(service: str, n: int, bar: int = 0) -> bool:
    """Sends the service a kanban with the serial number `n` and the pressure `bar`, and returns whether AION accepted it."""
    return call_api("POST", f"/services/{service}/1/kanban", json.dumps({"metadata": {"n": n, "bar": bar}}), "application/json")


def query_column(query: str = "SELECT n FROM seen", file: str = "rows.db") -> list[Any]:
    """Returns the first column of the result, or an empty list if the database is not readable yet."""
    with contextlib.suppress(sqlite3.Error), contextlib.closing(sqlite3.connect(f"file:{HOME}/config/{file}?mode=rw", uri=True)) as database:
        return [row[0] for row in database.execute(query)]
    return []


def wait_until(description: str, condition: Callable[[], object]) -> None:
    deadline = time.monotonic() + 300
    while not condition():
        if time.monotonic() > deadline:
            logs = [*HOME.glob("servers/log/*"), *HOME.glob("run/*/output.log"), LOG]
            run("tail", "-n", "40", *logs)
            sys.exit(f"not within 5 minutes: {description}")
        time.sleep(0.5)


def send_and_await_row(service: str, bar: int = 0) -> None:
    """Sends a kanban with a new serial number to the service, and waits until that number is in the database."""
    n = next(serial_numbers)
    wait_until(f"{service} takes a kanban", lambda: send(service, n, bar))
    wait_until(f"the row from {service}", lambda: n in query_column())


def print_duration(label: str, start: float) -> None:
    print(f"| {label} | {time.monotonic() - start:.0f} s |")
