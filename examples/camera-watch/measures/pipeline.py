"""Measures the running example: CPU time per frame, memory, and alert latency.

Each measurement has two functions. ``measure_costs``, for example, starts AION, which then runs ``sample_costs`` in another process to take
the samples. The camera sends frames only while the file SENDING_FLAG exists.
"""

from __future__ import annotations

import json
import os
import re
import time
from collections.abc import Mapping
from datetime import UTC, datetime

from measures import HERE, PEOPLE_VIDEO
from measures.device import COOL_DOWN_SECONDS, IDLE_SECONDS, Device, run_with_aion
from measures.inside import JPEG_STEP, OWN_WORK_STEP, SENDING_FLAG

PROGRAMS = "camera", "detector", "counter", "alert"
AION_STEP = "AION"  # everything except a program's own work and the coding of pictures
WARM_UP_FRAMES = 25


def services_yml(changes: Mapping[str, str], subcommand: str = "within") -> str:
    """Returns the example's services.yml with changed settings.

    `measure` starts each program with the given ``subcommand``, which adds the instrumentation (see measures.inside).
    """
    text = (HERE / "services.yml").read_text()
    for program in PROGRAMS:
        text = text.replace(f"[./run, {program}]", json.dumps([str(HERE / "run"), "measure", subcommand, program]))
    for name, value in changes.items():
        text = re.sub(rf"\b{name}: \S+", f"{name}: {value}", text)
    return text


def measure_costs(seconds: str) -> int:
    """Prints the CPU time per frame of each program and server, and their memory at the start and at the end."""
    return run_with_aion(services_yml({}), "costs-beside", seconds)


def sample_costs(seconds: float) -> None:
    """Takes the measurement of ``measure_costs`` on the running AION."""
    device = Device()
    _start_frames(device)
    cpu_start, memory_start = _cpu_seconds(device), _resident_mib(device)
    time.sleep(seconds)
    cpu_end, memory_end = _cpu_seconds(device), _resident_mib(device)
    (device.home / SENDING_FLAG).unlink()
    time.sleep(COOL_DOWN_SECONDS)
    idle_start = _cpu_seconds(device)
    time.sleep(IDLE_SECONDS)
    idle_load = {name: (now[AION_STEP] - idle_start[name][AION_STEP]) / IDLE_SECONDS for name, now in _cpu_seconds(device).items()}

    frame_count = cpu_end["counter"]["frames"] - cpu_start["counter"]["frames"]
    print(f"{frame_count:.0f} frames in {seconds:.0f} s; ms of processor time a frame, and what AION takes without frames\n")
    print(f"{'':24} {'own work':>9} {'JPEG':>6} {'AION':>6}   idle, % of a core   MiB at first, at last")
    sums = dict.fromkeys((OWN_WORK_STEP, JPEG_STEP, AION_STEP), 0.0)
    for name in cpu_end:
        cpu_used = {step: cpu_end[name][step] - cpu_start[name][step] for step in cpu_end[name]}
        cpu_used[AION_STEP] -= idle_load[name] * seconds
        millis_per_frame = {step: cpu_used.get(step, 0) * 1000 / (cpu_used.get("frames") or frame_count) for step in sums}
        if name in PROGRAMS:
            sums = {step: sums[step] + millis_per_frame[step] for step in sums}
        if name == "detector":
            detector_millis = sum(millis_per_frame.values())
        print(
            f"{name:24} {millis_per_frame[OWN_WORK_STEP]:9.1f} {millis_per_frame[JPEG_STEP]:6.1f} {millis_per_frame[AION_STEP]:6.1f} {idle_load[name] * 100:19.1f} {memory_start[name]:14} {memory_end[name]:8}"
        )
    print(
        f"\nof the detector's {detector_millis:.1f} ms: AION in the four programs {sums[AION_STEP] / detector_millis:.1%}, JPEG {sums[JPEG_STEP] / detector_millis:.1%}"
    )


def _start_frames(device: Device) -> None:
    (device.home / SENDING_FLAG).touch()
    device.wait_until(lambda: device.recorded_figures("counter_1").get("frames", 0) > WARM_UP_FRAMES)


def _cpu_seconds(device: Device) -> dict[str, dict[str, float]]:
    """Returns the CPU seconds so far, by process and step. A server's whole time counts as AION. A program's entry also has its frame
    count, under "frames".
    """
    found: dict[str, dict[str, float]] = {}
    for program in PROGRAMS:
        figures = device.recorded_figures(f"{program}_1")
        own, jpeg = figures.get(OWN_WORK_STEP, 0) + figures["video"], figures.get(JPEG_STEP, 0)
        found[program] = {"frames": figures["frames"], OWN_WORK_STEP: own, JPEG_STEP: jpeg, AION_STEP: figures["process"] - own - jpeg}
    return found | {name: {AION_STEP: process.cpu_seconds} for name, process in device.server_usage().items()}


def _resident_mib(device: Device) -> dict[str, int]:
    return {
        name: process.resident_mib
        for name, process in ({program: device.instance_usage(f"{program}-001") for program in PROGRAMS} | device.server_usage()).items()
    }


def measure_alerts(seconds: str) -> int:
    """Prints the latency from a frame to its alert. Every frame causes an alert in this measurement."""
    changes = {"CAMERA": str(PEOPLE_VIDEO)} if PEOPLE_VIDEO.exists() else {}
    return run_with_aion(services_yml(changes, "within-alerting"), "alerts-beside", seconds)


def sample_alerts(seconds: float) -> None:
    """Measures alerts on the running AION. The latency is the picture's modification time minus the capture time in its name."""
    device = Device()
    _start_frames(device)
    start, latencies = time.time(), dict[str, float]()
    while time.time() < start + seconds:
        for file in (device.home / "Data/alert_1/alerts").glob("*.jpg"):
            captured_at = datetime.strptime(file.name.partition("Z")[0], "%Y-%m-%dT%H-%M-%S.%f").replace(tzinfo=UTC).timestamp()
            if captured_at > start and file.name not in latencies:
                latencies[file.name] = file.stat().st_mtime - captured_at
        time.sleep(1)
    ordered = sorted(latencies.values())
    print(
        f"{len(ordered)} alerts; ms from the frame until its alert. Programs that wanted a core: {os.getloadavg()[0]:.0f} on {os.cpu_count()} cores"
    )
    for percentile in (50, 90, 99) if ordered else ():
        print(f"p{percentile}: {ordered[min(len(ordered) * percentile // 100, len(ordered) - 1)] * 1000:.0f}")
