"""A device without internet, with processes that hang, and with power cuts. The script `recovery` starts it in namespaces of its own."""

import contextlib
import fcntl
import http.client
import itertools
import json
import os
import random
import shutil
import signal
import sqlite3
import struct
import subprocess
import sys
import threading
import time
import urllib.request
from collections.abc import Callable
from functools import partial
from pathlib import Path

PACKAGE = Path(sys.argv[2])
DISK = PACKAGE / "disk"
HOME = DISK / "home"
LOG = PACKAGE / "service.log"
VARIABLES = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "AION_HOME": str(HOME), "AION_SETTINGS": str(PACKAGE / "none")}
EXT4_IOC_SHUTDOWN, NO_LOG_FLUSH = 0x8004587D, 2
FILE = """microservices:
  alarm: {readyMade: {alarm: {when: bar > 180}}, nextService: {default: [{name: rows}]}}
  rows: {readyMade: {sql: {url: "sqlite:$(AION_SERVICES_DIR)/rows.db", table: seen, columns: {n: "{n}"}}}}
"""
numbers = itertools.count(1)


def run(*command: object, typed: str = "") -> None:
    subprocess.run([str(word) for word in command], env=VARIABLES, input=typed, text=True, stdout=sys.stderr, check=True)


def start() -> None:
    with LOG.open("a") as log:
        subprocess.Popen([PACKAGE / "scripts/service", HOME], env=VARIABLES, stdout=log, stderr=log, cwd="/")


def processes() -> list[int]:
    """Those of the device: this process is the first of its namespace."""
    return [int(one.name) for one in Path("/proc").glob("[0-9]*") if one.name != "1"]


def kill_device() -> None:
    while left := processes():
        for pid in left:
            with contextlib.suppress(ProcessLookupError):
                os.kill(pid, signal.SIGKILL)
        os.wait()


def first_start() -> None:
    shutil.rmtree(HOME, ignore_errors=True)
    (HOME / "config").mkdir(parents=True)
    (HOME / "config/services.yml").write_text(FILE)
    run("sync", "-f", HOME)
    start()


def call(method: str, path: str, body: str, kind: str) -> bool:
    try:
        headers = {"Authorization": "Bearer " + (HOME / "token").read_text().strip(), "Content-Type": kind}
        urllib.request.urlopen(urllib.request.Request("http://127.0.0.1:11080/api" + path, body.encode(), headers, method=method), timeout=10).close()
    except (OSError, http.client.HTTPException):
        return False
    return True


def send(service: str, n: int, bar: int = 0) -> bool:
    return call("POST", f"/services/{service}/1/kanban", json.dumps({"metadata": {"n": n, "bar": bar}}), "application/json")


def rows(file: str = "rows.db", query: str = "SELECT n FROM seen") -> set[int]:
    with contextlib.suppress(sqlite3.Error), contextlib.closing(sqlite3.connect(f"file:{HOME}/config/{file}?mode=rw", uri=True)) as database:
        return {row[0] for row in database.execute(query)}
    return set()


def until(what: str, done: Callable[[], object]) -> None:
    end = time.monotonic() + 300
    while not done():
        if time.monotonic() > end:
            logs = [*HOME.glob("servers/log/*"), *HOME.glob("run/*/output.log"), LOG]
            run("tail", "-n", "40", *logs)
            sys.exit(f"not within 5 minutes: {what}")
        time.sleep(0.5)


def arrives(service: str, bar: int = 0) -> None:
    n = next(numbers)
    until(f"{service} takes a kanban", lambda: send(service, n, bar))
    until(f"the row from {service}", lambda: n in rows())


def report(what: str, since: float) -> None:
    print(f"| {what} | {time.monotonic() - since:.0f} s |")


