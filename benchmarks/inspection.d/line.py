"""line.py STATE PORT PARTS: injects faults into a running examples/inspection, and checks that each verdict uses the right picture.

The example photographs each part on a production line, and tells the PLC whether it is good. This script times BASELINE_PARTS parts without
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
BASELINE_PARTS = 20
SIMULATOR_REPORT = re.compile(r"Part (\d+) \((.+)\) (.+) after (.+) s")
link_is_slow, stop_requested = threading.Event(), threading.Event()


class Part(NamedTuple):
    """A part as the simulator reports it. `flaw` is its real defect or "good". `outcome` is "passed", "was rejected" or "got no verdict"."""

    number: int
    flaw: str
    outcome: str
    seconds: float


def proxy_request(client: socket.socket) -> None:
    """Proxies one request to the camera. While `link_is_slow` is set, it delays the request and throttles the response."""
    with contextlib.suppress(OSError), client, socket.create_connection(("127.0.0.1", PORT + 2)) as camera:
        time.sleep(random.uniform(0, 3) * link_is_slow.is_set())
        camera.sendall(client.recv(4_096))
        while data := camera.recv(1_400):
            time.sleep(0.05 * link_is_slow.is_set())
            client.sendall(data)


def run_proxy() -> None:
    listener = socket.create_server(("127.0.0.1", PORT + 1))
    while True:
        threading.Thread(target=proxy_request, args=listener.accept()[:1], daemon=True).start()


def find_processes(service: str) -> list[Path]:
    """Returns the /proc folders of a service's processes that belong to this benchmark's AION."""
    found, required_variables = [], {f"AION_HOME={STATE}/home".encode(), f"SERVICE_NAME={service}".encode()}
    for process in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            # Adds the process only if its environment has both variables.
            found += [process] * (required_variables <= set((process / "environ").read_bytes().split(b"\0")))
    return found


def inject_faults() -> None:
    """Injects one fault after another until `stop_requested` is set: it pauses a service, slows the camera's link, or kills a service."""
    for fault, service in itertools.cycle(itertools.product(("pause", "slow", "kill"), ("camera", "plc", "inspect"))):
        if stop_requested.wait(random.uniform(5, 20)):
            return
        if fault == "slow":
            link_is_slow.set()
        else:
            send_signal(service, signal.SIGSTOP if fault == "pause" else signal.SIGKILL)
        stop_requested.wait(random.uniform(1, 9))
        link_is_slow.clear()
        send_signal(service, signal.SIGCONT)


def send_signal(service: str, signal_number: int) -> None:
    for process in find_processes(service):
        with contextlib.suppress(ProcessLookupError):
            os.kill(int(process.name), signal_number)


def to_camera_jpeg(png: bytes) -> bytes:
    """Returns exactly the JPEG that `camera` produces from this PNG."""
    picture = np.asarray(cv2.imdecode(np.frombuffer(png, np.uint8), cv2.IMREAD_COLOR))
    return cv2.imencode(".jpg", picture, [cv2.IMWRITE_JPEG_QUALITY, 90])[1].tobytes()


def print_report(parts: list[Part]) -> None:
    """Compares the simulator's reports with the database rows, and with the saved pictures of the last 150 rejected parts."""
    with contextlib.closing(sqlite3.connect(STATE / "home/Data/parts_1/parts.db")) as database:
        stored_verdicts = dict(database.execute("select part, good from parts"))
    draw_plate = runpy.run_path(str(STATE / "plant/simulator/plates.py"))["png"]
    saved_pictures = {file.read_bytes() for file in (STATE / "home/Data/inspect_1/rejects").glob("*.jpg")}
    with_verdict, rejected = (
        [part for part in parts if part.outcome != "got no verdict"],
        [part for part in parts if stored_verdicts.get(part.number) == 0],
    )
    print(f"| disturbed parts with a verdict in time | {len(with_verdict)} of {len(parts)} |")
    print(
        f"| verdicts in the PLC that differ from the part's row | {sum(stored_verdicts.get(part.number) != (part.outcome == 'passed') for part in with_verdict)} |"
    )
    print(
        f"| rejects for another part's picture | {sum(to_camera_jpeg(draw_plate(part.number, part.flaw)) not in saved_pictures for part in rejected[-150:])} |"
    )
    print(f"| bad parts that passed | {[part.flaw for part in parts if part.flaw != 'good' and stored_verdicts.get(part.number)] or 0} |")
    print(f"| good parts rejected | {sum(part.flaw == 'good' for part in rejected)} |")


def main() -> None:
    threading.Thread(target=run_proxy, daemon=True).start()
    command = [sys.executable, "-uB", str(STATE / "plant/simulator/main.py"), str(PORT), str(PORT + 2)]
    with subprocess.Popen(command, stdout=subprocess.PIPE, text=True, env={}) as simulator:
        try:
            parts = (
                Part(int(match[1]), match[2], match[3], float(match[4])) for match in map(SIMULATOR_REPORT.match, simulator.stdout or ()) if match
            )
            # Skip the parts until the first one passes, which shows that the line is running.
            next(part for part in parts if part.outcome == "passed")
            seconds = [part.seconds for part in itertools.islice(parts, BASELINE_PARTS)]
            # Here `part` is the /proc folder of a process.
            peak_kib = max(int(re.findall(r"VmHWM:\s*(\d+)", (part / "status").read_text())[0]) for part in find_processes("inspect"))
            print(
                f"| what | value |\n|---|---|\n| from trigger to verdict | median {statistics.median(seconds):.2f} s, at most {max(seconds):.2f} s |"
            )
            print(f"| most memory of inspect | {peak_kib // 1024} MiB |", flush=True)
            threading.Thread(target=inject_faults).start()
            parts_with_faults = list(itertools.islice(parts, PARTS))
            stop_requested.set()
            next(part for part in parts if part.outcome == "passed")  # by then, the earlier parts have their database rows
        finally:
            stop_requested.set()
            simulator.kill()
    print_report(parts_with_faults)


if __name__ == "__main__":
    main()
