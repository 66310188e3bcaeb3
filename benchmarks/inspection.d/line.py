"""line.py STATE PORT PARTS: injects faults into a running examples/inspection, and checks that each verdict uses the right picture.

The example photographs each part on a production line, and tells the PLC whether it is good. This script times CALM_PARTS parts without
faults, and then injects faults during PARTS more. STATE is the folder of the running AION.

The simulated PLC listens on PORT, the proxy for the camera on PORT + 1, and the camera on PORT + 2.
"""

import contextlib
import itertools
import os
import random
import re
import runpy
import signal
import socket
import sqlite3
import statistics
import subprocess
import sys
import threading
import time
from pathlib import Path
from typing import NamedTuple

import cv2
import numpy as np

STATE, PORT, PARTS = Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3])
CALM_PARTS = 20
REPORT = re.compile(r"Part (\d+) \((.+)\) (.+) after (.+) s")
slow, over = threading.Event(), threading.Event()


class Part(NamedTuple):
    """A part as the simulator reports it. `flaw` is its real defect or "good". `fate` is "passed", "was rejected" or "got no verdict"."""

    number: int
    flaw: str
    fate: str
    seconds: float


def carry(client: socket.socket) -> None:
    """Proxies one request to the camera. While `slow` is set, it delays the request and throttles the response."""
    with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", PORT + 2)) as camera:
        time.sleep(random.uniform(0, 3) * slow.is_set())
        camera.sendall(client.recv(4_096))
        while data := camera.recv(1_400):
            time.sleep(0.05 * slow.is_set())
            client.sendall(data)


def link() -> None:
    listener = socket.create_server(("127.0.0.1", PORT + 1))
    while True:
        threading.Thread(target=carry, args=listener.accept()[:1], daemon=True).start()


def processes(service: str) -> list[Path]:
    """Returns the /proc folders of a service's processes that belong to this benchmark's AION."""
    found, marks = [], {f"AION_HOME={STATE}/home".encode(), f"SERVICE_NAME={service}".encode()}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            found += [process] * (marks <= set((process / "environ").read_bytes().split(b"\0")))
    return found


def disturb() -> None:
    """Injects one fault after another until `over` is set: it pauses a service, slows the camera's link, or kills a service."""
    for harm, service in itertools.cycle(itertools.product(("pause", "slow", "kill"), ("camera", "plc", "inspect"))):
        if over.wait(random.uniform(5, 20)):
            return
        if harm == "slow":
            slow.set()
        else:
            send(service, signal.SIGSTOP if harm == "pause" else signal.SIGKILL)
        over.wait(random.uniform(1, 9))
        slow.clear()
        send(service, signal.SIGCONT)


def send(service: str, number: int) -> None:
    for process in processes(service):
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(process.name), number)


def as_frame(png: bytes) -> bytes:
    """Returns exactly the JPEG that `camera` produces from this PNG."""
    picture = np.asarray(cv2.imdecode(np.frombuffer(png, np.uint8), cv2.IMREAD_COLOR))
    return cv2.imencode(".jpg", picture, [cv2.IMWRITE_JPEG_QUALITY, 90])[1].tobytes()


def report(parts: list[Part]) -> None:
    """Compares the simulator's reports with the database rows, and with the saved pictures of the last 150 rejected parts."""
    with contextlib.closing(sqlite3.connect(STATE / "home/Data/parts_1/parts.db")) as database:
        rows = dict(database.execute("select part, good from parts"))
    png = runpy.run_path(str(STATE / "plant/simulator/plates.py"))["png"]
    kept = {file.read_bytes() for file in (STATE / "home/Data/inspect_1/rejects").glob("*.jpg")}
    judged, rejected = [one for one in parts if one.fate != "got no verdict"], [one for one in parts if rows.get(one.number) == 0]
    print(f"| disturbed parts with a verdict in time | {len(judged)} of {len(parts)} |")
    print(f"| verdicts in the PLC that differ from the part's row | {sum(rows.get(one.number) != (one.fate == 'passed') for one in judged)} |")
    print(f"| rejects for another part's picture | {sum(as_frame(png(one.number, one.flaw)) not in kept for one in rejected[-150:])} |")
    print(f"| bad parts that passed | {[one.flaw for one in parts if one.flaw != 'good' and rows.get(one.number)] or 0} |")
    print(f"| good parts rejected | {sum(one.flaw == 'good' for one in rejected)} |")


def main() -> None:
    threading.Thread(target=link, daemon=True).start()
    command = [sys.executable, "-uB", str(STATE / "plant/simulator/main.py"), str(PORT), str(PORT + 2)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env={}) as simulator:
        try:
            parts = (Part(int(said[1]), said[2], said[3], float(said[4])) for said in map(REPORT.match, simulator.stdout or ()) if said)
            next(one for one in parts if one.fate == "passed")
            seconds = [one.seconds for one in itertools.islice(parts, CALM_PARTS)]
            peak = max(int(re.findall(r"VmHWM:\s*(\d+)", (one / "status").read_text())[0]) for one in processes("inspect"))
            print(
                f"| what | value |\n|---|---|\n| from trigger to verdict | median {statistics.median(seconds):.2f} s, at most {max(seconds):.2f} s |"
            )
            print(f"| most memory of inspect | {peak // 1024} MiB |", flush=True)
            threading.Thread(target=disturb).start()
            disturbed = list(itertools.islice(parts, PARTS))
            over.set()
            next(one for one in parts if one.fate == "passed")  # by then, the earlier parts have their database rows
        finally:
            over.set()
            simulator.kill()
    report(disturbed)


if __name__ == "__main__":
    main()