def offline() -> None:
    shutil.copytree(PACKAGE / "examples/press", HOME / "config")
    began = time.monotonic()
    start()
    until("a row of the press", lambda: rows("press.db", "SELECT 1 FROM pressure"))
    report("from the first start to the press's first row", began)
    until("the apply", lambda: call("PUT", "/file", FILE, "application/yaml"))
    arrives("alarm", 200)
    run(PACKAGE / "bin/aionctl", "backup", PACKAGE / "backup", "--with-log", typed="passphrase")
    kill_device()
    shutil.rmtree(HOME)
    began = time.monotonic()
    run(PACKAGE / "bin/aion", "restore", PACKAGE / "backup", typed="passphrase")
    start()
    arrives("alarm", 0)  # only an alarm that is raised has an output for this
    report("from a backup to the end of its raised alarm", began)


def hangs() -> None:
    first_start()
    arrives("rows")
    for name in ("redis", "beam", "store", "all-in-one", "rows-001"):
        until("its start", lambda: call("GET", "/kanban?limit=1", "", "text/plain"))
        pid = int((HOME / (f"run/{name}/pid" if name == "rows-001" else f"servers/run/{name}.pid")).read_text().split()[0])
        os.kill(pid, signal.SIGSTOP)
        began = time.monotonic()
        until(f"the end of {name}", partial(lambda process: not process.exists(), Path(f"/proc/{pid}/exe")))
        arrives("alarm", 200)
        report(f"from SIGSTOP of {name} to an alarm after its restart", began)
        arrives("alarm", 0)


def cut_power() -> None:
    """The file system drops all that is not on its disk yet."""
    assert DISK.is_mount()
    folder = os.open(DISK, os.O_RDONLY)
    fcntl.ioctl(folder, EXT4_IOC_SHUTDOWN, struct.pack("I", NO_LOG_FLUSH))
    os.close(folder)
    kill_device()


def power_cuts() -> None:
    seed, count = int(os.environ.get("AION_BENCH_SEED", random.randrange(10**6))), int(os.environ.get("AION_BENCH_KILLS", "30"))
    print(f"| seed (AION_BENCH_SEED) | {seed} |")
    moments, image = random.Random(seed), PACKAGE / "disk.img"
    confirmed: set[int] = set()
    run("mkfs.ext4", "-q", image, "6G")
    run("mount", "-o", "loop", image, DISK)
    start_takes = 20.0
    for cut, during in zip(range(count), itertools.cycle(("first start", "apply", "work", "start", "apply")), strict=False):
        added = [f"step-{cut}-{n}" for n in range(6)] if during == "apply" else []
        file = FILE + "".join(
            f"  {name}: {{readyMade: {{compute: {{set: {{x: '1'}}}}}}, nextService: {{default: [{{name: rows}}]}}}}\n" for name in added
        )
        if during == "first start":
            kill_device()
            confirmed.clear()
            first_start()
        elif during == "start":
            kill_device()
            start()
        elif during == "apply":
            threading.Thread(target=call, args=("PUT", "/file", file, "application/yaml")).start()
        power = threading.Timer(moments.uniform(0, start_takes if "start" in during else 3), cut_power)
        power.start()
        while power.is_alive():
            if send("rows", n := next(numbers)):
                confirmed.add(n)
            power.join(0.02)
        run("umount", DISK)
        run("mount", "-o", "loop", image, DISK)
        began = time.monotonic()
        start()
        until("the apply", partial(call, "PUT", "/file", file, "application/yaml"))
        for service in ("rows", *added):
            arrives(service)
        until("each confirmed kanban", lambda: confirmed <= rows())
        start_takes = time.monotonic() - began
        report(f"from a cut {power.interval:.1f} s into the {during} to all {len(confirmed)} confirmed kanban", began)


if __name__ == "__main__":
    assert os.getpid() == 1, "start it with benchmarks/recovery"
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # the first process of a namespace would ignore it
    run("ip", "link", "set", "lo", "up")
    DISK.mkdir()
    print("| what | result |\n|---|---|")
    {"offline": offline, "hangs": hangs, "power-cuts": power_cuts}[sys.argv[1]]()
    print(*(line for line in LOG.read_text().splitlines() if line.startswith(("  ", "✗"))), sep="\n", file=sys.stderr)
