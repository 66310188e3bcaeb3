"""Measures the running example: CPU time per frame, memory, and alert latency.

Each measurement has two functions. ``costs``, for example, starts AION, which then runs ``costs_beside`` in another process to take the
samples. The camera sends frames only while the file SENDING exists.
"""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Mapping
from datetime import UTC, datetime

from measures import HERE, PEOPLE
from measures.device import IDLE, SETTLE, Device, beside_aion
from measures.inside import JPEG, OWN, SENDING

PROGRAMS = "camera", "detector", "counter", "alert"
AION = "AION"  # everything except a program's own work and the coding of pictures
WARM = 25


def services(changes: Mapping[str, str], within: str = "within") -> str:
    """Returns the example's services.yml with changed settings.

    `measure` starts each program with the given ``within``, which adds the instrumentation (see measures.inside).
    """
    text = (HERE / "services.yml").read_text()
    for program in PROGRAMS:
        text = text.replace(f"[./run, {program}]", json.dumps([str(HERE / "run"), "measure", within, program]))
    for name, value in changes.items():
        text = re.sub(rf"\b{name}: \S+", f"{name}: {value}", text)
    return text


def costs(seconds: str) -> int:
    """Prints the CPU time per frame of each program and server, and their memory at the start and at the end."""
    return beside_aion(services({}), "costs-beside", seconds)


def costs_beside(seconds: float) -> None:
    """Takes the measurement of ``costs`` on the running AION."""
    device = Device()
    _begin_frames(device)
    begin, first = _spent(device), _memory(device)
    time.sleep(seconds)
    end, last = _spent(device), _memory(device)
    (device.home / SENDING).unlink()
    time.sleep(SETTLE)
    before = _spent(device)
    time.sleep(IDLE)
    idle = {name: (now[AION] - before[name][AION]) / IDLE for name, now in _spent(device).items()}

    number = end["counter"]["frames"] - begin["counter"]["frames"]
    print(f"{number:.0f} frames in {seconds:.0f} s; ms of processor time a frame, and what AION takes without frames\n")
    print(f"{'':24} {'own work':>9} {'JPEG':>6} {'AION':>6}   idle, % of a core   MiB at first, at last")
    sums = dict.fromkeys((OWN, JPEG, AION), 0.0)
    for name in end:
        used = {step: end[name][step] - begin[name][step] for step in end[name]}
        used[AION] -= idle[name] * seconds
        each = {step: used.get(step, 0) * 1000 / (used.get("frames") or number) for step in sums}
        if name in PROGRAMS:
            sums = {step: sums[step] + each[step] for step in sums}
        if name == "detector":
            detector = sum(each.values())
        print(f"{name:24} {each[OWN]:9.1f} {each[JPEG]:6.1f} {each[AION]:6.1f} {idle[name] * 100:19.1f} {first[name]:14} {last[name]:8}")
    print(f"\nof the detector's {detector:.1f} ms: AION in the four programs {sums[AION] / detector:.1%}, JPEG {sums[JPEG] / detector:.1%}")


def _begin_frames(device: Device) -> None:
    (device.home / SENDING).touch()
    device.await_true(lambda: device.used("counter_1").get("frames", 0) > WARM)


def _spent(device: Device) -> dict[str, dict[str, float]]:
    """Returns the CPU seconds so far, by process and step. A server's whole time counts as AION."""
    found: dict[str, dict[str, float]] = {}
    for program in PROGRAMS:
        used = device.used(f"{program}_1")
        own, jpeg = used.get(OWN, 0) + used["video"], used.get(JPEG, 0)
        found[program] = {"frames": used["frames"], OWN: own, JPEG: jpeg, AION: used["process"] - own - jpeg}
    return found | {name: {AION: process.seconds} for name, process in device.servers().items()}


def _memory(device: Device) -> dict[str, int]:
    return {
        name: process.memory for name, process in ({program: device.instance(f"{program}-001") for program in PROGRAMS} | device.servers()).items()
    }


def alerts(seconds: str) -> int:
    """Prints the latency from a frame to its alert. Every frame causes an alert in this measurement."""
    changes = {"CAMERA": str(PEOPLE)} if PEOPLE.exists() else {}
    return beside_aion(services(changes, "within-alerting"), "alerts-beside", seconds)


def alerts_beside(seconds: float) -> None:
    """Measures alerts on the running AION. The latency is the picture's modification time minus the capture time in its name."""
    device = Device()
    _begin_frames(device)
    began, took = time.time(), dict[str, float]()
    while time.time() < began + seconds:
        for file in (device.home / "Data/alert_1/alerts").glob("*.jpg"):
            taken = datetime.strptime(file.name.partition("Z")[0], "%Y-%m-%dT%H-%M-%S.%f").replace(tzinfo=UTC).timestamp()
            if taken > began and file.name not in took:
                took[file.name] = file.stat().st_mtime - taken
        time.sleep(1)
    ordered = sorted(took.values())
    print(
        f"{len(ordered)} alerts; ms from the frame until its alert. Programs that wanted a core: {os.getloadavg()[0]:.0f} on {os.cpu_count()} cores"
    )
    for part in (50, 90, 99) if ordered else ():
        print(f"p{part}: {ordered[min(len(ordered) * part // 100, len(ordered) - 1)] * 1000:.0f}")
